using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting;
using Massif.Ledger;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Cold;
using Massif.Mis.Core.Healing;
using Massif.Mis.Core.Keeping;
using Massif.Storage;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core.Ledgers;

/// <summary>The copy of the ledger on a core, with the services that maintain it and the key that signs it.</summary>
public sealed class CoreLedger : IDisposable
{
    private readonly NodeConfig _config;
    private readonly LedgerStaging _staging;
    private readonly VotingClient _client;
    private readonly LedgerKeeper _keeper;
    private readonly ExpiryClockFile _expiry;
    private readonly PreviousInstance _previous;
    private readonly IColdStore? _coldStore;

    internal CoreLedger(NodeConfig config, LedgerStaging staging, ILogger logger)
    {
        (_config, _staging) = (config, staging);
        _client = new(ClientOptions.For(config.Domain, config.Identity.Certificate, DomainTenant.DefaultName));
        var peers = new LedgerClient(_client, config.Domain).Cores.Where(core => core.Name != config.Self.Id);
        var files = new LedgerFiles(Path.Combine(config.Options.DataDirectory, "ledger"));
        _expiry = new(files.PathOf(ExpiryClockFile.Name), TimeProvider.System);
        _previous = new(config.Options.DataDirectory, logger);
        Scrubber = new(files, [.. peers], Path.Combine(config.Options.DataDirectory, IncrementalCheck.KeyName), logger)
        {
            Previous = new(_previous),
            Retention = FindNeededSeals,
            OnNewest = _expiry.Note,
        };
        _keeper = new(staging, Scrubber);
        Holders = new(config.Domain, Scrubber.Files);
        if (!config.Domain.Has(Feature.ColdTier) || config.Options.ArchiveIn(config.Domain) is not { Cold: { } cold } archive) return;
        _coldStore = ColdStores.Open(cold);
        var shelf = new ColdShelf(
            new(_coldStore, cold.ReadKeys) { Domain = $"{config.Domain.Name}/seals", ObjectLock = cold.ObjectLock },
            config.Domain.PresentTenants().Max(tenant => archive.For(tenant).Kept.LongestDays()),
            Path.Combine(config.Options.DataDirectory, "verified-seals"));
        Cold = new(Scrubber, shelf, ColdSealPeers.Of(_client, config.Domain, config.Self.Id), archive.LocalBytes / ColdSeals.LimitShares)
        {
            Lost = new(Path.Combine(config.Options.DataDirectory, LostSeals.FileName)),
        };
        Cold.Attach();
    }

    /// <summary>Gets the services to run. While the keeper fails, the staging log grows, so it counts for the node's health.</summary>
    internal IEnumerable<Service> Services =>
        [new("ledger", _keeper.RunAsync), new("ledger-scrub", Scrubber.RunAsync) { ShowsInHealth = false }];

    /// <summary>Gets what verifies and repairs the copy.</summary>
    internal LedgerScrubber Scrubber { get; }

    /// <summary>Gets what moves the seals' lists to the cold tier; null without one.</summary>
    internal ColdSeals? Cold { get; }

    /// <summary>Gets the reports of the holders.</summary>
    internal HolderBoard Holders { get; }

    /// <summary>Gets the ledger as this core can serve it.</summary>
    /// <exception cref="LedgerGapException">It has none yet.</exception>
    internal PublishedLedger Current => _keeper.Published ?? throw new LedgerGapException("the ledger is still empty on this core");

    /// <inheritdoc />
    public void Dispose()
    {
        _client.Dispose();
        _coldStore?.Dispose();
    }

    /// <summary>Returns the status of the copy.</summary>
    internal LedgerReport Report(long coveringSize) => new(
        _keeper.Published?.Reader.Tree.Head.Origin, _keeper.Published?.SealedSize ?? 0, coveringSize,
        Scrubber.Corrupt, Scrubber.Restored, Scrubber.IsChecked ? Scrubber.Incomplete : null);

    /// <inheritdoc cref="LedgerKeeper.WaitForSealAsync"/>
    internal Task WaitForSealAsync(long size, CancellationToken cancel) => _keeper.WaitForSealAsync(size, cancel);

    /// <summary>Signs the tree as it was at a seal. The timestamp is the agreed time of that seal.</summary>
    /// <exception cref="LedgerGapException">No seal of this copy ends at this size.</exception>
    internal async Task<Checkpoint> SignAsync(long? size, CancellationToken cancel)
    {
        var (reader, newest) = Current;
        var end = size ?? newest;
        if (end < 1 || end > newest || await reader.ReadLeafAsync(end - 1, cancel) is not { Kind: LeafKind.Seal } seal)
            throw new LedgerGapException("this core has no checkpoint of that size");
        var head = reader.Tree.Head with { Size = end, Root = await reader.Tree.HashAsync(new(0, end), cancel) };
        return DomainPolicy.Sign(_config.Domain, _config.Self.Id, _config.Keys.Signature, head, seal.When);
    }

    /// <summary>Signs the statement of an event, whose batch the caller has checked against its seal.</summary>
    internal ProofData Sign(string origin, ProofData statement, DateTimeOffset time) =>
        statement with { Statement = SignNote(origin, EventStatement.TextOf(origin, statement), time) };

    /// <summary>Returns the signature lines for a note that this core has made itself.</summary>
    internal string[] SignNote(string origin, string text, DateTimeOffset time) =>
        [.. DomainPolicy.Sign(_config.Domain, _config.Self.Id, _config.Keys.Signature, origin, text, time).Select(line => $"{line}")];

    /// <summary>Signs a cold object under the origin of the replicated state. That of the copy may lag behind a restart.</summary>
    /// <exception cref="LedgerGapException">The origin is about to change.</exception>
    internal ColdSignature Sign(ColdObject entry, DomainTenant tenant, ICoreReadModel model, CancellationToken cancel)
    {
        var origin = model.QueryAsync(state => state.Ledger!.SettledOrigin, cancel).GetAwaiter().GetResult()
            ?? throw new LedgerGapException("objects cannot be signed before the domain has begun its new epoch");
        return ColdSigning.Sign(DomainTenant.Qualify(tenant.Name, Domain.Name), origin, _config.Self.Id, _config.Keys.Signature, entry);
    }

    /// <summary>Creates what records its redactions in a cold store.</summary>
    internal ErasureRecorder CreateRecorder() =>
        new(() => Redactions.Read, ReadChecked, note => note.Sign(Domain.Name, _config.Keys.Signature));

    /// <summary>Returns the ledger once its copy has been checked against the replicated state.</summary>
    /// <exception cref="LedgerGapException">It has not been checked yet.</exception>
    internal LedgerReader ReadChecked() =>
        Scrubber.IsChecked ? Current.Reader : throw new LedgerGapException("this core is checking its copy");

    /// <summary>Gets the redactions that this core has read.</summary>
    internal KnownRedactions Redactions { get; } = new();

    /// <summary>Returns all redactions of the replicated state.</summary>
    /// <exception cref="LedgerGapException">This core has not read them all yet.</exception>
    internal Redactions ReadRedactions() =>
        Redactions.Complete ?? throw new LedgerGapException("this core is reading the erasures in the ledger");

    /// <summary>Returns the times of the entries around a position of the feed; null if it is not sealed, or precedes the ledger.</summary>
    /// <exception cref="LedgerGapException">This core lacks that part of the ledger.</exception>
    internal (DateTimeOffset Before, DateTimeOffset After)? FindTimes(ulong position)
    {
        var reader = new LedgerReader(Current.Reader.Tree, new([]));
        var index = reader.FindFirstAsync(leaf => leaf.Position >= position, CancellationToken.None).GetAwaiter().GetResult();
        if (index == 0 || index >= reader.Tree.Head.Size) return null;
        return (TimeOf(index - 1), TimeOf(index));

        DateTimeOffset TimeOf(long entry) => reader.ReadLeafAsync(entry, CancellationToken.None).GetAwaiter().GetResult().When;
    }

    /// <summary>Gets the domain in its current epoch.</summary>
    internal DomainDescription Domain => _config.Domain;

    /// <summary>Gets or sets the core's archives, which have the events under older seals; null if it keeps none.</summary>
    internal TenantArchives? Archives { get; set; }

    /// <summary>Sets the function that returns the gaps in agreed time, which do not count toward the age of copied seals.</summary>
    internal void SkipTimeGaps(Func<IReadOnlyList<(long From, long To)>> read) => _expiry.ReadGaps = read;

    /// <summary>Returns the archive of the default tenant; null while it is not open.</summary>
    internal EventArchive? Archive() => ArchiveOf(DomainTenant.DefaultName);

    /// <summary>Returns the archive of a tenant; null while it is not open, or if the tenant was removed.</summary>
    internal EventArchive? ArchiveOf(string tenant) => Archives?.Find(tenant)?.Archive;

    /// <summary>Gets or sets the function that returns the agreed time of the oldest batch in the journal; null if it is unknown.</summary>
    internal Func<DateTimeOffset?> OldestInJournal { get; set; } = static () => null;

    /// <summary>
    /// Gets or sets the function that returns the agreed time from which holds keep events of removed tenants, or null.
    /// </summary>
    internal Func<DateTimeOffset?> HeldSince { get; set; } = static () => null;

    /// <summary>Gets the connections to the cores.</summary>
    internal VotingClient Client => _client;

    /// <summary>Returns those connections for requests in a tenant.</summary>
    internal VotingClient ClientFor(DomainTenant tenant) => tenant.IsDefault ? _client : _client.In(tenant.Name);

    /// <summary>Gets or sets what heals the archive of the default tenant.</summary>
    internal HealingService? Healing { get; set; }

    /// <summary>Creates the service that heals the archive of a tenant, which it verifies against this ledger.</summary>
    internal HealingService CreateHealing(DomainTenant tenant, ILogger logger) => new(
        _config.Domain,
        [.. CopySource.OfCores(ClientFor(tenant), _config.Domain).Where(core => core.Name != _config.Self.Id)],
        ReadChecked,
        FindBackup(tenant),
        TenantLogger.For(logger, tenant))
    {
        Tenant = tenant,
        Previous = tenant.IsDefault ? _previous : null,
        Withholding = _config.Domain.Has(Feature.Erasure) ? new(_config.Domain, _config.Self.Id, ClientFor(tenant)) : null,
        HistoryFile = Path.Combine(_config.Options.DataDirectory, "ledger-history"),
        ReadRedactions = ReadRedactions,
    };

    /// <summary>Returns the metrics.</summary>
    internal IEnumerable<Metric> Metrics() =>
    [
        Metric.Of("massif_ledger_entries", _keeper.Published?.SealedSize ?? 0),
        Metric.Of("massif_ledger_staged_bytes", _staging.Bytes),
        Metric.Of("massif_ledger_corrupt_files_total", Scrubber.Corrupt),
        Metric.Of("massif_ledger_restored_files_total", Scrubber.Restored),
        Metric.Of("massif_ledger_incomplete_files", Scrubber.Incomplete),
        Metric.Of("massif_ledger_bytes", Scrubber.Bytes.Permanent + Scrubber.Bytes.Seals),
        Metric.Of("massif_ledger_seal_bytes", Scrubber.Bytes.Seals),
        .. _previous.Metrics(),
    ];

    // A backup has no directory for a tenant that was added later.
    private string? FindBackup(DomainTenant tenant) =>
        _config.Options.Core!.Archive?.For(tenant).RestoreFrom is { } path && (tenant.IsDefault || Directory.Exists(path)) ? path : null;

    private SealRetention FindNeededSeals()
    {
        var (settings, archive) = (_config.Options.ArchiveIn(_config.Domain), Archive());
        var now = TimeProvider.System.GetUtcNow();
        var cutoffs = SealRetention.CutoffsOf(settings, archive?.Evicted, CutoffFor);
        // If the journal begins in the future, its later batches may have earlier times.
        var oldest = OldestInJournal() is { } time && time <= now ? time : default(DateTimeOffset?);
        if (settings is null) return new(cutoffs, ulong.MaxValue, oldest);
        if (Archives is not { IsOpen: true, All: [_, ..] all }) return new(cutoffs, null, oldest);

        // A tenant that lacks nothing needs only the seals of its own events, however long its retention is.
        var lacking = all.Skip(1).Where(own => own.Archive.Range.Channels.Values.Append(own.Archive.Range.First).Max() > 1);
        cutoffs.AddRange(lacking.SelectMany(own => SealRetention.CutoffsOf(own.Settings, own.Archive.Evicted, CutoffFor)));
        var hasHolds = all.ToLookup(SealRetention.HasHolds);
        var firsts = hasHolds[false].Select(own => own.Archive.View)
            .Select(view => Domain.Tenants.Count == 0 ? view.FirstStored : view.FindFirstBatch());
        var usual = new SealRetention(cutoffs, firsts.Append(ulong.MaxValue).Min(), oldest) { HeldSince = HeldSince() };
        return hasHolds[true].Aggregate(usual, (needs, own) => needs.WithHeld(own, CutoffFor));

        DateTimeOffset CutoffFor(int days) => _expiry.Cutoff(now, TimeSpan.FromDays(days));
    }
}
