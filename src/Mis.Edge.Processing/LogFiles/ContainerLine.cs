using System.Globalization;
using System.Text;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>The layout of one line of a CRI log or of Docker's json-file log.</summary>
/// <param name="TextStart">Where the container's text begins. In Docker's format it is escaped as in JSON.</param>
/// <param name="TextEnd">Where that text ends.</param>
/// <param name="IsError">Whether the stream is stderr.</param>
/// <param name="IsPartial">Whether the text continues in the next line of the same stream.</param>
/// <param name="Tag">Where the P or F of a CRI line is; -1 for Docker.</param>
internal readonly record struct ContainerLine(int TextStart, int TextEnd, bool IsError, bool IsPartial, int Tag)
{
    private const int TimeBytesMin = 20;
    private const int TimeBytesMax = 35;

    private static ReadOnlySpan<byte> DockerStart => "{\"log\":\""u8;

    /// <summary>Returns whether the bytes begin like such a line. It is cheap, because every line of every log is tested.</summary>
    public static bool CanStart(ReadOnlySpan<byte> bytes) => bytes.StartsWith(DockerStart) || StreamAt(bytes) > 0;

    /// <summary>Parses a line without its line break; null if it has another format.</summary>
    public static ContainerLine? Of(ReadOnlySpan<byte> line) => line.StartsWith(DockerStart) ? OfDocker(line) : OfCri(line);

    /// <summary>Decodes the first line of a text in Docker's format, as far as it fits into a buffer.</summary>
    public static ReadOnlySpan<byte> Unescape(ReadOnlySpan<byte> text, Span<byte> buffer)
    {
        var length = 0;
        while (length < buffer.Length && !text.IsEmpty && !text.StartsWith("\\n"u8))
        {
            if (text is [(byte)'\\', (byte)'u', _, _, _, _, ..]
                && ushort.TryParse(text[2..6], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var unit))
            {
                var character = Rune.IsValid((int)unit) ? new Rune((int)unit) : Rune.ReplacementChar;
                if (!character.TryEncodeToUtf8(buffer[length..], out var written)) break;
                length += written;
                text = text[6..];
            }
            else if (text is [(byte)'\\', var letter, ..])
            {
                buffer[length++] = "trbf"u8.IndexOf(letter) is >= 0 and var known ? "\t\r\b\f"u8[known] : letter;
                text = text[2..];
            }
            else
            {
                buffer[length++] = text[0];
                text = text[1..];
            }
        }

        return buffer[..length];
    }

    private static int StreamAt(ReadOnlySpan<byte> line)
    {
        if (line.Length <= TimeBytesMin || line[4] != '-' || line[10] != 'T') return -1;
        var at = line[..Math.Min(line.Length, TimeBytesMax + 1)].IndexOf((byte)' ') + 1;
        return at > TimeBytesMin && (line[at..].StartsWith("stdout "u8) || line[at..].StartsWith("stderr "u8)) ? at : -1;
    }

    // TIME STREAM TAGS TEXT, where the first of the colon-separated tags is P or F.
    private static ContainerLine? OfCri(ReadOnlySpan<byte> line)
    {
        if (StreamAt(line) is not (> 0 and var stream)) return null;
        var tag = stream + "stdout "u8.Length;
        if (line[tag..] is not ([(byte)'P' or (byte)'F'] or [(byte)'P' or (byte)'F', (byte)' ' or (byte)':', ..])) return null;
        var text = line[tag..].IndexOf((byte)' ') is >= 0 and var space ? tag + space + 1 : line.Length;
        return new(text, line.Length, line[stream..].StartsWith("stderr"u8), line[tag] == 'P', tag);
    }

    // {"log":"TEXT\n","stream":"stdout","time":"TIME"}, where a partial line lacks the \n.
    private static ContainerLine? OfDocker(ReadOnlySpan<byte> line)
    {
        var (at, newlineEnd) = (DockerStart.Length, -1);
        while (true)
        {
            if (line[at..].IndexOfAny((byte)'"', (byte)'\\') is not (>= 0 and var next)) return null;
            at += next;
            if (line[at] == '"') break;
            if ((at += 2) > line.Length) return null;
            if (line[at - 1] == 'n') newlineEnd = at;
        }

        var isError = line[at..].StartsWith("\",\"stream\":\"stderr\""u8);
        if (!isError && !line[at..].StartsWith("\",\"stream\":\"stdout\""u8)) return null;
        return new(DockerStart.Length, at, isError, newlineEnd != at, Tag: -1);
    }
}
