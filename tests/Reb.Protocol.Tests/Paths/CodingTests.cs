namespace Massif.Reb.Protocol.Tests.Paths;

/// <summary>The erasure code, and the collection of shards.</summary>
public sealed class CodingTests
{
    private static readonly Shard First = new(Digest.Of([1]), Length: 9, Needed: 2, Total: 3, Index: 0, new byte[5]);

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Any_t_plus_1_of_2t_plus_1_shards_rebuild_the_message(int t)
    {
        var (coder, random) = (new ErasureCoder(t + 1, (2 * t) + 1), new Random(t));
        foreach (var length in new[] { 1, 2, 5, 63, 200, 4_099 })
        {
            var (message, rebuilt) = (new byte[length], new byte[length]);
            random.NextBytes(message);
            var shards = Enumerable.Range(0, coder.Total).Select(_ => new byte[coder.ShardLength(length)]).ToArray();
            for (var i = 0; i < shards.Length; i++) coder.Encode(message, i, shards[i]);
            foreach (var set in Enumerable.Range(0, 1 << coder.Total).Where(set => int.PopCount(set) == coder.Needed))
            {
                var chosen = Enumerable.Range(0, coder.Total).Where(i => (set >> i & 1) == 1).Reverse();
                void Decode() => coder.Decode([.. chosen.Select(i => (i, (ReadOnlyMemory<byte>)shards[i]))], rebuilt);
                Assert.Null(Record.Exception(Decode)); // The rows of any such set are independent.
                Assert.Equal(message, rebuilt);
            }
        }
    }

    [Fact]
    public void The_vectorized_product_equals_the_bitwise_one()
    {
        var source = Enumerable.Range(0, 256 + 16 + 7).Select(i => (byte)i).ToArray();
        for (var factor = 1; factor < 256; factor++)
        {
            var target = new byte[source.Length];
            GaloisField.MultiplyAdd((byte)factor, source, target);
            Assert.Equal(source.Select(one => GaloisField.Multiply((byte)factor, one)), target);
            Assert.Equal(1, GaloisField.Multiply((byte)factor, GaloisField.Invert((byte)factor)));
        }
    }

    [Fact]
    public void Invalid_shards_get_a_verdict_and_do_not_spoil_their_message()
    {
        var assembler = new ShardAssembler(new(2, 3), lengthMax: 100, bytesMax: 100);
        (Shard Shard, ShardVerdict Verdict)[] steps =
        [
            (First, ShardVerdict.Kept),
            (First, ShardVerdict.Surplus),
            (First with { Needed = 1 }, ShardVerdict.WrongCounts),
            (First with { Index = 3 }, ShardVerdict.WrongIndex),
            (First with { Index = 1, Bytes = new byte[4] }, ShardVerdict.WrongLength),
            (First with { Length = 102, Bytes = new byte[51] }, ShardVerdict.WrongLength),
            (First with { Index = 1, Length = 10 }, ShardVerdict.Conflict),
            (First with { Index = 1, Message = Digest.Of([2]) }, ShardVerdict.Kept),
            (First with { Index = 2 }, ShardVerdict.Complete),
            (First with { Index = 1 }, ShardVerdict.Surplus),
        ];
        Assert.All(steps, step => Assert.Equal(step.Verdict, assembler.Add(step.Shard, out _)));
    }

    [Fact]
    public void Incomplete_messages_beyond_the_memory_are_dropped_and_counted()
    {
        var assembler = new ShardAssembler(new(2, 3), lengthMax: 100, bytesMax: 50);
        for (byte i = 0; i < 30; i++) assembler.Add(First with { Message = Digest.Of([i]) }, out _);
        Assert.Equal((50, 20), (assembler.Bytes, assembler.Dropped));
    }
}
