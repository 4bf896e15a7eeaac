using Massif.Configuration;

namespace Massif.RuleLanguages;

/// <summary>Replaces some rules of a rule file. All other lines stay as they are, with their comments.</summary>
public static class RuleFileEdit
{
    private const int Indent = 2;

    /// <summary>Returns the file without some of its rules, and with others at its end; null after a mistake.</summary>
    /// <param name="text">The file.</param>
    /// <param name="isReplaced">Returns whether the rule with this id goes. The comment right above it goes too.</param>
    /// <param name="added">The new rules as <see cref="ItemsOf"/> returns them; empty for none.</param>
    /// <param name="errors">Gets the mistakes.</param>
    public static string? Replace(string text, Func<string, bool> isReplaced, string added, ConfigErrors errors)
    {
        if (ReadItems("rules", text, errors) is not { } file) return null;
        if (file.Items.Count == 0) return $"rules:\n{added}";
        var lines = file.Lines.GetRange(0, file.Items[0].Start);
        foreach (var item in file.Items.Where(item => !isReplaced(item.Id))) lines.AddRange(file.Lines[item.Start..item.End]);
        var indent = file.Items.All(item => isReplaced(item.Id)) ? Indent : file.Indent;
        return $"{string.Join('\n', lines).TrimEnd('\n')}\n{Moved(added, indent - Indent)}";
    }

    /// <summary>Returns a valid file without some keys of its rules. It removes only a key that has one line to itself.</summary>
    public static string WithoutKeys(string text, params string[] keys)
    {
        var lines = text.Split('\n');
        var found = from rule in YamlDocument.Parse("rules", text, new())?.Maps("rules", 0, int.MaxValue) ?? []
                    from key in keys
                    where rule.Has(key) && IsAlone(rule.LineOf(key) - 1, key)
                    select rule.LineOf(key) - 1;
        var removed = found.ToHashSet();
        return string.Join('\n', lines.Where((_, index) => !removed.Contains(index)));

        bool IsAlone(int index, string key) =>
            index < lines.Length && lines[index].TrimStart().StartsWith($"{key}:", StringComparison.Ordinal)
            && SpacesOf(lines.Skip(index + 1).FirstOrDefault(line => line.Trim().Length > 0) ?? "") <= SpacesOf(lines[index]);
    }

    /// <summary>
    /// Copies rules from another file. Each replaces the rule with the same ID in place, or is appended. Returns null on error.
    /// </summary>
    /// <param name="text">The file to change. Comments above its rules are kept.</param>
    /// <param name="source">The file to copy from.</param>
    /// <param name="ids">The IDs of the rules to copy.</param>
    /// <param name="errors">Receives the errors.</param>
    public static string? Copy(string text, string source, IReadOnlySet<string> ids, ConfigErrors errors)
    {
        if (ReadItems("rules", text, errors) is not { } file || ReadItems("source", source, errors) is not { } from) return null;
        var copies = from.Items.FindAll(item => ids.Contains(item.Id));
        var present = file.Items.Select(item => item.Id).ToHashSet(StringComparer.Ordinal);
        var added = copies.FindAll(copy => !present.Contains(copy.Id));
        foreach (var copy in added) file.Lines.AddRange(["", .. LinesOf(copy)]);
        foreach (var item in Enumerable.Reverse(file.Items))
        {
            if (copies.FindIndex(copy => copy.Id == item.Id) is not (>= 0 and var index)) continue;
            var (start, count) = BodyOf(file.Lines, item);
            file.Lines.RemoveRange(start, count);
            file.Lines.InsertRange(start, LinesOf(copies[index]));
        }

        return $"{string.Join('\n', file.Lines)}\n";

        string[] LinesOf(Item copy)
        {
            var (start, count) = BodyOf(from.Lines, copy);
            return Moved(string.Join('\n', from.Lines.GetRange(start, count)), file.Indent - from.Indent).Split('\n');
        }
    }

    /// <summary>Returns the rules of a file with their comments, as items of a list after two spaces; null after a mistake.</summary>
    /// <param name="file">The name of the file, for messages.</param>
    /// <param name="text">The file.</param>
    /// <param name="errors">Gets the mistakes.</param>
    /// <param name="only">The id of the only rule that is wanted; null for all.</param>
    public static string? ItemsOf(string file, string text, ConfigErrors errors, string? only = null)
    {
        if (ReadItems(file, text, errors) is not { } read) return null;
        var wanted = read.Items.Where(item => only is null || item.Id == only)
            .SelectMany(item => read.Lines.Take(item.End).Skip(item.Start).Append(""));
        return Moved(string.Join('\n', wanted), Indent - read.Indent);
    }

    /// <summary>Returns by ID the lines that <see cref="Copy"/> replaces, indented by two spaces; null on error.</summary>
    /// <param name="text">The file.</param>
    /// <param name="withComments">Whether a rule begins with the comment right above it.</param>
    public static Dictionary<string, string>? BodiesOf(string text, bool withComments = false)
    {
        if (ReadItems("rules", text, new()) is not { } file) return null;
        return file.Items.DistinctBy(item => item.Id).ToDictionary(item => item.Id, item =>
        {
            var (start, count) = BodyOf(file.Lines, item);
            return Moved(string.Join('\n', file.Lines[(withComments ? item.Start : start)..(start + count)]), Indent - file.Indent);
        });
    }

    private static (List<string> Lines, List<Item> Items, int Indent)? ReadItems(string file, string text, ConfigErrors errors)
    {
        if (YamlDocument.Parse(file, text, errors) is not { } root) return null;
        var rules = (root.Entries.GetValueOrDefault("rules") as YamlList)?.Items.OfType<YamlMap>().ToList() ?? [];
        var lines = text.ReplaceLineEndings("\n").TrimEnd('\n').Split('\n').ToList();
        if (rules.Find(rule => !lines[rule.Line - 1].TrimStart().StartsWith('-')) is { } wrong)
        {
            errors.Add(file, wrong.Line, "rules", "must be a block sequence: start each rule on a new line with '- '");
            return null;
        }

        var items = new List<Item>();
        foreach (var rule in Enumerable.Reverse(rules))
        {
            var start = rule.Line - 1;
            while (start > 0 && lines[start - 1].TrimStart().StartsWith('#')) start--;
            items.Add(new(IdOf(rule), start, items.Count > 0 ? items[^1].Start : lines.Count));
        }

        items.Reverse();
        return (lines, items, items.Count > 0 ? SpacesOf(lines[rules[0].Line - 1]) : Indent);
    }

    // The lines of a rule, without the comments and blank lines around it.
    private static (int Start, int Count) BodyOf(List<string> lines, Item item)
    {
        var start = lines.FindIndex(item.Start, IsContent);
        return (start, lines.FindLastIndex(item.End - 1, IsContent) + 1 - start);

        static bool IsContent(string line) => line.TrimStart() is [not '#', ..] && line.TrimEnd() != "..."; // That ends the document.
    }

    private static string IdOf(YamlMap rule) => (rule.Entries.GetValueOrDefault("id") as YamlScalar)?.Text ?? "";

    private static int SpacesOf(string line) => line.Length - line.TrimStart(' ').Length;

    // Moves all lines to the right, or to the left if the number is negative.
    private static string Moved(string lines, int spaces) => spaces == 0 ? lines : string.Join('\n', lines.Split('\n').Select(line =>
        line.Length == 0 ? "" : spaces > 0 ? new string(' ', spaces) + line : line[Math.Min(-spaces, SpacesOf(line))..]));

    private readonly record struct Item(string Id, int Start, int End); // The end is the line after it.
}
