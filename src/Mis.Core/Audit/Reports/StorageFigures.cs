using Massif.Contracts;

namespace Massif.Mis.Core.Audit.Reports;

/// <summary>The tables of retention and of lost history.</summary>
/// <param name="scope">The report.</param>
/// <param name="state">Has the holds and write-offs.</param>
/// <param name="now">The time of the request.</param>
internal sealed class StorageFigures(ReportScope scope, AgreedFacts state, DateTimeOffset now)
{
    private const int MaxLossesPerCore = 100; // So that a faulty core cannot displace those of the others.

    private static readonly TimeSpan Imprecision = TimeSpan.FromMinutes(1); // Losses have times of receipt, and ages those of ordering.

    public AuditTable ListRetention()
    {
        var table = new AuditTable(
            "retention", "Kept by at least f + 1 cores",
            "channel configured_days oldest_event days_kept latest_loss_ended ever_deleted_early");
        foreach (var name in scope.Channels)
        {
            var copies = scope.Archives.ConvertAll(core => core.Of(name)!);
            var lowest = scope.Votes.Lowest(scope.Archives.Select(core => FindOldest(core, name) ?? DateTimeOffset.MaxValue));
            DateTimeOffset? oldest = lowest == DateTimeOffset.MaxValue ? null : lowest;
            var lostUntil = scope.Votes.Lowest(scope.Archives.Select(core => LossesOf(core, name).Max(one => (DateTimeOffset?)one.Until)));
            table.Add(
                ReportScope.NameOf(name), scope.Votes.Highest(copies.Select(one => one.Days)), oldest, (now - oldest)?.Days, lostUntil,
                scope.Votes.Highest(copies.Select(one => one.IsEvicted)));
        }

        return table;
    }

    public AuditTable ListCopies()
    {
        var table = new AuditTable(
            "copies",
            "What each core states",
            "core channel configured_days oldest_hot oldest_cold ever_deleted_early last_early_deletion");
        foreach (var core in scope.Archives)
        {
            foreach (var (name, own) in scope.Channels.Select(name => (name, core.Of(name)!)))
            {
                var eviction = own.IsEvicted ? core.LastEviction : null;
                table.Add(core.Core, ReportScope.NameOf(name), own.Days, own.Local, own.Cold, own.IsEvicted, eviction);
            }
        }

        return table;
    }

    public AuditTable ListHolds()
    {
        var table = new AuditTable("holds", "Legal holds in effect", "name channel since until added added_by reason");
        foreach (var hold in state.Holds)
        {
            var channel = ReportScope.NameOf(hold.Channel ?? HistoryLoss.AllChannels);
            table.Add(hold.Name, channel, hold.Since, hold.Until, hold.Time, hold.By, hold.Reason);
        }

        return table;
    }

    public AuditTable ListLosses()
    {
        var table = new AuditTable("archive_gaps", "Gaps that a core states for its own archive", "core channel since until events");
        var cut = new List<string>();
        foreach (var core in scope.Storage)
        {
            var losses = core.Losses.Where(scope.Overlaps).ToList();
            foreach (var loss in losses.Take(MaxLossesPerCore))
                table.Add(core.Core, ReportScope.NameOf(loss.Channel), loss.Since, loss.Until, loss.Events);
            if (core.HasMoreLosses || losses.Count > MaxLossesPerCore) cut.Add(core.Core);
        }

        // Up to f cores could claim that only to spoil the report, and the others have the history.
        if (cut.Count >= scope.Votes.OneCorrect) table.IsCut = true;
        else scope.Notes.AddRange(cut.Select(core => $"{core} states more gaps in its own archive than are listed."));

        return table;
    }

    public AuditTable ListWriteOffs()
    {
        var table = new AuditTable("write_offs", "History that was written off as lost", "channel since until events decided by reason");
        foreach (var (loss, reason, by, time, _) in state.WriteOffs.Where(one => scope.Overlaps(one.Loss)))
        {
            // The rest is the provider's, and can concern other tenants.
            var channel = ReportScope.NameOf(loss.Channel);
            if (scope.Tenant.IsDefault) table.Add(channel, loss.Since, loss.Until, loss.Events, time, by, reason);
            else table.Add(channel, loss.Since, loss.Until, null, time, null, null);
        }

        if (table.Rows.Count > 0) scope.Missing.Add("History of this period was written off as lost. Parts 1 and 2 may lack its events.");
        return table;
    }

    private IEnumerable<HistoryLoss> LossesOf(CoreStorage core, string channel) =>
        core.Losses.Concat(state.WriteOffs.Select(one => one.Loss)).Where(loss => loss.Concerns(channel));

    // A core's catalog still lists the objects that the cold store has lost.
    private DateTimeOffset? FindOldest(CoreStorage core, string channel)
    {
        var oldest = core.Of(channel)!.FindOldest();
        foreach (var loss in LossesOf(core, channel).OrderBy(loss => loss.Since))
            if (loss.Since - oldest <= Imprecision && loss.Until > oldest) oldest = loss.Until;
        return oldest;
    }
}
