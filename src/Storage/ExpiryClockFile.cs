namespace Massif.Storage;

/// <summary>An <see cref="ExpiryClock"/> that saves itself in a file. Thread-safe.</summary>
/// <remarks>It never fails. While the file cannot be written, a restart counts the time since the last write as downtime.</remarks>
/// <param name="path">The file. Its directory is not created.</param>
/// <param name="time">The source of monotonic time.</param>
public sealed class ExpiryClockFile(string path, TimeProvider time)
{
    /// <summary>The usual name of the file.</summary>
    public const string Name = "expiry-clock";

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    private readonly ExpiryClock _clock = new(Read(path));
    private readonly long _opened = time.GetTimestamp();
    private readonly Lock _gate = new();
    private long? _failed;

    /// <summary>Gets or sets the function that returns the gaps for <see cref="ExpiryClock.InheritedLag"/>.</summary>
    public Func<IReadOnlyList<(long From, long To)>> ReadGaps { get; set; } = static () => [];

    private long Monotonic => time.GetElapsedTime(_opened).Ticks * TimeSpan.NanosecondsPerTick;

    /// <inheritdoc cref="ExpiryClock.Note"/>
    public void Note(DateTimeOffset stamp)
    {
        using var scope = _gate.EnterScope();
        _clock.Note(NanosecondsOf(stamp), Monotonic);
        SaveIfDue();
    }

    /// <summary>Returns the time up to which data is at least so old.</summary>
    /// <param name="now">The reading of the wall clock.</param>
    /// <param name="age">How long the data is kept.</param>
    public DateTimeOffset Cutoff(DateTimeOffset now, TimeSpan age)
    {
        using var scope = _gate.EnterScope();
        _clock.Advance(NanosecondsOf(now), Monotonic);
        SaveIfDue();
        var kept = age.Ticks * TimeSpan.NanosecondsPerTick;
        var nanoseconds = _clock.TimeFor(kept) - _clock.InheritedLag(kept, ReadGaps());
        return DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / TimeSpan.NanosecondsPerTick) - age;
    }

    /// <inheritdoc cref="ExpiryClock.IsSupportedFor"/>
    public bool IsSupportedFor(TimeSpan age)
    {
        using var scope = _gate.EnterScope();
        return _clock.IsSupportedFor(age.Ticks * TimeSpan.NanosecondsPerTick);
    }

    private static long NanosecondsOf(DateTimeOffset moment) => (moment - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick;

    private static byte[] Read(string file)
    {
        try
        {
            return File.Exists(file) ? File.ReadAllBytes(file) : [];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    private void SaveIfDue()
    {
        if (!_clock.NeedsSave || (_failed is { } failed && time.GetElapsedTime(failed) < RetryInterval)) return;
        try
        {
            _clock.Save(bytes => AtomicFile.Write(path, bytes));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            _failed = time.GetTimestamp();
        }
    }
}
