using Massif.Ledger;
using Massif.Reb.Protocol;
using Massif.Replicated.Ledgers;

namespace Massif.Simulation;

/// <summary>Checks that no two correct cores ever have different ledgers under one origin, whatever they crash or recover from.</summary>
internal sealed class ForkChecker
{
    private readonly Dictionary<(string Origin, long Size), Digest> _roots = [];
    private string? _fork;

    /// <summary>Returns the store for one start of a core.</summary>
    public ILedgerStore Watch(string core) => new Store(this, core);

    /// <summary>Fails if two trees of one origin and size have differed.</summary>
    public void CheckEnd() => Demand.That(_fork is null, "NoFork", $"{_fork}");

    private void See(string core, string origin, TreeEdge edge)
    {
        var root = edge.ComputeRoot();
        if (!_roots.TryAdd((origin, edge.Size), root) && _roots[(origin, edge.Size)] != root)
            _fork ??= FormattableString.Invariant($"{core} has another root for {origin} at size {edge.Size}");
    }

    private sealed class Store(ForkChecker checker, string core) : ILedgerStore
    {
        private string _origin = "";
        private TreeEdge _edge = new();

        public bool NeedsBegin => false;

        public void Begin(string origin, long sealedSize, TreeEdge edge)
        {
            (_origin, _edge) = (origin, TreeEdge.From(edge.Size, edge.Tiles().GetValueOrDefault)!);
            checker.See(core, _origin, _edge);
        }

        public void Add(long index, ReadOnlySpan<byte> leaf, ReadOnlySpan<byte> salted)
        {
            _edge.Add(leaf.ToArray());
            if (Leaf.IsOf(leaf, LeafKind.Seal)) checker.See(core, _origin, _edge);
        }
    }
}
