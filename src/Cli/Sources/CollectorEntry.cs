using System.Text.RegularExpressions;
using Massif.Admin;

namespace Massif.Cli;

/// <summary>Inserts an entry into <c>edge.collectors</c> in the text of a <c>node.yaml</c>. All other lines stay as they are.</summary>
internal static class CollectorEntry
{
    private const string RestOfKeyLine = @"[ \t]*(?:#[^\r\n]*)?\r?\n";
    private const string NextIndent = @"(?=(?:[ \t]*(?:#[^\r\n]*)?\r?\n)*(?<indent> *)(?<first>\S))";

    /// <summary>Returns the new text.</summary>
    /// <param name="text">The text of the file.</param>
    /// <param name="lines">The keys of the entry with their values.</param>
    public static string Insert(string text, IReadOnlyList<string> lines)
    {
        var newline = text.Contains("\r\n", StringComparison.Ordinal) ? "\r\n" : "\n";
        if (!text.EndsWith('\n')) text += newline;
        var edge = Regex.Match(text, $"(?m)^edge:{RestOfKeyLine}{NextIndent}");
        var indent = edge.Groups["indent"].Value;
        if (indent.Length == 0 || edge.Groups["first"].Value == "{") throw NotInBlocks(lines);
        var key = new Regex($"(?m)^{Regex.Escape(indent)}collectors:(?<block>{RestOfKeyLine}(?:{NextIndent})?)?").Match(text, edge.Index);
        if (!key.Success) return text.Insert(edge.Index + edge.Length, $"{indent}collectors:{newline}{Item(indent + indent)}");
        if (!key.Groups["block"].Success || key.Groups["first"].Value == "[") throw NotInBlocks(lines);
        return text.Insert(key.Index + key.Length, Item(key.Groups["first"].Value == "-" ? key.Groups["indent"].Value : indent + indent));

        string Item(string margin) => string.Concat(lines.Select((line, i) => $"{margin}{(i == 0 ? "- " : "  ")}{line}{newline}"));
    }

    private static OperationException NotInBlocks(IReadOnlyList<string> lines) => Failure.NotDone(
        "edge.collectors is written with brackets or braces, which this command does not edit.",
        $"Nothing was changed. Add this entry yourself, with the path of your secret: {{{string.Join(", ", lines)}}}");
}
