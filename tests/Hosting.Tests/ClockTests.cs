using Massif.Reb.Kernel;

namespace Massif.Hosting.Tests;

/// <summary>What a node knows of its clocks.</summary>
public sealed class ClockTests
{
    private const long Second = 1_000_000_000;
    private const long Start = 1_795_177_800 * Second;

    private static readonly ClockReport Good = new(IsSynchronised: true, 800, 0.0001);
    private static readonly ClockReport Lost = new(IsSynchronised: false, 16_000_000, 0);

    // Lines of chronyc 4.3, which followed a server half a second ahead, and had no server.
    [Theory]
    [InlineData(
        "7F000001,127.0.0.1,9,1798062423.148382275,0.499997467,0.000000542,0.000000542,0.010,0.000,5.875,0.000009849,0.000026134,2.0,"
            + "Normal\n",
        true, 500_029, -0.499997467)]
    [InlineData(
        "00000000,,0,0.000000000,0.000000000,0.000000000,0.000000000,0.000,0.000,0.000,1.000000000,1.000000000,0.0,Not synchronised\n",
        false, 1_500_000, 0)]
    public void The_answer_of_chrony_has_the_error_and_the_offset(string line, bool isSynchronised, long error, double offset) =>
        Assert.Equal(new(isSynchronised, error, offset), ChronyTracking.Read(line));

    [Theory]
    [InlineData("")]
    [InlineData("506 Cannot talk to daemon\n")]
    [InlineData("7F000001,127.0.0.1,9,1.0,nan,0,0,0,0,0,0,0,2.0,Normal")]
    public void Anything_else_is_no_answer(string text) => Assert.Null(ChronyTracking.Read(text));

    [Fact]
    public async Task Chrony_is_asked_for_its_tracking_and_a_failed_or_missing_program_is_no_answer()
    {
        const string Script = """[ "$*" = "-c tracking" ] && echo 7F000001,a,9,1.0,0.5,0,0,0,0,0,0.5,0.25,2.0,Normal; exit $0""";
        // A busy machine can take longer than the time limit of one question.
        var expected = new ClockReport(true, 1_000_000, -0.5);
        await Wait.UntilAsync(async () => await AskAsync("sh", "-c", Script, "0") == expected, () => "no answer, or another one");
        Assert.Null(await AskAsync("sh", "-c", Script, "1"));
        Assert.Null(await AskAsync("massif-has-no-such-program"));

        static Task<ClockReport?> AskAsync(params string[] command) => ChronyTracking.AskAsync(command, CancellationToken.None);
    }

    // The fields of adjtimex(2) are modes, offset, freq, maxerror, esterror, status. 0x40 is STA_UNSYNC, and 0x2000 STA_NANO.
    [Theory]
    [InlineData(500_000, 0x0001, true, -0.5)]
    [InlineData(-250_000_000, 0x2001, true, 0.25)]
    [InlineData(0, 0x0040, false, 0)]
    public void The_answer_of_the_kernel_has_the_largest_error_and_the_offset(long rest, long status, bool isSynchronised, double offset) =>
        Assert.Equal(new(isSynchronised, 800, offset), KernelClock.Read([0, rest, 7, 800, 30, status]));

    [Fact]
    public void This_kernel_reports_values_within_its_own_limits()
    {
        var (_, error, offset) = Assert.IsType<ClockReport>(KernelClock.Report());
        Assert.InRange(error, 0, 16_000_000); // NTP_PHASE_LIMIT
        Assert.InRange(offset, -0.5, 0.5); // MAXPHASE
    }

    [Fact]
    public void A_clock_that_loses_its_source_has_a_growing_error_and_then_none()
    {
        var discipline = new ClockDiscipline();
        Assert.Equal(new(ClockQuality.Unsync, null, null), discipline.Update(0, Lost, daemon: null));
        Assert.Equal(new(ClockQuality.Sync, 800, 0.0001), discipline.Update(Second, Good, daemon: null));
        Assert.Equal(new(ClockQuality.Holdover, 800 + 50_000, null), discipline.Update(101 * Second, Lost, daemon: null));
        Assert.Equal(ClockQuality.Holdover, discipline.Update(1_900 * Second, null, daemon: null).Quality);
        Assert.Equal(new(ClockQuality.Unsync, null, null), discipline.Update(2_100 * Second, Lost, daemon: null));
    }

    [Fact]
    public void The_clock_daemon_knows_better_than_the_kernel()
    {
        var discipline = new ClockDiscipline();
        Assert.Equal(new(ClockQuality.Sync, 800, 0.0001), discipline.Update(0, Lost, Good));
        Assert.Equal(ClockQuality.Holdover, discipline.Update(Second, Good, Lost).Quality);
    }

    [Fact]
    public void A_process_that_must_wait_between_two_clocks_does_not_see_a_step()
    {
        var pair = new ClockPair(0, Start, 100);
        Assert.Equal(Start + Second, pair.Read(Second - 100, Start + Second - 50, Second), 200d);
        Assert.Equal(Start + (9 * Second), pair.Read(2 * Second, Start + (2 * Second), 9 * Second), 200d); // It waited after the reading,
        Assert.Equal(Start + (19 * Second), pair.Read(10 * Second, Start + (19 * Second), 19 * Second), 200d); // and before it.
        var set = pair.Read((20 * Second) - 100, Start + (25 * Second) - 50, 20 * Second);
        Assert.Equal(Start + (25 * Second), set, 200d);
    }

    [Fact]
    public void The_clocks_of_the_system_run_together()
    {
        var clock = new SystemClock();
        var (first, second) = (clock.Read(), clock.Read());
        Assert.True(second.Now > first.Now);
        Assert.Equal(second.Now.Nanoseconds - first.Now.Nanoseconds, second.WallNanoseconds - first.WallNanoseconds, 1_000_000d);
        Assert.Equal(clock.State.Quality, second.Quality);
        var states = clock.Metrics().Single(metric => metric.Name == "massif_clock_state").Samples;
        Assert.Equal(["sync", "holdover", "unsync"], states.Select(sample => sample.Labels[0].Value));
        Assert.Equal(1, states.Sum(sample => sample.Value));
    }
}
