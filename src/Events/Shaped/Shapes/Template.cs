using System.Numerics;
using Massif.Events.Columns;
using static Massif.Events.Shaped.ByteReader;

namespace Massif.Events.Shaped;

/// <summary>How a column becomes bytes of an event. The first two are also the kinds of labels.</summary>
internal enum SlotKind : byte
{
    /// <summary>Its text.</summary>
    Text,

    /// <summary>Its number in 8 bytes.</summary>
    Number,

    /// <summary>Its number as an IPv4 address.</summary>
    Address,

    /// <summary>Its text, which has 16 bytes.</summary>
    LongAddress,

    /// <summary>No column, but the slot's name. Channels and tags are the same for a whole shape.</summary>
    Literal,

    /// <summary>Its number as an entry of the field table.</summary>
    Entry,
}

/// <summary>A value outside the raw line. If the line has it too, both use one column.</summary>
internal record struct Slot(SlotKind Kind, ArraySegment<byte> Name, int Column);

/// <summary>Where a field is: a range of slots, or two points in the line, each at a distance into the gap before a token.</summary>
internal readonly record struct FieldSpan(EventField Field, int Start, int StartDistance, int End, int EndDistance)
{
    /// <summary>The distances of a range of slots.</summary>
    public const int InSlots = ushort.MaxValue;

    public bool IsInLine => StartDistance != InSlots;
}

/// <summary>What the events of a shape have in common. Equal bytes mean that shapes of different batches can be merged.</summary>
/// <remarks>
/// <code>
/// the header, without the length of the values and the error of the time; u16 tokens, u16 values, u16 labels
/// the gap before each token of the line and after the last: u16 length, text
/// each value and label: u8 kind, u16 length, name
/// each field that is neither a number nor the labels: a <see cref="FieldSpan"/> as four u16
/// u16 column of each value, label and number field. The columns are the three below, the tokens, and those that slots add
/// </code>
/// </remarks>
internal sealed class Template
{
    public const int ObservedColumn = 0, TimeColumn = 1, ErrorColumn = 2, FirstToken = 3;

    /// <summary>Reads and checks a template.</summary>
    /// <exception cref="FormatException">It is malformed.</exception>
    public Template(ref ByteReader reader, bool hasColumns = true)
    {
        var start = reader.At;
        HeaderBytes = reader.Take(EventFormat.HeaderLength);
        Require(EventFormat.ValidateHeader(HeaderBytes) is null && ColumnFormat.IsNarrow(HeaderBytes));
        Require(EventFormat.ValuesLength(HeaderBytes) == 0 && BitConverter.ToUInt32(HeaderBytes.AsSpan(EventFormat.ErrorAt)) == 0);
        (Mask, Tokens, Values, Labels) = (ColumnFormat.MaskOf(HeaderBytes), reader.U16(), reader.U16(), reader.U16());
        Require(Labels == 0 || (Mask & EventFormat.AttributeFields) != 0);
        Gaps = new ArraySegment<byte>[Tokens + 1];
        foreach (ref var gap in Gaps.AsSpan()) gap = reader.Take(reader.U16());
        Slots = new Slot[Values + Labels + BitOperations.PopCount(Mask & EventFormat.NumberFields)];
        Fields = new FieldSpan[BitOperations.PopCount(Mask)];
        ReadSlots(ref reader);
        ReadFields(ref reader);
        Columns = FirstToken + Tokens;
        for (var i = 0; hasColumns && i < Slots.Length; i++)
        {
            Require((Slots[i].Column = reader.U16()) <= Columns);
            if (Slots[i].Column == Columns) Columns++;
        }

        Bytes = new(reader.Bytes, start, reader.At - start);
    }

    public ArraySegment<byte> Bytes { get; }

    public ArraySegment<byte> HeaderBytes { get; }

    /// <summary>Gets an event that has only the header.</summary>
    public EventView Header => new(HeaderBytes, default, default, 0, 0, 0);

    public ulong Mask { get; }

    public int Tokens { get; }

    public int Values { get; }

    public int Labels { get; }

    public int Columns { get; }

    public ArraySegment<byte>[] Gaps { get; }

    /// <summary>Gets the values, the labels and the number fields, in this order.</summary>
    public Slot[] Slots { get; }

    /// <summary>Gets the place of each entry of the field table.</summary>
    public FieldSpan[] Fields { get; }

    public ReadOnlySpan<byte> Channel => Find(EventField.Channel) is { } span ? Slots[span.Start].Name : EventChannel.Default;

    /// <summary>Returns the column of the arrival or the own time, as in <see cref="EventView.TimeOn"/>.</summary>
    public int ColumnOf(EventClock clock) =>
        (clock == EventClock.Own || (Header.Flags & EventFlags.Replayed) != 0) && Header.Has(EventField.Time) ? TimeColumn : ObservedColumn;

    /// <summary>Returns the place of a field of the table, or of the raw line; null for any other field.</summary>
    public FieldSpan? Find(EventField field) => field == EventField.Original ? new(field, 0, 0, Tokens, Gaps[Tokens].Count)
        : (int)field < 64 && (Mask >> (int)field & 1) != 0 ? Fields[Header.EntryOf(field)] : null;

    /// <summary>Returns the slot of the first label with a name.</summary>
    public FieldSpan? Find(ReadOnlySpan<byte> label)
    {
        for (var slot = Values; slot < Values + Labels; slot++)
            if (label.SequenceEqual(Slots[slot].Name)) return OfSlots(EventField.Attributes, slot, 1);
        return null;
    }

    private static FieldSpan OfSlots(EventField field, int first, int count) =>
        new(field, first, FieldSpan.InSlots, first + count, FieldSpan.InSlots);

    private void ReadSlots(ref ByteReader reader)
    {
        for (var i = 0; i < Slots.Length; i++)
        {
            var slot = Slots[i] =
                i < Values + Labels ? new((SlotKind)reader.Byte(), reader.Take(reader.U16()), 0) : new(SlotKind.Entry, default, 0);
            if (i < Values) Require(slot is { Kind: SlotKind.Literal } or { Kind: < SlotKind.Literal, Name.Count: 0 });
            else if (i < Values + Labels) Require(slot is { Kind: <= SlotKind.Number, Name.Count: > 0 and <= byte.MaxValue });
        }
    }

    private void ReadFields(ref ByteReader reader)
    {
        var (rest, number) = (Mask, Values + Labels);
        for (var entry = 0; entry < Fields.Length; entry++, rest &= rest - 1)
        {
            var (field, bit) = ((EventField)BitOperations.TrailingZeroCount(rest), rest & (~rest + 1));
            if ((bit & EventFormat.NumberFields) != 0) Fields[entry] = OfSlots(field, number++, 1);
            else if (field == EventField.Attributes) Fields[entry] = OfSlots(field, Values, Labels);
            else Require(IsValid(Fields[entry] = new(field, reader.U16(), reader.U16(), reader.U16(), reader.U16()), bit));
        }
    }

    private bool IsValid(FieldSpan span, ulong bit)
    {
        var (field, start, from, end, to) = span;
        if (start > end || end > (span.IsInLine ? Tokens : Values)) return false;
        if ((bit & EventFormat.TextFields) != 0)
            return !span.IsInLine || (from <= Gaps[start].Count && to <= Gaps[end].Count && (start < end || from <= to));
        if (span.IsInLine || end != start + 1) return false;
        var (kind, name, _) = Slots[start];
        if ((bit & EventFormat.AddressFields) != 0) return kind is SlotKind.Address or SlotKind.LongAddress;
        if ((bit & EventFormat.TimeFields) != 0) return kind == SlotKind.Number;
        return kind == SlotKind.Literal && (field == EventField.Channel ? EventChannel.IsStored(name) : EventTags.IsStored(name));
    }
}
