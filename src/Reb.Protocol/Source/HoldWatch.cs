namespace Massif.Reb.Protocol;

/// <summary>Turns the moments in which a source waits for credit (R15) into a state that is steady enough to report.</summary>
public sealed class HoldWatch
{
    /// <summary>How long waits must last or recur before the source counts as holding back, in milliseconds.</summary>
    public const int BeginMs = 2_000;

    /// <summary>How long after the last wait it stops counting as holding back, in milliseconds.</summary>
    public const int EndMs = 10_000;

    private const int ShortestWaitMs = 100; // A shorter wait is usually for a STATUS that is on its way.

    private Instant? _waitingSince;
    private (Instant First, Instant Last)? _waits;
    private bool _isHolding;

    /// <summary>Notes whether the source is waiting for credit, and returns whether it is holding back.</summary>
    public bool Look(bool isWaiting, Instant now)
    {
        if (_waitingSince is { } since && since.PlusMilliseconds(ShortestWaitMs) <= now) _waits = (_waits?.First ?? since, now);
        else if (_waits?.Last.PlusMilliseconds(_isHolding ? EndMs : BeginMs) <= now) _waits = null;
        _waitingSince = isWaiting ? _waitingSince ?? now : null;
        return _isHolding = _waits is var (first, last) && first.PlusMilliseconds(BeginMs) <= last;
    }
}
