using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Massif.Events.Columns;

namespace Massif.Events.Shaped;

/// <summary>An event in the bytes of its batch.</summary>
internal readonly record struct EventBytes(int Header, ulong Mask, int FieldsAt, int ValuesLength, int RawAt, int RawLength)
{
    /// <summary>Gets whether the <see cref="MemberNames"/> of its line belong to the template instead of being tokens.</summary>
    public bool HasFixedNames { get; init; }
}

/// <summary>Takes valid events apart into a <see cref="Template"/> and cells. Not thread-safe.</summary>
/// <remarks>
/// A token is a word, a field, or the value of a label. So a path is one column however many words it has, and the lines of a structured
/// log share one shape.
/// </remarks>
internal sealed class Splitter
{
    /// <summary>The length of the header's number, which replaces the header in <see cref="Key"/>.</summary>
    public const int HeaderBytes = 2;

    private const int TokensMax = 1_000, FewLabels = 4, MissesMax = 8, SoughtBytesMax = 1_024, Chunks = (ushort.MaxValue / 64) + 1;
    private const ulong Containers = (1UL << (int)EventField.Message) | (1UL << (int)EventField.StructuredData);
    private const ulong Unplaced = EventFormat.NumberFields | EventFormat.AttributeFields;

    private readonly ulong[] _inToken = new ulong[Chunks], _cuts = new ulong[Chunks], _ends = new ulong[Chunks];
    private readonly int[] _before = new int[Chunks];
    private readonly int[] _bounds = new int[(2 * 64) + 2];
    private readonly SlotKind[] _kinds = new SlotKind[(2 * 64) + 2];
    private readonly (ulong Bit, int Start, int End)[] _fields = new (ulong, int, int)[64];
    private readonly PaddedBuffer _slots = new();
    private byte[] _bytes = [];
    private EventBytes _event;
    private int _placed, _boundCount, _cursor, _misses;

    /// <summary>Gets the template of the last event, without the columns of its slots.</summary>
    public PaddedBuffer Key { get; } = new();

    /// <summary>Gets the cells of all events: for each, those of its slots and then those of its tokens.</summary>
    public List<Cell> Cells { get; } = [];

    /// <summary>Splits an event. False if its values overlap in a way that no template can say.</summary>
    /// <param name="bytes">The padded bytes that it is in.</param>
    /// <param name="one">The event.</param>
    /// <param name="isCoarse">Whether its message is one token, so that rare messages share a shape.</param>
    public bool TrySplit(byte[] bytes, in EventBytes one, bool isCoarse)
    {
        (_bytes, _event, _cursor, _misses, _slots.Length) = (bytes, one, 0, 0, 0);
        for (var at = 0; at <= one.RawLength; at += 64)
            (_inToken[at >> 6], _cuts[at >> 6]) = (Words.MaskOf(bytes.AsSpan(one.RawAt + at)), 0);
        _inToken[one.RawLength >> 6] &= (1UL << one.RawLength) - 1;
        if (one.HasFixedNames) MemberNames.Remove(bytes.AsSpan(one.RawAt), one.RawLength, _inToken);

        var entries =
            MemoryMarshal.Cast<byte, uint>(bytes.AsSpan(one.FieldsAt, ColumnFormat.EntryBytes * BitOperations.PopCount(one.Mask)));
        var (valuesAt, hasLabels) =
            (one.FieldsAt + (ColumnFormat.EntryBytes * entries.Length), (one.Mask & EventFormat.AttributeFields) != 0);
        var labelsAt = hasLabels ? (ushort)entries[^1] : one.ValuesLength;
        if (hasLabels && labelsAt + (entries[^1] >> 16) != one.ValuesLength) return false;
        if (!TryPlaceFields(entries, labelsAt) || !TryAddValues(valuesAt)) return false;
        var labels = AddLabels(valuesAt + labelsAt, valuesAt + one.ValuesLength);
        for (var numbers = one.Mask & EventFormat.NumberFields; numbers != 0; numbers &= numbers - 1)
        {
            var entry = BitOperations.PopCount(one.Mask & (numbers - 1) & ~numbers);
            Cells.Add(new(one.FieldsAt + (ColumnFormat.EntryBytes * entry), ColumnFormat.EntryBytes));
        }

        if (isCoarse) JoinMessage(labels);
        var tokens = FindEnds();
        if (tokens > TokensMax)
        {
            Join(0, one.RawLength);
            tokens = FindEnds();
        }

        WriteKey(tokens, labels);
        return true;
    }

    private bool TryPlaceFields(ReadOnlySpan<uint> entries, int labelsAt)
    {
        (_bounds[0], _boundCount) = (0, 1);
        var (rest, values, placed) = (_event.Mask, _event.ValuesLength, 0);
        foreach (var entry in entries)
        {
            var (bit, start) = (rest & (~rest + 1), (int)(ushort)entry);
            var end = start + (int)(entry >> 16);
            rest ^= bit;
            if ((bit & Unplaced) != 0) continue;
            _fields[placed++] = (bit, start, end);
            if (start >= values)
            {
                _cuts[(start - values) >> 6] |= 1UL << (start - values);
                _cuts[(end - values) >> 6] |= 1UL << (end - values);
                if ((bit & Containers) == 0) Join(start - values, end - values);
                continue;
            }

            if (end > labelsAt) return false;
            AddBound(start);
            AddBound(end);
        }

        AddBound(labelsAt);
        _placed = placed;
        return true;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int IndexOfBound(int offset)
    {
        var index = _boundCount - 1;
        while (_bounds[index] > offset) index--;
        return index;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void AddBound(int offset)
    {
        var before = IndexOfBound(offset);
        if (_bounds[before] == offset) return;
        for (var i = _boundCount++; i > before + 1; i--) _bounds[i] = _bounds[i - 1];
        _bounds[before + 1] = offset;
    }

    private bool TryAddValues(int valuesAt)
    {
        var kinds = _kinds.AsSpan(0, _boundCount - 1);
        kinds.Clear();
        foreach (var (bit, start, end) in _fields.AsSpan(0, _placed))
        {
            if ((bit & EventFormat.TextFields) != 0) continue;
            var slot = IndexOfBound(start);
            var kind = (bit & EventFormat.TimeFields) != 0 ? SlotKind.Number : (bit & EventFormat.AddressFields) == 0 ? SlotKind.Literal
                : end - start == 4 ? SlotKind.Address : SlotKind.LongAddress;
            if (slot == kinds.Length || _bounds[slot + 1] != end || (kinds[slot] != SlotKind.Text && kinds[slot] != kind)) return false;
            kinds[slot] = kind;
        }

        for (var slot = 0; slot < kinds.Length; slot++)
        {
            var value = new Cell(valuesAt + _bounds[slot], _bounds[slot + 1] - _bounds[slot]);
            var name = kinds[slot] == SlotKind.Literal ? value.Length : 0;
            _slots.Reserve(3 + name);
            BitConverter.TryWriteBytes(_slots.Bytes.AsSpan(_slots.Length, 4), (int)kinds[slot] | (name << 8));
            PaddedBuffer.Copy(_bytes, value.At, _slots.Bytes, _slots.Length + 3, name);
            _slots.Length += 3 + name;
            Cells.Add(value);
            if (kinds[slot] == SlotKind.Text && !Words.IsOne(_bytes.AsSpan(value.At), value.Length)) JoinInLine(value);
        }

        return true;
    }

    private int AddLabels(int at, int end)
    {
        _slots.Reserve(end - at); // A label is longer than its slot.
        var (bytes, slots, cells) = (_bytes, _slots.Bytes, Cells);
        var (length, labels) = (_slots.Length, 0);
        for (_cursor = 0; at < end; labels++)
        {
            var head = Unsafe.ReadUnaligned<uint>(ref bytes[at]);
            var name = (byte)(head >> 8);
            var value = new Cell(at + AttributeReader.HeadLength + name, (int)(head >> 16));
            ref var slot = ref slots[length];
            Unsafe.WriteUnaligned(ref slot, head & ushort.MaxValue);
            PaddedBuffer.CopyPadded(ref bytes[at + AttributeReader.HeadLength], ref Unsafe.Add(ref slot, 3), name);
            (length, at) = (length + 3 + name, value.At + value.Length);
            cells.Add(value);
            if ((SlotKind)(byte)head == SlotKind.Text && !Words.IsOne(bytes.AsSpan(value.At), value.Length)) JoinInLine(value);
        }

        _slots.Length = length;
        return labels;
    }

    private void JoinInLine(Cell value)
    {
        if (value.Length is <= 1 or > SoughtBytesMax) return;
        for (; _misses < MissesMax; _cursor = 0)
        {
            var found = _bytes.AsSpan(_event.RawAt + _cursor, _event.RawLength - _cursor).IndexOf(_bytes.AsSpan(value.At, value.Length));
            if (found >= 0)
            {
                Join(_cursor + found, _cursor += found + value.Length);
                return;
            }

            _misses++;
            if (_cursor == 0) return;
        }
    }

    // Not a message that consists of labels, whose values would then be stored twice.
    private void JoinMessage(int labels)
    {
        foreach (var (bit, start, end) in _fields.AsSpan(0, _placed))
            if (bit == 1UL << (int)EventField.Message && start >= _event.ValuesLength
                && (labels < FewLabels || 2 * (end - start) < _event.RawLength))
                Join(start - _event.ValuesLength, end - _event.ValuesLength);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Join(int start, int end)
    {
        for (; start >> 6 < end >> 6; start = (start | 63) + 1) _inToken[start >> 6] |= ulong.MaxValue << start;
        _inToken[end >> 6] |= (1UL << end) - (1UL << start);
    }

    private int FindEnds()
    {
        var (tokens, carry) = (0, 0UL);
        for (var chunk = 0; chunk <= _event.RawLength >> 6; carry = _inToken[chunk++] >> 63)
        {
            _before[chunk] = tokens;
            tokens += BitOperations.PopCount(_ends[chunk] = ((_inToken[chunk] << 1) | carry) & (~_inToken[chunk] | _cuts[chunk]));
        }

        return tokens;
    }

    private void FindTokens(Span<Cell> tokens)
    {
        var (started, ended, carry) = (0, 0, 0UL);
        for (var (chunk, at) = (0, _event.RawAt); chunk <= _event.RawLength >> 6; chunk++, at += 64)
        {
            var (inToken, ends) = (_inToken[chunk], _ends[chunk]);
            for (var starts = inToken & (~((inToken << 1) | carry) | _cuts[chunk]); starts != 0; starts &= starts - 1)
                tokens[started++].At = at + BitOperations.TrailingZeroCount(starts);
            for (; ends != 0; ends &= ends - 1)
            {
                ref var token = ref tokens[ended++];
                token.Length = at + BitOperations.TrailingZeroCount(ends) - token.At;
            }

            carry = inToken >> 63;
        }
    }

    private void WriteKey(int count, int labels)
    {
        CollectionsMarshal.SetCount(Cells, Cells.Count + count);
        var tokens = CollectionsMarshal.AsSpan(Cells)[^count..];
        FindTokens(tokens);
        Key.Length = 0;
        Key.Reserve(sizeof(long) + (2 * count) + 2 + _event.RawLength);
        var (key, bytes, length, from) = (Key.Bytes, _bytes, sizeof(long), _event.RawAt);
        BitConverter.TryWriteBytes(key, _event.Header + ((long)count << 16) + ((_boundCount - 1L) << 32) + ((long)labels << 48));
        foreach (var (at, size) in tokens)
        {
            Unsafe.WriteUnaligned(ref key[length], (ushort)(at - from));
            PaddedBuffer.CopyPadded(ref bytes[from], ref key[length + 2], at - from);
            (length, from) = (length + 2 + at - from, at + size);
        }

        Key.Length = length;
        Key.AppendU16(_event.RawAt + _event.RawLength - from);
        Key.Append(bytes.AsSpan(from..(_event.RawAt + _event.RawLength)));
        Key.Append(_slots.Span);
        var points = MemoryMarshal.Cast<byte, int>(Key.Append(sizeof(long) * _placed));
        for (var (i, values) = (0, _event.ValuesLength); i < _placed; i++)
        {
            var (_, start, end) = _fields[i];
            (points[2 * i], points[(2 * i) + 1]) = start >= values
                ? (PointOf(start - values, tokens), PointOf(end - values, tokens))
                : (IndexOfBound(start) | (FieldSpan.InSlots << 16), IndexOfBound(end) | (FieldSpan.InSlots << 16));
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int PointOf(int offset, ReadOnlySpan<Cell> tokens)
    {
        var before = _before[offset >> 6] + BitOperations.PopCount(_ends[offset >> 6] << (63 - (offset & 63)));
        return before | ((before == 0 ? offset : _event.RawAt + offset - tokens[before - 1].At - tokens[before - 1].Length) << 16);
    }
}
