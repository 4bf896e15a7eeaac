using Xunit.Sdk;

namespace Massif.Client.Tests;

/// <summary>The rules of docs/internals/protocols/slices.md, with simulated cores and time in milliseconds.</summary>
public sealed class SliceScheduleTests
{
    private const int Never = int.MaxValue, Work = 100;

    private static readonly SearchReply Truth = new("true", null), Lie = new("false", null), Down = new(null, "refused");

    [Theory]
    [InlineData(4, 1, Work)]
    [InlineData(7, 1, Work)]
    [InlineData(7, 2, 40_000)]
    public void Correct_cores_share_the_work_evenly(int cores, int faults, int work)
    {
        var run = Run(cores, faults, 2 * cores, _ => (work, Truth));
        Assert.All(run.Asked, count => Assert.Equal(2 * (faults + 1), count));
        Assert.All(run.Named, Assert.Null);
    }

    [Fact]
    public void Jitter_causes_no_duplicates()
    {
        var random = new Random(1);
        Assert.Equal(1_000, Run(4, 1, 500, _ => (random.Next(100, 400), Truth)).Asked.Sum());
    }

    [Theory]
    [InlineData("lies")]
    [InlineData("fails")]
    [InlineData("trickles")]
    public void A_faulty_core_is_named_and_avoided(string fault)
    {
        var (time, reply, note) = fault switch
        {
            "lies" => (Work, Lie, SearchReply.Different),
            "fails" => (0, Down, Down),
            _ => (Never, Truth, SearchReply.Slow),
        };
        var run = Run(4, 1, 60, core => core == 1 ? (time, reply) : (Work, Truth));
        Assert.Equal(60, run.Confirmed);
        Assert.Equal([null, note, null, null], run.Named.ToList());
        Assert.InRange(run.Asked[1], 1, fault == "lies" ? 2 : 1); // A lie shows only when a third core has responded.
        Assert.InRange(run.Time, 0, (40 * Work) + 2_000);
    }

    [Fact]
    public void A_core_cannot_be_almost_late_every_time() =>
        Assert.InRange(Run(4, 1, 300, core => (core == 0 ? 900 : 10, Truth)).Time, 0, 4_000);

    [Fact]
    public void A_search_that_may_end_early_starts_with_one_slice()
    {
        var schedule = new SliceSchedule(9, 1, new SearchReply?[4], 3) { StartsSlowly = true };
        schedule.Assign(default);
        Assert.Equal([0, null, null, 0], schedule.Running.Select(attempt => attempt?.Slice));
    }

    [Fact]
    public void Too_many_faults_end_the_search()
    {
        Assert.InRange(Run(4, 1, 9, core => core == 0 ? (Never, Truth) : (0, Down)).Time, 0, Work);
        var run = Run(4, 1, 9, core => core == 0 ? (Never, Truth) : (Work, core == 1 ? Truth : Down));
        Assert.Equal(0, run.Confirmed);
        Assert.InRange(run.Time, 30_000, 35_000);
    }

    [Fact]
    public void Colluding_cores_neither_change_nor_stop_a_search()
    {
        for (var seed = 0; seed < 300; seed++)
        {
            var random = new Random(seed);
            var faults = random.Next(4);
            var cores = (3 * faults) + random.Next(1, 4);
            var faulty = Enumerable.Range(0, cores).OrderBy(_ => random.Next()).Take(faults).ToList();
            var run = Run(cores, faults, 30, core => faulty.Contains(core)
                ? (random.GetItems([0, Work, 900, Never], 1)[0], random.GetItems([Truth, Lie, Lie, Down], 1)[0])
                : (random.Next(20) == 0 ? 3_000 : random.Next(Work), Truth));
            Assert.Equal((seed, 30), (seed, run.Confirmed));
            Assert.All(Enumerable.Range(0, cores).Except(faulty), core => Assert.NotEqual(SearchReply.Different, run.Named[core]));
        }
    }

    private static (int Confirmed, long Time, int[] Asked, SearchReply?[] Named) Run(
        int cores, int faults, int slices, Func<int, (int Time, SearchReply Reply)> respond)
    {
        var (asked, named) = (new int[cores], new SearchReply?[cores]);
        var schedule = new SliceSchedule(slices, faults, named, 0);
        var pending = new Dictionary<SliceAttempt, (long Due, SearchReply Reply)>();
        for (var time = 0L; time < 600_000; time += 10)
        {
            var now = TimeSpan.FromMilliseconds(time);
            foreach (var (attempt, (due, reply)) in pending)
                if (due <= time && pending.Remove(attempt)) schedule.Finish(attempt, reply, now);
            while (schedule.Take(now) is { } slice)
            {
                if (slice.Agreed is null) return (schedule.Delivered - 1, time, asked, named);
                Assert.Equal(Truth, slice.Agreed);
            }

            if (schedule.Delivered == slices) return (slices, time, asked, named);
            schedule.Assign(now);
            foreach (var attempt in schedule.Running.OfType<SliceAttempt>().Where(attempt => !pending.ContainsKey(attempt)))
            {
                Assert.InRange(attempt.Slice - schedule.Delivered, 0, (2 * cores) - 1);
                var (takes, reply) = respond(attempt.Core);
                pending[attempt] = (time + takes, reply);
                asked[attempt.Core]++;
            }
        }

        throw FailException.ForFailure("The search hangs.");
    }
}
