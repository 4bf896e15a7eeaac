using Massif.Configuration;
using Massif.RuleLanguages;

namespace Massif.Cli;

/// <summary>The files of a directory of rules.</summary>
/// <param name="Files">Those that could be read, in the order of their names, which are relative to the directory.</param>
/// <param name="Broken">The others, each with its reason.</param>
internal sealed record RuleFiles(IReadOnlyList<RuleText> Files, IReadOnlyList<TranslatedRule> Broken)
{
    /// <summary>The size of the largest file that is read.</summary>
    public const long FileBytesMax = 4 * 1024 * 1024;

    /// <summary>Gets the name of their source; empty if they have none.</summary>
    public string Origin { get; init; } = "";

    /// <summary>Reads a directory with all below it, or a single file.</summary>
    /// <param name="path">The directory or file.</param>
    /// <param name="isRule">Returns whether a file with this name belongs to the rules.</param>
    /// <param name="errors">Gets the reason if the directory cannot be read.</param>
    public static RuleFiles Read(string path, Func<string, bool> isRule, ConfigErrors errors)
    {
        var (files, broken) = (new List<RuleText>(), new List<TranslatedRule>());
        try
        {
            if (File.Exists(path)) Add(path, Path.GetFileName(path));
            else
            {
                foreach (var file in Directory.EnumerateFiles(path, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal))
                    if (Path.GetRelativePath(path, file) is var name && isRule(name)) Add(file, name);
            }
        }
        catch (Exception wrong) when (wrong is IOException or UnauthorizedAccessException)
        {
            errors.Add(path, 0, "", $"cannot be read: {wrong.Message}");
        }

        if (files.Count + broken.Count == 0 && errors.None) errors.Add(path, 0, "", "has no files with rules");
        return new(files, broken);

        void Add(string file, string name)
        {
            if (Error(file, out var text) is { } reason)
                broken.Add(new(name, Path.GetFileName(name), "", RuleState.NotUnderstood, reason, null));
            else
                files.Add(new(name, text));
        }
    }

    private static string? Error(string file, out string text)
    {
        text = "";
        try
        {
            if (new FileInfo(file).Length > FileBytesMax) return $"the file is too large: at most {FileBytesMax / 1024 / 1024} MiB";
            text = TextEncodings.ReadFile(file);
            return null;
        }
        catch (Exception wrong) when (wrong is IOException or UnauthorizedAccessException)
        {
            return $"the file cannot be read: {wrong.Message}";
        }
    }
}
