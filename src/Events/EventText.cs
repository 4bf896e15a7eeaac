using System.Globalization;
using System.Text;

namespace Massif.Events;

/// <summary>Events as text. The source may be hostile, so control characters are escaped and never reach a terminal.</summary>
public static class EventText
{
    /// <summary>Returns one line: time, host, application, message.</summary>
    public static string Line(in EventView view)
    {
        var line = new StringBuilder(256);
        line.Append(Rfc3339.ToString(view.EventTime)).Append(' ');
        var isFinding = ProbeFinding.Is(view);
        line.Append(OrDash(view.Text(EventField.Host))).Append(' ');
        line.Append(isFinding ? ProbeFinding.Program : OrDash(view.Text(EventField.App)));
        if (!isFinding && view.Has(EventField.ProcId)) line.Append('[').Append(Printable(view.Text(EventField.ProcId))).Append(']');
        line.Append(": ").Append(Printable(view.Text(EventField.Message)));
        return line.ToString();
    }

    /// <summary>
    /// Decodes UTF-8, with one U+FFFD per invalid sequence (Unicode 15 section 3.9, as in browsers). Control characters are kept, so
    /// use it only for values in memory, not for output.
    /// </summary>
    public static string Decode(ReadOnlySpan<byte> text) => Encoding.UTF8.GetString(text);

    /// <summary>
    /// Decodes UTF-8 and escapes control, format and separator characters as <c>\u001b</c>. Format characters can reverse the
    /// direction of text, for example. The result is one line that shows the real contents.
    /// </summary>
    public static string Printable(ReadOnlySpan<byte> text) => Printable(Decode(text));

    /// <summary>
    /// Escapes control, format and separator characters of a text as <c>\u001b</c>; characters beyond 16 bits get two escapes.
    /// </summary>
    /// <remarks>Inside a JSON string these escapes have the same meaning as the characters, so JSON remains equivalent.</remarks>
    public static string Printable(string text)
    {
        var result = default(StringBuilder);
        var copied = 0;
        for (var at = 0; at < text.Length;)
        {
            var valid = Rune.TryGetRuneAt(text, at, out var rune); // A single surrogate is not a valid character.
            var length = valid ? rune.Utf16SequenceLength : 1;
            if (!valid || IsUnprintable(rune))
            {
                result ??= new(text.Length + 16);
                result.Append(text, copied, at - copied);
                for (var i = at; i < at + length; i++) result.Append(CultureInfo.InvariantCulture, $"\\u{(int)text[i]:x4}");
                copied = at + length;
            }

            at += length;
        }

        return result is null ? text : result.Append(text, copied, text.Length - copied).ToString();
    }

    /// <summary>Returns whether it is a control, format or separator character, which <see cref="Printable(string)"/> escapes.</summary>
    public static bool IsUnprintable(Rune rune) => Rune.GetUnicodeCategory(rune) is UnicodeCategory.Control or UnicodeCategory.Format
        or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator;

    private static string OrDash(ReadOnlySpan<byte> text) => text.IsEmpty ? "-" : Printable(text);
}
