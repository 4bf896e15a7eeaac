namespace Massif.Domain;

/// <summary>Looks up the tenants of a description, and what belongs to them.</summary>
public static class TenantViews
{
    /// <summary>Returns the default tenant and all others that are not removed.</summary>
    public static IEnumerable<DomainTenant> PresentTenants(this DomainDescription domain) => PresentOf(domain.Tenants);

    /// <summary>Returns a tenant, also the default one; null if there is none of this name, or it was removed.</summary>
    public static DomainTenant? FindTenant(this DomainDescription domain, string name) =>
        domain.PresentByName.GetValueOrDefault(name);

    /// <summary>Returns the tenant with a number, even if it was removed; null for <see cref="DomainTenant.Nobody"/>.</summary>
    public static DomainTenant? TenantAt(this DomainDescription domain, ushort number) =>
        number == 0 ? DomainTenant.Default : domain.Tenants.ElementAtOrDefault(number - 1);

    /// <summary>Returns the operators of the provider and all tenants. Use it to recognize a key, never to give it rights.</summary>
    public static IEnumerable<DomainOperator> AllOperators(this DomainDescription domain) =>
        domain.Operators.Where(one => one.Tenant is null).Concat(domain.Tenants.SelectMany(tenant => tenant.Operators));

    /// <summary>Returns the gateways that can write the outputs of a view's tenant: its own, and the provider's.</summary>
    public static IReadOnlyList<DomainNode> UsableGateways(this DomainDescription view) =>
        [.. view.Gateways.Where(gateway => gateway.Tenant == view.Tenant.Name || gateway.Tenant == DomainTenant.DefaultName)];

    /// <summary>Returns whether an edge may send events of a tenant.</summary>
    public static bool MayServe(this DomainNode edge, string tenant) =>
        edge.Tenant == tenant || edge.Serves.Contains(DomainTenant.All) || edge.Serves.Contains(tenant);

    /// <summary>Returns whether the cores accept a tenant's batches from an edge: it serves the tenant, or is draining it.</summary>
    public static bool MayDeliver(this DomainNode edge, string tenant) =>
        edge.MayServe(tenant) || edge.Draining.Contains(DomainTenant.All) || edge.Draining.Contains(tenant);

    /// <summary>Returns whether the batches of an edge can belong to several tenants.</summary>
    public static bool IsShared(this DomainNode edge) => edge.Serves.Count > 0 || edge.Draining.Count > 0;

    /// <summary>Returns the number of a batch's tenant; <see cref="DomainTenant.Nobody"/> if it must be rejected.</summary>
    /// <param name="domain">The domain in the epoch that orders the batch.</param>
    /// <param name="edge">The position of its edge.</param>
    /// <param name="named">The tenant in its header; 0 for the owner of the edge.</param>
    public static ushort TenantOfBatch(this DomainDescription domain, ushort edge, ushort named)
    {
        if (domain.Tenants.Count == 0) return named == 0 ? named : DomainTenant.Nobody;
        if (named == 0) return domain.OwnerOf(edge);
        return domain.TenantAt(named) is { IsRemoved: false } tenant && domain.Nodes[edge].MayDeliver(tenant.Name)
            ? named
            : DomainTenant.Nobody;
    }

    // A description that is not yet validated can repeat a name.
    internal static Dictionary<string, DomainTenant> ByName(IEnumerable<DomainTenant> tenants) =>
        PresentOf(tenants).DistinctBy(tenant => tenant.Name).ToDictionary(tenant => tenant.Name);

    private static IEnumerable<DomainTenant> PresentOf(IEnumerable<DomainTenant> tenants) =>
        tenants.Where(tenant => !tenant.IsRemoved).Prepend(DomainTenant.Default);
}
