using System.Text.RegularExpressions;

namespace Massif.Get.Ossim;

/// <summary>A section of a plug-in file.</summary>
/// <param name="Name">The name in brackets.</param>
/// <param name="Line">Its line, from 1.</param>
internal sealed record PluginSection(string Name, int Line)
{
    /// <summary>Gets the options. Upper and lower case are the same.</summary>
    public Dictionary<string, string> Options { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns an option, in lower case and without quotes; empty if it is missing.</summary>
    public string Word(string option) => Options.GetValueOrDefault(option, "").Trim('"', '\'', ' ').ToLowerInvariant();
}

/// <summary>The sections of a plug-in file. The form is that of the module ConfigParser of Python 2, which OSSIM's agent uses.</summary>
internal static partial class PluginText
{
    private const int DepthMax = 10; // As in Python.
    private const int InsertedMax = 1_000_000; // Options that name each other must not fill the memory.

    /// <summary>Reads a text. If a line is neither a section nor an option, returns null and this line.</summary>
    public static List<PluginSection>? Read(string text, out int error)
    {
        var sections = new List<PluginSection>();
        var lines = text.Split('\n');
        PluginSection? section = null;
        var option = "";
        for (error = 1; error <= lines.Length; error++)
        {
            var line = lines[error - 1].TrimEnd();
            if (line.Length == 0 || line[0] is '#' or ';') continue;
            if (char.IsWhiteSpace(line[0]) && option.Length > 0)
            {
                section!.Options[option] += "\n" + line.Trim();
                continue;
            }

            line = line.Trim();
            if (line[0] == '[' && line.IndexOf(']', StringComparison.Ordinal) is > 1 and var end)
            {
                section = sections.Find(known => known.Name == line[1..end]);
                if (section is null) sections.Add(section = new(line[1..end], error));
                option = "";
                continue;
            }

            var sign = line.AsSpan().IndexOfAny('=', ':');
            if (sign <= 0 || section is null) return null;
            option = line[..sign].TrimEnd();
            section.Options[option] = ValueOf(line[(sign + 1)..]);
        }

        InsertOptions(sections);
        return sections;
    }

    /// <summary>Returns the name in a <c>%(name)s</c> for which no option was inserted; null if there is none.</summary>
    public static string? MissingOption(string value) => OptionName().Match(value) is { Success: true } one ? one.Groups[1].Value : null;

    /// <summary>Replaces <c>%(name)s</c> with this option of the same section or of <c>[DEFAULT]</c>. An unknown name stays.</summary>
    private static void InsertOptions(List<PluginSection> sections)
    {
        var defaults = sections.Find(section => section.Name == "DEFAULT")?.Options;
        var left = InsertedMax;
        foreach (var options in sections.Select(section => section.Options))
        {
            foreach (var (option, text) in options.ToList()) options[option] = Inserted(text, 0);

            string Inserted(string text, int depth) => OptionName().Replace(text, place =>
            {
                var value = options.GetValueOrDefault(place.Groups[1].Value) ?? defaults?.GetValueOrDefault(place.Groups[1].Value);
                if (value is null || depth == DepthMax || value.Length > left) return place.Value;
                left -= value.Length;
                return Inserted(value, depth + 1);
            });
        }
    }

    [GeneratedRegex(@"%\((\w+)\)s", RegexOptions.CultureInvariant)]
    private static partial Regex OptionName();

    /// <summary>Returns a value without the comment behind it and without the quotes around it.</summary>
    private static string ValueOf(string text)
    {
        for (var at = text.IndexOf(';', StringComparison.Ordinal); at >= 0; at = text.IndexOf(';', at + 1))
        {
            if (at == 0 || !char.IsWhiteSpace(text[at - 1])) continue;
            text = text[..at];
            break;
        }

        text = text.Trim();
        return text.Length > 1 && text[0] is '"' or '\'' && text[^1] == text[0] ? text[1..^1] : text;
    }
}
