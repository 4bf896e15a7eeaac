using System.Buffers;
using System.Text;

namespace Massif.Ledger.Tests;

public sealed class TreeTests
{
    private const int Large = 70_000;

    private static readonly byte[][] Leaves = [.. Enumerable.Range(0, Large).Select(index => Encoding.ASCII.GetBytes($"leaf {index}"))];
    private static readonly Rfc6962 Expected = new(Leaves);
    private static readonly int[] Boundaries = [255, 256, 257, 511, 512, 513, 768, 1_000, 65_535, 65_536, 65_537, 65_792, 65_793, Large];
    private static readonly Dictionary<Tile, byte[]> Full = [];
    private static readonly Dictionary<int, TileTree> Trees = Grow();

    [Fact]
    public async Task Roots_are_those_of_the_definition()
    {
        foreach (var (size, tree) in Trees)
        {
            Assert.Equal(new("log", size, Expected.Root(size)), tree.Head);
            Assert.Equal(Expected.Root(size), await Trees[Large].HashAsync(new(0, size), default));
        }
    }

    [Fact]
    public async Task Inclusion_paths_are_those_of_the_definition_and_lead_to_the_root()
    {
        foreach (var (size, tree) in Trees)
        {
            foreach (var index in PlacesIn(size))
            {
                var path = await tree.PathAsync(Merkle.InclusionRanges(index, size), default);
                Assert.Equal(Expected.Inclusion(index, size), path);
                Assert.Equal(Expected.Root(size), Merkle.RootFrom(Merkle.Leaf(Leaves[index]), index, size, path));
            }
        }
    }

    [Fact]
    public async Task Consistency_paths_are_those_of_the_definition()
    {
        foreach (var (size, tree) in Trees)
        {
            foreach (var earlier in PlacesIn(size).Select(index => index + 1))
                Assert.Equal(Expected.Consistency(earlier, size), await tree.PathAsync(Merkle.ConsistencyRanges(earlier, size), default));
        }
    }

    [Fact]
    public async Task A_tree_proves_inclusion_at_its_earlier_sizes()
    {
        foreach (var size in Boundaries)
            Assert.Equal(Expected.Inclusion(200, size), await Trees[Large].PathAsync(Merkle.InclusionRanges(200, size), default));
    }

    [Fact]
    public void A_path_that_does_not_fit_leads_nowhere()
    {
        var (leaf, path) = (Merkle.Leaf(Leaves[7]), Expected.Inclusion(7, 8));
        Assert.Null(Merkle.RootFrom(leaf, 8, 8, path));
        Assert.Null(Merkle.RootFrom(leaf, -1, 8, path));
        Assert.Null(Merkle.RootFrom(leaf, 7, 8, path[1..]));
        Assert.Null(Merkle.RootFrom(leaf, 7, 8, [.. path, leaf]));
        Assert.NotEqual(Expected.Root(8), Merkle.RootFrom(leaf, 6, 8, path));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1_023)]
    [InlineData(1_024)]
    public void A_leaf_of_any_length_has_the_hash_of_the_definition(int length)
    {
        var leaf = Enumerable.Repeat((byte)7, length).ToArray();
        Assert.Equal(new Rfc6962([leaf]).Root(1), Merkle.Leaf(leaf));
    }

    [Fact]
    public void A_tree_of_70000_leaves_has_273_full_tiles_at_level_0_and_one_of_width_112()
    {
        Assert.Equal([(Tile.Entries, 273), (0, 273), (1, 1)], Full.Keys.CountBy(tile => tile.Level).Select(one => (one.Key, one.Value)));
        Assert.Equal([new(Tile.Entries, 273, 112), new(0, 273, 112), new(1, 1, 17), new Tile(2, 0, 1)], Trees[Large].PartialTiles.Keys);
        Assert.Equal(274, Trees[Large].Bundles);
    }

    [Fact]
    public async Task A_tree_serves_the_partial_tiles_of_its_earlier_sizes_and_nothing_beyond_its_own()
    {
        foreach (var (tile, bytes) in Boundaries.SelectMany(size => Trees[size].PartialTiles))
            Assert.Equal(bytes, await Trees[Large].ReadAsync(tile, default));
        foreach (var tile in new Tile[] { new(0, 273, 113), new(0, 273), new(0, 274, 1), new(3, 0, 1), new(0, long.MaxValue) })
            Assert.Null(await Trees[Large].ReadAsync(tile, default));
    }

    [Theory]
    [InlineData(Tile.Entries)]
    [InlineData(0)]
    [InlineData(1)]
    public async Task A_changed_tile_is_never_returned(int level)
    {
        var (changed, bytes) = (new Tile(level, 0), Full[new(level, 0)].ToArray());
        bytes[^1] ^= 1;
        var tree = Trees[Large].With((tile, isValid, _) => Offer(tile == changed ? bytes : Full[tile], isValid));
        var gap = await Assert.ThrowsAsync<LedgerGapException>(() => tree.ReadAsync(changed, default));
        Assert.Contains(changed.Path, gap.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_edge_that_is_written_and_read_continues_the_same_tree()
    {
        foreach (var size in Trees.Keys.Where(size => size < Large))
        {
            var edge = TreeEdge.Read(BytesOf(size));
            Assert.Equal((size, Expected.Root(size)), (edge.Size, edge.ComputeRoot()));
            foreach (var leaf in Leaves[size..(size + 260)]) edge.Add(leaf, (tile, bytes) => Assert.Equal(Full[tile], bytes));
            Assert.Equal(Expected.Root(size + 260), edge.ComputeRoot());
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(512)]
    [InlineData(65_793)]
    public void An_edge_with_missing_or_surplus_bytes_is_malformed(int size)
    {
        var bytes = BytesOf(size);
        for (var length = 0; length < bytes.Length; length++) Assert.Throws<FormatException>(() => TreeEdge.Read(bytes.AsSpan(0, length)));
        Assert.Throws<FormatException>(() => TreeEdge.Read([.. bytes, 0, 0]));
        bytes[7] = 0x80;
        Assert.Throws<FormatException>(() => TreeEdge.Read(bytes));
    }

    private static byte[] BytesOf(int size)
    {
        var bytes = new ArrayBufferWriter<byte>();
        TreeEdge.From(size, Trees[size].PartialTiles.GetValueOrDefault)!.Write(bytes);
        return bytes.WrittenSpan.ToArray();
    }

    private static IEnumerable<int> PlacesIn(int size) => size <= 40
        ? Enumerable.Range(0, size)
        : new[] { 0, 254, 255, 256, 65_535, 65_536, size / 3, size - 2, size - 1 }.Where(index => index < size);

    private static Task<byte[]?> Offer(byte[] bytes, Func<byte[], bool> isValid) => Task.FromResult(isValid(bytes) ? bytes : null);

    private static Dictionary<int, TileTree> Grow()
    {
        var (edge, trees) = (new TreeEdge(), new Dictionary<int, TileTree>());
        foreach (var size in Enumerable.Range(0, 41).Concat(Boundaries))
        {
            while (edge.Size < size) edge.Add(Leaves[edge.Size], Full.Add);
            trees[size] = new("log", edge, (tile, isValid, _) => Offer(Full[tile], isValid));
        }

        return trees;
    }
}
