using Massif.Archive;
using Massif.Archive.Copies;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Cold;

namespace Massif.Backup;

/// <summary>Saves the cold tier: the objects that f + 1 cores list, their keys, and their events unless a reference will do.</summary>
/// <param name="run">The backup.</param>
/// <param name="client">The connections to the cores.</param>
/// <param name="domain">The domain.</param>
/// <param name="options">The user's choices.</param>
internal sealed class ColdSaver(BackupRun run, VotingClient client, DomainDescription domain, BackupOptions options)
{
    // After so many intact objects in a row, the store is down, and each further one would only wait for its timeouts.
    private const int MaxFailedCopies = 3;

    private readonly ColdPeers _cores = new(client, domain);
    private readonly List<ColdObject> _lost = [];
    private readonly HashSet<string> _listedKeys = [];
    private long _referredEvents;
    private int _failedCopies;
    private ColdReferences? _references;

    /// <summary>Gets the function that copies what the cores can deliver of the end of a span. It returns whether that is all.</summary>
    public required Func<ArchiveSpan, bool> Copy { get; init; }

    /// <summary>Gets the losses that an administrator has accepted.</summary>
    public required WriteOffsResponse WriteOffs { get; init; }

    /// <summary>Saves it. Whatever is neither copied nor confirmed in the store by this run becomes a shortfall.</summary>
    /// <param name="firstOf">Returns the position from which the cores have a channel. Null stands for the shared ones.</param>
    /// <param name="cancel">Ends it.</param>
    public async Task SaveAsync(Func<string?, long> firstOf, CancellationToken cancel)
    {
        var lists = new ColdLists(run);
        var needs = await _cores.ListChannelsAsync(cancel);
        if (needs.Count > 0) await SaveObjectsAsync(lists, needs.Keys, cancel);
        if (lists.RemoveEarlier(needs, firstOf))
            run.AddShortfall(ColdReferences.DescribeUnconfirmed("the cores no longer list some of them. See: massif status"));
    }

    private static ArchiveSpan SpanOf(ColdObject entry, (long First, long Last) range) =>
        new(new(entry.Channel.Length == 0 ? null : entry.Channel, entry.ListExcept()), (ulong)range.First, (ulong)range.Last);

    private async Task SaveObjectsAsync(ColdLists lists, IEnumerable<string> channels, CancellationToken cancel)
    {
        var confirmation = await _cores.ConfirmAsync(cancel);

        // A comparison that fails once must not make a backup of a locked store copy the whole history.
        if (confirmation.IsConfirmed) run.IsColdStoreLocked = confirmation.IsLocked;
        var copiesAll = options.ColdEvents == ColdEvents.Copy || (options.ColdEvents == ColdEvents.Auto && !run.IsColdStoreLocked);
        var keys = run.CanHaveSecrets || options.Verifies ? await new ColdKeyClient(client).GetAsync(cancel) : [];
        run.ColdStore = await FindStoreAsync(cancel) ?? run.ColdStore;
        if (options.Verifies)
        {
            var store = options.Store ?? ColdReferences.FindStore(domain, run.ColdStore, options.Access);
            _references = new(store, [.. options.StoreKeys, .. keys.SelectMany(core => core.Keys)]);
        }

        foreach (var channel in channels)
        {
            for (var last = (ulong)run.Point.Position; last > 0;)
            {
                var page = await _cores.ListAsync(channel, last, confirmation.IsConfirmed ? confirmation : null, cancel);
                if (copiesAll) await Task.Run(() => CopyIntact(page.Objects), cancel);
                await SavePageAsync(lists, page.Objects, cancel);
                last = page.Next;
            }
        }

        ReportShortfalls(confirmation, copiesAll);
        if (run.CanHaveSecrets) new ColdKeySaver(run, domain).Save(keys, _listedKeys);
        else run.AddShortfall(MissingSecrets.ColdKeys);
    }

    private async Task<string?> FindStoreAsync(CancellationToken cancel)
    {
        var stores = (await client.GetStatusAsync(cancel)).Replicas.Select(core => core.Report?.Retention?.ColdStore?.Store);
        return client.Options.Votes.Identical(stores).FirstOrDefault();
    }

    private void CopyIntact(List<ColdObject> objects)
    {
        // Adjacent objects share parts, so that a quiet domain does not get a file for every quarter of an hour.
        var copies = new CopiedRanges(run.Parts);
        foreach (var adjacent in ColdLists.SplitIntoRuns(objects.Where(entry => !entry.IsDamaged)))
        {
            foreach (var hole in copies.FindHoles(adjacent[0].Channel, (long)adjacent[^1].First, (long)adjacent[0].Last))
                if (_failedCopies < MaxFailedCopies) Copy(SpanOf(adjacent[0], hole));
        }

        // A copy ends at the first object that it cannot read. That must not keep the older ones out.
        copies = new(run.Parts);
        foreach (var entry in objects.Where(entry => !entry.IsDamaged && !copies.Has(entry)))
            if (_failedCopies < MaxFailedCopies) _failedCopies = TryCopy(entry, copies) ? 0 : _failedCopies + 1;
    }

    private bool TryCopy(ColdObject entry, CopiedRanges copies) =>
        copies.FindHoles(entry.Channel, (long)entry.First, (long)entry.Last).All(hole => Copy(SpanOf(entry, hole)));

    private async Task SavePageAsync(ColdLists lists, List<ColdObject> objects, CancellationToken cancel)
    {
        var copies = new CopiedRanges(run.Parts);
        var altered = await FindAlteredAsync(objects.FindAll(entry => !entry.IsDamaged && !copies.Has(entry)), cancel);
        objects = objects.ConvertAll(entry => altered.Contains(entry) ? entry with { IsDamaged = true } : entry);

        // The cores may still have the events of a damaged object on their own disks.
        await Task.Run(() => objects.RemoveAll(entry => entry.IsDamaged && TryCopy(entry, copies)), cancel);
        _lost.AddRange(objects.Where(entry => entry.IsDamaged && !WriteOffs.Covers(entry.Channel, entry.First, entry.Last)));
        foreach (var entry in objects.Where(entry => !entry.IsDamaged))
        {
            _listedKeys.Add(ColdKeys.IdOf(entry.Name));
            if (!copies.Has(entry)) _referredEvents += entry.Events;
        }

        lists.Add(objects, copies); // With the lost ones, because after a restore a gap would hide all history before it.
    }

    private async Task<List<ColdObject>> FindAlteredAsync(List<ColdObject> referred, CancellationToken cancel)
    {
        try
        {
            return _references is null ? [] : await _references.FindLostAsync(referred, cancel);
        }
        catch (IOException failure)
        {
            run.AddShortfall(ColdReferences.DescribeUnconfirmed(failure.Message));
            _references = null;
            return [];
        }
    }

    private void ReportShortfalls(ColdConfirmation confirmation, bool copiesAll)
    {
        if (_lost.Count > 0) run.AddShortfall(ColdReferences.DescribeLoss(_lost));
        if (_referredEvents > 0 && copiesAll)
            run.AddShortfall($"Of the cold events, {BackupSummary.Count(_referredEvents, "was", "were")} not copied. See: massif status");
        if (_referredEvents > 0 && !confirmation.IsConfirmed)
            run.AddShortfall(ColdReferences.DescribeUnconfirmed(string.Join("; ", confirmation.Errors)));
        if (confirmation.LostSeals > 0 && run.HasSkippedSeals)
            run.AddShortfall("Cold objects with seals are lost or altered, so some events cannot be proved. See: massif status");
    }
}
