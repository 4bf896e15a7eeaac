using System.Runtime.CompilerServices;

namespace Massif.Ledger;

/// <summary>A verified leaf with its body.</summary>
/// <param name="Index">The index of the leaf.</param>
/// <param name="Leaf">The leaf.</param>
/// <param name="Body">The body; null if it has none, or if it is erased or unavailable.</param>
public sealed record LedgerEntry(long Index, Leaf Leaf, Body? Body);

/// <summary>Reads the entries of a trusted tree. Everything that it returns is verified.</summary>
/// <param name="tree">The tree.</param>
/// <param name="sources">Where the bodies are.</param>
/// <remarks>All methods throw <see cref="LedgerGapException"/> if a tile is unavailable.</remarks>
public sealed class LedgerReader(TileTree tree, LedgerSources sources)
{
    /// <summary>Gets the tree.</summary>
    public TileTree Tree => tree;

    /// <summary>Returns the leaves from an index on.</summary>
    public async IAsyncEnumerable<(long Index, Leaf Leaf)> ReadLeavesAsync(long first, [EnumeratorCancellation] CancellationToken cancel)
    {
        for (var bundle = first / Tile.FullWidth; bundle < tree.Bundles; bundle++)
            foreach (var one in (await ParseAsync(bundle, cancel)).Where(one => one.Index >= first)) yield return one;
    }

    /// <summary>Returns the entries from an index on that a filter accepts.</summary>
    public async IAsyncEnumerable<LedgerEntry> ReadAsync(
        long first, Func<Leaf, bool> filter, [EnumeratorCancellation] CancellationToken cancel)
    {
        for (var bundle = first / Tile.FullWidth; bundle < tree.Bundles; bundle++)
            foreach (var entry in await ReadBundleAsync(bundle, first, filter, cancel)) yield return entry;
    }

    /// <summary>Returns the entries that a filter accepts, newest first.</summary>
    public async IAsyncEnumerable<LedgerEntry> ReadBackwardAsync(Func<Leaf, bool> filter, [EnumeratorCancellation] CancellationToken cancel)
    {
        for (var bundle = tree.Bundles - 1; bundle >= 0; bundle--)
            foreach (var entry in (await ReadBundleAsync(bundle, 0, filter, cancel)).Reverse()) yield return entry;
    }

    /// <summary>Returns the leaves of one bundle that have one of some kinds.</summary>
    /// <remarks>Other leaves are not parsed, which makes a pass over millions of seals fast.</remarks>
    public async Task<IEnumerable<(long Index, Leaf Leaf)>> ReadLeavesAsync(
        long bundle, IReadOnlyList<string> kinds, CancellationToken cancel) =>
        from one in (await tree.ReadBundleAsync(bundle, cancel)).Index()
        where kinds.Any(kind => Leaf.IsOf(one.Item, kind))
        select ((bundle * Tile.FullWidth) + one.Index, Leaf.Parse(one.Item));

    /// <summary>Returns leaves with their bodies.</summary>
    public async Task<IEnumerable<LedgerEntry>> AddBodiesAsync(IReadOnlyList<(long Index, Leaf Leaf)> leaves, CancellationToken cancel)
    {
        var bodies = await sources.FetchBodiesAsync(leaves.Where(one => one.Leaf.Commitment is not null).ToDictionary(), cancel);
        return leaves.Select(one => new LedgerEntry(one.Index, one.Leaf, bodies.TryGetValue(one.Index, out var body) ? body : null));
    }

    /// <summary>Returns one leaf.</summary>
    public async Task<Leaf> ReadLeafAsync(long index, CancellationToken cancel) =>
        Leaf.Parse((await tree.ReadBundleAsync(index / Tile.FullWidth, cancel))[(int)(index % Tile.FullWidth)]);

    /// <summary>Returns one entry.</summary>
    public async Task<LedgerEntry> ReadAsync(long index, CancellationToken cancel)
    {
        var leaf = await ReadLeafAsync(index, cancel);
        if (leaf.Commitment is null) return new(index, leaf, null);
        var bodies = await sources.FetchBodiesAsync(new Dictionary<long, Leaf> { [index] = leaf }, cancel);
        return new(index, leaf, bodies.TryGetValue(index, out var body) ? body : null);
    }

    /// <summary>Returns the indexes that the erasures from a leaf on name. See also <see cref="Leaf.IsErasable"/>.</summary>
    public async Task<IReadOnlySet<long>> ReadErasedAsync(long first, CancellationToken cancel)
    {
        var erased = new HashSet<long>();
        await foreach (var (_, leaf) in ReadLeavesAsync(first, cancel)) erased.UnionWith(await ReadTargetsAsync(leaf, cancel));
        return erased;
    }

    /// <summary>Returns the indexes that a leaf erases. If it names a tenant, the entries of others are left out.</summary>
    public async ValueTask<IEnumerable<long>> ReadTargetsAsync(Leaf erasure, CancellationToken cancel)
    {
        if (erasure is not { Kind: LeafKind.Erase, NamesTenant: true }) return erasure.Erases;
        var targets = new List<long>();
        foreach (var alike in erasure.Erases.GroupBy(index => index / Tile.FullWidth))
        {
            var leaves = await tree.ReadBundleAsync(alike.Key, cancel);
            targets.AddRange(alike.Where(index => Leaf.Parse(leaves[(int)(index % Tile.FullWidth)]).Tenant == erasure.Tenant));
        }

        return targets;
    }

    /// <summary>Finds the first leaf that has reached a position, by bisection; the size of the tree if none has.</summary>
    public Task<long> FindFirstAsync(Func<Leaf, bool> hasReached, CancellationToken cancel) => FindFirstAsync(0, hasReached, cancel);

    /// <summary>Finds the first leaf since a time. Leaves from a wrong time are no newer than the first one after the reset.</summary>
    public async Task<long> FindSinceAsync(DateTimeOffset time, CancellationToken cancel)
    {
        var size = tree.Head.Size;
        if (size == 0) return 0;
        var newest = (await ReadLeafAsync(size - 1, cancel)).When;
        for (var from = 0L; ;)
        {
            var first = await FindFirstAsync(from, leaf => leaf.When >= time, cancel);
            if (first == size || (await ReadLeafAsync(first, cancel)).When <= newest) return first;
            from = await FindFirstAsync(first, leaf => leaf.When <= newest, cancel);
            if ((await ReadLeafAsync(from, cancel)).When >= time) return first;
        }
    }

    /// <summary>Returns the seals from the one that covers a position of the feed on, each with its batches if available.</summary>
    /// <remarks>Positions before the first seal were ordered at feature level 1.</remarks>
    public async IAsyncEnumerable<(Seal Seal, IReadOnlyList<SealedBatch>? Batches)> ReadSealsAsync(
        ulong position, [EnumeratorCancellation] CancellationToken cancel)
    {
        var first = await FindFirstAsync(leaf => leaf.Position >= position, cancel);
        await foreach (var (index, leaf, body) in ReadAsync(first, leaf => leaf.Kind == LeafKind.Seal, cancel))
            yield return (new(index, leaf), body is { } found ? Seal.BatchesOf(found.Data.Span) : null);
    }

    private async Task<long> FindFirstAsync(long from, Func<Leaf, bool> hasReached, CancellationToken cancel)
    {
        var (low, high) = (from / Tile.FullWidth, tree.Bundles);
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (hasReached(Leaf.Parse((await tree.ReadBundleAsync(middle, cancel))[^1]))) high = middle;
            else low = middle + 1;
        }

        return (await ParseAsync(low, cancel)).Where(one => one.Index >= from && hasReached(one.Leaf)).Select(one => one.Index)
            .FirstOrDefault(tree.Head.Size);
    }

    private async Task<IEnumerable<LedgerEntry>> ReadBundleAsync(long bundle, long first, Func<Leaf, bool> filter, CancellationToken cancel)
        => await AddBodiesAsync([.. (await ParseAsync(bundle, cancel)).Where(one => one.Index >= first && filter(one.Leaf))], cancel);

    private async Task<IEnumerable<(long Index, Leaf Leaf)>> ParseAsync(long bundle, CancellationToken cancel) =>
        (await tree.ReadBundleAsync(bundle, cancel)).Select((leaf, slot) => ((bundle * Tile.FullWidth) + slot, Leaf.Parse(leaf)));
}
