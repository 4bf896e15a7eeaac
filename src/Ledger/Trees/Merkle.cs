using System.Numerics;
using Massif.Reb.Protocol;

namespace Massif.Ledger;

/// <summary>The Merkle tree of RFC 6962, section 2.1, with SHA-256.</summary>
public static class Merkle
{
    private const int StackBytesMax = 1024;

    /// <summary>Returns the hash of a leaf.</summary>
    public static Digest Leaf(ReadOnlySpan<byte> leaf)
    {
        var bytes = leaf.Length < StackBytesMax ? stackalloc byte[1 + leaf.Length] : new byte[1 + leaf.Length];
        bytes[0] = 0;
        leaf.CopyTo(bytes[1..]);
        return Digest.Of(bytes);
    }

    /// <summary>Returns the hash of an inner node.</summary>
    public static Digest Node(Digest left, Digest right)
    {
        Span<byte> bytes = stackalloc byte[1 + (2 * Digest.Length)];
        bytes[0] = 1;
        left.Write(bytes[1..]);
        right.Write(bytes[(1 + Digest.Length)..]);
        return Digest.Of(bytes);
    }

    /// <summary>Returns the root above leaf hashes, or above the roots of equal subtrees of which only the last may be smaller.</summary>
    public static Digest Root(ReadOnlySpan<Digest> hashes)
    {
        if (hashes.Length <= 1) return hashes.IsEmpty ? Digest.Of([]) : hashes[0];
        var left = (int)Split(hashes.Length);
        return Node(Root(hashes[..left]), Root(hashes[left..]));
    }

    /// <summary>Returns the number of leaves in the left subtree of a tree with at least two.</summary>
    public static long Split(long size) => 1L << BitOperations.Log2((ulong)size - 1);

    /// <summary>Returns the subtrees whose roots prove the inclusion of a leaf, starting with its sibling.</summary>
    public static IReadOnlyList<LeafRange> InclusionRanges(long index, long size)
    {
        var ranges = new List<LeafRange>();
        for (var (first, end) = (0L, size); end - first > 1;)
        {
            var middle = first + Split(end - first);
            ranges.Insert(0, index < middle ? new(middle, end) : new(first, middle));
            (first, end) = index < middle ? (first, middle) : (middle, end);
        }

        return ranges;
    }

    /// <summary>Returns the subtrees whose roots prove that a tree extends an earlier one (section 2.1.2).</summary>
    public static IReadOnlyList<LeafRange> ConsistencyRanges(long earlier, long size)
    {
        var (ranges, first, end) = (new List<LeafRange>(), 0L, size);
        if (earlier <= 0 || earlier >= size) return ranges;
        while (end != earlier)
        {
            var middle = first + Split(end - first);
            ranges.Insert(0, earlier <= middle ? new(middle, end) : new(first, middle));
            (first, end) = earlier <= middle ? (first, middle) : (middle, end);
        }

        if (first > 0) ranges.Insert(0, new(first, end)); // Otherwise it is the earlier root, which the verifier has.
        return ranges;
    }

    /// <summary>Returns the root to which an inclusion proof leads; null if the proof does not fit the index and size.</summary>
    public static Digest? RootFrom(Digest leaf, long index, long size, IReadOnlyList<Digest> path)
    {
        if (index < 0 || index >= size) return null;
        var ranges = InclusionRanges(index, size);
        if (ranges.Count != path.Count) return null;
        for (var i = 0; i < path.Count; i++) leaf = ranges[i].First > index ? Node(leaf, path[i]) : Node(path[i], leaf);
        return leaf;
    }
}

/// <summary>The leaves of a subtree.</summary>
/// <param name="First">The index of the first.</param>
/// <param name="End">The index after the last.</param>
public readonly record struct LeafRange(long First, long End);
