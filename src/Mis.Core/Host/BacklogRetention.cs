using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Feeds;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Mis.Core;

/// <summary>Keeps what outputs have yet to write in the journal and the feed log, beyond a size limit that nobody has set (F15).</summary>
/// <remarks>It gives way long before the disk is full, so an output whose destination is dead never slows the edges down.</remarks>
/// <param name="replica">The replica.</param>
/// <param name="ownDays">The retention in the node's own settings.</param>
internal sealed class BacklogRetention(Replica replica, int ownDays)
{
    private const int IntervalMs = 5_000; // An outdated result only keeps more.
    private const int MaxScannedEntries = 4_096;

    private Instant _dueAt;

    private Feed Feed => replica.Feed;

    private Journal Journal => replica.Kernel.Journal;

    /// <summary>Tells both logs what is needed, if that is due.</summary>
    public void EndTurn(in ClockReading now)
    {
        if (now.Now < _dueAt || replica.Order.LacksStart) return;
        _dueAt = now.Now.PlusMilliseconds(IntervalMs);
        var (ofEntries, ofBatches) = (Feed.Head, Feed.Head);
        foreach (var output in replica.Outputs.Sessions.Where(output => output.Position < Feed.Head))
        {
            var position = FindLastUnneeded(output, now.WallNanoseconds);
            ofEntries = Math.Min(ofEntries, position);
            if (output.Definition.Content is OutputContent.Events or OutputContent.Gaps) ofBatches = Math.Min(ofBatches, position);
        }

        Feed.Log.Unforwarded = Journal.HasRoomForBacklog ? ofEntries + 1 : ulong.MaxValue;
        Journal.BacklogFrom = FindBatchAfter(ofBatches);
    }

    private ulong FindLastUnneeded(OutputSession output, long now)
    {
        var domain = replica.Kernel.Parts.Domain;
        var days = domain.TenantAt(output.Definition.Tenant.Number)?.Archive?.LongestDays()
            ?? Math.Max(ownDays, (domain.Archive ?? DomainArchive.Default).LongestDays());
        var age = Math.Min(TimeSpan.TicksPerDay * days, output.Definition.WaitMax?.Ticks ?? long.MaxValue);
        var cutoff = now - (age * TimeSpan.NanosecondsPerTick);
        var next = Math.Max(output.Position + 1, Feed.Log.Low);
        return Feed.Find(next, new())?[next].Head.Time < cutoff ? Feed.Log.PositionBefore(cutoff) : next - 1;
    }

    /// <summary>Returns where the journal has the first batch after a position. If it lacks that batch, the rest of it is needed.</summary>
    private long FindBatchAfter(ulong position)
    {
        var cursor = new FeedCursor();
        for (var next = position + 1; next <= Feed.Head; next++)
        {
            if (next > position + MaxScannedEntries || Feed.Find(next, cursor)?[next].Head is not { } head) return Journal.Beginning;
            if (head.Kind != OutputItemKind.Batch) continue;
            if (replica.Locate(head.Source, head.Seq) is not { } batch || batch.Read(out var place) is null) return Journal.Beginning;
            return Journal.AppendedBytes - Journal.BytesFrom(place) - replica.Past.BytesFrom(place);
        }

        return Journal.AppendedBytes;
    }
}
