using Massif.Domain;
using Massif.Mis.Edge.Inputs;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Tenants;

/// <summary>Pauses the inputs of a tenant that exceeds its rate or its room, or that the edge may not serve any more.</summary>
/// <remarks>
/// A stream is one queue for all tenants, so an excess must stay out of the spool. Events that were read are never dropped for
/// it: they become a debt, and the pause lasts until that is paid.
/// </remarks>
internal sealed class TenantPauses(Counters counters)
{
    private const int SavingMilliseconds = 50; // A pause lasts so much longer than the debt, which limits how often inputs wake.
    private const int ReportMilliseconds = 60_000;

    private readonly List<TenantPath> _paused = [];
    private readonly OrderedDictionary<string, bool> _changes = []; // The latest of each tenant.
    private readonly Queue<TenantPath> _toReport = [];

    /// <summary>Gets when <see cref="ResumeDue"/> has something to do.</summary>
    public Instant? NextDeadline { get; private set; }

    /// <summary>Counts an event against the quota of its tenant. Returns false if the edge may not send it.</summary>
    public bool Charge(TenantPath tenant, Instant now)
    {
        if (tenant.IsCutOff)
        {
            tenant.HasLostEvents = true;
            counters.Of($"massif_tenant_dropped_events_total{{tenant=\"{tenant.Name}\"}}").Add();
            return false;
        }

        if (tenant.Quota is not { } quota) return true;
        quota.Spend(1, now);
        if (tenant.PausedUntil is null && quota.PaidUntil > now)
            Pause(tenant, quota.PaidUntil.PlusMilliseconds(SavingMilliseconds), now);
        return true;
    }

    /// <summary>Ends the pauses whose debt is paid.</summary>
    public void ResumeDue(Instant now)
    {
        if (!(NextDeadline <= now)) return;
        NextDeadline = null;
        foreach (var tenant in _paused)
        {
            // What was on its way at the start of the pause has added to the debt.
            tenant.PausedUntil = tenant.Quota?.PaidUntil > now
                ? tenant.Quota!.PaidUntil.PlusMilliseconds(SavingMilliseconds) : null;
            if (tenant.FullUntil > now) tenant.PausedUntil ??= tenant.FullUntil;
            NextDeadline = Instant.Earlier(NextDeadline, tenant.PausedUntil);
            if (tenant.PausedUntil is not null || tenant.Refusal is not null) continue;
            tenant.Sources.Listen(true, now);
            Announce(tenant, isPaused: false);
        }

        _paused.RemoveAll(tenant => tenant.PausedUntil is null);
    }

    /// <summary>Sets the quota. A new one forgives the debt.</summary>
    public void SetRate(TenantPath tenant, int? rate)
    {
        if (tenant.Quota?.PerSecond == rate) return;
        tenant.Quota = rate is { } perSecond ? new(perSecond) : null;
        if (tenant.PausedUntil is not null) NextDeadline = default(Instant);
    }

    /// <summary>Pauses a tenant until a time because the cores have no room for it, or with null ends that.</summary>
    public void SetFull(TenantPath tenant, Instant? until, Instant now)
    {
        if (until is null && tenant.FullUntil is not null) NextDeadline = default(Instant);
        tenant.FullUntil = until;
        if (until is { } end && tenant.PausedUntil is null) Pause(tenant, end, now);
    }

    /// <summary>Pauses the inputs of a tenant with a <see cref="TenantPath.Refusal"/>.</summary>
    public void Stop(TenantPath tenant) => Announce(tenant, isPaused: true);

    /// <summary>Undoes <see cref="Stop"/>. A pause for the quota goes on.</summary>
    public void Resume(TenantPath tenant) => Announce(tenant, isPaused: tenant.PausedUntil is not null);

    /// <summary>Returns the next change for the inputs.</summary>
    public bool TryTakeChange(out TenantPause change)
    {
        change = default;
        if (_changes.Count == 0) return false;
        var (tenant, isPaused) = _changes.GetAt(_changes.Count - 1);
        _changes.RemoveAt(_changes.Count - 1);
        change = new(tenant, isPaused);
        return true;
    }

    /// <summary>Returns a tenant that must be told of its excess; null if there is none.</summary>
    public TenantPath? TakeReport() => _toReport.TryDequeue(out var tenant) ? tenant : null;

    // Any owner but the provider is the only tenant of its edge.
    private void Announce(TenantPath tenant, bool isPaused) =>
        _changes[tenant is { IsOwner: true, Name: not DomainTenant.DefaultName } ? DomainTenant.All : tenant.Name] = isPaused;

    private void Pause(TenantPath tenant, Instant until, Instant now)
    {
        tenant.PausedUntil = until;
        NextDeadline = Instant.Earlier(NextDeadline, tenant.PausedUntil);
        _paused.Add(tenant);
        tenant.Sources.Listen(false, now);
        Announce(tenant, isPaused: true);
        counters.Of($"massif_tenant_over_quota_total{{tenant=\"{tenant.Name}\"}}").Add();
        if (now < tenant.NextQuotaReport) return;
        tenant.NextQuotaReport = now.PlusMilliseconds(ReportMilliseconds);
        _toReport.Enqueue(tenant);
    }
}
