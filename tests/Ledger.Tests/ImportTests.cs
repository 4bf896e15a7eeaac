using System.Buffers;

namespace Massif.Ledger.Tests;

/// <summary>A copy takes from an upload only what belongs to its trusted tree (G8).</summary>
public sealed class ImportTests : IDisposable
{
    private static readonly Tile FirstBundle = new(Tile.Entries, 0);

    private readonly TestLedger _ledger = TestLedger.Of(300);
    private readonly TestCopy _copy = new();
    private LedgerRepair _repair;

    public ImportTests() => _repair = _copy.RepairFrom();

    private LedgerImport Import => new(_copy.Files, _ledger.Tree, _repair);

    public void Dispose() => _copy.Dispose();

    [Fact]
    public async Task A_true_bundle_replaces_a_damaged_one_and_brings_its_hashes()
    {
        var bundle = await BundleOfAsync(_ledger);
        _copy.Files.Write("log/tile/entries/000", "damaged"u8.ToArray());
        await Import.AddTilesAsync(ListOf(FirstBundle, bundle), default);
        Assert.Equal(bundle, _copy.Files.Read("log/tile/entries/000"));
        Assert.Equal(await _ledger.GetTileAsync(new(0, 0), default), _copy.Files.Read("log/tile/0/000"));
    }

    [Fact]
    public async Task The_bundle_of_another_ledger_is_refused()
    {
        var foreign = await BundleOfAsync(new TestLedger().Grow(300));
        await AssertRefusedAsync(Import.AddTilesAsync(ListOf(FirstBundle, foreign), default));
    }

    [Theory]
    [InlineData(Tile.Entries, 1)] // It is partial.
    [InlineData(Tile.Entries, 2)]
    [InlineData(Tile.Entries, -1)]
    [InlineData(Tile.Entries, long.MaxValue)]
    [InlineData(Tile.Entries, long.MinValue)]
    [InlineData(1, 0)]
    public async Task A_place_where_the_tree_has_no_full_tile_is_refused(int level, long index) =>
        await AssertRefusedAsync(Import.AddTilesAsync(ListOf(new(level, index), await BundleOfAsync(_ledger)), default));

    [Fact]
    public async Task Truncated_lists_are_refused()
    {
        await AssertRefusedAsync(Import.AddTilesAsync(ListOf(FirstBundle, await BundleOfAsync(_ledger))[..^1], default));
        await AssertRefusedAsync(Import.AddBodiesAsync(ListOf(_ledger.Bodies[3])[..^1], default));
    }

    [Theory]
    [InlineData(4)]
    [InlineData(-1)]
    [InlineData(300)]
    public Task A_body_under_another_index_is_refused(long index) =>
        AssertRefusedAsync(Import.AddBodiesAsync(ListOf(_ledger.Bodies[2], _ledger.Bodies[3] with { Index = index }), default));

    [Fact]
    public async Task Repeated_bodies_are_stored_once_and_seals_apart()
    {
        await AddBodiesAsync(3, 3, 9);
        await AddBodiesAsync(3, 4, 9, 298);
        Assert.Equal([3, 4], Stored(0, ofSeals: false));
        Assert.Equal([9], Stored(0, ofSeals: true));
        Assert.Equal([298], Stored(1, ofSeals: false));
    }

    [Fact]
    public async Task Erased_and_expired_bodies_do_not_come_back()
    {
        _repair = new(_copy.Files, new([]), (_, _) => { }) { Keeps = leaf => leaf.Kind != LeafKind.Seal };
        await _repair.EraseAsync(_ledger.Tree, [3], default);
        await AddBodiesAsync(3, 4, 9);
        Assert.Equal([4], Stored(0, ofSeals: false));
        Assert.Empty(Stored(0, ofSeals: true));
    }

    private static async Task<byte[]> BundleOfAsync(TestLedger ledger) => (await ledger.GetTileAsync(FirstBundle, default))!;

    private static ReadOnlyMemory<byte> ListOf(Tile tile, byte[] bytes)
    {
        var list = new ArrayBufferWriter<byte>();
        TileList.Write(list, tile, bytes);
        return list.WrittenMemory;
    }

    private static ReadOnlyMemory<byte> ListOf(params Body[] bodies)
    {
        var list = new ArrayBufferWriter<byte>();
        foreach (var body in bodies) body.Write(list);
        return list.WrittenMemory;
    }

    private async Task AssertRefusedAsync(Task upload)
    {
        await Assert.ThrowsAsync<InvalidDataException>(() => upload);
        Assert.Empty(_copy.Names);
    }

    private Task AddBodiesAsync(params long[] indexes) =>
        Import.AddBodiesAsync(ListOf([.. indexes.Select(index => _ledger.Bodies[index])]), default);

    private long[] Stored(long bundle, bool ofSeals) => [.. _copy.Files.ReadBodies(bundle, ofSeals).Select(body => body.Index)];
}
