using System.Buffers;
using System.Globalization;
using System.Text;
using Massif.Events;

namespace Massif.Query;

/// <summary>Reads the items of a label whose text is a JSON array.</summary>
/// <remarks>
/// Strings are unescaped, other items keep their JSON text, nested arrays are flattened, and nulls are skipped. An array that was cut
/// gives its complete items. Nothing throws, because senders choose the text and an exception takes as long as a thousand events.
/// </remarks>
internal ref struct LabelItems
{
    private static readonly SearchValues<byte> WordEnds = SearchValues.Create(Separators);

    private ReadOnlySpan<byte> _rest;

    private LabelItems(ReadOnlySpan<byte> text) => _rest = text;

    /// <summary>Gets the text of the current item.</summary>
    public ReadOnlySpan<byte> Current { get; private set; }

    private static ReadOnlySpan<byte> Separators => "[], \t\r\n"u8;

    /// <summary>Opens an array; false for other text, such as <c>[main]</c> or <c>[12] started</c>.</summary>
    public static bool TryOpen(ReadOnlySpan<byte> text, out LabelItems items)
    {
        items = new(text);
        if (text is not [(byte)'[', ..]) return false;
        return CutText.IsCut(text, EventFlags.FieldOverLimit) ? LengthOfItem(text.TrimStart(Separators)) > 0 : IsWhole(text);
    }

    /// <summary>Moves to the next item; false at the end.</summary>
    public bool MoveNext()
    {
        do
        {
            _rest = _rest.TrimStart(Separators);
            Current = _rest[..LengthOfItem(_rest)];
            _rest = _rest[Current.Length..];
        }
        while (Current.SequenceEqual("null"u8));
        if (Current is not [(byte)'"', .. var inner, _]) return !Current.IsEmpty;
        Current = inner.Contains((byte)'\\') ? Unescape(inner) : inner;
        return true;
    }

    private static bool IsWhole(ReadOnlySpan<byte> text)
    {
        if (text[^1] != ']') return false;
        while (!(text = text.TrimStart(Separators)).IsEmpty)
        {
            var length = LengthOfItem(text);
            text = text[length..].TrimStart(Separators[3..]);
            if (length == 0 || text is not [(byte)',' or (byte)']', ..]) return false;
        }

        return true;
    }

    // Returns 0 if the item is incomplete or no JSON.
    private static int LengthOfItem(ReadOnlySpan<byte> text)
    {
        if (text is not [(byte)'"' or (byte)'{', ..])
        {
            var word = text[..Math.Max(0, text.IndexOfAny(WordEnds))];
            var isLiteral = word.SequenceEqual("true"u8) || word.SequenceEqual("false"u8) || word.SequenceEqual("null"u8);
            return isLiteral || ExactNumber.Parse(word, out _) != NumberForm.None ? word.Length : 0;
        }

        var (depth, isInString) = (0, false);
        for (var at = 0; at < text.Length; at++)
        {
            if (text[at] == '"') isInString = !isInString;
            else if (isInString) at += text[at] == '\\' ? 1 : 0;
            else depth += text[at] == '{' ? 1 : text[at] == '}' ? -1 : 0;
            if (depth == 0 && !isInString) return at + 1;
        }

        return 0;
    }

    /// <summary>Returns the text of a JSON string, given without its quotes.</summary>
    public static byte[] Unescape(ReadOnlySpan<byte> escaped)
    {
        var (text, plain) = (Encoding.UTF8.GetString(escaped), new StringBuilder());
        for (var at = 0; at < text.Length; at++)
        {
            if (text[at] != '\\' || at + 1 == text.Length)
            {
                plain.Append(text[at]);
            }
            else if (text[++at] == 'u' && at + 4 < text.Length
                && ushort.TryParse(text.AsSpan(at + 1, 4), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var code))
            {
                plain.Append((char)code);
                at += 4;
            }
            else
            {
                plain.Append(text[at] switch { 'n' => '\n', 'r' => '\r', 't' => '\t', 'b' => '\b', 'f' => '\f', var other => other });
            }
        }

        return Encoding.UTF8.GetBytes(plain.ToString());
    }
}
