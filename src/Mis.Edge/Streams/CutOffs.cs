using Massif.Domain;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge;

/// <summary>The last epoch in which each tenant was cut off from this edge. It is part of the tenant's origins.</summary>
/// <remarks>
/// The cores reject the spooled batches of such a tenant, so their marks must not hide the lines when these are read again. The epoch is
/// itself stored as a mark, so the spool, the other machine of a pair and the cores keep it with the marks that it cancels.
/// </remarks>
/// <param name="bulk">The stream that stores the epochs.</param>
internal sealed class CutOffs(EdgeStream bulk)
{
    private readonly Dictionary<string, UInt128> _origins = []; // One for each tenant, to spare each message the digests.

    /// <summary>Returns the epoch of a tenant; 0 if it was never cut off, and for null, which stands for the owner.</summary>
    public long EpochOf(string? tenant) => tenant is null ? 0 : bulk.Source.Marks.NumberOf(OriginOf(tenant));

    /// <summary>Notes the tenants that the next epoch cuts off, including those whose agents are not connected.</summary>
    public void ChangeDomain(DomainDescription before, DomainDescription next, NodeIndex self)
    {
        var delivered = next.PresentTenants().Select(tenant => tenant.Name).Where(before[self].MayDeliver);
        Note(delivered.Where(tenant => !next[self].MayDeliver(tenant)), next);
    }

    /// <summary>Notes that tenants are cut off in an epoch.</summary>
    public void Note(IEnumerable<string> tenants, DomainDescription domain)
    {
        SourceMark[] marks = [.. tenants.Select(tenant => new SourceMark(OriginOf(tenant), domain.Epoch))];
        if (marks.Length > 0 && domain.Has(Feature.SourceMarks)) bulk.StoreMarks(marks);
    }

    /// <summary>Each has a group of its own, so a full table forgets it only after the older marks.</summary>
    private UInt128 OriginOf(string tenant)
    {
        if (!_origins.TryGetValue(tenant, out var origin)) _origins.Add(tenant, origin = SourceMark.OriginOf($"cut-off {tenant}", ""));
        return origin;
    }
}
