using System.IO.Enumeration;
using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>Where a path is in relation to a pattern.</summary>
internal enum PathPlace
{
    Outside,

    /// <summary>On the way to what the pattern names.</summary>
    Above,

    /// <summary>Named by the pattern, or below something that is.</summary>
    Inside,
}

/// <summary>An absolute path whose names can have wildcards. These also match names that begin with a dot.</summary>
internal sealed class WatchPattern(string text)
{
    public string Text => text;

    public IReadOnlyList<string> Names { get; } = text.Split('/', StringSplitOptions.RemoveEmptyEntries);

    public static bool HasWildcard(string name) => name.AsSpan().ContainsAny('*', '?');

    public static bool Matches(string pattern, ReadOnlySpan<char> name) =>
        HasWildcard(pattern) ? FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false) : name.SequenceEqual(pattern);

    public PathPlace PlaceOf(string path)
    {
        var level = 0;
        foreach (var name in path.AsSpan().Split('/'))
        {
            if (level == Names.Count) break;
            if (!path.AsSpan(name).IsEmpty && !Matches(Names[level++], path.AsSpan(name))) return PathPlace.Outside;
        }

        return level == Names.Count ? PathPlace.Inside : PathPlace.Above;
    }

    /// <summary>Returns whether an entry is watched. A link on the way is, because it replaces all that lies behind it.</summary>
    public bool Covers(FileEntry entry) => PlaceOf(entry.Path) is var place
        && (place == PathPlace.Inside || (place == PathPlace.Above && entry.IsLink));
}

/// <summary>What an input watches.</summary>
internal sealed class WatchScope(IReadOnlyList<string> paths, IReadOnlyList<string> excluded)
{
    public static WatchScope Nothing { get; } = new([], []);

    public IReadOnlyList<WatchPattern> Patterns { get; } = [.. paths.Select(path => new WatchPattern(path))];

    public IReadOnlyList<string> Excluded => excluded;

    /// <summary>Returns a path and the directories above it, from the longest to the root.</summary>
    public static IEnumerable<string> WithParents(string path)
    {
        for (var one = path; one is not null; one = Path.GetDirectoryName(one)) yield return one;
    }

    public bool Excludes(string path) => excluded.Any(pattern => WithParents(path).Any(new FilePattern(pattern).Matches));

    public bool Covers(FileEntry entry) => Patterns.Any(pattern => pattern.Covers(entry)) && !Excludes(entry.Path);
}
