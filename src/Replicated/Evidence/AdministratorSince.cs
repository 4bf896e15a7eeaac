using System.Collections.Immutable;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Evidence;

/// <summary>From which record on an administrator counts for an early release (E10).</summary>
/// <remarks>It counts records and not time, which a reset can turn back.</remarks>
/// <param name="Key">The <see cref="KeyOf"/> of the administrator.</param>
/// <param name="Record">The number of the first record after the appointment.</param>
internal sealed record AdministratorSince(string Key, long Record)
{
    /// <summary>Returns the fingerprint of a key, after its tenant if it has one.</summary>
    public static string KeyOf(DomainOperator signer) =>
        DomainTenant.Qualify(signer.Tenant ?? DomainTenant.DefaultName, EarlyRelease.FingerprintOf(signer));

    /// <summary>Returns the administrators of a new epoch; null below <see cref="Feature.Holds"/>.</summary>
    /// <remarks>Those of the first epoch with that feature count for all records, as they did before it.</remarks>
    public static ImmutableList<AdministratorSince>? In(DomainDescription domain, EvidenceHead head)
    {
        if (!domain.Has(Feature.Holds)) return null;
        var next = head.Administrators is null ? 1 : head.Last + 1;
        var keys = domain.AllOperators().Where(one => one.Role == OperatorRole.Admin).Select(KeyOf);
        return [.. keys.Select(key => head.Administrators?.Find(one => one.Key == key) ?? new(key, next))];
    }
}
