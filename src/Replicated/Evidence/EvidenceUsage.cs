using System.Collections.Immutable;
using Massif.Contracts;

namespace Massif.Replicated.Evidence;

/// <summary>What the store, the rules and each owner use of their quotas (E8). Immutable, and derived from the records.</summary>
internal sealed class EvidenceUsage(ImmutableDictionary<string, (int Records, long Bytes, long Backlog)> scopes)
{
    /// <summary>The start of an owner that is a rule.</summary>
    public const string Rules = "rule/";

    /// <summary>The maximum <see cref="RecordDraft.Weight"/> of all drafts.</summary>
    public const long MaxBacklog = 8 << 20;

    private const string Store = "";

    public static EvidenceUsage None { get; } = new(ImmutableDictionary<string, (int, long, long)>.Empty);

    public EvidenceAmount Total => new(scopes.GetValueOrDefault(Store).Records, scopes.GetValueOrDefault(Store).Bytes);

    /// <summary>Returns the usage after a record has been added, changed or removed.</summary>
    public EvidenceUsage After(StoredRecord? before, StoredRecord? after)
    {
        var (more, next) = (Growth(before, after), scopes);
        if (more == default) return this;
        foreach (var quota in QuotasOf((after ?? before)!.Info.Owner, EvidenceLimits.Default))
        {
            var (records, bytes, backlog) = scopes.GetValueOrDefault(quota.Scope);
            next = records + more.Records == 0
                ? next.Remove(quota.Scope)
                : next.SetItem(quota.Scope, (records + more.Records, bytes + more.Bytes, backlog + more.Backlog));
        }

        return new(next);
    }

    /// <summary>Returns the reason of <see cref="RejectedKeeps"/> if a new or larger record does not fit; otherwise null.</summary>
    public string? Check(StoredRecord? before, StoredRecord after, EvidenceLimits limits)
    {
        var more = Growth(before, after);
        foreach (var (scope, most, mostBacklog, reason) in QuotasOf(after.Info.Owner, limits))
        {
            var (records, bytes, backlog) = scopes.GetValueOrDefault(scope);
            if (more.Records > 0 && records >= most.Records) return reason;
            if (more.Bytes > 0 && bytes + more.Bytes > most.Bytes) return reason;
            if (backlog + more.Backlog > mostBacklog) return "backlog";
        }

        return null;
    }

    /// <summary>Returns whether half of each quota stays free after a record has been added or enlarged.</summary>
    public bool IsWithinHalf(StoredRecord? before, StoredRecord after, EvidenceLimits limits)
    {
        var more = Growth(before, after);
        return QuotasOf(after.Info.Owner, limits).All(quota =>
        {
            var (_, bytes, backlog) = scopes.GetValueOrDefault(quota.Scope);
            return bytes + more.Bytes <= quota.Most.Bytes / 2 && backlog + more.Backlog <= quota.Backlog / 2;
        });
    }

    private static (int Records, long Bytes, long Backlog) Growth(StoredRecord? before, StoredRecord? after) => (
        (after is null ? 0 : 1) - (before is null ? 0 : 1),
        (after?.Info.Bytes ?? 0) - (before?.Info.Bytes ?? 0),
        (after?.Draft?.Weight() ?? 0) - (before?.Draft?.Weight() ?? 0));

    private static IEnumerable<(string Scope, EvidenceAmount Most, long Backlog, string Reason)> QuotasOf(
        string owner, EvidenceLimits limits)
    {
        var isRule = owner.StartsWith(Rules, StringComparison.Ordinal);
        yield return (Store, limits.Store, MaxBacklog, "store_full");
        if (isRule) yield return (Rules, limits.Rules, MaxBacklog / 2, "rules_full");
        yield return (owner, isRule ? limits.Rule : limits.Operator, MaxBacklog / 4, "owner_full");
    }
}
