namespace Massif.Ledger.Tests;

public sealed class TileTests
{
    [Theory]
    [InlineData(0, 0, 256, "tile/0/000")]
    [InlineData(0, 999, 1, "tile/0/999.p/1")]
    [InlineData(1, 1_000, 255, "tile/1/x001/000.p/255")]
    [InlineData(7, 20_000_305, 256, "tile/7/x020/x000/305")]
    [InlineData(Tile.Entries, 273, 112, "tile/entries/273.p/112")]
    public void A_tile_has_one_path(int level, long index, int width, string path)
    {
        Assert.Equal(path, new Tile(level, index, width).Path);
        Assert.Equal(new Tile(level, index, width), Tile.Parse(path));
    }

    [Theory]
    [InlineData("")]
    [InlineData("tile/0")]
    [InlineData("tile/0/1")]
    [InlineData("tile/00/001")]
    [InlineData("tile/-1/001")]
    [InlineData("tile/8/001")]
    [InlineData("tile/0/x000/001")]
    [InlineData("tile/0/001/002")]
    [InlineData("tile/0/x001")]
    [InlineData("tile/0/../001")]
    [InlineData("tile/0/001.p/0")]
    [InlineData("tile/0/001.p/01")]
    [InlineData("tile/0/001.p/256")]
    [InlineData("tile/0/001.p/257")]
    [InlineData("tile/0/x999/x999/x999/x999/x999/x999/999")]
    public void Other_paths_name_no_tile(string path) => Assert.Null(Tile.Parse(path));

    [Fact]
    public void A_bundle_has_each_leaf_after_its_big_endian_length()
    {
        byte[][] leaves = [[7], [], new byte[258]];
        byte[] bundle = [0, 1, 7, 0, 0, 1, 2, .. leaves[2]];
        Assert.Equal(bundle, Tile.Write(leaves));
        Assert.Equal(leaves, Tile.LeavesOf(bundle));
        Assert.Null(Tile.LeavesOf(bundle.AsSpan(..^1)));
        Assert.Null(Tile.LeavesOf([.. bundle, 0]));
        Assert.Null(Tile.LeavesOf(new byte[2 * 257]));
    }
}
