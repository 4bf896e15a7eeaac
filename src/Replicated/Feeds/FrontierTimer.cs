using Massif.Reb.Protocol;

namespace Massif.Replicated.Feeds;

/// <summary>
/// Says when the feed needs a frontier entry for the sorted outputs of a tenant: each second while events may wait (F12).
/// </summary>
internal sealed class FrontierTimer
{
    // Whole seconds, so that all tenants share one cut.
    private const long Interval = 1_000_000_000;

    /// <summary>The number of the tenant.</summary>
    public ushort Tenant { get; set; }

    /// <summary>The longest wait of its outputs, in nanoseconds.</summary>
    public long Wait { get; set; }

    /// <summary>The agreed time after which no event waits.</summary>
    public long Until { get; set; }

    /// <summary>The agreed time from which the next entry is due; null while no event waits.</summary>
    public long? Due { get; set; }

    /// <summary>Notes that events of a cut with an agreed time, or of earlier ones, may wait.</summary>
    public void Start(long time)
    {
        Until = time + SortCursor.LeadNanoseconds + Wait;
        Due = Math.Min(Due ?? long.MaxValue, NextAfter(time)); // After a reset of time, the old one is too far ahead.
    }

    /// <summary>Returns whether a cut with an agreed time gets an entry, and plans the next one.</summary>
    public bool Fire(long time)
    {
        if (Due is not { } due || time < due) return false;
        Due = time > Until ? null : NextAfter(time);
        return true;
    }

    private static long NextAfter(long time) => ((time / Interval) + 1) * Interval;
}
