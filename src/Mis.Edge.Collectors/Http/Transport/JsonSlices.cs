using System.Globalization;
using System.Text;
using System.Text.Json;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>Finds parts of a JSON text without building a document, so that neither its size nor its nesting costs memory.</summary>
/// <remarks>Except for <see cref="IsValid"/>, the methods take one valid value without blanks around it.</remarks>
internal static class JsonSlices
{
    private const long MillisecondsFrom = 100_000_000_000; // In seconds, this would be after the year 5000.

    private static readonly JsonReaderOptions AnyDepth = new() { MaxDepth = int.MaxValue };

    /// <summary>Returns a body without its byte order mark and the blanks around it.</summary>
    public static ReadOnlyMemory<byte> Trim(ReadOnlyMemory<byte> body) =>
        (body.Span.StartsWith("\uFEFF"u8) ? body[3..] : body).Trim(" \t\r\n"u8);

    public static bool IsValid(ReadOnlyMemory<byte> json)
    {
        try
        {
            var reader = new Utf8JsonReader(json.Span, AnyDepth);
            return reader.Read() && reader.TrySkip() && !reader.Read();
        }
        catch (JsonException)
        {
            return false;
        }
    }

    /// <summary>Returns the value of a field; empty if it is missing or null. A dot separates nested names, or is part of one.</summary>
    public static ReadOnlyMemory<byte> Find(ReadOnlyMemory<byte> json, string field) => Find(json, Encoding.UTF8.GetBytes(field), out _);

    /// <summary>Returns the text of a string or number in a field; null if there is none.</summary>
    public static string? TextOf(ReadOnlyMemory<byte> json, string field)
    {
        var value = Find(json, field);
        if (value.IsEmpty) return null;
        var reader = new Utf8JsonReader(value.Span);
        reader.Read();
        try
        {
            return reader.TokenType switch
            {
                JsonTokenType.String => reader.GetString(),
                JsonTokenType.Number => Encoding.UTF8.GetString(value.Span),
                _ => null,
            };
        }
        catch (InvalidOperationException)
        {
            return null; // The string is not Unicode.
        }
    }

    /// <summary>Returns the time in a field as seconds since 1970; null if there is none.</summary>
    public static long? TimeOf(ReadOnlyMemory<byte> json, string field)
    {
        var text = field.Length == 0 ? null : TextOf(json, field);
        if (double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number))
            return (long)(number < MillisecondsFrom ? number : number / 1000);
        var isTime = DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time);
        return isTime ? time.ToUnixTimeSeconds() : null;
    }

    public static bool IsList(ReadOnlyMemory<byte> json) => json.Span.StartsWith("["u8);

    public static IEnumerable<ReadOnlyMemory<byte>> ItemsOf(ReadOnlyMemory<byte> list)
    {
        var rest = list[1..].TrimStart(" \t\r\n"u8);
        while (rest.Span[0] != ']')
        {
            var item = rest[..LengthOfValue(rest.Span)];
            yield return item;
            rest = rest[item.Length..].TrimStart(" \t\r\n,"u8);
        }
    }

    /// <summary>Returns a copy of a record for each item of one of its lists, with only that item in the list.</summary>
    /// <param name="record">The record, which is returned itself if there is nothing to split.</param>
    /// <param name="field">The list; empty for none.</param>
    /// <param name="sharedBytesMax">The size limit of the part that all copies repeat.</param>
    public static IEnumerable<ReadOnlyMemory<byte>> Split(ReadOnlyMemory<byte> record, string field, int sharedBytesMax)
    {
        if (field.Length == 0) return [record];
        var list = Find(record, Encoding.UTF8.GetBytes(field), out var start);
        if (!IsList(list) || record.Length - list.Length > sharedBytesMax || !ItemsOf(list).Skip(1).Any()) return [record];
        var (before, after) = (record[..(start + 1)], record[(start + list.Length - 1)..]);
        return ItemsOf(list).Select(item => new ReadOnlyMemory<byte>([.. before.Span, .. item.Span, .. after.Span]));
    }

    private static ReadOnlyMemory<byte> Find(ReadOnlyMemory<byte> json, ReadOnlySpan<byte> field, out int start)
    {
        start = 0;
        if (!json.Span.StartsWith("{"u8)) return default;
        var reader = new Utf8JsonReader(json.Span, AnyDepth);
        reader.Read();
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var name = reader.ValueSpan;
            reader.Read();
            var (valueStart, isNull) = ((int)reader.TokenStartIndex, reader.TokenType == JsonTokenType.Null);
            reader.Skip();
            if (isNull || !field.StartsWith(name)) continue;
            var value = json[valueStart..(int)reader.BytesConsumed];
            var innerStart = 0;
            if (field.Length > name.Length)
                value = field[name.Length] == '.' ? Find(value, field[(name.Length + 1)..], out innerStart) : default;
            start = valueStart + innerStart;
            if (!value.IsEmpty) return value;
        }

        return default;
    }

    private static int LengthOfValue(ReadOnlySpan<byte> text)
    {
        var reader = new Utf8JsonReader(text, AnyDepth);
        reader.Read();
        reader.Skip();
        return (int)reader.BytesConsumed;
    }
}
