using System.Buffers.Binary;

namespace Massif.Events.Columns;

/// <summary>The columnar encoding of one or more batches (feature level 2). It restores each batch byte for byte.</summary>
/// <remarks>
/// Events that have the same header, the same text between their words and their fields at the same words share a <i>shape</i>. Words
/// that are equal in all events of a shape are part of its template; the others are variables, stored one column after another.
/// Numbers are little-endian.
/// <code>
///  0  u8 0, which starts no valid LZ4 block     8  u16 shapes
///  1  u8 1 if a header is of an internal event  10 for each section: i32 length, i32 stored length
///  2  u16 events, u16 batches, u16 headers      58 i64 earliest and i64 latest start of an event, as Lateness defines it
/// 74  the sections; one zstd frame each, or uncompressed if the two lengths are equal
///
/// Shapes     the headers; for each shape: u16 header, u16 events, u16 template length, u8 variables, for each variable u16 length of
///            the text before it, and for each field that is no number its start and end as (u8 variables before it, u16 distance)
/// Templates  the template of each shape, with 0xFF in place of each variable
/// Variables  by shape, then by variable, then by event
/// Values     by shape, then by event: the values that are not in the raw line
/// Layout     u8 length of each variable; u16 events of each batch; low bytes, then high bytes, of each event's shape in the
///            original order; as zigzag varint differences: trusted times in the original order, times of the lines by shape
/// Numbers    by shape, then by number field, then by byte of the number, then by event
/// </code>
/// A distance counts from the end of the preceding variable, or from the start of the event's values if there is none.
/// </remarks>
internal static class ColumnFormat
{
    public const byte Marker = 0;
    public const int HasInternalAt = 1, EventsAt = 2, BatchesAt = 4, HeadersAt = 6, ShapesAt = 8, SectionsAt = 10;
    public const int Sections = (int)ColumnSection.Numbers + 1;
    public const int EarliestAt = SectionsAt + (8 * Sections), LatestAt = EarliestAt + 8;
    public const int HeadBytes = LatestAt + 8;

    public const int ShapeHeadBytes = 2 + 2 + 2 + 1;
    public const int FieldBytes = 2 * (1 + 2);
    public const int EntryBytes = 4;
    public const byte Placeholder = 0xFF;

    /// <summary>The most variables of a shape, and the most bytes of a variable.</summary>
    public const int WordsMax = byte.MaxValue, WordBytesMax = byte.MaxValue;

    /// <summary>No section is longer than this multiple of the batches' length.</summary>
    public const int SectionFactorMax = 3;

    public static int U16(ReadOnlySpan<byte> bytes, int at) => BinaryPrimitives.ReadUInt16LittleEndian(bytes[at..]);

    /// <summary>Finds the stored bytes of a section. False if they are missing, or too long for batches of the given length.</summary>
    public static bool TryFind(
        ReadOnlySpan<byte> encoded, ColumnSection section, int batchBytes, out ReadOnlySpan<byte> bytes, out int plainLength)
    {
        var (at, length, stored) = ((long)HeadBytes, 0L, 0L);
        for (var i = 0; i <= (int)section; i++)
        {
            at += stored;
            length = BinaryPrimitives.ReadUInt32LittleEndian(encoded[(SectionsAt + (8 * i))..]);
            stored = BinaryPrimitives.ReadUInt32LittleEndian(encoded[(SectionsAt + (8 * i) + 4)..]);
        }

        var isFound = stored <= length && length <= (long)SectionFactorMax * batchBytes && at + stored <= encoded.Length;
        bytes = isFound ? encoded.Slice((int)at, (int)stored) : default;
        plainLength = (int)length;
        return isFound;
    }

    public static ulong MaskOf(ReadOnlySpan<byte> header) => BinaryPrimitives.ReadUInt64LittleEndian(header[EventFormat.MaskAt..]);

    /// <summary>Returns whether events with this header fit the 16-bit offsets of the encoding.</summary>
    public static bool IsNarrow(ReadOnlySpan<byte> header) =>
        (header[EventFormat.ShapeAt] & EventFormat.Wide) == 0 && U16(header, EventFormat.RawLengthHighAt) == 0;

    public static bool IsInternal(ReadOnlySpan<byte> header) => header[EventFormat.ParserAt] == (byte)EventParser.Internal;

    /// <summary>Returns a bit for each entry of the field table, set if the entry is a number.</summary>
    public static ulong NumberEntries(ulong mask)
    {
        var (entries, entry) = (0UL, 0);
        for (; mask != 0; mask &= mask - 1, entry++)
            if ((mask & (~mask + 1) & EventFormat.NumberFields) != 0) entries |= 1UL << entry;
        return entries;
    }

    /// <summary>Writes a signed number in 1 to 10 bytes and returns their count.</summary>
    public static int WriteVarint(Span<byte> destination, long value)
    {
        var (rest, length) = ((ulong)((value << 1) ^ (value >> 63)), 0);
        for (; rest >= 0x80; rest >>= 7) destination[length++] = (byte)(rest | 0x80);
        destination[length] = (byte)rest;
        return length + 1;
    }

    /// <summary>Reads numbers that were written as differences. False if the bytes end too early or a number is too long.</summary>
    public static bool TryReadDifferences(ReadOnlySpan<byte> bytes, ref int at, Span<long> numbers)
    {
        var (next, previous) = (at, 0L);
        foreach (ref var number in numbers)
        {
            var value = 0UL;
            for (var shift = 0; ; shift += 7)
            {
                if ((uint)next >= (uint)bytes.Length || shift > 63) return false;
                var part = bytes[next++];
                value |= (ulong)(part & 0x7F) << shift;
                if (part < 0x80) break;
            }

            number = previous += (long)(value >> 1) ^ -(long)(value & 1);
        }

        at = next;
        return true;
    }
}

/// <summary>The sections of <see cref="ColumnFormat"/>, in their stored order.</summary>
internal enum ColumnSection
{
    Shapes,
    Templates,
    Variables,
    Values,
    Layout,
    Numbers,
}
