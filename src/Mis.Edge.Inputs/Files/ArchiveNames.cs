using System.Text.RegularExpressions;

namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>The names of compressed files.</summary>
internal static class ArchiveNames
{
    private const int CounterDigitsMax = 4; // A longer number is a date.
    private const long MinuteNanoseconds = 60_000_000_000;

    private static readonly string[] Extensions = [".gz", ".bz2", ".xz", ".zst"];
    private static readonly Regex Rotation = new(@"[._-]([0-9][0-9._T-]*)(\.[A-Za-z]+)?\z", RegexOptions.NonBacktracking);

    /// <summary>Returns whether a path or pattern ends with the extension of a compressed file.</summary>
    public static bool HasExtension(string path) => Extensions.Contains(Path.GetExtension(path), StringComparer.Ordinal);

    /// <summary>Returns a path without the extension of a compressed file.</summary>
    public static string PlainOf(string path) => HasExtension(path) ? path[..path.LastIndexOf('.')] : path;

    /// <summary>Returns the log of which a file can be a rotated copy: <c>app.log</c> for <c>app.log.2.gz</c> and for itself.</summary>
    public static string LogOf(string path) => Rotation.Replace(PlainOf(path), "$2");

    /// <summary>Returns how the paths of a log and all its copies begin: <c>app</c> for <c>app.log.2.gz</c>.</summary>
    public static string StemOf(string path) => Path.ChangeExtension(LogOf(path), null);

    /// <summary>Returns the files of each log that has compressed ones, oldest first.</summary>
    public static IEnumerable<FollowedFile[]> Histories(IReadOnlyList<FollowedFile> files)
    {
        var logs = files.Where(file => HasExtension(file.Path)).Select(file => LogOf(file.Path)).ToHashSet();
        foreach (var log in files.GroupBy(file => logs.Contains(file.Path) ? file.Path : LogOf(file.Path)))
        {
            if (!logs.Contains(log.Key)) continue;
            // Files that were copied together have lost their times.
            var hasTimes = log.Max(file => file.Modified) - log.Min(file => file.Modified) > MinuteNanoseconds;
            yield return
            [
                .. log.OrderBy(file => file.Path == log.Key).ThenBy(file => hasTimes ? file.Modified : 0)
                    .ThenByDescending(file => CounterOf(file.Path)).ThenBy(file => file.Path, StringComparer.Ordinal),
            ];
        }
    }

    private static int CounterOf(string path) =>
        Rotation.Match(PlainOf(path)).Groups[1].Value is { Length: <= CounterDigitsMax } text && int.TryParse(text, out var count)
            ? count
            : 0;
}
