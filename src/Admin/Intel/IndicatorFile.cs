using System.Text;
using System.Text.RegularExpressions;
using Massif.Configuration;

namespace Massif.Admin;

/// <summary>Reads a file of indicators. The content decides its format, not the name.</summary>
internal static class IndicatorFile
{
    /// <summary>The maximum size of a file.</summary>
    public const int BytesMax = 512 * 1024 * 1024;

    /// <summary>The error for a file without indicators.</summary>
    public const string Empty = "it has no usable indicators; to clear a list, remove it";

    private const string OfNames =
        "Names, such as those of users or programs, belong in a table, which listed_in tests too: massif table set NAME FILE";

    private static readonly Regex JsonStart = new(@"\A\s*(\{|\[\s*([{""\]]|\z))");

    /// <summary>Loads a file or pipe.</summary>
    /// <exception cref="IOException">It is too large, or cannot be read.</exception>
    public static ArraySegment<byte> Load(Stream file, int bytesMax = BytesMax)
    {
        var (length, buffer) = (file.CanSeek ? file.Length : 0, new byte[64 * 1024]);
        using var content = new MemoryStream(length <= bytesMax ? (int)length : 0);
        for (var read = 0; Math.Max(length, content.Length + read) <= bytesMax;)
        {
            content.Write(buffer, 0, read);
            if ((read = file.Read(buffer)) == 0) return new(content.GetBuffer(), 0, (int)content.Length);
        }

        throw new IOException($"it is larger than {bytesMax >> 20} MiB");
    }

    /// <summary>Reads the indicators.</summary>
    /// <param name="content">The file.</param>
    /// <param name="now">The current time.</param>
    /// <param name="column">The CSV columns or JSON fields with the indicators, separated by commas; null to detect them.</param>
    /// <param name="skipsInvalid">Whether invalid entries are skipped instead of rejecting the file.</param>
    /// <param name="encoding">The encoding of a file without a byte order mark; null for UTF-8.</param>
    /// <exception cref="FormatException">The file is damaged, too large, or has no usable indicators.</exception>
    public static IndicatorImport Read(
        ArraySegment<byte> content, DateTimeOffset now, string? column = null, bool skipsInvalid = false, Encoding? encoding = null)
    {
        if (content.AsSpan() is [0x1F, 0x8B, ..] or [(byte)'P', (byte)'K', 3, 4, ..])
            throw new FormatException("it is a compressed file or a workbook; unpack it, or save it as CSV");
        if (TextEncodings.Of(content, encoding) is not UTF8Encoding and var other)
            content = Encoding.Convert(other, Encoding.UTF8, content.Array!, content.Offset, content.Count);
        if (content.AsSpan().StartsWith(Encoding.UTF8.Preamble)) content = content[Encoding.UTF8.Preamble.Length..];
        if (content.AsSpan().Contains((byte)0))
            throw new FormatException($"it has NUL bytes, so it is damaged or not UTF-8; {TextEncodings.Remedy}");
        var (import, head) = (new IndicatorImport(now), Encoding.UTF8.GetString(content[..Math.Min(content.Count, 4_096)]));
        if (head.TrimStart().StartsWith('<')) throw new FormatException("line 1: it is HTML or XML, such as an error page");
        if (JsonStart.IsMatch(head)) IndicatorJson.Read(content, column, import);
        else if ((column is null && IndicatorLines.HasLayout(Open)) || !IndicatorCsv.TryRead(Open, column, import))
            new IndicatorLines(import).Read(Open);

        if (import.Invalid > 0 && (!skipsInvalid || import.Set.Count == 0))
        {
            var advice = import.Set.Count < import.Invalid ? $"\n{OfNames}" : "";
            throw new InvalidEntriesException($"invalid entries: {import.Invalid:N0}\n{string.Join('\n', import.Errors)}{advice}");
        }

        // A failed or stale download must not empty a list.
        if (import.Set.Count == 0) throw new FormatException(string.Join('\n', import.Describe().Prepend(Empty)));
        return import;

        TextReader Open() => new StreamReader(new MemoryStream(content.Array!, content.Offset, content.Count));
    }
}

/// <summary>A file has entries that are not indicators. It can be read without them.</summary>
internal sealed class InvalidEntriesException(string message) : FormatException(message);
