namespace Massif.Get.Sources;

/// <summary>The activity of one input. All times are in nanoseconds.</summary>
/// <param name="name">The name of the input.</param>
/// <param name="isLive">Whether its lines are of now. The end of old logs is no silence.</param>
internal sealed class InputActivity(string name, bool isLive)
{
    private const long PauseCounted = 60_000_000_000;

    public string Name => name;

    public bool IsLive { get; set; } = isLive;

    /// <summary>
    /// Gets the clock by which the silence of a source is judged: it runs while other sources speak. Of a pause of the whole input it
    /// counts a minute. So after a night without any line, the sources that are not the first to speak are not silent.
    /// </summary>
    public long Clock { get; private set; }

    /// <summary>Gets the time in which the edge listened and the input was not reported as silent.</summary>
    public long Time { get; private set; }

    /// <summary>Gets or sets the monotonic time at which something arrived, to about a second; null before the first line.</summary>
    public long? HeardAt { get; set; }

    /// <summary>Gets or sets the same as trusted time.</summary>
    public long LastSeen { get; set; }

    public SourceRhythm Rhythm { get; set; } = SourceRhythm.Unknown;

    /// <summary>Gets or sets whether its silence was reported, and nothing arrived since.</summary>
    public bool WasReported { get; set; }

    /// <summary>Gets or sets how many sources it has.</summary>
    public int Sources { get; set; }

    /// <summary>Gets or sets the monotonic time from which the next line counts as activity: once a second is enough.</summary>
    public long NextHearing { get; set; } = long.MinValue;

    /// <summary>Notes that something arrived.</summary>
    public void Hear(long now, long trusted)
    {
        if (HeardAt is { } before)
        {
            var pause = Math.Max(1, now - before);
            Rhythm = Rhythm.After(pause, WasReported);
            Clock += Math.Min(pause, PauseCounted);
            Time += WasReported ? 1 : pause;
        }

        (HeardAt, LastSeen, WasReported) = (now, trusted, false);
    }
}
