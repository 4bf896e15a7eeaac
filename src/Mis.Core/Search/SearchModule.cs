using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting;
using Massif.Hosting.Members;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Cold;
using Massif.Mis.Core.Healing;
using Massif.Mis.Core.Keeping;
using Massif.Mis.Core.Search;
using Massif.Replicated.Holds;
using Massif.Replicated.Losses;
using Massif.Replicated.Outages;
using Massif.Replicated.Time;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core;

internal sealed partial class SearchModule(LedgerModule ledger, OpenArchive? shared, HoldModule? holds = null) : CoreModule, IHostModule
{
    private ColdServices? _cold;
    private NodeConfig? _config;
    private LossReporter? _losses;

    /// <summary>Gets or sets the function that returns the archive, or null while it is not open. Null for a core without one.</summary>
    public Func<EventArchive?>? Archive { get; set; }

    /// <summary>Gets the archives of all tenants; null for a core without any.</summary>
    public TenantArchives? Archives { get; private set; }

    /// <summary>Gets the reporter of the archives' losses; null for a core without any.</summary>
    public LossReporter? Losses => _losses;

    public override IEnumerable<ApiEndpoint> Polls => [ColdApi.Objects, SearchApi.Archive, LossApi.Losses, RetentionApi.Usage];

    /// <summary>Returns the archive of a tenant; null while it is not open, and on a core without one.</summary>
    public EventArchive? ArchiveOf(DomainTenant tenant) => tenant.IsDefault ? Archive?.Invoke() : Archives?.Find(tenant.Number)?.Archive;

    public override void Open(CoreContext core)
    {
        _config = core.Config;
        var searches = new CoreApiLimits().Searches;
        core.Memory.Add("large searches", searches.Large, EventArchive.SearchBytesMax);
        core.Memory.Add("other searches", searches.Total - searches.Large, EventArchive.SmallSearchBytesMax);
        core.Memory.Add("cached search results", EventArchive.CacheBytesMax);
        core.Memory.Add("new blocks of the archive", 1, EventArchive.WriteBytesMax);
        core.Memory.Add("the block that is being indexed", ArchiveIndexer.MaxBytes);
        core.Memory.Add("blocks that are being back-filled or verified", 1, ArchiveRepair.BytesMax);
        if (core.Domain.Tenants.Count > 0)
            core.Memory.Add("new blocks and cached results of tenants", EventArchive.WriteBytesMax + EventArchive.CacheBytesMax);
        if (core.Config.Options.ArchiveIn(core.Domain)?.Cold is not null)
            core.Memory.Add("parts of cold objects", core.Domain.Tenants.Count > 0 ? 2 : 1, ColdTier.MaxBytes);
        if (core.Domain.Tenants.Count > 0) core.Memory.Add("seals that the back-fill of tenants shares", SealCache.MaxBytes);
    }

    public void Connect(CoreContext core, CoreHost host, CoreReadModel model, NodeMembers members)
    {
        var options = core.Config.Options.Core!;
        var settings = core.Config.Options.ArchiveIn(core.Domain);
        var isColumnar = core.Domain.Has(Feature.ColumnarArchive);
        var disks = WatchDisks(core, settings);
        var retention = new RetentionReporter(
            core.Config.Options, settings, host.Replica.Kernel.Journal, () => Archives?.All ?? [],
            () => isColumnar && !members.Listed.IsEmpty)
        {
            Ledger = ledger.Ledger?.Scrubber,
            FindLowDisk = disks.FindLow,
            AllowsColdTier = core.Domain.Has(Feature.ColdTier),
        };
        ledger.Ledger?.OldestInJournal = () => host.Replica.Kernel.Journal.OldestBatchTime;
        ledger.Ledger?.SkipTimeGaps(ReadTimeGaps);
        model.Retention = () => retention.Report(TimeProvider.System.GetUtcNow());
        model.RetentionOf = tenant => retention.Report(Archives?.Find(tenant.Number), TimeProvider.System.GetUtcNow());
        core.Metrics.Add(() => retention.Metrics(TimeProvider.System.GetUtcNow()));
        if (settings is null || host.Pacer is not { } pacer) return;
        if (options.JournalLimitBytes < pacer.Budget.SafeJournalBytes)
            LogSmallJournal(core.Logger, (long)Math.Ceiling(pacer.Budget.SafeJournalBytes / (1024.0 * 1024)));
        var cold = new ColdService(
            settings.Cold, core.Domain, ledger.Ledger is { } own ? new(own.Client, core.Domain) : null, core.Logger)
        {
            Core = core.Config.Self.Id,
        };
        var losses = _losses = new(() => host.State.Get<AgreedWriteOffs>().Current);
        losses.FindTimes = position => ledger.Ledger?.FindTimes(position);
        if (ledger.Ledger?.Cold is { } seals)
        {
            seals.WriteOffs = () => losses.WriteOffs;
            cold.SealError = () => seals.Error;
            cold.SweptSeals = seals.Swept;
            cold.LostSeals = losses.CountSeals = seals.CountLost;
            cold.AreSealsLocked = () => seals.AreLocked;
            cold.CompareSeals = seals.RequestComparison;
            losses.Seals = seals.ListLossesAsync;
            losses.HasSeals = seals.IsReadable;
        }

        if (core.Domain.Has(Feature.SignedColdObjects))
            cold.Sign = (entry, cancel) => ledger.Ledger!.Sign(entry, DomainTenant.Default, model, cancel);
        cold.Recorder = ledger.Ledger?.CreateRecorder();
        cold.Chain = new(core.Domain.Epoch, core.Config.Options.Descriptions.After);
        _cold = new(cold, CreateColdOfTenants(core, settings, model), TenantKeyring.In(core.Config.Options.DataDirectory));
        cold.CompareTenants = _cold.CompareTenantsAsync;
        ledger.Ledger?.Healing = ledger.Ledger.CreateHealing(DomainTenant.Default, core.Logger);
        var keeper = new ArchiveKeeper(model, settings, TimeProvider.System, core.Logger)
        {
            Tenants = core.Domain.Tenants,
            Shared = shared,
            IsColumnar = isColumnar,
            HasSegments = core.Domain.Has(Feature.Segments),
            Members = members,
            Cold = _cold,
            Losses = losses,
            HoldsOf = tenant => holds?.For(() => host.State.Of(tenant.Number)!),
            IsHeld = (tenant, cancel) => model.QueryAsync(state => state.Get<AgreedHolds>().Protects(tenant.Name), cancel),
            ReadTimeGaps = ReadTimeGaps,
            OnProgress = model.ReportArchivedAsync,
            IsLimiting = () => pacer.IsLimiting,
            OnOutOfSpace = isOut => pacer.IsOutOfSpace = isOut,
            StopAtFreePercent = options.StopAtFreePercent,
            SealBytes = () => CountSharedSealBytes(core.Domain),
            HeldSealBytes = tenant => ledger.Ledger?.Scrubber.Held.BytesOf(tenant) ?? 0,
            OnFull = (tenants, cancel) => model.AskAnyTimeAsync(current => current.SetFullTenants(tenants), cancel),
            Healing = ledger.Ledger?.Healing,
            CreateHealing = tenant => ledger.Ledger?.CreateHealing(tenant, core.Logger),
            ReadExpired = ledger.Ledger is { } copy ? (tenant, cancel) => ExpiredHistory.ReadAsync(copy.ClientFor(tenant), cancel) : null,
            ObjectsEnd = settings.Cold is null ? null : FindPositionBeforeNewCore(core.Domain, host),
        };
        Archive = () => keeper.Archive;
        Archives = keeper.Archives;
        ledger.Ledger?.Archives = Archives;
        model.Archive = Report;
        model.ArchiveOf = tenant =>
            keeper.Complete(new() { LagSeconds = pacer.Report(TimeProvider.System.GetUtcNow()).LagSeconds }, tenant);
        model.ArchiveTrouble = () => keeper.Error;
        model.Members = () => [.. keeper.WithStoredBytes(members.Reports)];
        // Whether events are agreed on does not depend on it, so it is told in the status of the replica.
        core.Services.Add(new("archive", keeper.RunAsync) { ShowsInHealth = false, MayOutlastEpoch = true });
        core.Metrics.Add(() => keeper.Metrics().Concat(LagMetrics(Report())));
        losses.Keeper = keeper;
        if (core.Domain.Has(Feature.WriteOffs))
        {
            var self = core.Config.Self.Id;
            var poster = new Poster(ledger.Ledger!.Client, core.Domain, Claim.NameOfCore(self), core.Config.Keys.Signature);
            var readable = new ReadableWriteOffs(self, model, poster, losses.IsReadable);
            core.Services.Add(new("write-offs", readable.RunAsync) { ShowsInHealth = false });
        }

        ArchiveReport Report() => keeper.Complete(pacer.Report(TimeProvider.System.GetUtcNow()));

        IReadOnlyList<(long From, long To)> ReadTimeGaps() => host.State.Get<TimeGaps>().Current;
    }

    public override void Map(ApiRouter api)
    {
        new SearchRoutes(api, Archive is null ? null : ArchiveOf) { WriteOffVersion = () => _losses?.WriteOffs.Version ?? 0 }.Map();
        api.Map(LossApi.Losses, call => LossReporter.RespondAsync(_losses, api, call));
        new ColdRoutes(api, Archive is null ? null : ArchiveOf, _cold).Map();
        api.MapJson(RetentionApi.Usage, call => Task.FromResult(UsageOf(ArchiveOf(call.Scope.Tenant))));
        new ArchivePreviewRoute(api, _config, ArchiveOf).Map();
        new AdoptionRoutes(api, Archive is null ? null : ArchiveOf, _cold, ledger.Ledger).Map();
    }

    private DiskWatch WatchDisks(CoreContext core, ArchiveSettings? settings)
    {
        var (data, percent) = (core.Config.Options.DataDirectory, core.Config.Options.Core!.StopAtFreePercent);
        var disks = new DiskWatch([data, settings?.Directory ?? data], path => ArchiveSpace.Of(path, percent), Beat.Time);
        if (!core.Domain.Has(Feature.WholeHolds)) return disks;
        var poster = new Poster(ledger.Ledger!.Client, core.Domain, Claim.NameOfCore(core.Config.Self.Id), core.Config.Keys.Signature);
        core.Services.Add(new("disks", cancel => disks.RunAsync(PostAsync, cancel)) { ShowsInHealth = false });
        return disks;

        Task<Rejection?> PostAsync(CancellationToken cancel) => poster.PostAsync(DiskAlarms.PostTopic, DiskAlarms.Low, cancel);
    }

    private Dictionary<string, ColdService> CreateColdOfTenants(CoreContext core, ArchiveSettings settings, CoreReadModel model)
    {
        if (settings.Cold is null || ledger.Ledger is not { } copy) return [];
        return core.Domain.PresentTenants().Skip(1).ToDictionary(tenant => tenant.Name, tenant => new ColdService(
            settings.Cold, core.Domain, new(copy.ClientFor(tenant), core.Domain), TenantLogger.For(core.Logger, tenant))
        {
            IsOfTenant = true,
            Sign = (entry, cancel) => copy.Sign(entry, tenant, model, cancel),
        });
    }

    // Until it is known which seals the holds of tenants keep, none count, because they would evict the events of all.
    private long CountSharedSealBytes(DomainDescription domain)
    {
        if (ledger.Ledger?.Scrubber is not { } copy) return 0;
        var held = domain.Tenants.Count == 0 ? 0 : copy.Held.TotalBytes;
        return Math.Max(0, (copy.Bytes.Seals - held) ?? 0);
    }

    private static UsageResponse? UsageOf(EventArchive? archive) => archive is null
        ? null
        : new([.. ChannelSize.Of(archive).Select(size => new ChannelUsage(size.Channel, size.Days, size.Bytes, size.ColdBytes))]);

    // A new core cuts its first object differently, and the leaving one never signs the open one. If that object stayed open over
    // several replacements, fewer than f + 1 cores would sign it. Only a core that is there at the change knows the position.
    private static ulong? FindPositionBeforeNewCore(DomainDescription domain, CoreHost host)
    {
        if (!domain.Has(Feature.SignedColdObjects) || domain.RestartedBy is not null) return null;
        var newCores = domain.Replicas.Count(core => core.Since == domain.Epoch);
        if (newCores == 0 || newCores == domain.Replicas.Count) return null;
        return host.State.Ledger is { Origin: not null, IsEpochPending: true } ? host.Feed.Head : null;
    }

    private static IEnumerable<Metric> LagMetrics(ArchiveReport archive)
    {
        yield return Metric.Of("massif_archive_lag_bytes", archive.LagBytes);
        yield return Metric.Of("massif_archive_lag_limit_bytes", archive.LagLimitBytes);
        if (archive.LagEvents is { } events) yield return Metric.Of("massif_archive_lag_events", events);
        if (archive.LagSeconds is { } seconds) yield return Metric.Of("massif_archive_lag_seconds", seconds);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "the journal is too small for this number of edges, so the archive may miss events under overload. "
            + "Set journal_limit_mib to at least {Mebibytes}")]
    private static partial void LogSmallJournal(ILogger logger, long mebibytes);
}
