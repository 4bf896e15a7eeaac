using System.Collections.Immutable;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Evidence;

/// <summary>From which record on an administrator counts for an early release (E10).</summary>
/// <remarks>It counts records and not time, which a reset can turn back.</remarks>
/// <param name="Key">The fingerprint of the administrator's key.</param>
/// <param name="Record">The number of the first record after the appointment.</param>
internal sealed record AdministratorSince(string Key, long Record)
{
    /// <summary>Returns the administrators of a new epoch; null below <see cref="Feature.Holds"/>.</summary>
    /// <remarks>Those of the first epoch with that feature count for all records, as they did before it.</remarks>
    public static ImmutableList<AdministratorSince>? In(DomainDescription domain, EvidenceHead head)
    {
        if (!domain.Has(Feature.Holds)) return null;
        var next = head.Administrators is null ? 1 : head.Last + 1;
        var keys = EarlyRelease.AdministratorsOf(domain).Select(EarlyRelease.FingerprintOf);
        return [.. keys.Select(key => head.Administrators?.Find(one => one.Key == key) ?? new(key, next))];
    }
}
