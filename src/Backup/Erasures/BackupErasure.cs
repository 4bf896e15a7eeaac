using Massif.Admin;
using Massif.Archive;
using Massif.Archive.Search;
using Massif.Client;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Core.Healing;
using Massif.Query.Erasures;
using static System.FormattableString;

namespace Massif.Backup;

/// <summary>Extends an erasure to a backup, including the events that the cores no longer have.</summary>
/// <remarks>
/// The cores decide on those events too, so holds and approval rules apply, and the ledger explains to a restore why they are missing.
/// An ordinary run of the backup then removes them. After a crash at any point, the same command does the rest.
/// </remarks>
/// <param name="session">The domain, in the tenant of the events.</param>
/// <param name="directory">The full path of the backup.</param>
/// <param name="backup">The backup.</param>
internal sealed class BackupErasure(DomainSession session, string directory, IErasableBackup backup)
{
    private readonly BackupSearch _search = new(backup, session.Tenant);
    private SearchQuestion _question = new(1, long.MaxValue);
    private List<EventToErase> _found = [];

    /// <summary>Returns whether the cores have deleted events of the session's tenant, or do not say.</summary>
    public static async Task<bool> MayHaveOlderEventsAsync(DomainSession session, CancellationToken cancel)
    {
        try
        {
            var ranges = await new ArchiveClient(session.Cores).GetRangesAsync(cancel);
            return ranges.Any(range => range.First > 1 || range.Channels?.Values.Any(first => first > 1) is true
                || range.Expired is not null || range.HasWriteOffs is true);
        }
        catch (IOException)
        {
            return true;
        }
    }

    /// <summary>Searches the backup, and shows what only it has. Returns all events to decide on, oldest first.</summary>
    /// <param name="selection">The query, which has not seen any event.</param>
    /// <param name="period">Its period.</param>
    /// <param name="onCores">The events that the query has found on the cores.</param>
    /// <param name="cancel">Ends it.</param>
    /// <exception cref="IOException">The backup cannot be used.</exception>
    public async Task<List<EventToErase>> AddEventsAsync(
        WholeValues selection, ErasurePeriod period, List<EventToErase> onCores, CancellationToken cancel)
    {
        if (selection.Filter.Lists.Any()) throw Failure.Invalid("A backup cannot be searched with listed_in.");
        var cores = new LedgerClient(session.Cores.In(DomainTenant.DefaultName), session.Domain);
        var ledger = await cores.OpenAsync(await cores.GetCheckpointAsync(cancel), cancel);
        await backup.RequireSameHistoryAsync(ledger, cancel);
        _question = _question with
        {
            Where = selection.Filter,
            Since = NanosecondsOf(period.Since) ?? long.MinValue,
            Until = NanosecondsOf(period.Until) ?? long.MaxValue,
            Clock = period.Clock == SearchClock.Event ? EventClock.Event : EventClock.Arrival,
        };
        _found = await Task.Run(() => _search.Find(_question, selection, cancel), cancel);

        var (redactions, _) = await RedactionMark.ReadAsync(ledger, backup.Redactions, ledger.Tree.Head.Size, cancel);
        var erased = ErasedSet.Of(redactions.EventsOf(session.View!.Tenant));
        var older = _found.Where(one => !erased.Contains(one.Position, one.Id.Index))
            .ExceptBy(onCores.Select(one => one.Id), one => one.Id).ToList();
        session.Say(Invariant($"Matching events in {directory}: {_found.Count}. Not on the cores, and not erased before: {older.Count}."));
        foreach (var line in ValuePreview.Describe(selection)) session.Say(line);
        if (older.Count > 0) await RequireNoHoldAsync(cancel);
        return [.. older.Concat(onCores).OrderBy(one => one.Position).ThenBy(one => one.Id.Index)];
    }

    /// <summary>Removes the erased events from the backup, and confirms that. Returns their number.</summary>
    /// <exception cref="IOException">The backup may still have some.</exception>
    public async Task<int> FinishAsync(CancellationToken cancel)
    {
        session.StopIfDryRun($"extend {directory}, and remove erased events from it");
        var isClean = await backup.ExtendAsync(cancel);
        var remaining = await Task.Run(() => _search.CountRemaining(_question, _found, cancel), cancel);
        return isClean && remaining == 0 ? _found.Count : throw new BackupException("it still has some of the events");
    }

    private static long? NanosecondsOf(DateTimeOffset? time) =>
        time is { } given ? long.CreateSaturating((Int128)(given - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick) : null;

    // The cores would refuse these events, and erase the others.
    private async Task RequireNoHoldAsync(CancellationToken cancel)
    {
        if (await session.ReadHoldsAsync(cancel) is not [var hold, ..]) return;
        throw Failure.NotDone($"The legal hold {hold.Name} may cover events that only the backup has, because the cores cannot confirm "
            + "their times. Nothing was erased. See: massif hold ls");
    }
}
