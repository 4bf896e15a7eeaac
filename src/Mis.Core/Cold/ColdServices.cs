using Massif.Archive;
using Massif.Contracts;
using Massif.Domain;
using Massif.Telemetry;

namespace Massif.Mis.Core.Cold;

/// <summary>An archive whose cold tier is run.</summary>
/// <param name="Tenant">Its tenant.</param>
/// <param name="Archive">The archive.</param>
/// <param name="Tidy">Packs its full files.</param>
internal sealed record ColdArchive(DomainTenant Tenant, EventArchive Archive, Action Tidy);

/// <summary>Runs the cold tiers of all tenants of a core, and reports on them as one.</summary>
/// <remarks>The default tenant has a thread, and the others take turns on a second one. All share the connection to the store.</remarks>
/// <param name="provider">The service of the default tenant.</param>
/// <param name="tenants">Those of the others, by name; none without a cold tier.</param>
/// <param name="keyring">The keys of the others.</param>
internal sealed class ColdServices(ColdService provider, IReadOnlyDictionary<string, ColdService> tenants, TenantKeyring keyring)
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan TenantTick = TimeSpan.FromSeconds(1); // Most tenants need nothing, and there can be thousands.

    private volatile IReadOnlyList<ColdArchive>? _others = tenants.Count == 0 ? [] : null; // Null until their archives are open.

    /// <summary>Gets the service of the default tenant.</summary>
    public ColdService Default => provider;

    /// <summary>Returns the service of a tenant; null if it has no cold tier.</summary>
    public ColdService? Of(DomainTenant tenant) => tenant.IsDefault ? provider : tenants.GetValueOrDefault(tenant.Name);

    /// <summary>Returns the options of a tenant's archive, given those of the default one.</summary>
    public ColdOptions OptionsOf(DomainTenant tenant, ColdOptions shared) => shared with
    {
        Store = new TenantStore(shared.Store, tenant.Name) { IsShared = true },
        ReadKeys = ReadKeysOf(keyring, tenant.Name),
        ScrubInterval = shared.ScrubInterval * tenants.Count, // All together read as much as the default tenant.
    };

    /// <summary>Returns options for a scan, which disposes of their store; null without a cold tier. They may have no key.</summary>
    public ColdOptions? OpenExisting(DomainTenant tenant)
    {
        if (provider.CreateOptions() is not { } options) return null;
        var store = ColdStores.Existing(options.Store);
        return tenant.IsDefault ? options : options with
        {
            Store = new TenantStore(store, tenant.Name),
            ReadKeys = () => [.. keyring.Read(tenant.Name).Select(key => key.ToBytes())],
        };
    }

    /// <summary>Returns the state of all tiers together; null without a cold tier.</summary>
    public ColdReport? Report() => provider.Report() is { } own ? WithTenants(own) : null;

    public IEnumerable<Metric> Metrics() => ColdService.Metrics(tenants.Values.Prepend(provider));

    /// <summary>Handles <see cref="ColdApi.Offload"/>, and returns the remaining bytes of all tenants.</summary>
    /// <exception cref="IOException">An archive is not open, or cannot be written.</exception>
    public long? Offload(ColdTier tier, long? position)
    {
        // The default tenant is last, because its call lets the archives go on.
        long? remaining = 0;
        foreach (var own in ListOthers()) remaining += Of(own.Tenant)!.Offload(own.Archive.Cold!, position);
        return remaining + provider.Offload(tier, position);
    }

    /// <summary>Adds the tiers of the other tenants to the report of the default one.</summary>
    public ColdReport WithTenants(ColdReport report)
    {
        foreach (var (tenant, service) in tenants)
        {
            if (service.Report() is not { } own) continue;
            var error = report.Error ?? (own.Error is null ? null : $"tenant {tenant}: {own.Error}");
            report = new(
                report.Objects + own.Objects, report.Bytes + own.Bytes, report.Events + own.Events,
                report.PendingBytes + own.PendingBytes, report.Damaged + own.Damaged, error)
            {
                Undeletable = report.Undeletable + own.Undeletable,
            };
        }

        return report;
    }

    /// <summary>Compares the catalogs of the tenants that have objects with the store. Returns why that has failed, or null.</summary>
    public async Task<string?> CompareTenantsAsync()
    {
        if (_others is not { } others) return "the archives of the tenants are not open";
        var tiers = others.Select(own => own.Archive.Cold!).Where(tier => tier.Status.Objects > 0);
        return (await Task.WhenAll(tiers.Select(tier => tier.RequestComparison()))).OfType<string>().FirstOrDefault();
    }

    /// <summary>Runs until it is cancelled.</summary>
    /// <param name="archives">The archives, the default one first.</param>
    /// <param name="cancel">Ends it.</param>
    public Task RunAsync(IReadOnlyList<ColdArchive> archives, CancellationToken cancel)
    {
        if (archives[0].Archive.Cold is not { } tier) return Task.CompletedTask;
        provider.Attach(tier);
        List<ColdArchive> others = [.. archives.Skip(1).Where(own => own.Archive.Cold is not null && Of(own.Tenant) is not null)];
        foreach (var own in others)
        {
            own.Archive.Cold!.Signatures.ChainKeeper = tier.Signatures;
            Of(own.Tenant)!.Attach(own.Archive.Cold);
        }

        _others = others;
        return Task.WhenAll(RunAsync("archive-cold", [archives[0]], Tick, cancel), RunAsync("tenants-cold", others, TenantTick, cancel));
    }

    // It is static, because an archive outlasts the services of an epoch.
    private static Func<IReadOnlyList<byte[]>> ReadKeysOf(TenantKeyring keyring, string tenant) => () =>
        keyring.Read(tenant) is [_, ..] keys
            ? [.. keys.Select(key => key.ToBytes())]
            : throw new IOException("this core lacks the tenant's key. If no other core supplies it, run: massif archive offload");

    private IReadOnlyList<ColdArchive> ListOthers() => _others ?? throw new IOException("the archives of the tenants are not open");

    private Task RunAsync(string thread, List<ColdArchive> archives, TimeSpan tick, CancellationToken cancel) => archives.Count == 0
        ? Task.CompletedTask
        : Task.WhenAll(LowPriority.RunAsync(thread, () => Run(archives, tick, cancel)), SweepAsync(archives, cancel));

    private void Run(List<ColdArchive> archives, TimeSpan tick, CancellationToken cancel)
    {
        var (busy, surveyed) = (archives, provider.Time.GetTimestamp());
        while (!cancel.WaitHandle.WaitOne(busy.Count > 0 ? TimeSpan.Zero : tick))
        {
            // Those without work are asked only once a tick.
            var surveys = busy.Count == 0 || provider.Time.GetElapsedTime(surveyed) >= tick;
            if (surveys) surveyed = provider.Time.GetTimestamp();
            busy = (surveys ? archives : busy).FindAll(
                own => !cancel.IsCancellationRequested && Of(own.Tenant)!.TakeTurn(own.Archive, own.Tidy, cancel));
        }
    }

    private async Task SweepAsync(List<ColdArchive> archives, CancellationToken cancel)
    {
        for (var interval = ColdService.FirstSweep; ;)
        {
            await Task.Delay(interval, provider.Time, cancel);
            var intervals = new List<TimeSpan>();
            foreach (var own in archives) intervals.Add(await Of(own.Tenant)!.SweepOnceAsync(own.Archive.Cold!, cancel));
            interval = intervals.Min();
        }
    }
}
