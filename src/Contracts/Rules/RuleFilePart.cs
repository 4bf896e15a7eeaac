using Massif.Configuration;

namespace Massif.Contracts;

/// <summary>Consecutive rules of a rule file. Its parts, joined in their order, are the file.</summary>
/// <param name="Text">The lines.</param>
public sealed record RuleFilePart(string Text)
{
    /// <summary>The most bytes of a part in UTF-8. Only a single huge rule takes one beyond <see cref="UsualMaxLength"/>.</summary>
    public const int MaxBytes = 1024 * 1024;

    /// <summary>What a part other than the first needs before it to be a rule file.</summary>
    public const string Head = "rules:\n";

    private const string ItemMark = "- ";

    // Short parts compress badly, and long ones make an edit expensive.
    private const int MinLength = 16 * 1024, UsualMaxLength = 256 * 1024, UsualRules = 127; // A prime uses all bits of the hash.

    // The dash, the key and the longest ID.
    private const int HashedLength = 70;

    /// <summary>Gets the SHA-256 of the text in hex, by which decisions name the part.</summary>
    public string Hash { get; } = RulesDecision.HashOf(Text);

    /// <summary>Cuts a file before some of its rules. The ID of a rule decides, so an edit leaves the other parts as they are.</summary>
    /// <remarks>It reads lines, not YAML. The cores verify that each cut is between two rules.</remarks>
    public static IReadOnlyList<RuleFilePart> Split(string file)
    {
        if (!file.EndsWith('\n')) file += "\n";
        if (FindItemStart(file) is not { } itemStart) return [new(file)];
        var parts = new List<RuleFilePart>();
        var start = 0;
        var isFirstRule = true;
        for (int at = 0, end; at < file.Length; at = end)
        {
            end = file.IndexOf('\n', at) + 1;
            var line = file.AsSpan(at..end);
            if (!line.StartsWith(itemStart, StringComparison.Ordinal)) continue;
            var length = at - start;
            if (!isFirstRule && (length >= UsualMaxLength || (length >= MinLength && IsBoundary(line))))
            {
                parts.Add(new(file[start..at]));
                start = at;
            }

            isFirstRule = false;
        }

        parts.Add(new(file[start..]));
        return parts;
    }

    /// <summary>Returns the spaces and the dash with which the first list item of a text begins; null if it has none.</summary>
    public static string? FindItemStart(string text)
    {
        foreach (var line in text.AsSpan().EnumerateLines())
        {
            var content = line.TrimStart(' ');
            if (content.StartsWith(ItemMark, StringComparison.Ordinal)) return new string(' ', line.Length - content.Length) + ItemMark;
        }

        return null;
    }

    /// <summary>Reads what <see cref="Compress"/> returns; null if it is invalid, with the reason.</summary>
    public static RuleFilePart? Decompress(string packed, out string error)
    {
        error = "is not a compressed part";
        return PackedText.IsPacked(packed) && PackedText.Unpack(packed, out error, MaxBytes) is { } text ? new(text) : null;
    }

    /// <summary>Returns the line in which the part is uploaded and stored.</summary>
    public string Compress() => PackedText.Compress(Text);

    // FNV-1a, because the hash code of a string differs between processes.
    private static bool IsBoundary(ReadOnlySpan<char> line)
    {
        var content = line.Trim();
        var hash = 2_166_136_261;
        foreach (var character in content[..Math.Min(content.Length, HashedLength)]) hash = unchecked((hash ^ character) * 16_777_619);
        return hash % UsualRules == 0;
    }
}
