using Massif.Ledger;

namespace Massif.Replicated.Ledgers;

/// <summary>Receives what the ledger of one replica appends. The replicated state has only the right edge of the tree.</summary>
public interface ILedgerStore
{
    /// <summary>Gets whether the store wants a call of <see cref="Begin"/> before the next leaf.</summary>
    bool NeedsBegin { get; }

    /// <summary>The log continues from this edge, which can be before or after the last leaf that the store received.</summary>
    /// <param name="origin">The origin.</param>
    /// <param name="sealedSize">The size of the tree at its last seal; 0 if this origin has none.</param>
    /// <param name="edge">The edge. It changes after the call.</param>
    void Begin(string origin, long sealedSize, TreeEdge edge);

    /// <summary>Takes the next leaf, with its salt and body if it has them.</summary>
    void Add(long index, ReadOnlySpan<byte> leaf, ReadOnlySpan<byte> salted);
}
