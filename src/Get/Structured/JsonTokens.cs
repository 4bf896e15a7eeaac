using System.Buffers;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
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
        const ulong Blanks = (1UL << ' ') | (1UL << '\t') | (1UL << '\r') | (1UL << '\n');
        while (json[at] <= ' ' && ((Blanks >> json[at]) & 1) != 0) at++;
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
        if (at < 0 || json[at] == ',') return at;
        if (json[at] == '.') at = EndOfDigits(json, at + 1);
        if (at > 0 && (char)json[at] is 'e' or 'E') at = EndOfDigits(json, at + ((char)json[at + 1] is '+' or '-' ? 2 : 1));
        return at > 0 && (char)json[at] is ',' or '}' or ']' or ' ' or '\t' or '\r' or '\n' or '/' ? at : -1;
    }

    /// <summary>Reads a name and its colon, and returns the position of the value.</summary>
    /// <param name="json">The text.</param>
    /// <param name="at">The position of the name, or of blanks before it.</param>
    /// <param name="name">The name without its quotation marks.</param>
    /// <param name="isEscaped">Whether it has escapes.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int EndOfName(ReadOnlySpan<byte> json, int at, out ReadOnlySpan<byte> name, out bool isEscaped)
    {
        name = [];
        (at, isEscaped) = (SkipBlanks(json, at), false);
        if (json[at] != '"') return -1;
        var end = EndOfString(json, at, out isEscaped);
        if (end < 0) return -1;
        name = json[(at + 1)..(end - 1)];
        end = SkipBlanks(json, end);
        return json[end] == ':' ? SkipBlanks(json, end + 1) : -1;
    }

    /// <summary>Returns the position after a value of any kind.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int EndOfValue(ReadOnlySpan<byte> json, int at, out bool isEscaped)
    {
        if (json[at] == '"') return EndOfString(json, at, out isEscaped);
        isEscaped = false;
        if (json[at] != '[' && json[at] != '{') return EndOfScalar(json, at);
        return EndOfContainer(json, at, depthMax: 64) is > 0 and var end ? end : EndOfDeepContainer(json, at);
    }

    /// <summary>Returns the position after an array or object with a depth up to a limit, which is at most 64.</summary>
    public static int EndOfContainer(ReadOnlySpan<byte> json, int at, int depthMax)
    {
        // A bit for each open container, set for an object. The innermost has the lowest.
        for (var (objects, depth) = (0UL, 0); ;)
        {
            at = (objects & 1) != 0 ? EndOfName(json, at, out _, out _) : SkipBlanks(json, at);
            if (at < 0) return -1;
            var first = (char)json[at];
            if (first is '{' or '[')
            {
                if (depth++ == depthMax) return -1;
                (objects, at) = ((objects << 1) | (first == '{' ? 1u : 0), SkipBlanks(json, at + 1));
                if ((char)json[at] is not ('}' or ']')) continue;
            }
            else if ((at = EndOfValue(json, at, out _)) < 0)
            {
                return -1;
            }

            for (; json[at = SkipBlanks(json, at)] != ','; objects >>= 1)
            {
                if (json[at++] != ((objects & 1) != 0 ? '}' : ']')) return -1;
                if (--depth == 0) return at;
                if (at == json.Length) return -1;
            }

            at++;
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)] // The caller would have to clear the reader's memory for every line.
    private static int EndOfDeepContainer(ReadOnlySpan<byte> json, int at)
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
    public static int EndOfPlainText(ReadOnlySpan<byte> json, int at)
    {
        for (; (uint)at + (long)Vector128<byte>.Count < json.Length; at += Vector128<byte>.Count)
        {
            var bytes = Vector128.LoadUnsafe(ref MemoryMarshal.GetReference(json), (uint)at);
            var ends = Vector128.Equals(bytes, Vector128.Create((byte)'"')) | Vector128.Equals(bytes, Vector128.Create((byte)'\\'))
                | Vector128.LessThan(bytes, Vector128.Create((byte)' '));
            if (ends.ExtractMostSignificantBits() is not 0 and var hits) return at + BitOperations.TrailingZeroCount(hits);
        }

        while (at < json.Length - 1 && json[at] != '"' && json[at] != '\\' && json[at] >= ' ') at++;
        return at;
    }
}
