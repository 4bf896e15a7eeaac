using System.Collections.Concurrent;
using System.Numerics;
using Massif.Reb.Protocol;

namespace Massif.Ledger;

/// <summary>Returns the first copy of a full tile that passes a check; null if there is none.</summary>
public delegate Task<byte[]?> TileFetch(Tile tile, Func<byte[], bool> isValid, CancellationToken cancel);

/// <summary>A trusted tree whose tiles are stored in untrusted places. Everything that it returns is verified. Thread-safe.</summary>
/// <remarks>The partial tiles are in memory. Each full tile is checked against its hash in the tile above.</remarks>
public sealed class TileTree
{
    private const int CachedMax = 64;

    private readonly TileFetch _fetch;
    private readonly ConcurrentDictionary<Tile, byte[]> _upper = new();

    /// <summary>Creates the tree of a trusted edge, which may grow afterward.</summary>
    public TileTree(string origin, TreeEdge edge, TileFetch fetch) =>
        (Head, PartialTiles, _fetch) = (new(origin, edge.Size, edge.ComputeRoot()), edge.Tiles(), fetch);

    private TileTree(TileTree other, TileFetch fetch) => (Head, PartialTiles, _fetch) = (other.Head, other.PartialTiles, fetch);

    /// <summary>Gets its origin, size and root.</summary>
    public TreeHead Head { get; }

    /// <summary>Gets its partial tiles.</summary>
    public IReadOnlyDictionary<Tile, byte[]> PartialTiles { get; }

    /// <summary>Gets the number of entry bundles, including a partial one.</summary>
    public long Bundles => (Head.Size + Tile.FullWidth - 1) / Tile.FullWidth;

    /// <summary>Returns the same tree with an empty cache and another way to get tiles.</summary>
    public TileTree With(TileFetch fetch) => new(this, fetch);

    /// <summary>Returns a tile of this tree or of an earlier size; null if the tree does not reach that far.</summary>
    /// <exception cref="LedgerGapException">No valid copy is available.</exception>
    public async Task<byte[]?> ReadAsync(Tile tile, CancellationToken cancel)
    {
        if (Tile.In(Head.Size, tile.Level, tile.Index) is not { } own || own.Width < tile.Width) return null;
        var bytes = PartialTiles.GetValueOrDefault(own) ?? await ReadFullAsync(own, cancel);
        return own == tile ? bytes : tile.Narrow(bytes);
    }

    /// <summary>Returns the leaves of an entry bundle.</summary>
    /// <exception cref="LedgerGapException">No valid copy is available.</exception>
    public async Task<IReadOnlyList<byte[]>> ReadBundleAsync(long bundle, CancellationToken cancel) =>
        Tile.In(Head.Size, Tile.Entries, bundle) is { } tile ? Tile.LeavesOf(await ReadAsync(tile, cancel))! : [];

    /// <summary>Returns the root of a subtree. The range from 0 gives the root that the tree had at that size.</summary>
    /// <exception cref="LedgerGapException">A tile is not available.</exception>
    public async Task<Digest> HashAsync(LeafRange range, CancellationToken cancel)
    {
        var (first, count) = (range.First, range.End - range.First);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(range.End, Head.Size);
        if (count == 0) return Merkle.Root([]);
        if (!BitOperations.IsPow2(count))
        {
            var middle = first + Merkle.Split(count);
            return Merkle.Node(await HashAsync(new(first, middle), cancel), await HashAsync(new(middle, range.End), cancel));
        }

        var (level, height) = Math.DivRem(BitOperations.Log2((ulong)count), Tile.Height);
        var (index, offset) = Math.DivRem(first >> (Tile.Height * level), Tile.FullWidth);
        var tile = Tile.In(Head.Size, level, index)!.Value;
        return Merkle.Root(tile.HashesOf(await ReadAsync(tile, cancel)).AsSpan((int)offset, 1 << height));
    }

    /// <summary>Returns the hashes of a proof, for the ranges that <see cref="Merkle"/> lists.</summary>
    /// <exception cref="LedgerGapException">A tile is not available.</exception>
    public async Task<IReadOnlyList<Digest>> PathAsync(IReadOnlyList<LeafRange> ranges, CancellationToken cancel)
    {
        var hashes = new List<Digest>();
        foreach (var range in ranges) hashes.Add(await HashAsync(range, cancel));
        return hashes;
    }

    private async Task<byte[]> ReadFullAsync(Tile tile, CancellationToken cancel)
    {
        if (_upper.TryGetValue(tile, out var cached)) return cached;
        var (index, offset) = Math.DivRem(tile.Index, Tile.FullWidth);
        var above = await ReadAsync(Tile.In(Head.Size, Math.Max(0, tile.Level) + 1, index)!.Value, cancel);
        var root = Digest.Read(above.AsSpan((int)offset * Digest.Length));
        var bytes = await _fetch(tile, bytes => tile.HashesOf(bytes) is { } hashes && Merkle.Root(hashes) == root, cancel)
            ?? throw new LedgerGapException($"no valid copy of {tile.Path} is available") { IsDamage = true };
        if (tile.Level <= 0) return bytes;
        if (_upper.Count >= CachedMax) _upper.Clear();
        return _upper[tile] = bytes;
    }
}

/// <summary>A part of the ledger is missing or corrupt everywhere that it was looked for.</summary>
public sealed class LedgerGapException(string message) : IOException(message)
{
    /// <summary>Gets whether the data exists, and only this copy cannot provide it until it is checked or repaired.</summary>
    public bool IsDamage { get; init; }

    /// <summary>Gets whether the data is in a cold store that does not provide it.</summary>
    public bool IsOutage { get; init; }
}
