using System.IO.Enumeration;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>
/// An absolute path with wildcards: <c>*</c> and <c>?</c> stand for characters of one name, and a name <c>**</c> for any number of
/// directories. As in a shell, wildcards do not match names that begin with a dot.
/// </summary>
/// <param name="Text">The pattern.</param>
internal readonly record struct FilePattern(string Text)
{
    private const string AnyDirectories = "**";

    private static readonly EnumerationOptions OneDirectory = new() { AttributesToSkip = 0, IgnoreInaccessible = false };

    /// <summary>Returns the paths of the files that exist now.</summary>
    /// <param name="denied">Gets the directories that this user may not list, and the paths that it may not look at.</param>
    /// <remarks>It also returns files and directories that a wildcard matches and for which <see cref="IsNotUtf8"/> holds.</remarks>
    public IEnumerable<string> Find(ISet<string>? denied = null) =>
        Find("/", Text.Split('/', StringSplitOptions.RemoveEmptyEntries), denied);

    /// <summary>
    /// Returns each path that the patterns find, in their order. It counts for the pattern with the fewest paths, so that a log with a
    /// pattern of its own does not share the places of a wider one.
    /// </summary>
    /// <param name="all">The patterns, each with what it has found.</param>
    public static IEnumerable<(string Path, string Pattern)> Merge(IReadOnlyList<(string Text, List<string> Paths)> all)
    {
        var narrowest = new Dictionary<string, string>();
        foreach (var (text, paths) in all.OrderBy(one => one.Paths.Count))
            foreach (var path in paths) narrowest.TryAdd(path, text);
        return all.SelectMany(one => one.Paths).Distinct().Select(path => (path, narrowest[path]));
    }

    /// <summary>Returns whether a path matches. Here <c>*</c> also stands for several directories.</summary>
    /// <param name="path">An absolute path. If the pattern has no slash, only the name counts.</param>
    public bool Matches(string path) =>
        FileSystemName.MatchesSimpleExpression(Text, Text.Contains('/') ? path : Path.GetFileName(path), ignoreCase: false);

    /// <summary>Returns whether the pattern names a path, perhaps with a suffix of rotation.</summary>
    public bool Covers(string path) => (Text.Contains(AnyDirectories, StringComparison.Ordinal) || Text.Count('/') == path.Count('/'))
        && Text.Replace("**/", "*", StringComparison.Ordinal) is var text
        && Array.Exists(["", ".*", "-2*"], suffix => new FilePattern(text + suffix).Matches(path));

    /// <summary>Returns whether a name in a directory is not UTF-8. .NET changes such a name, so that the path leads nowhere.</summary>
    public static bool IsNotUtf8(string path) => path.Contains('\uFFFD') && !Path.Exists(path);

    /// <summary>Returns the paths of everything in a directory; nothing if there is no such directory.</summary>
    /// <param name="directory">The directory.</param>
    /// <param name="denied">Gets the directory if this user may not list it.</param>
    public static IReadOnlyList<string> Entries(string directory, ISet<string>? denied = null)
    {
        try
        {
            return [.. Directory.EnumerateFileSystemEntries(directory, "*", OneDirectory)];
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            if (gone is UnauthorizedAccessException) denied?.Add(directory);
            return [];
        }
    }

    private static IEnumerable<string> Find(string directory, ReadOnlyMemory<string> names, ISet<string>? denied)
    {
        if (names.IsEmpty) names = new(["*"]); // After a final **.
        var name = names.Span[0];
        var rest = names[1..];
        if (name == AnyDirectories)
        {
            // Links could lead back to a directory above.
            var entries = Entries(directory, denied).Where(path => Path.GetFileName(path)[0] != '.');
            var below = entries.Where(path => Directory.Exists(path) && new DirectoryInfo(path).LinkTarget is null);
            return Find(directory, rest, denied).Concat(entries.Where(IsNotUtf8))
                .Concat(below.SelectMany(path => Find(path, names, denied)));
        }

        var found = name.AsSpan().ContainsAny('*', '?')
            ? Entries(directory, denied).Where(path => IsMatch(name, Path.GetFileName(path)))
            : [Path.Combine(directory, name)];
        return rest.IsEmpty
            ? found.Where(path => IsFile(path, denied) || IsNotUtf8(path))
            : found.SelectMany(path => IsNotUtf8(path) ? [path] : Find(path, rest, denied));
    }

    private static bool IsFile(string path, ISet<string>? denied)
    {
        if (!EntryStatus.IsDenied(path)) return File.Exists(path);
        denied?.Add(path);
        return false;
    }

    private static bool IsMatch(string pattern, string name) =>
        (name[0] != '.' || pattern[0] == '.') && FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false);
}
