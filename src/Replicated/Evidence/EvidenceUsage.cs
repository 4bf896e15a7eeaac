using System.Collections.Immutable;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Replicated.Evidence;

/// <summary>What the store, the rules and each owner use of their quotas (E8). Immutable, and derived from the records.</summary>
/// <remarks>Each tenant has all these quotas for itself, so none can use up another's.</remarks>
internal sealed class EvidenceUsage(
    ImmutableDictionary<(string? Tenant, string Scope), (int Records, long Bytes, long Backlog)> scopes)
{
    /// <summary>The start of an owner that is a rule.</summary>
    public const string Rules = "rule/";

    /// <summary>The maximum <see cref="RecordDraft.Weight"/> of the drafts of a tenant.</summary>
    public const long MaxBacklog = 8 << 20;

    private const string Store = "";
    private const int MinBacklog = 1 << 20; // One rule gets a quarter, which is some 50 small drafts.

    public static EvidenceUsage None { get; } = new(ImmutableDictionary<(string?, string), (int, long, long)>.Empty);

    /// <summary>Gets the space that the records of all tenants use.</summary>
    public EvidenceAmount Total => scopes.Where(one => one.Key.Scope == Store).Aggregate(
        new EvidenceAmount(0, 0), (sum, one) => new(sum.Records + one.Value.Records, sum.Bytes + one.Value.Bytes));

    /// <summary>Returns a tenant's part of <see cref="MaxBacklog"/>.</summary>
    public static long BacklogOf(DomainTenant tenant) => tenant.Scale((int)MaxBacklog, MinBacklog);

    /// <summary>Returns what the records of one tenant use.</summary>
    public EvidenceAmount Of(DomainTenant tenant)
    {
        var (records, bytes, _) = scopes.GetValueOrDefault((StoredRecord.TenantOf(tenant), Store));
        return new(records, bytes);
    }

    /// <summary>Returns the usage after a record has been added, changed or removed.</summary>
    public EvidenceUsage After(StoredRecord? before, StoredRecord? after)
    {
        var (more, next) = (Growth(before, after), scopes);
        if (more == default) return this;
        foreach (var quota in QuotasOf((after ?? before)!.Info, EvidenceLimits.Default, MaxBacklog))
        {
            var (records, bytes, backlog) = scopes.GetValueOrDefault(quota.Scope);
            next = records + more.Records == 0
                ? next.Remove(quota.Scope)
                : next.SetItem(quota.Scope, (records + more.Records, bytes + more.Bytes, backlog + more.Backlog));
        }

        return new(next);
    }

    /// <summary>Returns the reason of <see cref="RejectedKeeps"/> if a new or larger record does not fit; otherwise null.</summary>
    public string? Check(StoredRecord? before, StoredRecord after, EvidenceLimits limits, DomainTenant tenant)
    {
        var more = Growth(before, after);
        foreach (var (scope, most, mostBacklog, reason) in QuotasOf(after.Info, limits.For(tenant), BacklogOf(tenant)))
        {
            var (records, bytes, backlog) = scopes.GetValueOrDefault(scope);
            if (more.Records > 0 && records >= most.Records) return reason;
            if (more.Bytes > 0 && bytes + more.Bytes > most.Bytes) return reason;
            if (backlog + more.Backlog > mostBacklog) return "backlog";
        }

        return null;
    }

    /// <summary>Returns whether half of each quota stays free after a record has been added or enlarged.</summary>
    public bool IsWithinHalf(StoredRecord? before, StoredRecord after, EvidenceLimits limits, DomainTenant tenant)
    {
        var more = Growth(before, after);
        return QuotasOf(after.Info, limits.For(tenant), BacklogOf(tenant)).All(quota =>
        {
            var (_, bytes, backlog) = scopes.GetValueOrDefault(quota.Scope);
            return bytes + more.Bytes <= quota.Most.Bytes / 2 && backlog + more.Backlog <= quota.Backlog / 2;
        });
    }

    private static (int Records, long Bytes, long Backlog) Growth(StoredRecord? before, StoredRecord? after) => (
        (after is null ? 0 : 1) - (before is null ? 0 : 1),
        (after?.Info.Bytes ?? 0) - (before?.Info.Bytes ?? 0),
        (after?.Draft?.Weight() ?? 0) - (before?.Draft?.Weight() ?? 0));

    private static IEnumerable<((string?, string) Scope, EvidenceAmount Most, long Backlog, string Reason)> QuotasOf(
        EvidenceRecord record, EvidenceLimits limits, long backlog)
    {
        var (tenant, owner) = (record.Tenant, record.Owner);
        var isRule = owner.StartsWith(Rules, StringComparison.Ordinal);
        yield return ((tenant, Store), limits.Store, backlog, "store_full");
        if (isRule) yield return ((tenant, Rules), limits.Rules, backlog / 2, "rules_full");
        yield return ((tenant, owner), isRule ? limits.Rule : limits.Operator, backlog / 4, "owner_full");
    }
}
