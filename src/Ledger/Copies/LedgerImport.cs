namespace Massif.Ledger;

/// <summary>Adds uploaded tiles and bodies to a copy, after verifying them against its trusted tree.</summary>
/// <remarks>Both methods throw <see cref="InvalidDataException"/> for what is not part of the tree, and return after a sync.</remarks>
/// <param name="files">The copy.</param>
/// <param name="trusted">Its tree.</param>
/// <param name="repair">Knows which bodies the copy must not have.</param>
public sealed class LedgerImport(LedgerFiles files, TileTree trusted, LedgerRepair repair)
{
    /// <summary>Adds full tiles. The tiles above each must be in the copy already.</summary>
    public async Task AddTilesAsync(ReadOnlyMemory<byte> list, CancellationToken cancel)
    {
        foreach (var (tile, bytes) in TileList.Read(list))
        {
            if (Tile.In(trusted.Head.Size, tile.Level, tile.Index) != tile) throw Foreign(tile.Path);
            await trusted.With(FetchAsync).ReadAsync(tile, cancel);
            if (tile.Level == Tile.Entries) Store(new(0, tile.Index), Tile.Write(tile.HashesOf(bytes)));

            Task<byte[]?> FetchAsync(Tile wanted, Func<byte[], bool> isValid, CancellationToken _)
            {
                if (wanted != tile) return Task.FromResult(files.Read(LedgerFiles.NameOf(wanted)) is { } own && isValid(own) ? own : null);
                if (!isValid(bytes)) throw Foreign(tile.Path);
                Store(tile, bytes);
                return Task.FromResult<byte[]?>(bytes);
            }
        }

        files.Sync();
    }

    /// <summary>Adds the bodies that the copy lacks, except erased and expired ones.</summary>
    public async Task AddBodiesAsync(ReadOnlyMemory<byte> list, CancellationToken cancel)
    {
        var bodies = Body.ReadAll(list) ?? throw new InvalidDataException("the list of bodies is malformed");
        if (bodies.Any(body => body.Index < 0 || body.Index >= trusted.Head.Size)) throw Foreign("a body");
        foreach (var bundle in bodies.DistinctBy(body => body.Index).GroupBy(body => body.Bundle))
        {
            var leaves = await trusted.ReadBundleAsync(bundle.Key, cancel);
            var entries = bundle.Select(body => (Body: body, Leaf: Leaf.Parse(leaves[(int)(body.Index % Tile.FullWidth)]))).ToList();
            if (entries.Exists(one => !one.Body.Matches(one.Leaf))) throw Foreign("a body");
            foreach (var alike in entries.Where(one => repair.Keeps(one.Leaf)).GroupBy(one => one.Leaf.Kind == LeafKind.Seal))
            {
                lock (files.Gate)
                {
                    var present = files.ReadBodies(bundle.Key, alike.Key).Select(body => body.Index).ToHashSet();
                    var added = alike.Select(one => one.Body).Where(body => !present.Contains(body.Index) && !repair.IsErased(body.Index));
                    if (added.ToList() is [_, ..] lacking) files.AppendBodies(bundle.Key, alike.Key, lacking);
                }
            }
        }

        files.Sync();
    }

    private static InvalidDataException Foreign(string what) => new($"{what} is not part of this domain's ledger");

    private void Store(Tile tile, byte[] bytes)
    {
        if (files.Read(LedgerFiles.NameOf(tile))?.SequenceEqual(bytes) != true) files.Write(LedgerFiles.NameOf(tile), bytes);
    }
}
