using Massif.Domain;
using Massif.Ledger;

namespace Massif.Mis.Core.Erasures;

/// <summary>Decides, at one moment, which redactions a core need not have in memory. The ledger has them all.</summary>
/// <param name="done">The redaction up to which all cores have purged their journals.</param>
/// <param name="findFirstNeeded">Returns the position before which all events of a tenant have expired, or else 0.</param>
internal sealed class RedactionExpiry(long done, Func<ushort, ulong> findFirstNeeded)
{
    private readonly Dictionary<ushort, ulong> _firstNeeded = [];

    /// <summary>Returns whether the batch of a redaction is gone from both the journal and the archive.</summary>
    public bool IsObsolete(Redaction redaction) => redaction.Leaf <= done && redaction.Position < FirstNeededOf(redaction.Tenant);

    /// <summary>Returns whether an archive has grown back over dropped redactions, as after a longer retention.</summary>
    public bool LacksNeeded(Redactions known, DomainDescription domain) => known.Tenants.Any(number =>
        FirstNeededOf(number) is > 0 and var first && domain.TenantAt(number) is { } tenant
        && !known.HasAllFrom(tenant.Name, first));

    private ulong FirstNeededOf(ushort tenant) =>
        _firstNeeded.TryGetValue(tenant, out var first) ? first : _firstNeeded[tenant] = findFirstNeeded(tenant);
}
