using System.Text;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>Recognizes UTF-16 in logs, which lose their byte order mark when they are truncated.</summary>
internal static class LogEncoding
{
    private const int SampleBytes = 1024;
    private const int CharactersMin = 3;

    /// <summary>Returns the UTF-16 encoding of a text that begins with these bytes; null if it is not UTF-16.</summary>
    /// <remarks>Without a byte order mark, most characters must be Latin-1, so that every second byte is zero.</remarks>
    public static Encoding? Utf16Of(ReadOnlySpan<byte> head)
    {
        if (head.StartsWith(Encoding.Unicode.Preamble)) return Encoding.Unicode;
        if (head.StartsWith(Encoding.BigEndianUnicode.Preamble)) return Encoding.BigEndianUnicode;
        var (little, big, all) = (0, 0, 0);
        for (var at = 0; at + 1 < Math.Min(head.Length, SampleBytes); at += 2)
        {
            if (head[at] == 0 && head[at + 1] == 0) continue;
            all++;
            if (head[at + 1] == 0) little++;
            if (head[at] == 0) big++;
        }

        if (all < CharactersMin || HasBareLineFeed(head)) return null;
        if (little * 2 > all && big * 8 < little) return Encoding.Unicode;
        return big * 2 > all && little * 8 < big ? Encoding.BigEndianUnicode : null;
    }

    // A log whose first line has many NUL bytes must not hide the lines after it. In UTF-16, bytes of LF inside a character are rare.
    private static bool HasBareLineFeed(ReadOnlySpan<byte> text)
    {
        var (bare, paired) = (0, 0);
        for (var at = 1; at + 1 < text.Length; at++)
        {
            if (text[at] != '\n') continue;
            if (text[at + 1] == 0 || (text[at - 1] == 0 && at + 2 < text.Length && text[at + 2] == 0)) paired++;
            else if (!text.Slice(at + 1, Math.Min(8, text.Length - at - 1)).Contains((byte)0)) bare++;
        }

        return bare > paired;
    }
}
