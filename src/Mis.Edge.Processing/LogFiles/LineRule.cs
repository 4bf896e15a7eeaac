using System.Text;
using Massif.Configuration;
using Massif.Query;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>Decides which lines belong to one message.</summary>
/// <param name="Starts">
/// Matches at the start of the first line of each message. Null if the first line is the one that is not indented.
/// </param>
internal sealed record LineRule(Pattern? Starts)
{
    /// <summary>Only this many bytes of a line are compared, so that a long line costs no more than others.</summary>
    public const int BytesMax = 512;

    /// <summary>Gets the rule for indented lines, and for the other lines of a container's stack traces.</summary>
    public static LineRule StackTraces { get; } = new(Starts: null) { JoinsTraces = true };

    private bool JoinsTraces { get; init; }

    /// <summary>Creates a rule from the pattern at the start of a first line; null if that is no supported regular expression.</summary>
    public static LineRule? Of(string pattern) => Pattern.Compile($@"\A(?:{pattern})", out _) is { } starts ? new(starts) : null;

    /// <summary>Reads the <c>multiline</c> setting of an input; null if it has none.</summary>
    public static LineRule? Read(YamlMap entry)
    {
        if (entry.Map("multiline", required: false) is not { } lines) return null;
        var starts = lines.Value("starts", Of, "a regular expression for the start of a multiline message", required: false);
        var indent = lines.Value("continued_by", text => text == "indent" ? new LineRule(Starts: null) : null, "indent", required: false);
        if (lines.Has("starts") == lines.Has("continued_by")) lines.Error(lines, "requires exactly one of starts and continued_by");
        lines.End();
        return starts ?? indent;
    }

    /// <summary>Returns whether a line of a file ends the plain message before it; null if not enough of the line is there.</summary>
    /// <param name="bytes">The line, and what follows.</param>
    /// <param name="end">What is known about the end of the bytes.</param>
    public bool? Begins(ReadOnlySpan<byte> bytes, FileEnd end)
    {
        if (bytes.StartsWith((byte)0) || bytes.StartsWith(Encoding.UTF8.Preamble)) return true;
        var line = bytes[..Math.Min(bytes.Length, BytesMax)];
        var length = line.IndexOf((byte)'\n');
        if (length >= 0) line = line[..length];
        else if (line.Length < BytesMax && end != FileEnd.Final) return null;
        return ContainerLine.CanStart(line) || IsFirst(line);
    }

    /// <summary>Returns whether a line, without its line break, is the first of a message.</summary>
    public bool IsFirst(ReadOnlySpan<byte> line)
    {
        if (Starts is null) return !line.IsEmpty && line[0] is not ((byte)' ' or (byte)'\t' or (byte)'\r');
        return Starts.IsMatch(line[..Math.Min(line.Length, BytesMax)]);
    }

    /// <summary>Returns whether a line continues a stack trace. The message so far ends with the line break.</summary>
    public bool ContinuesTrace(ReadOnlySpan<byte> message, ReadOnlySpan<byte> line, ReadOnlySpan<byte> lineBreak) =>
        JoinsTraces && new TraceSoFar(message, lineBreak).IsContinuedBy(line.EndsWith(lineBreak) ? line[..^lineBreak.Length] : line);
}
