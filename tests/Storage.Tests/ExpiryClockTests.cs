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

    private ExpiryClockFile Open() => new(FileName, _time);
}
