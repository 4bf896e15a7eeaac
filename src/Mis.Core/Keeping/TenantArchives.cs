using Massif.Domain;

namespace Massif.Mis.Core.Keeping;

/// <summary>Looks up the open archives of the tenants that a domain has in one epoch. For any thread.</summary>
/// <param name="open">The archives. At the start of the epoch, they are still those of the one before.</param>
/// <param name="tenants">The tenants that the description lists, including the removed ones.</param>
internal sealed class TenantArchives(OpenArchive open, IReadOnlyList<DomainTenant> tenants)
{
    private readonly int _expected = 1 + tenants.Count(tenant => !tenant.IsRemoved);

    /// <summary>Gets those that are open, the default one first.</summary>
    public IReadOnlyList<TenantArchive> All => tenants.Count == 0 ? open.All : [.. open.All.Where(IsPresent)];

    /// <summary>Gets whether those of all tenants are open.</summary>
    public bool IsOpen => open.All.Count(IsPresent) == _expected;

    /// <summary>Returns the archive of a tenant, with the current write-offs; null while it is not open, or if it is removed.</summary>
    public TenantArchive? Find(ushort tenant) => IfPresent(open.Find(tenant));

    /// <inheritdoc cref="Find(ushort)"/>
    public TenantArchive? Find(string tenant) => IfPresent(open.All.FirstOrDefault(own => own.Tenant.Name == tenant));

    private TenantArchive? IfPresent(TenantArchive? found)
    {
        if (found is null || !IsPresent(found)) return null;
        found.ApplyWriteOffs();
        return found;
    }

    private bool IsPresent(TenantArchive own) => own.Tenant.IsDefault || !tenants[own.Tenant.Number - 1].IsRemoved;
}
