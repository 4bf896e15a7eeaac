using System.Buffers.Binary;
using System.Globalization;
using Massif.Reb.Protocol;

namespace Massif.Ledger;

/// <summary>Names a tile or an entry bundle, and reads and writes their contents (c2sp.org/tlog-tiles).</summary>
/// <param name="Level">The level, or <see cref="Entries"/>.</param>
/// <param name="Index">The index within the level.</param>
/// <param name="Width">The number of hashes or leaves, from 1 to <see cref="FullWidth"/>.</param>
public readonly record struct Tile(int Level, long Index, int Width = Tile.FullWidth)
{
    /// <summary>The level of entry bundles, which hold the leaves themselves.</summary>
    public const int Entries = -1;

    /// <summary>The width of a full tile.</summary>
    public const int FullWidth = 256;

    /// <summary>The number of tree levels that one tile spans.</summary>
    public const int Height = 8;

    private const int LevelMax = 7; // Sizes have 63 bits.

    /// <summary>Gets the path below the prefix of the log, such as <c>tile/0/x001/234.p/17</c>.</summary>
    public string Path => FormattableString.Invariant($"tile/{(Level == Entries ? "entries" : Level)}/{PathOf(Index)}")
        + (Width == FullWidth ? "" : FormattableString.Invariant($".p/{Width}"));

    /// <summary>Returns a tile as it is in a tree of some size; null if the tree has nothing in it.</summary>
    public static Tile? In(long size, int level, long index)
    {
        var count = CountAt(size, level);
        if (index < 0 || index > count / FullWidth) return null;
        return Math.Min(FullWidth, count - (index * FullWidth)) is > 0 and var width ? new(level, index, (int)width) : null;
    }

    /// <summary>Returns the partial tiles of a tree, starting with the entry bundle.</summary>
    public static IEnumerable<Tile> PartialOf(long size)
    {
        for (var level = Entries; level <= LevelMax; level++)
            if (In(size, level, CountAt(size, level) / FullWidth) is { } tile) yield return tile;
    }

    /// <summary>Returns an index as path elements of three digits.</summary>
    public static string PathOf(long index)
    {
        var path = (index % 1000).ToString("D3", CultureInfo.InvariantCulture);
        for (index /= 1000; index > 0; index /= 1000) path = string.Create(CultureInfo.InvariantCulture, $"x{index % 1000:D3}/{path}");
        return path;
    }

    /// <summary>Reads a <see cref="Path"/>; null for anything else.</summary>
    public static Tile? Parse(string path)
    {
        var parts = path.Split(".p/", 2);
        if (parts[0].Split('/', 3) is not ["tile", var name, var elements]) return null;
        var digits = string.Concat(elements.Where(char.IsAsciiDigit));
        var (level, width) = (Entries, FullWidth);
        if (!long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var index)
            || (name != "entries" && !int.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out level))
            || (parts.Length > 1 && !int.TryParse(parts[1], NumberStyles.None, CultureInfo.InvariantCulture, out width)))
        {
            return null;
        }

        var tile = new Tile(level, index, width);
        return level <= LevelMax && width is > 0 and <= FullWidth && tile.Path == path ? tile : null;
    }

    /// <summary>Returns the contents of a tile of hashes.</summary>
    public static byte[] Write(ReadOnlySpan<Digest> hashes)
    {
        var bytes = new byte[hashes.Length * Digest.Length];
        for (var i = 0; i < hashes.Length; i++) hashes[i].Write(bytes.AsSpan(i * Digest.Length));
        return bytes;
    }

    /// <summary>Returns the contents of an entry bundle.</summary>
    public static byte[] Write(IReadOnlyList<byte[]> leaves)
    {
        var bytes = new byte[leaves.Sum(leaf => sizeof(ushort) + leaf.Length)];
        var rest = bytes.AsSpan();
        foreach (var leaf in leaves)
        {
            BinaryPrimitives.WriteUInt16BigEndian(rest, checked((ushort)leaf.Length));
            leaf.CopyTo(rest[sizeof(ushort)..]);
            rest = rest[(sizeof(ushort) + leaf.Length)..];
        }

        return bytes;
    }

    /// <summary>Returns the leaves of an entry bundle; null if it is malformed.</summary>
    public static IReadOnlyList<byte[]>? LeavesOf(ReadOnlySpan<byte> bundle)
    {
        var leaves = new List<byte[]>();
        while (!bundle.IsEmpty)
        {
            if (bundle.Length < sizeof(ushort) || leaves.Count == FullWidth) return null;
            var end = sizeof(ushort) + BinaryPrimitives.ReadUInt16BigEndian(bundle);
            if (end > bundle.Length) return null;
            leaves.Add(bundle[sizeof(ushort)..end].ToArray());
            bundle = bundle[end..];
        }

        return leaves;
    }

    /// <summary>Returns the hashes in this tile, or those of the leaves in this bundle; null if the bytes do not have its width.</summary>
    public Digest[]? HashesOf(ReadOnlySpan<byte> bytes)
    {
        if (Level == Entries)
            return LeavesOf(bytes) is { } leaves && leaves.Count == Width ? [.. leaves.Select(one => Merkle.Leaf(one))] : null;
        if (bytes.Length != Width * Digest.Length) return null;
        var hashes = new Digest[Width];
        for (var i = 0; i < Width; i++) hashes[i] = Digest.Read(bytes[(i * Digest.Length)..]);
        return hashes;
    }

    /// <summary>Returns the contents of this tile from those of the same tile in a later tree; null if they are too short.</summary>
    public byte[]? Narrow(byte[] wider)
    {
        if (Level != Entries) return wider.Length >= Width * Digest.Length ? wider[..(Width * Digest.Length)] : null;
        return LeavesOf(wider) is { } leaves && leaves.Count >= Width ? Write([.. leaves.Take(Width)]) : null;
    }

    private static long CountAt(long size, int level) => size >> (Height * Math.Max(0, level));
}
