using Massif.Archive;
using Massif.Contracts;
using Massif.Domain;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core.Cold;

/// <summary>Steps the cold tier of one archive, does the work that involves other cores, and reports on it.</summary>
/// <param name="settings">The settings; null if there are none.</param>
/// <param name="domain">The domain.</param>
/// <param name="peers">The cores; null at feature level 1.</param>
/// <param name="logger">The log of the node.</param>
internal sealed partial class ColdService(ColdSettings? settings, DomainDescription domain, ColdPeers? peers, ILogger logger)
{
    private const int HoldMilliseconds = 5_000;
    private const int MaxComparisons = 16; // The results that clients can still fetch.

    private static readonly TimeSpan LogInterval = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan SweepInterval = TimeSpan.FromHours(6);

    private readonly OrderedDictionary<string, Task<string?>> _comparisons = [];
    private volatile ColdTier? _tier;
    private volatile string? _adoptionError;
    private volatile bool _isOffloading;
    private long _heldUntil, _adopted;
    private long? _logged; // When the current failure was logged last.

    /// <summary>Gets the time from the start to the first sweep.</summary>
    public static TimeSpan FirstSweep { get; } = TimeSpan.FromMinutes(10);

    /// <inheritdoc cref="ColdSigner.Sign"/>
    public Func<ColdObject, CancellationToken, ColdSignature>? Sign { get; set; }

    /// <inheritdoc cref="ColdSigner.Chain"/>
    public LocalChain? Chain { get; set; }

    /// <summary>Gets or sets the optional recorder that writes the erasures of all tenants to the store.</summary>
    public ErasureRecorder? Recorder { get; set; }

    /// <inheritdoc cref="ColdOptions.Core"/>
    public string Core { get; init; } = "";

    /// <summary>Gets whether the archive is a tenant's, which needs no key while it has no events.</summary>
    public bool IsOfTenant { get; init; }

    /// <summary>Gets the clock.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Gets the function that connects to the store.</summary>
    public Func<ColdSettings, IColdStore> OpenStore { get; init; } = static settings => ColdStores.Open(settings);

    /// <summary>Gets whether the archive must wait for the position of an offload.</summary>
    public bool IsHeld => Environment.TickCount64 < Volatile.Read(ref _heldUntil);

    /// <summary>Gets whether this core lacks the catalog of the others, so that none of them may be replaced yet.</summary>
    public bool AwaitsAdoption => _adoptionError is not null;

    /// <summary>Gets or sets what the sweeps of the ledger's cold seals have done.</summary>
    public SweepCounts SweptSeals { get; set; } = new();

    /// <summary>Gets or sets the function that returns what is wrong with the ledger's cold seals.</summary>
    public Func<string?> SealError { get; set; } = static () => null;

    /// <summary>Gets or sets the function that counts their lost and altered objects.</summary>
    public Func<int> LostSeals { get; set; } = static () => 0;

    /// <summary>Gets or sets the function that compares them with the store, and returns why that has failed, or null.</summary>
    public Func<Task<string?>> CompareSeals { get; set; } = static () => Task.FromResult<string?>(null);

    /// <summary>Gets or sets the function that does the same for the objects of the other tenants.</summary>
    public Func<Task<string?>> CompareTenants { get; set; } = static () => Task.FromResult<string?>(null);

    /// <summary>Gets or sets the function that returns whether that comparison found them locked.</summary>
    public Func<bool> AreSealsLocked { get; set; } = static () => true;

    /// <summary>Returns the options for a new archive; null without a cold tier.</summary>
    public ColdOptions? CreateOptions()
    {
        if (settings is null) return null;
        if (domain.Has(Feature.ColdTier))
        {
            return new(OpenStore(settings), settings.ReadKeys)
            {
                Domain = domain.Name,
                Core = Core,
                ObjectLock = settings.ObjectLock,
                ScrubInterval = settings.ScrubInterval,
                IndexesHistory = settings.IndexesHistory,
            };
        }

        LogUnused(logger, ColdApi.NeedsUpgrade);
        return null;
    }

    /// <summary>Returns the state; null without a cold tier.</summary>
    public ColdReport? Report() =>
        _tier is { } tier ? Report(tier) : settings is null || domain.Has(Feature.ColdTier) ? null : new(Error: ColdApi.NeedsUpgrade);

    public ColdReport Report(ColdTier tier)
    {
        var (objects, bytes, events, _, pending, damaged, error) = tier.Status;
        if (IsOfTenant && objects == 0 && pending == 0) error = null;
        return new(objects, bytes, events, pending, damaged + LostSeals(), error ?? _adoptionError ?? SealError())
        {
            Undeletable = CountUndeletable(tier),
        };
    }

    /// <summary>Returns the metrics of some tiers together; none before the first is open.</summary>
    public static IEnumerable<Metric> Metrics(IEnumerable<ColdService> services)
    {
        var all = (from service in services
                   where service._tier is not null
                   select (Service: service, service._tier!.Status, Report: service.Report(service._tier!))).ToList();
        return all.Count == 0 ? [] :
        [
            Metric.Of("massif_cold_objects", all.Sum(one => one.Status.Objects)),
            Metric.Of("massif_cold_bytes", all.Sum(one => one.Status.Bytes)),
            Metric.Of("massif_cold_pending_bytes", all.Sum(one => one.Status.PendingBytes)),
            Metric.Of("massif_cold_damaged_objects", all.Sum(one => one.Status.Damaged)),
            Metric.Of("massif_cold_written_off_objects", all.Sum(one => one.Status.WrittenOff)),
            Metric.Of("massif_cold_failing", all.TrueForAll(one => one.Report.Error is null) ? 0 : 1),
            Metric.Of("massif_cold_fetched_bytes_total", all.Sum(one => one.Status.FetchedBytes)),
            Metric.Of("massif_cold_requests_total", all.Sum(one => one.Status.Requests)),
            Metric.Of("massif_cold_verified_bytes_total", all.Sum(one => one.Status.VerifiedBytes)),
            Metric.Of("massif_cold_adopted_objects_total", all.Sum(one => Interlocked.Read(ref one.Service._adopted))),
            Metric.Of(
                "massif_cold_deleted_objects_total", all.Sum(one => one.Service._tier!.Swept.Deleted + one.Service.SweptSeals.Deleted)),
            Metric.Of("massif_cold_undeletable_objects", all.Sum(one => one.Report.Undeletable)),
        ];
    }

    /// <summary>Handles <see cref="ColdApi.Offload"/>, and returns the remaining bytes.</summary>
    public long? Offload(ColdTier tier, long? position)
    {
        var remaining = position is null ? null : tier.Offload((ulong)position);
        Interlocked.Exchange(ref _heldUntil, position is null ? Environment.TickCount64 + HoldMilliseconds : 0);
        _isOffloading = true;
        return remaining;
    }

    /// <summary>Handles <see cref="ColdApi.Confirm"/>. All runs that wait for the next comparison share it.</summary>
    public ColdConfirmResponse Confirm(ColdTier tier, string run)
    {
        Task<string?>? comparison;
        lock (_comparisons)
        {
            if (!_comparisons.TryGetValue(run, out comparison))
            {
                if (_comparisons.Count == MaxComparisons) _comparisons.RemoveAt(0);
                _comparisons[run] = comparison = CompareAsync();
            }
        }

        if (!comparison.IsCompleted) return new(false);
        return new(true, comparison.GetAwaiter().GetResult(), tier.AreObjectsLocked && AreSealsLocked(), LostSeals());

        async Task<string?> CompareAsync() =>
            (await Task.WhenAll(tier.RequestComparison(), CompareSeals(), CompareTenants())).OfType<string>().FirstOrDefault();
    }

    /// <summary>Adopts what other cores have of a written-off hole, if the store provides it.</summary>
    public void AdoptHole(EventArchive archive, string? channel, ulong last, CancellationToken cancel)
    {
        if (archive.Cold is not { } tier || settings is null) return;
        try
        {
            var objects = peers!.ListAsync(channel ?? "", last, cancel).GetAwaiter().GetResult().Objects;
            Interlocked.Add(ref _adopted, tier.AdoptAsync(objects, Time.GetUtcNow(), cancel).GetAwaiter().GetResult().Adopted);
        }
        catch (IOException)
        {
            // The next pass tries again, and the tier reports an outage itself.
        }
    }

    /// <summary>Adopts what other cores have of a gap, and returns the position up to which back-fill must wait for that.</summary>
    public ulong Adopt(EventArchive archive, string? channel, CancellationToken cancel)
    {
        if (archive.Cold is not { } tier || settings is null) return 0;
        while (archive.Repair.FindGaps().FirstOrDefault(gap => gap.Channels.Only == channel).Last is > 0 and var last)
        {
            List<ColdObject> objects = [];
            try
            {
                objects = peers!.ListAsync(channel ?? "", last, cancel).GetAwaiter().GetResult().Objects;
                var (adopted, _) = tier.AdoptAsync(objects, Time.GetUtcNow(), cancel).GetAwaiter().GetResult();
                _adoptionError = null;
                if (adopted == 0) break;
                Interlocked.Add(ref _adopted, adopted);
                LogAdopted(logger, adopted, last);
            }
            catch (IOException failure)
            {
                _adoptionError = $"the history of the other cores cannot be adopted: {failure.Message}";
                return objects is [var newest, ..] ? newest.Last : last;
            }
        }

        return 0;
    }

    /// <inheritdoc cref="ColdPeers.FindUnconfirmed"/>
    public IEnumerable<ColdObject> FindUnconfirmed(EventArchive archive, Func<ColdObject, bool> isSuspect, CancellationToken cancel) =>
        archive.Cold is { } tier ? peers!.FindUnconfirmed(tier, isSuspect, cancel) : [];

    /// <summary>Connects the tier of an archive to this epoch, before it takes a turn.</summary>
    public void Attach(ColdTier tier)
    {
        Connect(tier);
        _tier = tier;
    }

    /// <summary>Does a step, and logs whether the tier fails. Returns whether there may be more work.</summary>
    /// <param name="archive">The archive.</param>
    /// <param name="tidy">Packs its full files.</param>
    /// <param name="cancel">Ends it.</param>
    public bool TakeTurn(EventArchive archive, Action tidy, CancellationToken cancel)
    {
        PackForOffload(archive, tidy);
        var hasWorked = Step(archive, cancel);
        if (Report(archive.Cold!).Error is not { } error)
        {
            if (_logged is not null) LogRecovered(logger);
            _logged = null;
        }
        else if (_logged is null || Time.GetElapsedTime(_logged.Value) >= LogInterval)
        {
            LogFailure(logger, error);
            _logged = Time.GetTimestamp();
        }

        return hasWorked;
    }

    /// <summary>Does a bounded piece of the work that is due. Returns whether there may be more.</summary>
    public bool Step(EventArchive archive, CancellationToken cancel)
    {
        Connect(archive.Cold!);
        var hasWorked = archive.Cold!.Step(Time.GetUtcNow(), cancel);
        if (_adoptionError is not null && archive.Repair.FindGaps().Count == 0) _adoptionError = null;
        return hasWorked;
    }

    /// <summary>Deletes the objects that no core needs. Returns the time until the next sweep.</summary>
    public async Task<TimeSpan> SweepOnceAsync(ColdTier tier, CancellationToken cancel)
    {
        try
        {
            var (needs, now) = (await peers!.GetNeedsAsync(cancel), Time.GetUtcNow());
            foreach (var (core, _) in needs.Where(one => ColdPeers.HoldsBack(one.Value, tier.Needs(now)))) LogHeldBack(logger, core);
            var unneeded = tier.ListUnneeded(now).Any() ? await peers.GetUnneededAsync(cancel) : [[]];
            await tier.SweepAsync(needs.Values, unneeded, now, cancel);
            if ((tier.Swept.Undeletable.Example ?? SweptSeals.Undeletable.Example) is { } example)
                LogUndeletable(logger, CountUndeletable(tier), example);
            return SweepInterval;
        }
        catch (IOException failure)
        {
            LogNotSwept(logger, failure.Message);
            return SweepInterval / 6;
        }
    }

    private void Connect(ColdTier tier)
    {
        tier.Signatures.Chain = Chain;
        tier.Signatures.Sign = Sign;
        tier.RecordErasures = Recorder is null ? null : Recorder.Record;
        tier.FindUsers = peers is null ? null : peers.FindUsers;
    }

    // The keeper may be waiting for the next event.
    private void PackForOffload(EventArchive archive, Action tidy)
    {
        try
        {
            if (Interlocked.Exchange(ref _isOffloading, false) && archive.HasFullFile) tidy();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // The keeper gets the same error, and reports it.
        }
    }

    private long CountUndeletable(ColdTier tier) => tier.Swept.Undeletable.Count + SweptSeals.Undeletable.Count;

    [LoggerMessage(Level = LogLevel.Warning, Message = "core.archive.cold is not used, so limit_gib still deletes events: {Reason}")]
    private static partial void LogUnused(ILogger logger, string reason);

    [LoggerMessage(
        Level = LogLevel.Error,
        EventName = "cold_failing",
        Message = "cold tier: {Error}. Events that are not safe there stay on this core, also beyond limit_gib")]
    private static partial void LogFailure(ILogger logger, string error);

    [LoggerMessage(Level = LogLevel.Information, Message = "cold tier: it works again")]
    private static partial void LogRecovered(ILogger logger);

    [LoggerMessage(Level = LogLevel.Information, Message = "cold tier: adopted {Objects} objects up to position {Last}")]
    private static partial void LogAdopted(ILogger logger, int objects, ulong last);

    [LoggerMessage(Level = LogLevel.Warning, Message = "cold tier: expired objects, if any, are not deleted yet: {Reason}")]
    private static partial void LogNotSwept(ILogger logger, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "cold tier: {Count} expired objects cannot be deleted, such as {Example}")]
    private static partial void LogUndeletable(ILogger logger, long count, string example);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "cold tier: {Core} holds back the deletion of objects that expire here. Check its days, channels and clock, or renew it")]
    private static partial void LogHeldBack(ILogger logger, string core);
}
