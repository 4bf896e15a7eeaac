namespace Massif.Domain;

/// <summary>
/// Decides which edges and other nodes a tenant may use or learn of. Each method takes the view of that tenant.
/// </summary>
public static class TenantEdges
{
    /// <summary>Returns the view of the tenant that owns a node.</summary>
    public static DomainDescription ViewOfOwner(this DomainDescription domain, NodeIndex node) =>
        domain.ViewOf(domain.FindTenant(domain[node].Tenant) ?? DomainTenant.Default);

    /// <summary>Returns the nodes that a message to the tenant may name. The provider knows all.</summary>
    public static IEnumerable<DomainNode> KnownMembers(this DomainDescription view) =>
        view.Tenant.IsDefault ? view.Members : view.Members.Where(node => TenantCopy.Has(node, view.Tenant));

    /// <summary>Returns why the tenant cannot command or configure an edge; null if it can.</summary>
    /// <remarks>An edge of another tenant gets the same response as one that does not exist.</remarks>
    public static string? WhyNotOwnEdge(this DomainDescription view, string id)
    {
        if (view.KnownMembers().FirstOrDefault(node => node.Id == id) is not { Role: NodeRole.Edge } edge)
            return $"the domain has no edge {id}";
        if (edge.Tenant == view.Tenant.Name) return null;
        return view.Tenant.IsDefault
            ? $"{id} belongs to the tenant {edge.Tenant}"
            : $"{id} is shared, so only the provider commands and configures it";
    }

    /// <summary>Returns why an edge may not send events of a tenant; null if it may.</summary>
    public static string? WhyNotServed(this DomainDescription domain, DomainNode edge, string tenant)
    {
        if (edge.Tenant == tenant) return null;
        if (edge.Tenant != DomainTenant.DefaultName)
            return $"{edge.Id} belongs to the tenant {edge.Tenant}, and can serve no other";
        if (domain.FindTenant(tenant) is null) return $"the domain has no tenant {tenant}";
        return edge.MayServe(tenant) ? null : $"the domain does not list {tenant} under \"serves\" of {edge.Id}";
    }
}
