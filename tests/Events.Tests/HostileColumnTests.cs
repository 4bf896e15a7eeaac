using System.Buffers.Binary;
using System.Security.Cryptography;
using Massif.Events.Columns;

namespace Massif.Events.Tests;

/// <summary>A faulty edge chooses the bytes, and all correct cores must read the same from them.</summary>
public sealed class HostileColumnTests
{
    /// <summary>The unpacked length (i32), then a columnar batch.</summary>
    private static readonly byte[] Stored = File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, "Golden", "columns-level2.bin"));

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    [InlineData(4, false)]
    public void Damaged_bytes_never_throw_and_give_the_same_result_whatever_was_read_before(int seed, bool isCompressed)
    {
        var (batch, other) = (new RandomBatches(seed).Next(150), new RandomBatches(-seed - 9).Next(200));
        var (encoded, dirt) = (ColumnEncodingTests.Encode(batch), ColumnEncodingTests.Encode(other));
        if (!isCompressed) encoded = Uncompressed(encoded);
        Assert.True(PackedBatch.IsColumnar(encoded, batch.Length));
        var (used, reader, readable) = (new BatchUnpacker(), new ColumnReader(), 0);
        foreach (var damaged in Damage(encoded, 1_000))
        {
            Assert.False(used.Unpack(dirt, other.Length).IsEmpty);
            var result = used.Unpack(damaged, batch.Length);
            Assert.True(result.SequenceEqual(new BatchUnpacker().Unpack(damaged, batch.Length)));
            if (!PackedBatch.IsColumnar(damaged, batch.Length)) continue;

            // The archive validates event by event, and everything else validates the restored batch.
            var isValid = BatchReader.TryOpen(result, out _, out _);
            Assert.Equal(isValid, reader.TryLoadBatch(damaged, batch.Length) && HasValidEvents(reader));
            if (isValid) readable++;
        }

        Assert.InRange(readable, 10, 990);
    }

    /// <summary>
    /// Cores of different versions must agree on which bytes are readable. If an update of the zstd library changes this digest, the
    /// library accepts or rejects other frames than before, and cannot replace the old one within a feature level.
    /// </summary>
    [Fact]
    public void What_is_read_from_damaged_bytes_never_changes()
    {
        var (length, encoded, unpacker) = (BinaryPrimitives.ReadInt32LittleEndian(Stored), Stored[4..], new BatchUnpacker());
        Assert.True(BatchReader.TryOpen(unpacker.Unpack(encoded, length), out _, out _));
        Assert.True(PackedBatch.IsColumnar(Uncompressed(encoded), length));
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var damaged in Damage(encoded, 6_000).Concat(Damage(Uncompressed(encoded), 2_000)).Prepend(encoded))
            hash.AppendData(SHA256.HashData(unpacker.Unpack(damaged, length)));
        Assert.Equal("a03560edec4435166e1365bfc2c93d4f306fafbe793ae8e9027b941330590df7", Convert.ToHexStringLower(hash.GetHashAndReset()));
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(1)]
    [InlineData(BatchBuilder.BytesMax)]
    [InlineData(int.MaxValue / 2)]
    public void A_wrong_unpacked_length_makes_the_batch_unreadable(int difference) =>
        Assert.True(new BatchUnpacker().Unpack(Stored.AsSpan(4), BinaryPrimitives.ReadInt32LittleEndian(Stored) + difference).IsEmpty);

    [Fact]
    public void A_word_cannot_be_split_between_a_template_and_a_variable()
    {
        var batch = ColumnEncodingTests.Lines(Enumerable.Range(0, 50).Select(i => $"mimi k{i}"));
        var encoded = Uncompressed(ColumnEncodingTests.Encode(batch));
        var space = encoded.AsSpan().IndexOf("mimi "u8) + 4;
        encoded[space] = (byte)'-';
        Assert.False(new BatchUnpacker().Unpack(encoded, batch.Length).IsEmpty);
        encoded[space] = (byte)'x';
        Assert.True(new BatchUnpacker().Unpack(encoded, batch.Length).IsEmpty);
    }

    private static bool HasValidEvents(ColumnReader reader)
    {
        for (var number = 0; number < reader.Rows.Length; number++)
            if (!reader.TryRead(reader.ShapeOf(number), reader.Rows[number], out var view) || !view.IsValid) return false;
        return true;
    }

    /// <summary>Changes one to three bytes, more often near the start. It has its own generator, so that the digest stays valid.</summary>
    internal static IEnumerable<byte[]> Damage(byte[] encoded, int count)
    {
        var state = 1UL;
        int Next(int limit) => (int)((state = (state * 6364136223846793005) + 1442695040888963407) >> 33) % limit;
        for (var i = 0; i < count; i++)
        {
            var damaged = encoded[..(i % 50 == 0 ? Next(encoded.Length) + 1 : encoded.Length)];
            for (var changes = Next(3); changes >= 0; changes--)
            {
                var at = Next(i % 2 == 0 ? damaged.Length : Next(damaged.Length) + 1);
                damaged[at] = (byte)(Next(2) == 0 ? Next(256) : damaged[at] + Next(3) - 1);
            }

            yield return damaged;
        }
    }

    /// <summary>Stores all sections without zstd, so that damage reaches the code behind it.</summary>
    internal static byte[] Uncompressed(byte[] encoded)
    {
        var (head, sections, buffer) = (encoded[..ColumnFormat.HeadBytes], new List<byte>(), new PaddedBuffer());
        foreach (var section in Enum.GetValues<ColumnSection>())
        {
            Assert.True(ColumnShapes.TryRead(encoded, section, BatchBuilder.BytesMax, buffer));
            BinaryPrimitives.WriteInt32LittleEndian(head.AsSpan(ColumnFormat.SectionsAt + (8 * (int)section) + 4), buffer.Length);
            sections.AddRange(buffer.Span);
        }

        return [.. head, .. sections];
    }
}
