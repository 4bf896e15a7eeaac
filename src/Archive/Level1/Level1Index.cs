using System.Buffers.Binary;
using System.Numerics;
using System.Text;
using Massif.Archive.Blocks;
using Massif.Events;

namespace Massif.Archive.Level1;

/// <summary>
/// Says of a block what is surely not in it: a value of a field, or a piece of text. A search then reads only few blocks.
/// </summary>
/// <remarks>
/// Two Bloom filters. One has the values of the fields that people look for: names and addresses. The other one has each three bytes
/// in a row of all texts, because any part of a text may be looked for. Behind them are the names of the channels, each after its length
/// (u8), with a 0 behind the last, and the <see cref="EventKinds"/>.
/// </remarks>
internal sealed class Level1Index : IBlockIndex
{
    private const int HeadBytes = 4;
    private const int TextBits = 128 * 1024; // 16 KiB for 32,768 events: half a byte each.
    private const int TextBytes = TextBits / 8;
    private const int BitsPerValue = 12;
    private const int BitsSet = 4; // With 12 bits per value, 0.2 to 1 % of the blocks are read in vain.

    private readonly ReadOnlyMemory<byte> _values;
    private readonly ReadOnlyMemory<byte> _texts;
    private readonly ReadOnlyMemory<byte> _kinds;

    /// <summary>Reads an index whose check value was right.</summary>
    /// <param name="bytes">The index.</param>
    /// <param name="version">The version of the block.</param>
    public Level1Index(ReadOnlyMemory<byte> bytes, uint version)
    {
        var values = BinaryPrimitives.ReadInt32LittleEndian(bytes.Span);
        (_values, _texts) = (bytes.Slice(HeadBytes, values), bytes.Slice(HeadBytes + values, TextBytes));
        _kinds = bytes[(HeadBytes + values + TextBytes)..];
        if (version < BlockHead.ArrangedVersion) return;
        var channels = new List<string>();
        for (; _kinds.Span[0] is > 0 and var length; _kinds = _kinds[(1 + length)..])
            channels.Add(Encoding.UTF8.GetString(_kinds.Span.Slice(1, length)));
        (Channels, _kinds) = (channels, _kinds[1..]);
    }

    /// <summary>Gets the channels whose events the block has; null if that is not known.</summary>
    public IReadOnlyList<string>? Channels { get; }

    /// <summary>Reads the kinds of events; null if the block has none.</summary>
    /// <param name="withMessages">Whether to read their messages, which takes longer.</param>
    /// <exception cref="IOException">They are damaged.</exception>
    public EventKinds? ReadKinds(bool withMessages)
    {
        if (Channels is not null) return EventKinds.Read(_kinds.Span, withMessages, Channels);
        return withMessages ? EventKinds.Read(_kinds.Span, channels: null) : null;
    }

    /// <inheritdoc />
    public bool MayHave(EventField field, IpAddress address) => MayHave(field, Encoding.ASCII.GetBytes(address.ToString()));

    /// <summary>Returns whether an event may have this value; the bytes are those of <see cref="EventView.TryFormat"/>.</summary>
    public bool MayHave(EventField field, ReadOnlySpan<byte> value)
    {
        var hash = HashOf(field, value);
        for (var i = 0; i < BitsSet; i++)
            if (!IsSet(_values.Span, BitOf(hash, i, _values.Length))) return false;
        return true;
    }

    /// <summary>Returns whether a text of an event may have this part.</summary>
    public bool MayHave(ReadOnlySpan<byte> part)
    {
        for (var i = 0; i + 3 <= part.Length; i++)
            if (!IsSet(_texts.Span, TextBitOf((uint)(part[i] | (part[i + 1] << 8) | (part[i + 2] << 16))))) return false;
        return true;
    }

    /// <summary>Returns whether a text of an event may have this part, in upper or lower case of a to z.</summary>
    public bool MayHaveInAnyCase(ReadOnlySpan<byte> part)
    {
        for (var i = 0; i + 3 <= part.Length; i++)
            if (!HasInAnyCase(part.Slice(i, 3))) return false;
        return true;
    }

    private bool HasInAnyCase(ReadOnlySpan<byte> three)
    {
        for (var cases = 0; cases < 8; cases++) // Each bit is one of the bytes in the other case.
        {
            var value = 0u;
            for (var i = 0; i < 3; i++)
            {
                var isOther = (cases >> i & 1) != 0 && char.IsAsciiLetter((char)three[i]);
                value |= (uint)(isOther ? three[i] ^ 0x20 : three[i]) << (8 * i);
            }

            if (IsSet(_texts.Span, TextBitOf(value))) return true;
        }

        return false;
    }

    private static bool IsSet(ReadOnlySpan<byte> bits, int bit) => (bits[bit >> 3] >> (bit & 7) & 1) != 0;

    private static void Set(Span<byte> bits, int bit) => bits[bit >> 3] |= (byte)(1 << (bit & 7));

    private static int TextBitOf(uint three) => (int)(three * 0x9E37_79B1 >> (32 - 17)); // 2^17 bits; Knuth: golden ratio.

    private static int BitOf(ulong hash, int number, int bytes) =>
        (int)((hash + ((ulong)number * (BitOperations.RotateLeft(hash, 32) | 1))) % ((ulong)bytes * 8));

    private static ulong HashOf(EventField field, ReadOnlySpan<byte> value) => HashOf((ulong)field + 0x9E37_79B9_7F4A_7C15, value);

    /// <summary>Returns a hash that depends on a first value.</summary>
    internal static ulong HashOf(ulong hash, ReadOnlySpan<byte> value)
    {
        for (; value.Length >= 8; value = value[8..]) hash = Mix(hash ^ BinaryPrimitives.ReadUInt64LittleEndian(value));
        var rest = (ulong)value.Length;
        foreach (var one in value) rest = (rest << 8) | one;
        return Mix(hash ^ rest);
    }

    // The finisher of SplitMix64, which spreads each bit over all others.
    private static ulong Mix(ulong value)
    {
        value = (value ^ (value >> 30)) * 0xBF58_476D_1CE4_E5B9;
        value = (value ^ (value >> 27)) * 0x94D0_49BB_1331_11EB;
        return value ^ (value >> 31);
    }

    /// <summary>Makes the index of one block after another; not thread-safe.</summary>
    public sealed class Builder
    {
        private static readonly EventField[] Fields = [.. Enum.GetValues<EventField>().Where(IBlockIndex.Has)];

        private readonly HashSet<ulong> _values = [];
        private readonly byte[] _texts = new byte[TextBytes];
        private readonly KindBuilder _kinds = new();
        private readonly List<int> _headers = [];
        private readonly HashSet<string> _channels = new(StringComparer.Ordinal);
        private byte[] _channel = []; // The last one that was met.

        /// <summary>Adds the headers of the batch whose events follow.</summary>
        public void AddHeaders(BatchReader batch)
        {
            _headers.Clear();
            for (var i = 0; i < batch.HeaderCount; i++) _headers.Add(_kinds.AddHeader(batch.Header(i)));
        }

        /// <summary>Adds an event with the number of its header in its batch.</summary>
        public void Add(in EventView view, int header)
        {
            _kinds.Add(view, _headers[header]);
            if (_channels.Count == 0 || !view.Channel.SequenceEqual(_channel)) AddChannel(view.Channel);
            foreach (var field in Fields)
                if (view.Has(field)) _values.Add(HashOf(view, field));
            AddText(view.Raw);
            AddText(view.Values);
        }

        /// <summary>Returns the index, and begins the next one.</summary>
        public byte[] Build(ZstdSharp.Compressor packer)
        {
            var kinds = _kinds.Build() is { } found ? EventKinds.Pack(found, packer) : [];
            var valueBytes = Math.Max(8, (_values.Count * BitsPerValue / 8) + 1);
            byte[] channels = [.. _channels.Select(Encoding.UTF8.GetBytes).SelectMany(name => name.Prepend((byte)name.Length)), 0];
            var index = new byte[HeadBytes + valueBytes + TextBytes + channels.Length + kinds.Length];
            channels.CopyTo(index, HeadBytes + valueBytes + TextBytes);
            kinds.CopyTo(index, index.Length - kinds.Length);
            _channels.Clear();
            BinaryPrimitives.WriteInt32LittleEndian(index, valueBytes);
            foreach (var hash in _values)
                for (var i = 0; i < BitsSet; i++) Set(index.AsSpan(HeadBytes, valueBytes), BitOf(hash, i, valueBytes));
            _texts.CopyTo(index, HeadBytes + valueBytes);
            _values.Clear();
            Array.Clear(_texts);
            return index;
        }

        private void AddChannel(ReadOnlySpan<byte> channel)
        {
            _channel = channel.ToArray();
            _channels.Add(Encoding.UTF8.GetString(channel));
        }

        private static ulong HashOf(in EventView view, EventField field)
        {
            if (!view.TryGetAddress(field, out var address)) return Level1Index.HashOf(field, view.Text(field));
            Span<byte> text = stackalloc byte[IpAddress.TextLengthMax];
            address.TryFormat(text, out var length);
            return Level1Index.HashOf(field, text[..length]);
        }

        private void AddText(ReadOnlySpan<byte> text)
        {
            if (text.Length < 3) return;
            var (bits, three) = (_texts, (uint)((text[0] << 8) | (text[1] << 16)));
            foreach (var next in text[2..])
            {
                three = (three >> 8) | ((uint)next << 16);
                var bit = TextBitOf(three);
                bits[bit >> 3] |= (byte)(1 << (bit & 7));
            }
        }
    }
}
