using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Reb.Wire;

namespace Massif.Mis.Core;

/// <summary>Stops the intake of the tenants whose legal holds leave no room in this core's archive (R19).</summary>
/// <remarks>
/// Their own edges get no credit, and spool. A shared edge has one stream for all tenants, so it is told to pause their inputs.
/// </remarks>
internal sealed class FullTenants : IProtocol, IBatchQuota
{
    /// <summary>The batches that a full tenant may still send: those in flight, and urgent ones, which need no credit.</summary>
    public const int ToleratedBatches = 256;

    private readonly IKernel _kernel;
    private readonly BroadcastProtocol _broadcast;
    private Dictionary<ushort, int> _batchesOf; // Of each full tenant, since it became so.
    private uint _path;

    /// <summary>Continues with the tenants that were full in the previous epoch, if there was one.</summary>
    public FullTenants(IKernel kernel, BroadcastProtocol broadcast, FullTenants? ended)
    {
        _kernel = kernel;
        _broadcast = broadcast;
        _batchesOf = ended?._batchesOf ?? [];
        broadcast.Limit(this);
    }

    public string Name => "full-tenants";

    public Instant? NextDeadline { get; private set; }

    private DomainDescription Domain => _kernel.Parts.Domain;

    /// <summary>Replaces the full tenants, and tells the edges.</summary>
    public void Set(IReadOnlyCollection<ushort> tenants, Instant now)
    {
        var changed = new HashSet<ushort>(tenants);
        changed.SymmetricExceptWith(_batchesOf.Keys);
        _batchesOf = tenants.ToDictionary(tenant => tenant, tenant => _batchesOf.GetValueOrDefault(tenant));
        foreach (var edge in Domain.Edges.Where(edge => changed.Contains(Domain.OwnerOf(edge.Index.Value))))
            _broadcast.AnnounceCredit(edge.Index, now);
        if (changed.Count > 0 || tenants.Count > 0) Notify(now);
    }

    public bool Defers(in BatchHeader header, Instant now)
    {
        if (OwnerIfFull(header.Instance.Stream.Source) is not { } owner || _batchesOf[owner] < ToleratedBatches) return false;
        var name = Domain[new NodeIndex(header.Instance.Stream.Source)].Tenant;
        _kernel.Parts.Counters.Of($"massif_tenant_deferred_batches_total{{tenant=\"{name}\"}}").Add();
        return true;
    }

    public void Charge(in BatchHeader header, ReadOnlyMemory<byte> payload, Instant now)
    {
        if (OwnerIfFull(header.Instance.Stream.Source) is { } owner) _batchesOf[owner]++;
    }

    public long CreditOf(NodeIndex edge) => OwnerIfFull(edge.Value) is null ? ArchiveCredit.Unlimited : 0;

    public void OnDeadline(in ClockReading now)
    {
        if (NextDeadline <= now.Now) Notify(now.Now);
    }

    private ushort? OwnerIfFull(ushort edge) =>
        _batchesOf.Count > 0 && Domain.Nodes[edge].Serves.Count == 0
        && Domain.OwnerOf(edge) is var owner && _batchesOf.ContainsKey(owner) ? owner : null;

    private void Notify(Instant now)
    {
        var body = FullTenantsNotice.Build([.. _batchesOf.Keys.Order()]);
        foreach (var edge in Domain.Edges.Where(edge => edge.Serves.Count > 0))
            _kernel.SendToEdge(edge.Index, EnvelopeContent.FullTenants, body, _path);
        _path++;
        NextDeadline = _batchesOf.Count == 0 ? null : now.PlusMilliseconds(FullTenantsNotice.RepeatMilliseconds);
    }
}
