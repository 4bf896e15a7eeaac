namespace Massif.Storage.Tests;

public sealed class ExpiryClockTests : IDisposable
{
    private static readonly TimeSpan Day = TimeSpan.FromDays(1), Age = 30 * Day;

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-expiry-").FullName;
    private readonly ManualTime _time = new();
    private ExpiryClockFile _clock;

    public ExpiryClockTests() => _clock = Open();

    private string FileName => Path.Combine(_directory, ExpiryClockFile.Name);

    private DateTimeOffset Cutoff => _clock.Cutoff(_time.Wall, Age);

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Steps_and_restarts_expire_nothing_early_and_the_lag_ends(int seed)
    {
        var (random, real, stamps) = (new Random(seed), TimeSpan.Zero, new List<(DateTimeOffset Stamp, TimeSpan Real)>());
        for (var i = 0; i < 150; i++)
        {
            if (random.Next(8) == 0) _time.Wall += random.Next(-300, 400) * Day;
            if (random.Next(8) == 0) _clock = Open();
            var cutoff = Cutoff;
            Assert.DoesNotContain(stamps, one => one.Stamp < cutoff && real - one.Real < Age);
            Assert.True(cutoff <= _time.Wall - Age);
            stamps.Add((_time.Wall, real));
            _time.Pass(Day);
            real += Day;
        }

        _ = Cutoff;
        _time.Pass(Age + Day);
        Assert.Equal(_time.Wall - Age, Cutoff);
    }

    [Fact]
    public void Running_time_adds_up_over_many_restarts()
    {
        var stamp = _time.Wall;
        for (var run = 0; run < 100; run++)
        {
            _clock = Open();
            Assert.Equal(run <= 30, Cutoff <= stamp);
            _time.Pass(Day);
            _ = Cutoff;
            _time.Wall += TimeSpan.FromHours(1);
        }

        Assert.InRange(_time.Wall - Age - Cutoff, Day, 2 * Day);
    }

    [Fact]
    public void Timestamps_of_a_right_clock_survive_a_wall_clock_that_stays_ahead()
    {
        var right = _time.Wall;
        _time.Wall += 365 * Day;
        for (var day = 0; day < 60; day++, right += Day, _time.Pass(Day))
        {
            _clock.Note(right);
            Assert.Equal(right - Age, Cutoff);
        }
    }

    [Fact]
    public void A_new_clock_lags_by_an_earlier_step_until_the_age_has_passed_since_that_step()
    {
        var step = _time.Wall;
        _clock.ReadGaps = () => [Gap(step - (40 * Day), 5 * Day), Gap(step, 365 * Day)];
        _time.Wall += (365 + 10) * Day;
        Assert.Equal(step - (20 * Day), Cutoff);

        _time.Pass(19 * Day);
        Assert.Equal(step - Day, Cutoff);

        _time.Pass(2 * Day);
        Assert.Equal(_time.Wall - Age, Cutoff);
    }

    [Fact]
    public void Earlier_gaps_add_up_and_one_that_has_not_ended_by_its_clock_counts_in_part()
    {
        var now = _time.Wall;
        _clock.ReadGaps = () => [Gap(now - (20 * Day), 3 * Day), Gap(now - (2 * Day), 365 * Day)];
        Assert.Equal(now - Age - (5 * Day), Cutoff);
    }

    [Fact]
    public void A_step_that_it_has_seen_itself_counts_once()
    {
        _ = Cutoff;
        _time.Pass(Day);
        var step = _time.Wall;
        _time.Wall += 365 * Day;
        _clock.ReadGaps = () => [Gap(step, 365 * Day)];
        Assert.Equal(step - Age, Cutoff);
    }

    [Fact]
    public void A_file_that_cannot_be_written_is_written_later()
    {
        var stamp = _time.Wall;
        Directory.CreateDirectory(FileName + ".new");
        Assert.Equal(stamp - Age, Cutoff);
        Directory.Delete(FileName + ".new");
        _time.Pass(Day);
        _ = Cutoff;
        _time.Wall += 365 * Day;
        _clock = Open();
        Assert.Equal(stamp + Day - Age, Cutoff);
    }

    [Fact]
    public void A_damaged_file_counts_as_missing()
    {
        _ = Cutoff;
        File.WriteAllBytes(FileName, [.. File.ReadAllBytes(FileName).Select((one, i) => i == 11 ? (byte)(one + 1) : one)]);
        _clock = Open();
        _time.Wall += Day;
        Assert.Equal(_time.Wall - Age, Cutoff);
    }

    private static (long From, long To) Gap(DateTimeOffset from, TimeSpan length) =>
        ((from - DateTimeOffset.UnixEpoch).Ticks * 100, (from + length - DateTimeOffset.UnixEpoch).Ticks * 100);

    private ExpiryClockFile Open() => new(FileName, _time);
}
