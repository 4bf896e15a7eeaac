using Massif.Ledger;
using Massif.Replicated.Ledgers;

namespace Massif.Benchmarks;

/// <summary>Writes the leaves of a replica straight into its copy of the ledger, without a sync for each file.</summary>
/// <param name="files">The copy.</param>
internal sealed class LedgerCopy(LedgerFiles files) : ILedgerStore
{
    private readonly List<Body> _bodies = [];
    private TreeEdge _edge = new();
    private string _origin = "";

    public bool NeedsBegin => false;

    public void Begin(string origin, long sealedSize, TreeEdge edge)
    {
        (_origin, _edge) = (origin, TreeEdge.From(edge.Size, edge.Tiles().GetValueOrDefault)!);
        _bodies.Clear();
        foreach (var ofSeals in (bool[])[false, true])
            files.KeepBodies(edge.Size / Tile.FullWidth, ofSeals, body => body.Index < edge.Size);
    }

    public void Add(long index, ReadOnlySpan<byte> leaf, ReadOnlySpan<byte> salted)
    {
        if (Leaf.IsOf(leaf, LeafKind.Seal)) files.AppendBodies(index / Tile.FullWidth, ofSeals: true, [new(index, salted.ToArray())]);
        else if (!salted.IsEmpty) _bodies.Add(new(index, salted.ToArray()));
        _edge.Add(leaf.ToArray(), (tile, bytes) => files.Write(LedgerFiles.NameOf(tile), bytes));
        if (_edge.Size % Tile.FullWidth == 0) Flush();
    }

    /// <summary>Marks the copy as verified, as on a core that has checked it while it grew.</summary>
    public void Finish(string keyFile)
    {
        Flush();
        var head = new TreeHead(_origin, _edge.Size, _edge.ComputeRoot());
        new LedgerMark(head.Text, 0, 0, [], [], []).Write(new(files.Name), keyFile);
    }

    private void Flush()
    {
        if (_bodies.Count > 0) files.AppendBodies(_bodies[0].Bundle, ofSeals: false, _bodies);
        _bodies.Clear();
    }
}
