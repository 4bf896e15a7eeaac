using System.Security.Cryptography.X509Certificates;

namespace Massif.Domain;

/// <summary>Reduces a description to what the keys of one tenant may know (docs/internals/catching-up.md).</summary>
/// <remarks>Nodes and tenants have other positions in a copy, so only clients can use it.</remarks>
public static class TenantCopy
{
    /// <summary>Returns whether a tenant may know of a node: the provider's nodes that work for it, and its own.</summary>
    public static bool Has(DomainNode node, DomainTenant tenant)
    {
        return node.Role switch
        {
            NodeRole.Retired => false,
            NodeRole.Edge => node.MayServe(tenant.Name),
            _ => node.Tenant == DomainTenant.DefaultName || node.Tenant == tenant.Name,
        };
    }

    /// <summary>Returns the copy for a tenant. The notes of an epoch are left out, because they can name anything.</summary>
    public static DomainDescription Of(DomainDescription domain, DomainTenant tenant)
    {
        var nodes = domain.Nodes.Where(node => Has(node, tenant))
            .Select((node, index) => node with { Index = new((ushort)index), Serves = node.Serves.Count == 0 ? [] : [tenant.Name] })
            .Select(node => node with { Draining = [] });
        return new(
            domain.Name, domain.Quorums.Faults, domain.Quorums.Recovering, domain.PathFaults, domain.Epoch, domain.Demo, [.. nodes],
            domain.Channels, domain.Protocol, domain.FeatureLevel)
        {
            CopyFor = tenant.Name,
            Tenants = [tenant with { Number = 1 }],
            Operators = domain.Operators,
            PreviousFaults = domain.PreviousFaults,
            ConsecutiveRenewals = domain.ConsecutiveRenewals,
            Approvals = domain.Approvals,
            Recovery = domain.Recovery,
            Authorities = domain.Authorities,
            Archive = domain.Archive,
        };
    }

    /// <summary>Returns whether tenants get copies. With wardens they need the signed chain, because all keys of cores change.</summary>
    public static bool IsUsedIn(DomainDescription domain) => domain is { HasWardens: false };

    /// <summary>Returns the text that a key keeps as its <c>domain.yaml</c>; null if that is the whole, signed description.</summary>
    public static string? TextFor(DomainDescription domain, string id) =>
        IsUsedIn(domain) && TenantOf(domain, id) is { } tenant ? DomainText.Of(Of(domain, tenant)) : null;

    /// <summary>Returns the tenant to which the owner of a certificate is confined; null for the provider's.</summary>
    public static DomainTenant? TenantOf(DomainDescription domain, X509Certificate2 certificate) =>
        domain.Tenants.Count > 0 && DomainTrust.NameOf(certificate)?.Split('/') is [.., var role, var id]
        && role is DomainTrust.OperatorRole or DomainTrust.ConsoleRole
            ? TenantOf(domain, id)
            : null;

    private static DomainTenant? TenantOf(DomainDescription domain, string id) =>
        domain.Tenants.FirstOrDefault(tenant => tenant.Operators.Any(known => known.Id == id));
}
