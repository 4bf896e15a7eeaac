using System.Buffers;
using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using Massif.Events;
using Massif.Events.Columns;
using Massif.Storage;

namespace Massif.Archive.Blocks;

/// <summary>Builds the <see cref="ColumnIndex"/> of one block after another. Not thread-safe.</summary>
internal sealed class ColumnIndexBuilder
{
    private const int BitsPerValue = 16; // About 0.4 % of the blocks are read in vain.
    private const int KindsMax = 4_096;
    private const int NameBytesMax = 64; // A longer host or program name is a variable in its kind.
    private const int HeaderBytesMax = 256;

    private static readonly ulong Indexed = MaskOf(field => IBlockIndex.Has(field) && !EventKind.Has(field));
    private static readonly ulong Addresses = MaskOf(field => FieldNames.KindOf(field) == FieldKind.Address);
    private static readonly ulong Texts = MaskOf(field => FieldNames.KindOf(field) == FieldKind.Text);

    private readonly byte[] _templates = new byte[ColumnIndex.TrigramBits]; // A byte for each bit, which is faster to set.
    private readonly byte[] _variables = new byte[ColumnIndex.TrigramBits];
    private readonly List<ulong> _values = [];
    private readonly List<int> _chunkEnds = []; // In the list of values.
    private readonly ushort[] _seen = new ushort[16 * 1024]; // Bits of recent hashes and their chunks, to estimate the filter's size.
    private readonly ByteSet _headers = new();
    private readonly ByteSet _kinds = new(); // The number of a header (i32), then channel, program and host, each after its length.
    private readonly List<int> _kindOfEvent = [];
    private readonly byte[] _key = new byte[HeaderBytesMax + (3 * (1 + NameBytesMax))];
    private int _distinct;
    private int _hostAt; // In the key of the previous event.

    /// <summary>Gets the builder of the summary, which receives the same events.</summary>
    public BlockSummaryBuilder Summary { get; } = new();

    /// <summary>Gets the number of events.</summary>
    public int Events => _kindOfEvent.Count;

    /// <summary>Gets the earliest and the latest time of an event.</summary>
    public (long First, long Last) Times { get; private set; } = (long.MaxValue, long.MinValue);

    /// <summary>Adds the events of a loaded reader as the next chunk. False if one is invalid; none of them counts then.</summary>
    public bool TryAdd(ColumnReader reader)
    {
        var (events, times) = (Events, Times);
        for (var shape = 0; shape < reader.Shapes.Count; shape++)
        {
            if (TryAddShape(reader, shape)) continue;
            CollectionsMarshal.SetCount(_kindOfEvent, events); // Extra bits in the filters do no harm.
            Times = times;
            Summary.Abandon(); // Only a faulty edge causes this.
            return false;
        }

        AddTrigrams(_templates, reader.Shapes.AllTemplates);
        AddTrigrams(_variables, reader.Variables);
        _chunkEnds.Add(_values.Count);
        return true;
    }

    /// <summary>Adds the events of a valid batch that has no columnar encoding.</summary>
    public void Add(BatchReader batch)
    {
        foreach (var view in batch)
        {
            Add(view, AddHeader(view), view.Mask & Texts, hasSameHeader: false);
            AddTrigrams(_templates, view.Raw);
        }
    }

    /// <summary>Returns the index, and starts the next one.</summary>
    public byte[] Build(ZstdSharp.Compressor packer)
    {
        var words = BuildValueFilter();
        var index = new ArrayBufferWriter<byte>((8 * words.Length) + (3 * ColumnIndex.TrigramBytes));
        BinaryPrimitives.WriteInt32LittleEndian(index.GetSpan(ColumnIndex.HeadBytes)[4..], 8 * words.Length);
        index.Advance(ColumnIndex.HeadBytes);
        index.Write(MemoryMarshal.AsBytes(words.AsSpan()));
        WriteTrigrams(_templates, index);
        WriteTrigrams(_variables, index);
        WriteKinds(index, packer);
        var bytes = index.WrittenSpan.ToArray();
        BinaryPrimitives.WriteUInt32LittleEndian(bytes, Crc32C.Of(bytes.AsSpan(4)));
        _values.Clear();
        _chunkEnds.Clear();
        Array.Clear(_seen);
        _distinct = 0;
        _headers.Clear();
        _kinds.Clear();
        _kindOfEvent.Clear();
        Times = (long.MaxValue, long.MinValue);
        return bytes;
    }

    private static ulong MaskOf(Func<EventField, bool> test) =>
        FieldNames.All.Where(field => (int)field < 64 && test(field)).Aggregate(0UL, (mask, field) => mask | (1UL << (int)field));

    private static void AddTrigrams(byte[] filter, ReadOnlySpan<byte> text)
    {
        if (text.Length < 3) return;
        var bits = filter.AsSpan(0, ColumnIndex.TrigramBits);
        for (; text.Length >= 8; text = text[6..])
        {
            var bytes = BinaryPrimitives.ReadUInt64LittleEndian(text);
            bits[ColumnIndex.BitOf((uint)bytes)] = bits[ColumnIndex.BitOf((uint)(bytes >> 8))] = byte.MaxValue;
            bits[ColumnIndex.BitOf((uint)(bytes >> 16))] = bits[ColumnIndex.BitOf((uint)(bytes >> 24))] = byte.MaxValue;
            bits[ColumnIndex.BitOf((uint)(bytes >> 32))] = bits[ColumnIndex.BitOf((uint)(bytes >> 40))] = byte.MaxValue;
        }

        for (; text.Length >= 3; text = text[1..])
            bits[ColumnIndex.BitOf((uint)(text[0] | (text[1] << 8) | (text[2] << 16)))] = byte.MaxValue;
    }

    private static void WriteTrigrams(byte[] filter, ArrayBufferWriter<byte> index)
    {
        var bits = MemoryMarshal.Cast<byte, ushort>(index.GetSpan(ColumnIndex.TrigramBytes)[..ColumnIndex.TrigramBytes]);
        for (var i = 0; i < bits.Length; i++) bits[i] = (ushort)Vector128.Create(filter, 16 * i).ExtractMostSignificantBits();
        index.Advance(ColumnIndex.TrigramBytes);
        Array.Clear(filter);
    }

    private bool TryAddShape(ColumnReader reader, int shape)
    {
        var header = reader.Shapes.HeaderOf(shape);
        var (number, inValues) = (AddHeader(header), 0UL);
        for (var texts = header.Mask & Texts; texts != 0; texts &= texts - 1)
            if (reader.Shapes.IsInValues(shape, (EventField)BitOperations.TrailingZeroCount(texts))) inValues |= texts & (~texts + 1);
        var (first, count) = reader.Shapes.RowsOf(shape);
        for (var row = first; row < first + count; row++)
        {
            if (!reader.TryRead(shape, row, out var view) || !view.IsValid) return false;
            Add(view, number, inValues, hasSameHeader: row > first);
        }

        return true;
    }

    private int AddHeader(in EventView header)
    {
        AddValue(ColumnIndex.HashOf(EventField.Action, header.Action));
        AddValue(ColumnIndex.HashOf(EventField.Dataset, header.Dataset));
        return _headers.Add(_key.AsSpan(0, EventKind.WriteWords(header, _key)));
    }

    /// <summary>Adds an event, with the number of its header and a mask of the text fields whose trigrams must be added.</summary>
    private void Add(in EventView view, int header, ulong texts, bool hasSameHeader)
    {
        var time = view.ArrivalTime;
        Times = (Math.Min(Times.First, time), Math.Max(Times.Last, time));
        var isLikePrevious = hasSameHeader && HasNamesOfPrevious(view);
        AddKind(view, header, isLikePrevious);
        Summary.Add(view, isLikePrevious);
        for (; texts != 0; texts &= texts - 1) AddTrigrams(_templates, view.Stored((EventField)BitOperations.TrailingZeroCount(texts)));
        for (var fields = view.Mask & Indexed; fields != 0; fields &= fields - 1)
        {
            var field = (EventField)BitOperations.TrailingZeroCount(fields);
            var value = view.Stored(field);
            var isMapped = value.Length == 16 && (Addresses >> (int)field & 1) != 0; // An IPv4 address may be stored in either form.
            AddValue(isMapped && IpAddress.TryRead(value, out var address)
                ? ColumnIndex.HashOf(field, address)
                : ColumnIndex.HashOf(field, value));
        }
    }

    private bool HasNamesOfPrevious(in EventView view) => Name(_key.AsSpan(sizeof(int)), out var rest).SequenceEqual(view.Channel)
        && Name(rest, out _) is var app && app is not [EventKinds.Variable] && app.SequenceEqual(view.Stored(EventField.App));

    private void AddKind(in EventView view, int header, bool isLikePrevious)
    {
        var host = view.Stored(EventField.Host);
        var hostName = NameIn(host, !host.IsEmpty || view.Has(EventField.Host));
        var hasWholeNames = hostName.Length == host.Length;
        if (!isLikePrevious)
        {
            var app = view.Stored(EventField.App);
            var appName = NameIn(app, view.Has(EventField.App));
            BinaryPrimitives.WriteInt32LittleEndian(_key, header);
            _hostAt = AddName(AddName(sizeof(int), view.Channel), appName);
            hasWholeNames &= appName.Length == app.Length;
        }

        var known = _kinds.Count;
        _kindOfEvent.Add(_kinds.Add(_key.AsSpan(0, AddName(_hostAt, hostName))));
        if (_kinds.Count == known && hasWholeNames) return; // Added with the kind.
        AddValue(ColumnIndex.HashOf(EventField.App, view.Stored(EventField.App)));
        AddValue(ColumnIndex.HashOf(EventField.Host, host));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ReadOnlySpan<byte> NameIn(ReadOnlySpan<byte> name, bool exists) =>
        exists && name.Length is 0 or > NameBytesMax ? [EventKinds.Variable] : name;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int AddName(int at, ReadOnlySpan<byte> name)
    {
        _key[at] = (byte)name.Length;
        name.CopyTo(_key.AsSpan(at + 1));
        return at + 1 + name.Length;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void AddValue(ulong hash)
    {
        ref var seen = ref _seen[(int)(hash >> 40) & (_seen.Length - 1)];
        var tag = (ushort)((hash << 6) | ((uint)_chunkEnds.Count & 63));
        _distinct += (seen == tag ? 0 : 1) + (seen >> 6 == tag >> 6 ? 0 : 1);
        seen = tag;
        _values.Add(hash);
    }

    private ulong[] BuildValueFilter()
    {
        var words = new ulong[(_distinct * BitsPerValue / 64) + 1];
        var (values, chunk) = (_values.Count, 0);
        for (var i = 0; i < values; i++)
        {
            while (chunk < _chunkEnds.Count && i >= _chunkEnds[chunk]) chunk++;
            var (word, bits) = ColumnIndex.PlaceOf(_values[i], words.Length);
            words[word] |= bits;
            (word, bits) = ColumnIndex.PlaceOf(ColumnIndex.InChunk(_values[i], chunk), words.Length);
            words[word] |= bits;
        }

        return words;
    }

    private void WriteKinds(ArrayBufferWriter<byte> index, ZstdSharp.Compressor packer)
    {
        var counts = new int[_kinds.Count];
        foreach (var kind in _kindOfEvent) counts[kind]++;
        var (channels, kinds) = (new ByteSet(), EventKinds.StartWithoutMessages());
        for (var kind = 0; kind < counts.Length; kind++)
        {
            if (counts[kind] == 0) continue;
            var channel = Name(_kinds[kind][sizeof(int)..], out var rest);
            var app = Name(rest, out rest);
            channels.Add(channel);
            var header = _headers[BinaryPrimitives.ReadInt32LittleEndian(_kinds[kind])];
            if (counts.Length <= KindsMax) EventKinds.WriteWithoutMessage(kinds, counts[kind], header, app, Name(rest, out _));
        }

        for (var channel = 0; channel < channels.Count; channel++) index.Write([(byte)channels[channel].Length, .. channels[channel]]);
        index.Write([(byte)0]);
        if (counts.Length <= KindsMax) index.Write(EventKinds.PackPart(kinds.WrittenSpan, packer));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ReadOnlySpan<byte> Name(ReadOnlySpan<byte> key, out ReadOnlySpan<byte> rest)
    {
        rest = key[(1 + key[0])..];
        return key.Slice(1, key[0]);
    }
}
