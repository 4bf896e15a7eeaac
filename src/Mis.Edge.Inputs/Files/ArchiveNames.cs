using System.Text.RegularExpressions;
using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>The names of compressed files.</summary>
internal static class ArchiveNames
{
    private static readonly string[] Extensions = [".gz", ".bz2", ".xz", ".zst"];
    private static readonly Regex Rotation = new(@"[._-][0-9][0-9._T-]*(\.[A-Za-z]+)?\z", RegexOptions.NonBacktracking);

    /// <summary>Returns whether a path or pattern ends with the extension of a compressed file.</summary>
    public static bool HasExtension(string path) => Extensions.Contains(Path.GetExtension(path), StringComparer.Ordinal);

    /// <summary>Returns the log of which a compressed file is a copy, if the patterns match that log; otherwise null.</summary>
    /// <remarks>Only names are compared, because the log itself can be absent for a while after a rotation.</remarks>
    public static string? LogOf(string path, IReadOnlyList<FilePattern> patterns)
    {
        var plain = HasExtension(path) ? path[..path.LastIndexOf('.')] : path;
        string[] logs = [Rotation.Replace(plain, "$1"), plain];
        return logs.FirstOrDefault(log => log != path && patterns.Any(pattern => Matches(pattern, log)))
            ?? patterns.Select(pattern => pattern.Text)
                .FirstOrDefault(log => !HasExtension(log) && log != path && RotatedName.IsOf(log, plain));
    }

    private static bool Matches(FilePattern pattern, string path) =>
        pattern.Matches(path) || new FilePattern(pattern.Text.Replace("/**/", "/", StringComparison.Ordinal)).Matches(path);
}
