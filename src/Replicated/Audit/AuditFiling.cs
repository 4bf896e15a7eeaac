using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Erasures;
using Massif.Replicated.Holds;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Audit;

/// <summary>Assigns an audit record to its tenant, and applies the removal or erasure that it has missed while it was waiting.</summary>
/// <param name="provider">The state of the default tenant.</param>
internal sealed class AuditFiling(ModuleSet provider)
{
    private readonly Dictionary<string, DomainTenant> _tenants = provider.Domain.Tenants.ToDictionary(tenant => tenant.Name);

    /// <summary>Returns the tenant of the leaf, and the record for its body.</summary>
    /// <param name="record">The record, with its claimant and its owner.</param>
    /// <param name="time">The agreed time, in nanoseconds since 1970 UTC.</param>
    public (string Tenant, AuditRecord Record) File(AuditRecord record, long time)
    {
        // The keys of a removed tenant are unknown, so its denied requests have no owner.
        var named = _tenants.GetValueOrDefault(record.Details?.GetValueOrDefault("tenant") ?? "");
        var tenant = record.Owner is null && named is { IsRemoved: true }
            ? named
            : _tenants.GetValueOrDefault(record.FindTenant()) ?? DomainTenant.Default;
        if (!tenant.IsRemoved) return (tenant.Name, HasMissedErasure(record, tenant, time) ? record.WithoutQuery() : record);
        var isHeld = provider.Get<AgreedHolds>().Protects(tenant.Name);
        return (tenant.Name, isHeld ? record : new(record.Time, record.Action) { Claimant = record.Claimant });
    }

    // The signer of the erasure could not see this record, and the cores do not know the value.
    private bool HasMissedErasure(AuditRecord record, DomainTenant tenant, long time)
    {
        if (!record.HasQuery()) return false;
        var now = DateTimeOffset.UnixEpoch.AddTicks(time / TimeSpan.NanosecondsPerTick);
        var hasMissed = provider.Get<AgreedErasures>().Current.Erasures.Any(one =>
            one.Tenant == tenant.Number && one.Record.Time <= now && one.Record.Time - record.Time > ErasedQuotes.AuditDelay);
        if (!hasMissed) return false;
        var holds = provider.WithTenants.First(state => state.Domain.Tenant.Number == tenant.Number).Get<AgreedHolds>();
        return !holds.Current.Holds.Any(new ErasedRecord(0, Math.Max(0, record.Time.ToUnixTimeSeconds())).IsHeldBy);
    }
}
