using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using Massif.Events;
using Massif.Events.Columns;
using Massif.Storage;

namespace Massif.Archive.Blocks;

/// <summary>The index of a packed block at feature level 2.</summary>
/// <remarks>
/// <code>
/// u32 check value of the rest; i32 length of the value filter
/// a Bloom filter of field values, with all bits of a value in one 64-bit word. It has each value of the block, and again
///   each value of each chunk, except for the fields that kinds have
/// a filter of the case-folded trigrams of templates, and of texts that are in no raw line
/// a filter of the case-folded trigrams of variables
/// the names of the channels, each after its length (u8), then 0
/// <see cref="EventKinds"/> without messages, unless there are too many
/// </code>
/// </remarks>
internal sealed class ColumnIndex : IBlockIndex, IKindSource
{
    public const int HeadBytes = 8;
    public const int TrigramBits = 1 << 16;
    public const int TrigramBytes = TrigramBits / 8;

    private readonly ReadOnlyMemory<byte> _values, _templates, _variables, _kinds;
    private int? _chunk;

    private ColumnIndex(ReadOnlyMemory<byte> bytes)
    {
        _values = bytes.Slice(HeadBytes, BinaryPrimitives.ReadInt32LittleEndian(bytes.Span[4..]));
        bytes = bytes[(HeadBytes + _values.Length)..];
        _templates = bytes[..TrigramBytes];
        _variables = bytes.Slice(TrigramBytes, TrigramBytes);
        var channels = new List<string>();
        for (bytes = bytes[(2 * TrigramBytes)..]; bytes.Span[0] is > 0 and var length; bytes = bytes[(1 + length)..])
            channels.Add(Encoding.UTF8.GetString(bytes.Span.Slice(1, length)));
        (Channels, _kinds) = (channels, bytes[1..]);
    }

    public IReadOnlyList<string>? Channels { get; }

    /// <summary>Reads an index; null if the bytes are not what was written.</summary>
    public static ColumnIndex? Read(byte[] bytes) =>
        Crc32C.Of(bytes.AsSpan(4)) == BinaryPrimitives.ReadUInt32LittleEndian(bytes) ? new(bytes) : null;

    public static ulong HashOf(EventField field, ReadOnlySpan<byte> value) => ByteSet.Hash((ulong)field, value);

    public static ulong HashOf(EventField field, IpAddress address)
    {
        Span<byte> bytes = stackalloc byte[16];
        return HashOf(field, bytes[..address.Write(bytes)]);
    }

    /// <summary>Returns the hash of a value within one chunk.</summary>
    public static ulong InChunk(ulong hash, int chunk) =>
        BitOperations.RotateLeft((hash + (ulong)chunk) * 0xBF58_476D_1CE4_E5B9, 32) ^ hash;

    /// <summary>Returns the word of the value filter for a hash, and its five bits there.</summary>
    public static (int Word, ulong Bits) PlaceOf(ulong hash, int words) => (
        (int)(((hash >> 32) * (ulong)words) >> 32),
        (1UL << (int)hash) | (1UL << (int)(hash >> 6)) | (1UL << (int)(hash >> 12))
            | (1UL << (int)(hash >> 18)) | (1UL << (int)(hash >> 24)));

    /// <summary>Returns the bit of the trigram in the three low bytes. The multiplication drops the fourth.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ushort BitOf(uint bytes) => (ushort)(((bytes | 0x20_2020) * 0x9E37_7900) >> 16);

    /// <summary>Returns an index whose values are those of one chunk.</summary>
    public IBlockIndex OfChunk(int number)
    {
        var index = (ColumnIndex)MemberwiseClone();
        index._chunk = number;
        return index;
    }

    public EventKinds? ReadKinds(bool withMessages) => withMessages ? null : EventKinds.Read(_kinds.Span, Channels);

    public bool MayHave(EventField field, ReadOnlySpan<byte> value) => MayHave(field, HashOf(field, value));

    public bool MayHave(EventField field, IpAddress address) => MayHave(field, HashOf(field, address));

    public bool MayHave(ReadOnlySpan<byte> part)
    {
        while (Words.Next(ref part) is [_, ..] word)
            if (!HasTrigrams(_templates.Span, word) && !HasTrigrams(_variables.Span, word)) return false;
        return true;
    }

    public bool MayHaveInAnyCase(ReadOnlySpan<byte> part) => MayHave(part);

    public bool MayContain(ReadOnlySpan<byte> template, ReadOnlySpan<byte> wanted)
    {
        while (Words.Next(ref wanted) is [_, ..] word)
            if (template.IndexOf(word) < 0 && !HasTrigrams(_variables.Span, word)) return false;
        return true;
    }

    private bool MayHave(EventField field, ulong hash) =>
        HasBits(hash) && (_chunk is not { } chunk || EventKind.Has(field) || HasBits(InChunk(hash, chunk)));

    private bool HasBits(ulong hash)
    {
        var words = MemoryMarshal.Cast<byte, ulong>(_values.Span); // Processors that run .NET are little-endian, as the format is.
        var (word, bits) = PlaceOf(hash, words.Length);
        return (words[word] & bits) == bits;
    }

    private static bool HasTrigrams(ReadOnlySpan<byte> filter, ReadOnlySpan<byte> word)
    {
        for (var i = 0; i + 3 <= word.Length; i++)
        {
            var bit = BitOf((uint)(word[i] | (word[i + 1] << 8) | (word[i + 2] << 16)));
            if ((filter[bit >> 3] >> (bit & 7) & 1) == 0) return false;
        }

        return true;
    }
}
