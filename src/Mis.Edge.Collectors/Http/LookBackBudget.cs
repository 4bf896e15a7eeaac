namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>Decides how many pages the look-backs may request between two polls, so that they take nothing from new records.</summary>
/// <remarks>They get a part of the pause, and the rest of the quota. If the service does not tell that, throttling shows it.</remarks>
internal sealed class LookBackBudget(TimeSpan every, ServiceClient client, TimeProvider time)
{
    private const int PagesPerMinute = 30;
    private const int QuotaSecondsMax = 24 * 3600; // A later time is probably in another unit.
    private const double PauseShare = 0.75;
    private const double QuotaShare = 0.8; // The rest is for a rise of new records.
    private const double ShareGainedPerRound = 0.01;

    private readonly double _pagesMax = PagesPerMinute * Math.Max(1, every.TotalMinutes);
    private double _share = 1; // Of those pages.
    private double _spare; // Requests that the quota has allowed so far, less those that were made.
    private (long At, long Requests)? _counted;
    private long _beganAt;
    private int _pages;

    public TimeSpan Spent => time.GetElapsedTime(_beganAt);

    public TimeSpan TimeLeft => (every * PauseShare) - Spent;

    /// <summary>Begins the pause after a poll.</summary>
    public void Begin()
    {
        _beganAt = time.GetTimestamp();
        _share = Math.Min(1, _share + ShareGainedPerRound);
        _pages = (int)Math.Min(Math.Max(1, _pagesMax * _share), CountSpare());
    }

    /// <summary>Returns whether another page may be requested, and counts it if so.</summary>
    public bool TryTake() => TimeLeft > TimeSpan.Zero && _pages-- > 0;

    /// <summary>Takes less after a request was throttled, unless the service says that this ends before the next poll.</summary>
    public void NoteThrottled(TimeSpan? wait)
    {
        if (wait is null || wait > every) (_share, _pages) = (_share / 2, _pages / 2);
    }

    /// <summary>Spreads the rest of the quota evenly over the time until it is renewed.</summary>
    private double CountSpare()
    {
        var now = client.Clock.Now;
        var last = _counted ?? (At: now - (long)every.TotalSeconds, Requests: 0);
        _counted = (now, client.Requests);
        if (client.Quota is not { } quota || quota.ResetAt - now is <= 0 or > QuotaSecondsMax) return _pagesMax;
        var allowed = QuotaShare * quota.Remaining * Math.Max(0, now - last.At) / (quota.ResetAt - now);
        _spare = Math.Clamp(_spare + allowed - (client.Requests - last.Requests), -_pagesMax, _pagesMax);
        return Math.Min(_spare, quota.Remaining / 2);
    }
}
