using System.Buffers.Binary;
using System.Security.Cryptography;
using Massif.Events.Columns;
using Massif.Events.Zstandard;

namespace Massif.Events.Tests;

/// <summary>The check accepts what the compressor writes, and nothing that two versions of zstd may read differently.</summary>
public sealed class FrameCheckTests
{
    private const string Magic = "28b52ffd";

    /// <summary>Blocks are a head of three bytes, literals, and sequences. Each invalid case is a small change of a valid one.</summary>
    [Theory]
    [InlineData("one literal and a match", true, 9, "450000 0861 01 54 010005 01")]
    [InlineData("reserved bits, ignored until 1.5.5", false, 9, "450000 0861 01 55 010005 01")]
    [InlineData("an unused bit of the sequences", false, 9, "450000 0861 01 54 010005 02")]
    [InlineData("no end marker", false, 9, "450000 0861 01 54 010005 00")]
    [InlineData("another length", false, 10, "450000 0861 01 54 010005 01")]
    [InlineData("more literals than there are", false, 9, "450000 0861 01 54 020005 01")]
    [InlineData("repeated tables in the first block", false, 9, "2d0000 0861 01 fc 01")]
    [InlineData("a skippable frame behind it", false, 9, "450000 0861 01 54 010005 01 502a4d18 00000000")]
    [InlineData("an explicit offset", true, 9, "450000 0861 01 54 010205 04")]
    [InlineData("an offset before the start", false, 9, "450000 0861 01 54 010205 05")]
    [InlineData("missing bits of the offset", false, 9, "450000 0861 01 54 010205 01")]
    [InlineData("the third recent offset", true, 16, "420000 61 3d0000 00 01 54 000105 02")]
    [InlineData("offset 0, read as 1 until 1.5.5", false, 16, "420000 61 3d0000 00 01 54 000105 03")]
    [InlineData("an offset of the whole window", true, 1034, "022000 61 120000 62 450000 00 01 54 000a05 0304")]
    [InlineData("an offset beyond the window", false, 1034, "022000 61 120000 62 450000 00 01 54 000a05 0404")]
    [InlineData("a block larger than the window", false, 1025, "0b2000 61")]
    [InlineData("only literals", true, 1, "1d0000 0861 00")]
    [InlineData("no sequences in two bytes, rejected until 1.5.5", false, 1, "250000 0861 8000")]
    [InlineData("bytes behind no sequences", false, 1, "250000 0861 00 00")]
    [InlineData("an empty block, rejected until 1.5.2", false, 1, "140000 00 00 090000 61")]
    [InlineData("Huffman codes", true, 16, "4d0000 024101 8010 aaaa01 00")]
    [InlineData("an unused bit of the codes", false, 16, "4d0000 024101 8010 aaaa02 00")]
    [InlineData("a missing code", false, 16, "450000 020101 8010 aaaa 00")]
    [InlineData("no code of weight 1", false, 16, "4d0000 024101 8020 aaaa01 00")]
    [InlineData("codes without a tree", false, 16, "3d0000 03c100 aaaa01 00")]
    [InlineData("a depth of 11", true, 16, "750000 028102 8aba9876543210 ffff01 00")]
    [InlineData("a depth of 12, which the library accepts", false, 16, "750000 028102 8bcba987654321 ffff01 00")]
    [InlineData("four streams", true, 24, "850000 860103 8010 010001000100 55555555 00")]
    [InlineData("an unused bit in the third stream", false, 24, "850000 860103 8010 010001000100 5555aa55 00")]
    [InlineData("truncated states of the weights, accepted until 1.5.6", false, 7, "550000 728001 04207e1f02 aa 00")]
    public void A_frame_is_valid_only_if_the_format_says_so(string what, bool isValid, int length, string blocks)
    {
        // The window is 1 KiB.
        var frame = Convert.FromHexString($"{Magic}8000{BinaryPrimitives.ReverseEndianness(length):x8}{blocks.Replace(" ", "")}");
        Assert.True(isValid == new FrameCheck().IsValid(frame, length), what);
        if (isValid) Assert.True(Decodes(frame, length), what);
    }

    [Theory]
    [InlineData(true, "2001")]
    [InlineData(false, "2002")] // Another length.
    [InlineData(false, "0000")] // No length.
    [InlineData(false, "2801")] // The reserved bit.
    [InlineData(false, "210001")] // A dictionary.
    [InlineData(true, "806801000000")]
    [InlineData(false, "806901000000")] // A window that decoders need not support.
    public void A_head_states_the_length_and_nothing_else(bool isValid, string head) =>
        Assert.Equal(isValid, new FrameCheck().IsValid(Convert.FromHexString($"{Magic}{head}09000061"), 1));

    [Theory]
    [InlineData(1)]
    [InlineData(5)]
    [InlineData(16)]
    public void What_the_compressor_writes_is_valid(int level)
    {
        using var compressor = new ZstdSharp.Compressor(level);
        var (random, check) = (new Random(level), new FrameCheck());
        for (var seed = 0; seed < 24; seed++)
        {
            var batch = new RandomBatches(seed).Next(seed == 0 && level == 1 ? 4_000 : 1 + random.Next(300));
            byte[] plain = seed % 3 == 0
                ? [.. batch, .. new byte[random.Next(300_000)], .. batch]
                : [.. batch, .. random.GetItems(batch.AsSpan(0, 1 << (seed % 7)), random.Next(level == 1 ? 200_000 : 2_000))];
            Assert.True(check.IsValid(compressor.Wrap(plain), plain.Length), $"seed {seed}");
            Assert.False(PackedBatch.HasInvalidFrame(ColumnEncodingTests.Encode(batch), batch.Length), $"seed {seed}");
        }
    }

    /// <summary>The digest is part of feature level 3. It must not change, not even with the zstd library.</summary>
    [Fact]
    public void A_damaged_frame_that_passes_can_be_decoded_and_the_verdicts_never_change()
    {
        var stored = File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, "Golden", "columns-level2.bin"));
        var (check, verdicts) = (new FrameCheck(), new List<byte>());
        foreach (var section in Enum.GetValues<ColumnSection>())
        {
            Assert.True(ColumnFormat.TryFind(stored.AsSpan(4), section, BatchBuilder.BytesMax, out var frame, out var length));
            if (frame.Length == length) continue;
            foreach (var damaged in HostileColumnTests.Damage([.. frame], 2_000))
            {
                var isValid = check.IsValid(damaged, length);
                Assert.Equal(isValid, new FrameCheck().IsValid(damaged, length));
                if (isValid) Assert.True(Decodes(damaged, length), Convert.ToHexString(damaged));
                verdicts.Add(isValid ? (byte)1 : (byte)0);
            }
        }

        Assert.InRange(verdicts.Count(verdict => verdict == 1), verdicts.Count / 20, verdicts.Count * 19 / 20);
        Assert.Equal("7a94402cebebfa3ed29196beb5ff1348", Convert.ToHexStringLower(SHA256.HashData([.. verdicts]), 0, 16));
    }

    private static bool Decodes(byte[] frame, int length)
    {
        using var library = new ZstdSharp.Decompressor();
        return library.TryUnwrap(frame, new byte[length].AsSpan(), out var written) && written == length;
    }
}
