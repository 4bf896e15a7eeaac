using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace Massif.Events;

/// <summary>
/// The binary form, version 3; numbers are little-endian. A batch has a head of 16 bytes, the headers, four columns (see
/// <see cref="BatchLayout"/>), the fields of each event, and then the raw line of each event.
/// </summary>
/// <remarks>
/// <para>Events with equal headers share one, and a column has equal values in a row, so a batch packs well. The raw lines come last.
/// So correlation need not unpack them, unless a rule reads a text.</para>
/// <para>The fields of an event are one table entry per field of the mask, in the order of the bits, and its values: what does not
/// occur in the raw line. An entry is (offset, length) in the values followed by the raw line, or the two halves of a number. It has
/// 2 × u16 if both are below 64 KiB together, otherwise 2 × u32.</para>
/// <para>The bytes of a batch may come from a faulty node. <see cref="BatchReader"/> checks every offset and every closed list once,
/// and the views depend on that.</para>
/// </remarks>
internal static class EventFormat
{
    public const byte Version = 3;

    public const int BatchHead = 16;
    public const int BatchCountAt = 2;
    public const int BatchLengthAt = 4;
    public const int BatchHeadersAt = 8;
    public const int BatchTextsAt = 12;

    public const int FlagsAt = 0;
    public const int MaskAt = 8;
    public const int ErrorAt = 16;
    public const int CountAt = 20;
    public const int ValuesLengthAt = 24;
    public const int RawLengthHighAt = 26; // The low half has a column of its own.
    public const int OffsetMinutesAt = 28;
    public const int PriAt = 30;
    public const int ShapeAt = 31;
    public const int QualityAt = 32; // Low nibble: time quality; high nibble: transport.
    public const int CategoryAt = 33;
    public const int OutcomeAt = 34;
    public const int ParserAt = 35;
    public const int ParserVersionAt = 36;
    public const int ConfidenceAt = 37;
    public const int ReservedAt = 38; // Two zeros.
    public const int ActionAt = 40;
    public const int DatasetAt = ActionAt + EventWord.LengthMax;
    public const int ParserNameAt = DatasetAt + EventWord.LengthMax;
    public const int HeaderLength = ParserNameAt + EventWord.LengthMax;

    public const byte Wide = 1;
    public const byte HasTime = 2;
    public const byte HasError = 4;
    public const byte HasOffset = 8;
    private const byte AllShapes = Wide | HasTime | HasError | HasOffset;

    public const byte PriMax = (23 * 8) + 7; // RFC 5424 section 6.2.1.

    public const ulong NumberFields =
        (1UL << (int)EventField.PeerPort) | (1UL << (int)EventField.SourcePort)
        | (1UL << (int)EventField.DestinationPort) | (1UL << (int)EventField.InvalidUser)
        | (1UL << (int)EventField.HttpStatus) | (1UL << (int)EventField.ProcessPid) | (1UL << (int)EventField.NetworkBytes);

    public const ulong AddressFields =
        (1UL << (int)EventField.PeerAddress) | (1UL << (int)EventField.SourceAddress)
        | (1UL << (int)EventField.DestinationAddress);

    public const ulong TimeFields = (1UL << (int)EventField.TimeFirst) | (1UL << (int)EventField.TimeLast);
    public const ulong AttributeFields = 1UL << (int)EventField.Attributes;
    public const ulong ChannelFields = 1UL << (int)EventField.Channel;

    /// <summary>The bit of <see cref="EventTags"/>. They are no <see cref="EventField"/>, because they are shown with the flags.</summary>
    public const int TagsBit = 61;

    public const ulong TagFields = 1UL << TagsBit;
    public const ulong LastFields = TagFields | ChannelFields | AttributeFields;
    private const ulong AllFields = ((1UL << ((int)EventField.ContainerImage + 1)) - 1) | LastFields;
    public const ulong TextFields = AllFields & ~(NumberFields | AddressFields | TimeFields | LastFields);

    /// <summary>Bytes that the fields of an event may have beyond twice its area: short lines may have several equal fields.</summary>
    private const int FieldBytesSpare = 256;

    /// <summary>Returns how long the fields of an event may be together, in bytes; its raw line does not count.</summary>
    /// <param name="areaLength">Length of its values and its raw line.</param>
    /// <remarks>
    /// Fields may share bytes, so without a bound a short event could become very long JSON. Parsers need at most twice the area: the
    /// header fields and the message do not overlap, nor do the fields that are found in the message.
    /// </remarks>
    public static int FieldBytesMax(int areaLength) => (2 * areaLength) + FieldBytesSpare;

    /// <summary>Bytes of one table entry of an event with this shape.</summary>
    public static int EntryLength(byte shape) => (shape & Wide) != 0 ? 8 : 4;

    /// <summary>Returns the length of the values of an event with this header.</summary>
    public static int ValuesLength(ReadOnlySpan<byte> header) => BinaryPrimitives.ReadUInt16LittleEndian(header[ValuesLengthAt..]);

    /// <summary>Returns the length of the fields of an event with this header: its table and its values.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int FieldsLength(ReadOnlySpan<byte> header) =>
        (EntryLength(header[ShapeAt]) * BitOperations.PopCount(BinaryPrimitives.ReadUInt64LittleEndian(header[MaskAt..])))
        + ValuesLength(header);

    /// <summary>Returns the bytes of a word in the header, with the zeros behind it.</summary>
    public static ReadOnlySpan<byte> WordAt(ReadOnlySpan<byte> header, int at) => header.Slice(at, EventWord.LengthMax);

    /// <summary>Reads one entry: offset and length, or the low and high half of a number.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static (uint First, uint Second) Entry(ReadOnlySpan<byte> fields, byte shape, int index)
    {
        if ((shape & Wide) != 0)
        {
            var wide = fields[(8 * index)..];
            return (BinaryPrimitives.ReadUInt32LittleEndian(wide), BinaryPrimitives.ReadUInt32LittleEndian(wide[4..]));
        }

        var both = BinaryPrimitives.ReadUInt32LittleEndian(fields[(4 * index)..]);
        return (both & 0xFFFF, both >> 16);
    }

    /// <summary>Checks a header. Returns null if it is valid, otherwise the error.</summary>
    public static string? ValidateHeader(ReadOnlySpan<byte> header)
    {
        var flags = BinaryPrimitives.ReadUInt64LittleEndian(header[FlagsAt..]);
        if ((flags & ~(ulong)FlagNames.All) != 0) return "unknown flag";
        if ((BinaryPrimitives.ReadUInt64LittleEndian(header[MaskAt..]) & ~AllFields) != 0) return "unknown field";
        if ((header[ShapeAt] & ~AllShapes) != 0) return "unknown shape";
        if (header[PriAt] > PriMax) return "facility or severity out of range";
        if ((header[QualityAt] & 0xF) > (byte)TimeQuality.Unsync) return "unknown time quality";
        if (header[QualityAt] >> 4 > (byte)EventTransport.Tls) return "unknown transport";
        if (header[CategoryAt] > (byte)EventCategory.Web) return "unknown category";
        if (header[OutcomeAt] > (byte)EventOutcome.Unknown) return "unknown outcome";
        if (header[ParserAt] > (byte)EventParser.Input) return "unknown parser";
        if (header[ConfidenceAt] > 100) return "confidence above 100 percent";
        if (BinaryPrimitives.ReadUInt16LittleEndian(header[ReservedAt..]) != 0) return "reserved bits are set";
        if (!EventWord.IsValid(WordAt(header, ActionAt)) || !EventWord.IsValid(WordAt(header, DatasetAt))
            || !EventWord.IsValid(WordAt(header, ParserNameAt)))
        {
            return "a word has other characters";
        }

        return BinaryPrimitives.ReadUInt32LittleEndian(header[CountAt..]) == 0 ? "a count of zero" : null;
    }

    /// <summary>Checks the fields of one event with a valid header. Returns null if all later reads are within bounds.</summary>
    public static string? ValidateFields(ReadOnlySpan<byte> header, ReadOnlySpan<byte> fields, int rawLength)
    {
        var (shape, valuesLength) = (header[ShapeAt], ValuesLength(header));
        var areaLength = valuesLength + rawLength;
        if (rawLength > EventDraft.RawBytesMax || valuesLength > EventDraft.ValueBytesMax) return "an event is too long";

        var index = 0;
        var fieldBytes = 0L;
        for (var rest = BinaryPrimitives.ReadUInt64LittleEndian(header[MaskAt..]); rest != 0; rest &= rest - 1, index++)
        {
            var bit = rest & (~rest + 1);
            var (offset, length) = Entry(fields, shape, index);
            if ((bit & NumberFields) != 0)
            {
                if ((offset | length) > ushort.MaxValue) return "a number is out of range";
                continue;
            }

            var end = (ulong)offset + length;
            fieldBytes += length;
            if ((bit & TextFields) != 0 && offset >= valuesLength && end <= (ulong)areaLength) continue; // The usual case.
            if (end <= (ulong)valuesLength)
            {
                if ((bit & AddressFields) != 0 && length is not (4 or 16)) return "an address is not 4 or 16 bytes";
                if ((bit & TimeFields) != 0 && length != 8) return "a time is not 8 bytes";
                if ((bit & AttributeFields) != 0 && !AttributeReader.IsWellFormed(fields[^valuesLength..].Slice((int)offset, (int)length)))
                    return "malformed attributes";
                if ((bit & ChannelFields) != 0 && !EventChannel.IsStored(fields[^valuesLength..].Slice((int)offset, (int)length)))
                    return "not a channel";
                if ((bit & TagFields) != 0 && !EventTags.IsStored(fields[^valuesLength..].Slice((int)offset, (int)length)))
                    return "malformed tags";
            }
            else if (offset < valuesLength || end > (ulong)areaLength)
            {
                return "a field is outside its event";
            }
            else if ((bit & (AddressFields | TimeFields | LastFields)) != 0)
            {
                return "a value is in the raw line";
            }
        }

        return fieldBytes > FieldBytesMax(areaLength) ? "the fields share too many bytes" : null;
    }
}

/// <summary>Where the parts of a batch begin, in bytes.</summary>
/// <param name="Events">The number of events.</param>
/// <param name="Headers">The number of different headers.</param>
internal readonly record struct BatchLayout(int Events, int Headers)
{
    /// <summary>Bytes of an event in the columns: header number, raw length (low half), trusted time, time in the line.</summary>
    public const int ColumnBytes = 2 + 2 + 8 + 8;

    public int HeaderNumbersAt => EventFormat.BatchHead + (Headers * EventFormat.HeaderLength);

    public int RawLengthsAt => HeaderNumbersAt + (2 * Events);

    public int TimesObservedAt => RawLengthsAt + (2 * Events);

    public int TimesAt => TimesObservedAt + (8 * Events);

    public int FieldsAt => TimesAt + (8 * Events);
}
