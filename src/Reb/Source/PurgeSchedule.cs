using Massif.Reb.Protocol;

namespace Massif.Reb.Source;

/// <summary>A log of events that deletes only whole files, each once all its events are delivered.</summary>
public interface IPurgeable
{
    /// <summary>Gets whether its files may have events, delivered or not.</summary>
    bool HasEvents { get; }

    /// <summary>Gets about how many bytes each new file begins with.</summary>
    int SnapshotBytes { get; }

    /// <summary>Gets whether it still has a file with events from before the last <see cref="BeginPurge"/>.</summary>
    bool IsPurging { get; }

    /// <summary>Puts later events into a new file, so that the current ones can be deleted.</summary>
    void BeginPurge();

    /// <summary>Requests a sync of the disk, and returns its ticket.</summary>
    long RequestSync();
}

/// <summary>Has a log delete its delivered events soon, also if few follow, and knows since when it has had its events.</summary>
/// <remarks>A new file costs a snapshot, so the interval grows with that: purges write 1 KB per second, or 64 on request.</remarks>
/// <param name="log">The log.</param>
/// <param name="intervalMilliseconds">The time from an event to the purge, for a log without a snapshot.</param>
public sealed class PurgeSchedule(IPurgeable log, int intervalMilliseconds)
{
    private const int MinIntervalMilliseconds = 1_000; // For requests, which a faulty core can repeat.
    private const int RequestedBytesPerMillisecond = 64;

    private Instant? _due;
    private Instant? _began; // Of the purge that is in progress.
    private long? _ticket; // The sync that makes its deletions durable.

    /// <summary>Gets a time before which the log got none of the events that are on the disk; null before the first purge.</summary>
    public Instant? PurgedBefore { get; private set; }

    /// <summary>Gets whether the disk has no events.</summary>
    public bool IsEmpty => _began is null && !log.HasEvents;

    /// <summary>Gets when <see cref="EndTurn"/> is due.</summary>
    public Instant? NextDeadline => _began is null ? _due : null;

    /// <summary>Returns whether the events from before a time are deleted. If not, it purges as soon as it can.</summary>
    public bool Request(Instant before, Instant now)
    {
        if (PurgedBefore >= before) return true;
        if (_began >= before) return false;
        var pause = MinIntervalMilliseconds + (log.SnapshotBytes / RequestedBytesPerMillisecond);
        var earliest = (_began ?? PurgedBefore)?.PlusMilliseconds(pause);
        _due = Instant.Earlier(_due, earliest > now ? earliest : now);
        return false;
    }

    /// <summary>Begins or continues a purge.</summary>
    public void EndTurn(Instant now)
    {
        if (_began is null && _due is null && log.HasEvents) _due = now.PlusMilliseconds(intervalMilliseconds + log.SnapshotBytes);
        if (NextDeadline <= now)
        {
            (_began, _due) = (now, null);
            log.BeginPurge();
        }

        if (_began is not null && _ticket is null && !log.IsPurging) _ticket = log.RequestSync();
    }

    /// <summary>The disk has finished a sync.</summary>
    public void OnSynced(long ticket)
    {
        if (ticket >= _ticket) (PurgedBefore, _began, _ticket) = (_began, null, null);
    }
}
