using System.Collections.Concurrent;
using System.Net;
using System.Text;
using Massif.Admin;
using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Cold;
using static System.FormattableString;

namespace Massif.Backup;

/// <summary>Lists the objects that were ordered since a backup, through the empty cores or directly.</summary>
/// <param name="session">The domain.</param>
/// <param name="backup">The backup.</param>
/// <param name="options">May name the store and its keys.</param>
/// <param name="timeline">Tells the signatures of the domain's cores from others.</param>
internal sealed class StoreSearch(DomainSession session, OpenBackup backup, RestoreOptions options, ColdTimeline timeline)
{
    // About three years of one channel, and 0.5 GB for each core. A faulty core could send objects without end.
    private const int MaxObjects = 100_000;

    // How long the last f cores may take after the others have finished.
    private static readonly TimeSpan LongestAlone = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<string, string> _errors = new();
    private volatile bool _hasColdCore;
    private ColdSettings? _direct; // The store, once it has been listed without the cores.

    /// <summary>Gets the agreed time before which objects are skipped.</summary>
    public DateTimeOffset Since { get; init; } = backup.Manifest.Attestation.Time;

    /// <summary>Gets whether <see cref="RunAsync"/> has found a store.</summary>
    public bool HasStore => _hasColdCore || IsDirect;

    /// <summary>Gets whether it has listed that store without the cores.</summary>
    public bool IsDirect => _direct is not null;

    /// <summary>Returns the objects of the default tenant; none if the domain has no cold tier.</summary>
    /// <exception cref="BackupException">The store cannot be listed.</exception>
    public async Task<IReadOnlyList<FoundObject>> RunAsync(CancellationToken cancel)
    {
        if (options.Store is { } given) return await ListDirectlyAsync(given, cancel);
        if (Merge(await ListThroughCoresAsync(DomainTenant.DefaultName, cancel)) is { } objects) return objects;
        if (ColdReferences.FindStore(session.Domain, url: null, options.Access) is { } store && options.ColdKeysWith(backup).Count > 0)
            return await ListDirectlyAsync(store, cancel);

        var hasStore = _hasColdCore || session.Domain.Archive?.Cold is not null || backup.Manifest.ColdStore is not null
            || backup.Manifest.PartsOf(Part.Cold).Any();
        return hasStore ? throw Unlisted(DescribeErrors()) : [];
    }

    /// <summary>Returns the objects of another tenant, which it lists in the way that has worked for the default one.</summary>
    /// <exception cref="BackupException">The store cannot be listed.</exception>
    public async Task<IReadOnlyList<FoundObject>> ListTenantAsync(string tenant, IReadOnlyList<byte[]> keys, CancellationToken cancel)
    {
        if (_direct is null) return Merge(await ListThroughCoresAsync(tenant, cancel)) ?? throw Unlisted(DescribeErrors());
        try
        {
            using var store = new TenantStore(ColdStores.Existing(ColdStores.Open(_direct)), tenant);
            return (await ScanAsync(store, keys, tenant, cancel)).Objects;
        }
        catch (IOException failure)
        {
            throw Unlisted(failure.Message);
        }
    }

    private static BackupException Unlisted(string cause) => new(
        $"the cold store, which may have events newer than the backup, cannot be listed ({cause}). Nothing was changed. Repair that, "
        + "or name the store with --store and --key. To go on without it, add --without-cold; its newer events can then never be adopted");

    private static BackupException TooMany() => new(Invariant($"more than {MaxObjects:N0} objects are newer than the backup"));

    private string DescribeErrors()
    {
        var causes = _errors.OrderBy(one => one.Key, StringComparer.Ordinal).Select(one => $"{one.Key}: {one.Value}");
        return string.Join("; ", causes.DefaultIfEmpty("the cores list different objects"));
    }

    // A wrong prefix looks like a store in which nothing is newer.
    private void RequireNotEmpty(long names)
    {
        if (names == 0 && backup.Manifest.PartsOf(Part.Cold).Any())
            throw new IOException("it is empty, but the backup lists objects in it");
    }

    private async Task<IReadOnlyList<FoundObject>> ListDirectlyAsync(ColdSettings settings, CancellationToken cancel)
    {
        try
        {
            using var store = ColdStores.Existing(ColdStores.Open(settings));
            var keys = options.ColdKeysWith(backup);
            if (keys.Count == 0) throw new IOException("its key is missing");
            var (objects, names) = await ScanAsync(store, keys, DomainTenant.DefaultName, cancel);
            RequireNotEmpty(names);
            _direct = settings;
            return objects;
        }
        catch (IOException failure)
        {
            throw Unlisted(failure.Message);
        }
    }

    private async Task<(List<FoundObject> Objects, long Names)> ScanAsync(
        IColdStore store, IReadOnlyList<byte[]> keys, string tenant, CancellationToken cancel)
    {
        var inventory = new ColdInventory(new(store, () => keys) { Domain = session.Domain.Name })
        {
            Since = Since,
            IsKnown = timeline.For(tenant).Knows,
        };
        var objects = await inventory.ScanAsync(cancel).Where(ColdListings.MayHaveEvents).Take(MaxObjects + 1).ToListAsync(cancel);
        return objects.Count <= MaxObjects ? (objects, inventory.Names) : throw TooMany();
    }

    private async Task<List<List<FoundObject>>> ListThroughCoresAsync(string tenant, CancellationToken cancel)
    {
        using var client = session.Connect();
        using var late = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var enough = session.Domain.Replicas.Count - session.Domain.Quorums.Faults;
        var ended = 0;
        var lists = await Task.WhenAll(session.Domain.Replicas.Select(async core =>
        {
            try
            {
                // A core that has failed would cost its timeout for each tenant.
                return _errors.ContainsKey(core.Id) ? null : await ListAsync(client, tenant, core.Id, late.Token);
            }
            catch (Exception failure) when (failure is IOException or OperationCanceledException && !cancel.IsCancellationRequested)
            {
                _errors[core.Id] = failure is IOException ? failure.Message : "it is too slow";
                return null;
            }
            finally
            {
                if (Interlocked.Increment(ref ended) == enough) late.CancelAfter(LongestAlone);
            }
        }));
        return [.. lists.OfType<List<FoundObject>>()];
    }

    private async Task<List<FoundObject>> ListAsync(VotingClient client, string tenant, string core, CancellationToken cancel)
    {
        var isDefault = tenant == DomainTenant.DefaultName;
        var cores = new BackupClient(isDefault ? client : client.In(tenant));
        var path = ColdAdoptionApi.Scan.PathFor(new(Guid.NewGuid().ToString("N"), Since.ToUnixTimeSeconds()));
        var keys = Encoding.ASCII.GetBytes(string.Join('\n', timeline.Epochs.SelectMany(epoch => epoch.Keys).Distinct()));
        var objects = new List<FoundObject>();
        while (objects.Count <= MaxObjects)
        {
            var response = await cores.PostAsync(core, path, keys, cancel);
            if (response.Bytes is not null || response.Status == HttpStatusCode.ServiceUnavailable) _hasColdCore = true;
            var page = response.As<ColdScanResponse>() ?? throw new IOException(response.Error ?? "its response is malformed");
            objects.AddRange(page.Objects.Select(ColdListings.Read)
                .Select(found => found with { Signatures = [.. found.Signatures.Where(timeline.For(tenant).Knows).Distinct()] }));
            if (!page.IsComplete) continue;
            if (isDefault) RequireNotEmpty(page.Names);
            return objects;
        }

        throw TooMany();
    }

    /// <summary>Returns what f + 1 cores list; null if too few have responded.</summary>
    /// <remarks>Each core may have a store of its own, so their signatures are put together.</remarks>
    private List<FoundObject>? Merge(List<List<FoundObject>> lists)
    {
        var votes = new Votes(session.Domain.Quorums.Faults);
        var merged = votes.GroupItems(lists, KeyOf).Select(alike => alike.MaxBy(found => found.Kind == FoundKind.OtherKey)! with
        {
            Entry = alike.Key.Entry,
            Signatures = [.. alike.SelectMany(found => found.Signatures).Distinct()],
        }).ToList();
        var unconfirmed = lists.SelectMany(list => list).ExceptBy(merged.Select(KeyOf), KeyOf).ToList();
        var hasCorrectMajority = lists.Count >= session.Domain.Replicas.Count - votes.Faults;
        if (lists.Count < votes.OneCorrect || (unconfirmed.Count > 0 && !hasCorrectMajority)) return null;

        // If f + 1 cores each list such objects, a correct one does. Fewer may only want to make the restore fail.
        var keys = unconfirmed.Select(KeyOf).ToHashSet();
        if (lists.Count(list => list.Select(KeyOf).Any(keys.Contains)) >= votes.OneCorrect)
        {
            const string Cause = "too few cores list it; if each has a store of its own, export it from there";
            merged.AddRange(unconfirmed.Select(found => new FoundObject(found.Name, FoundKind.Unreadable) { Cause = Cause }));
        }
        else if (unconfirmed.Count > 0)
        {
            session.Say(Invariant($"WARNING: {unconfirmed.Count:N0} newer cold objects are ignored, because at most f cores list them."));
        }

        return merged;

        static (string Stem, ColdObject? Entry) KeyOf(FoundObject found) =>
            (found.Name[..(found.Name.LastIndexOf('-') + 1)], found.Entry?.Unplaced());
    }
}
