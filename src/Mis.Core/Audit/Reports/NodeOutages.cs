using Massif.Ledger;

namespace Massif.Mis.Core.Audit.Reports;

/// <summary>Pairs the starts and ends of the outages of nodes.</summary>
internal sealed class NodeOutages(ReportScope scope)
{
    private const int MaxLeaves = 100_000; // A node that fails every two minutes causes 43,200 a month.

    private readonly List<(long Index, Leaf Leaf)> _leaves = [];
    private bool _isCut;

    /// <summary>Takes a leaf of the kind <see cref="LeafKind.Outage"/>.</summary>
    public void Add(long index, Leaf leaf)
    {
        if (leaf.Tenant != scope.Tenant.Name) return;
        _isCut |= _leaves.Count == MaxLeaves;
        if (!_isCut) _leaves.Add((index, leaf));
    }

    /// <summary>Lists the outages that overlap the period.</summary>
    public AuditTable ToTable(LedgerOutline outline)
    {
        var table = new AuditTable("node_outages", "Outages of Massif's nodes", "node since until") { IsCut = _isCut };
        var open = new OrderedDictionary<string, DateTimeOffset>(StringComparer.Ordinal);
        foreach (var (index, leaf) in _leaves)
        {
            var (node, time) = (leaf.Fields[0], outline.TimeOf(index, leaf));
            if (leaf.Fields[1] == LeafKind.OutageBegan) open.TryAdd(node, time);
            else Add(node, open.Remove(node, out var since) ? since : null, time);
        }

        foreach (var (node, since) in open) Add(node, since, null);
        return table;

        void Add(string node, DateTimeOffset? since, DateTimeOffset? until)
        {
            var isOutside = since >= scope.Until || until < scope.Since;
            if (!isOutside) table.Add(node, since, until);
        }
    }
}
