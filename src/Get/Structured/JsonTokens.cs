using System.Buffers;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Text.Json;

namespace Massif.Get.Structured;

/// <summary>Finds where a token of JSON ends, or returns -1 if it is invalid, in a text that ends with a closing brace.</summary>
/// <remarks>It accepts what <see cref="Utf8JsonReader"/> accepts, whose cost per token dominates with the short values of logs.</remarks>
internal static class JsonTokens
{
    private static readonly SearchValues<byte> HexDigits = SearchValues.Create("0123456789abcdefABCDEF"u8);

    /// <summary>Returns the start of the next token.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int SkipBlanks(ReadOnlySpan<byte> json, int at)
    {
        while (json[at] <= ' ' && json[at] is (byte)' ' or (byte)'\t' or (byte)'\r' or (byte)'\n') at++;
        return at;
    }

    /// <summary>Returns the position after the string whose opening quote is at this position.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int EndOfString(ReadOnlySpan<byte> json, int at, out bool isEscaped)
    {
        at = EndOfPlainText(json, at + 1);
        isEscaped = json[at] != '"';
        return isEscaped ? EndOfEscaped(json, at) : at + 1;
    }

    /// <summary>Returns the position after a number, <c>true</c>, <c>false</c> or <c>null</c>.</summary>
    public static int EndOfScalar(ReadOnlySpan<byte> json, int at)
    {
        var text = json[at..];
        if (text[0] > '9')
            return text.StartsWith("true"u8) || text.StartsWith("null"u8) ? at + 4 : text.StartsWith("false"u8) ? at + 5 : -1;
        if (text[0] == '-') at++;
        at = json[at] == '0' ? at + 1 : EndOfDigits(json, at);
        if (at > 0 && json[at] == '.') at = EndOfDigits(json, at + 1);
        if (at > 0 && (char)json[at] is 'e' or 'E') at = EndOfDigits(json, at + ((char)json[at + 1] is '+' or '-' ? 2 : 1));
        return at > 0 && (char)json[at] is ',' or '}' or ']' or ' ' or '\t' or '\r' or '\n' or '/' ? at : -1;
    }

    /// <summary>Returns the position after an array or object.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)] // The caller would have to clear the reader's memory for every line.
    public static int EndOfContainer(ReadOnlySpan<byte> json, int at)
    {
        var reader = new Utf8JsonReader(json[at..], new JsonReaderOptions { MaxDepth = int.MaxValue });
        try
        {
            reader.Read();
            reader.Skip();
            return at + (int)reader.BytesConsumed;
        }
        catch (JsonException)
        {
            return -1;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int EndOfDigits(ReadOnlySpan<byte> json, int from)
    {
        var at = from;
        while (char.IsAsciiDigit((char)json[at])) at++;
        return at > from ? at : -1;
    }

    private static int EndOfEscaped(ReadOnlySpan<byte> json, int at)
    {
        for (; json[at] == '\\'; at = EndOfPlainText(json, at + 2))
        {
            var isValid = (char)json[at + 1] is '"' or '\\' or '/' or 'b' or 'f' or 'n' or 'r' or 't'
                || (json[at + 1] == 'u' && json[(at + 2)..].IndexOfAnyExcept(HexDigits) >= 4);
            if (!isValid) return -1;
        }

        return json[at] == '"' ? at + 1 : -1;
    }

    /// <summary>Returns the position of the next quote, backslash or control character, or else the last position.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int EndOfPlainText(ReadOnlySpan<byte> json, int at)
    {
        for (; at + Vector128<byte>.Count < json.Length; at += Vector128<byte>.Count)
        {
            var bytes = Vector128.Create(json.Slice(at, Vector128<byte>.Count));
            var ends = Vector128.Equals(bytes, Vector128.Create((byte)'"')) | Vector128.Equals(bytes, Vector128.Create((byte)'\\'))
                | Vector128.LessThan(bytes, Vector128.Create((byte)' '));
            if (ends.ExtractMostSignificantBits() is not 0 and var hits) return at + BitOperations.TrailingZeroCount(hits);
        }

        while (at < json.Length - 1 && (char)json[at] is >= ' ' and not ('"' or '\\')) at++;
        return at;
    }
}
