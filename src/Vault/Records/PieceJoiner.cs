using Massif.Contracts;
using Massif.Reb.Protocol;

namespace Massif.Vault;

/// <summary>Rebuilds a record's ciphertext from pieces, some of which may be false. It needs no key.</summary>
/// <param name="header">The agreed header of the record.</param>
public sealed class PieceJoiner(RecordHeader header)
{
    private readonly List<(string Source, Piece Piece)> _unverified = [];
    private readonly SortedSet<string> _false = new(StringComparer.Ordinal);

    /// <summary>Gets the ciphertext, which has the hash in the header; null while correct pieces are lacking.</summary>
    public byte[]? Ciphertext { get; private set; }

    /// <summary>Gets the sources whose piece is damaged or false. It is complete once there is a ciphertext.</summary>
    public IReadOnlyCollection<string> FalseSources => _false;

    /// <summary>Adds a piece's file, or a core's response. Returns whether the ciphertext is known.</summary>
    public bool Add(string source, ReadOnlyMemory<byte> bytes)
    {
        var pieces = Piece.ReadAll(bytes);
        if (pieces.Count == 0 || pieces.Any(piece => piece.Header != header)) _false.Add(source);
        foreach (var piece in pieces.Where(piece => piece.Header == header).DistinctBy(piece => piece.Needed))
        {
            Ciphertext ??= Search([piece], [.. _unverified.Select(one => one.Piece).Where(other => other.Needed == piece.Needed)]);
            _unverified.Add((source, piece));
        }

        if (Ciphertext is null) return false;
        foreach (var (from, piece) in _unverified)
            if (!Piece.Of(header, Ciphertext, piece.Needed, piece.Index).Data.Span.SequenceEqual(piece.Data.Span)) _false.Add(from);
        _unverified.Clear();
        return true;
    }

    // Tries each set that contains the chosen pieces. Without a false piece, the first one succeeds.
    private byte[]? Search(Piece[] chosen, ReadOnlySpan<Piece> others)
    {
        var needed = chosen[0].Needed;
        if (chosen.Length == needed)
        {
            var bytes = new byte[header.Bytes];
            new ErasureCoder(needed, Piece.Rows).Decode([.. chosen.Select(piece => (piece.Index, piece.Data))], bytes);
            return RecordCodec.HashOf(bytes) == header.Sha256 ? bytes : null;
        }

        for (; chosen.Length + others.Length >= needed; others = others[1..])
        {
            var next = others[0];
            if (chosen.All(piece => piece.Index != next.Index) && Search([.. chosen, next], others[1..]) is { } found) return found;
        }

        return null;
    }
}
