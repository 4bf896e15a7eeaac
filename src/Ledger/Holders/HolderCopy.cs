using System.Text;

namespace Massif.Ledger;

/// <summary>Maintains the files of a holder, whose <c>log</c> is a complete static log (c2sp.org/tlog-tiles).</summary>
/// <remarks>Unlike a core, it stores the checkpoint and the partial tiles. One caller at a time.</remarks>
internal sealed class HolderCopy
{
    public const string CheckpointName = "log/checkpoint";

    private readonly LedgerFiles _files;
    private readonly LedgerRepair _repair;
    private bool _isGrowing;

    /// <summary>Creates the copy of one origin.</summary>
    public HolderCopy(
        LedgerFiles files, LedgerSources sources, Func<Leaf, bool> keeps, Action<RepairStep, string> report,
        Action<DateTimeOffset> onNewest, string keyFile)
    {
        _files = files;
        _repair = new(files, sources, (step, name) =>
        {
            if (step == RepairStep.Corrupt || !_isGrowing) report(step, name);
        })
        { Keeps = keeps, OnNewest = onNewest };
        Check = new(files, _repair, keyFile);
    }

    /// <summary>Gets what checks and repairs the bundles.</summary>
    public IncrementalCheck Check { get; }

    /// <summary>Gets the number of bundles that could not be restored.</summary>
    public int Incomplete => _repair.Incomplete.Count;

    /// <summary>Checks and repairs one full tile.</summary>
    public Task CheckAsync(TileTree tree, Tile tile, CancellationToken cancel) => tree.With(_repair.FetchAsync).ReadAsync(tile, cancel);

    /// <summary>Checks and repairs the checkpoint and its partial tiles.</summary>
    public async Task CheckEdgeAsync(TileTree tree, Checkpoint checkpoint, CancellationToken cancel)
    {
        await CheckPartialsAsync(tree, tree.PartialTiles.Keys, cancel);
        await CheckFileAsync(CheckpointName, Encoding.UTF8.GetBytes($"{checkpoint}"), cancel);
    }

    /// <summary>Checks and repairs the partial tiles of earlier checkpoints, and removes all files that are no tile of the tree.</summary>
    public async Task SweepAsync(TileTree tree, CancellationToken cancel)
    {
        var partials = PartialsOf(tree);
        await CheckPartialsAsync(tree, partials, cancel);
        foreach (var name in _files.NamesIn("log/tile").Where(name => !IsExpected(TileOf(name))).ToList())
        {
            // A crash leaves tiles beyond the checkpoint, or partial tiles beside the full one.
            if (TileOf(name) is not { } tile || (await ReadAsync(tile) is { } valid && !valid.SequenceEqual(_files.Read(name))))
            {
                await _repair.CheckFileAsync(name, _ => false, () => Task.FromResult<byte[]?>(null), cancel);
                continue;
            }

            Delete(name);
        }

        bool IsExpected(Tile? tile) => tile is { } one && (partials.Contains(one) || Tile.In(tree.Head.Size, one.Level, one.Index) == one);

        async Task<byte[]?> ReadAsync(Tile tile)
        {
            try
            {
                return await tree.With(_repair.FetchAsync).ReadAsync(tile, cancel);
            }
            catch (LedgerGapException)
            {
                return null;
            }
        }
    }

    /// <summary>Fetches what a tree adds to an earlier one, or all of it.</summary>
    /// <exception cref="LedgerGapException">A tile is not available.</exception>
    public async Task GrowAsync(TileTree? earlier, TileTree tree, CancellationToken cancel)
    {
        var first = earlier?.Head.Size ?? 0;
        // Otherwise, the loss of the last file with bodies would count as growth.
        if (earlier is not null) await _repair.CheckAsync(earlier, first, cancel);
        _isGrowing = true;
        try
        {
            await (earlier is null ? Check.CheckNewAsync(tree, 0, cancel) : _repair.CheckAsync(tree, first, cancel));
            if (_repair.LastUnread >= first / Tile.FullWidth)
                throw new LedgerGapException($"no core has a valid copy of {new Tile(Tile.Entries, _repair.LastUnread).Path}");
            await CheckPartialsAsync(tree, PartialsOf(tree).Except(earlier is null ? [] : PartialsOf(earlier)), cancel);
            _files.Sync();
        }
        finally
        {
            _isGrowing = false;
        }
    }

    /// <summary>Deletes the partial tiles of an earlier tree that have become full.</summary>
    public void DeletePartials(TileTree earlier, TileTree tree)
    {
        foreach (var tile in earlier.PartialTiles.Keys)
        {
            if (Tile.In(tree.Head.Size, tile.Level, tile.Index)?.Width != Tile.FullWidth) continue;
            foreach (var name in _files.NamesIn(Path.GetDirectoryName(LedgerFiles.NameOf(tile))!).ToList()) Delete(name);
        }
    }

    /// <summary>Deletes the tiles and bodies from a leaf on, because a new origin uses their indexes again.</summary>
    public void Truncate(long size, long bundles)
    {
        foreach (var name in _files.NamesIn("log/tile").ToList())
        {
            if (TileOf(name) is { } tile && !(Tile.In(size, tile.Level, tile.Index)?.Width >= tile.Width)) Delete(name);
        }

        for (var bundle = size / Tile.FullWidth; bundle <= bundles; bundle++)
        {
            _files.KeepBodies(bundle, ofSeals: false, body => body.Index < size);
            _files.KeepBodies(bundle, ofSeals: true, body => body.Index < size);
        }
    }

    private static Tile? TileOf(string name) => Tile.Parse(name["log/".Length..]);

    /// <summary>Returns the partial tiles of all checkpoints whose tiles are not full yet. Each seal is a checkpoint.</summary>
    private static HashSet<Tile> PartialsOf(TileTree tree)
    {
        var leaves = Tile.LeavesOf(tree.PartialTiles.FirstOrDefault(one => one.Key.Level == Tile.Entries).Value)!;
        return
        [
            .. tree.PartialTiles.Keys.SelectMany(tile => Enumerable.Range(1, tile.Width)
                .Where(width => width == tile.Width || tile.Level > 0 || Leaf.IsOf(leaves[width - 1], LeafKind.Seal))
                .Select(width => tile with { Width = width })),
        ];
    }

    private void Delete(string name)
    {
        _files.Tree.Delete(name);
        _files.Tree.DeleteEmptyFolder(Path.GetDirectoryName(name)!);
    }

    private async Task CheckPartialsAsync(TileTree tree, IEnumerable<Tile> tiles, CancellationToken cancel)
    {
        foreach (var tile in tiles) await CheckFileAsync(LedgerFiles.NameOf(tile), (await tree.ReadAsync(tile, cancel))!, cancel);
    }

    private Task<byte[]?> CheckFileAsync(string name, byte[] expected, CancellationToken cancel) =>
        _repair.CheckFileAsync(name, own => own.SequenceEqual(expected), () => Task.FromResult<byte[]?>(expected), cancel);
}
