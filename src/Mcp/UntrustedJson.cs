using System.Globalization;
using System.Text;
using System.Text.Json;

namespace Massif.Mcp;

/// <summary>A value as one line of JSON of a limited size, without a character that can begin a marker or hide text.</summary>
internal sealed class UntrustedJson
{
    /// <summary>Ends a text that was cut.</summary>
    public const string CutMark = "…[cut]";

    private readonly StringBuilder _text = new();
    private readonly int _bytesMax, _textBytesMax;

    /// <summary>Writes a value.</summary>
    /// <param name="value">The value.</param>
    /// <param name="bytesMax">The size at which further members and items are left out. One name and one text can exceed it.</param>
    /// <param name="textBytesMax">The size at which a name or a text is cut.</param>
    public UntrustedJson(JsonElement value, int bytesMax, int textBytesMax)
    {
        (_bytesMax, _textBytesMax) = (bytesMax, textBytesMax);
        Write(value);
    }

    /// <summary>Gets its size in UTF-8.</summary>
    public int Bytes { get; private set; }

    public bool IsCut { get; private set; }

    public override string ToString() => _text.ToString();

    private static string Escape(Rune rune) => rune.Value switch
    {
        '"' or '\\' => $"\\{rune}",
        '\n' => "\\n",
        _ when rune.Value == '<' || IsInvisible(rune) =>
            string.Concat(rune.ToString().Select(unit => FormattableString.Invariant($"\\u{(int)unit:x4}"))),
        _ => rune.ToString(),
    };

    // A model reads tag characters and the like, which the person who checks its work does not see.
    private static bool IsInvisible(Rune rune) => Rune.GetUnicodeCategory(rune) is UnicodeCategory.Control or UnicodeCategory.Format
        or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator or UnicodeCategory.PrivateUse
        or UnicodeCategory.OtherNotAssigned;

    private void Write(JsonElement value)
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Object:
                WriteAll("{", value.EnumerateObject(), WriteMember, "}");
                break;
            case JsonValueKind.Array:
                WriteAll("[", value.EnumerateArray(), Write, "]");
                break;
            case JsonValueKind.String:
                WriteText(value.GetString()!);
                break;
            default:
                var literal = value.GetRawText();
                if (literal.Length > _textBytesMax) WriteText(literal);
                else Append(literal);
                break;
        }
    }

    private void WriteMember(JsonProperty member)
    {
        WriteText(member.Name);
        Append(":");
        Write(member.Value);
    }

    private void WriteAll<T>(string open, IEnumerable<T> items, Action<T> write, string close)
    {
        Append(open);
        foreach (var (index, item) in items.Index())
        {
            if (Bytes >= _bytesMax)
            {
                IsCut = true;
                break;
            }

            if (index > 0) Append(",");
            write(item);
        }

        Append(close);
    }

    private void WriteText(string text)
    {
        Append("\"");
        var end = Bytes + _textBytesMax;
        foreach (var rune in text.EnumerateRunes())
        {
            if (Bytes >= end)
            {
                IsCut = true;
                Append(CutMark);
                break;
            }

            Append(Escape(rune));
        }

        Append("\"");
    }

    private void Append(string part)
    {
        _text.Append(part);
        Bytes += Encoding.UTF8.GetByteCount(part);
    }
}
