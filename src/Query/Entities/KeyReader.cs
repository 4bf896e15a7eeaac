using Massif.Events;

namespace Massif.Query;

/// <summary>Reads the key of an event: for each field one length byte and the value as text.</summary>
public static class KeyReader
{
    /// <summary>The most fields of a key.</summary>
    public const int FieldsMax = 8;

    /// <summary>Longest value in bytes. Longer values are cut, so values that differ only after this length have the same key.</summary>
    public const int ValueBytesMax = 255;

    /// <summary>Length of the longest possible key in bytes.</summary>
    public const int BytesMax = FieldsMax * (1 + ValueBytesMax);

    /// <summary>Returns whether a field can be part of a key.</summary>
    public static bool CanRead(EventField field) => field != EventField.Late
        && FieldNames.KindOf(field) is FieldKind.Text or FieldKind.Word or FieldKind.Address or FieldKind.Number;

    /// <summary>Returns the length of the longest key of these fields in bytes.</summary>
    public static int LongestOf(ReadOnlySpan<EventField> fields)
    {
        const int AddressBytesMax = 45, NumberBytesMax = 20, WordBytesMax = 32; // Longest IPv6 address, long, and word.
        var length = 0;
        foreach (var field in fields)
        {
            length += 1 + FieldNames.KindOf(field) switch
            {
                FieldKind.Address => AddressBytesMax,
                FieldKind.Number => NumberBytesMax,
                FieldKind.Word => WordBytesMax,
                _ when FieldNames.IsInHeader(field) => EventWord.LengthMax,
                _ => ValueBytesMax,
            };
        }

        return length;
    }

    /// <summary>Writes the key and returns its length; -1 if the event lacks one of the fields.</summary>
    public static int Read(in EventView view, ReadOnlySpan<EventField> fields, Span<byte> key)
    {
        var end = 0;
        foreach (var field in fields)
        {
            if (!TryReadValue(view, field, key.Slice(end + 1, ValueBytesMax), out var length)) return -1;
            key[end] = (byte)length;
            end += 1 + length;
        }

        return end;
    }

    /// <summary>Returns whether bytes are a key of so many fields.</summary>
    internal static bool IsKey(ReadOnlySpan<byte> key, int fields)
    {
        for (; fields > 0; fields--)
        {
            if (key.IsEmpty || key.Length <= key[0]) return false;
            key = key[(1 + key[0])..];
        }

        return key.IsEmpty;
    }

    /// <summary>Writes the value of a field as text; false if the event lacks it.</summary>
    internal static bool TryReadValue(in EventView view, EventField field, Span<byte> value, out int length)
    {
        if (FieldNames.KindOf(field) is FieldKind.Address or FieldKind.Number)
            return view.TryFormat(field, value, out length) && length > 0;

        var text = view.Text(field);
        length = Math.Min(text.Length, value.Length);
        text[..length].CopyTo(value);
        return length > 0;
    }
}
