using Massif.Domain;
using Massif.Reb.Wire;

namespace Massif.Replicated;

/// <summary>Says to which tenant an input of the total order belongs.</summary>
public static class TenantRouting
{
    /// <summary>Returns the number of a batch's tenant; <see cref="DomainTenant.Nobody"/> if it must be rejected.</summary>
    public static ushort TenantOf(this DomainDescription domain, in BatchHeader header) =>
        domain.TenantOfBatch(header.Instance.Stream.Source, header.Tenant);

    /// <summary>Returns the tenant of a decision or post; null if the domain lacks it.</summary>
    public static DomainTenant? TenantOf(this DomainDescription domain, SignedText decision) =>
        domain.FindTenant(Post.Read(decision, domain)?.Tenant ?? decision.Tenant);

    /// <summary>Returns whether a batch is from an edge that serves several tenants.</summary>
    public static bool IsFromSharedEdge(this DomainDescription domain, in BatchHeader header) =>
        domain.Nodes[header.Instance.Stream.Source].IsShared();

    /// <summary>Returns whether a batch belongs to the tenant of a view. The default tenant is offered all.</summary>
    public static bool Owns(this DomainDescription view, in BatchHeader header) => view.TenantOf(header) == view.Tenant.Number;

    /// <summary>Returns whether the tenant of a view owns both a batch and its edge, so that the edge's reports count.</summary>
    public static bool OwnsWithEdge(this DomainDescription view, in BatchHeader header) =>
        view.Owns(header) && (header.Tenant == 0 || view.OwnerOf(header.Instance.Stream.Source) == header.Tenant);
}
