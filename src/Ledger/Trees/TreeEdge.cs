using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Massif.Reb.Protocol;

namespace Massif.Ledger;

/// <summary>The right edge of a tree: its partial tiles, which suffice to extend it. Not thread-safe.</summary>
public sealed class TreeEdge
{
    private readonly List<byte[]> _leaves = [];
    private readonly List<List<Digest>> _levels = [];

    /// <summary>Gets the number of leaves in the whole tree.</summary>
    public long Size { get; private set; }

    /// <summary>Creates an edge from its tiles; null if one is missing or malformed. Level 0 is derived from the entry bundle.</summary>
    public static TreeEdge? From(long size, Func<Tile, byte[]?> read)
    {
        var edge = new TreeEdge { Size = size };
        foreach (var tile in Tile.PartialOf(size).Where(tile => tile.Level != 0))
        {
            if (read(tile) is not { } bytes || tile.HashesOf(bytes) is not { } hashes) return null;
            edge.HashesAt(Math.Max(0, tile.Level)).AddRange(hashes);
            if (tile.Level == Tile.Entries) edge._leaves.AddRange(Tile.LeavesOf(bytes)!);
        }

        return edge;
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    /// <exception cref="FormatException">The bytes are something else.</exception>
    public static TreeEdge Read(ReadOnlySpan<byte> bytes)
    {
        const string Malformed = "The right edge of the ledger is malformed.";
        if (bytes.Length < sizeof(long)) throw new FormatException(Malformed);
        var (size, tiles) = (BinaryPrimitives.ReadInt64LittleEndian(bytes), new Dictionary<Tile, byte[]>());
        bytes = bytes[sizeof(long)..];
        foreach (var tile in Tile.PartialOf(size).Where(tile => tile.Level != 0).Reverse())
        {
            var length = tile.Level == Tile.Entries ? bytes.Length : Math.Min(bytes.Length, tile.Width * Digest.Length);
            tiles[tile] = bytes[..length].ToArray();
            bytes = bytes[length..];
        }

        return size >= 0 && bytes.IsEmpty && From(size, tiles.GetValueOrDefault) is { } edge ? edge : throw new FormatException(Malformed);
    }

    /// <summary>Appends a leaf.</summary>
    /// <param name="leaf">The leaf, which must not change afterward.</param>
    /// <param name="onFull">Receives each tile that becomes full.</param>
    public void Add(byte[] leaf, Action<Tile, byte[]>? onFull = null)
    {
        _leaves.Add(leaf);
        var (hash, index) = (Merkle.Leaf(leaf), Size++);
        for (var level = 0; ; level++)
        {
            var hashes = HashesAt(level);
            hashes.Add(hash);
            if (hashes.Count < Tile.FullWidth) return;
            index /= Tile.FullWidth;
            if (level == 0) onFull?.Invoke(new(Tile.Entries, index), Tile.Write(_leaves));
            onFull?.Invoke(new(level, index), Tile.Write(CollectionsMarshal.AsSpan(hashes)));
            hash = Merkle.Root(CollectionsMarshal.AsSpan(hashes));
            hashes.Clear();
            _leaves.Clear();
        }
    }

    /// <summary>Computes the root of the whole tree.</summary>
    public Digest ComputeRoot()
    {
        Digest? below = null;
        foreach (var hashes in _levels.Where(hashes => hashes.Count > 0))
            below = below is { } rest ? Merkle.Root([.. hashes, rest]) : Merkle.Root([.. hashes]);
        return below ?? Merkle.Root([]);
    }

    /// <summary>Returns copies of the partial tiles.</summary>
    public IReadOnlyDictionary<Tile, byte[]> Tiles() => Tile.PartialOf(Size).ToDictionary(tile => tile, BytesOf);

    /// <summary>Writes the size and the tiles, from the top down.</summary>
    public void Write(IBufferWriter<byte> destination)
    {
        BinaryPrimitives.WriteInt64LittleEndian(destination.GetSpan(sizeof(long)), Size);
        destination.Advance(sizeof(long));
        foreach (var tile in Tile.PartialOf(Size).Where(tile => tile.Level != 0).Reverse()) destination.Write(BytesOf(tile));
    }

    private byte[] BytesOf(Tile tile) =>
        tile.Level == Tile.Entries ? Tile.Write(_leaves) : Tile.Write(CollectionsMarshal.AsSpan(_levels[tile.Level]));

    private List<Digest> HashesAt(int level)
    {
        while (_levels.Count <= level) _levels.Add([]);
        return _levels[level];
    }
}
