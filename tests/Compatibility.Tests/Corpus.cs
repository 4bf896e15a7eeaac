namespace Massif.Compatibility.Tests;

/// <summary>The recordings in <c>Releases/</c>, one directory for each release.</summary>
internal static class Corpus
{
    private static readonly string Root = Path.Combine(AppContext.BaseDirectory, "Releases");

    public static IEnumerable<string> Releases =>
        Directory.GetDirectories(Root).Select(path => Path.GetFileName(path)).OrderBy(Version.Parse);

    /// <summary>Returns the releases that have a file or folder.</summary>
    public static IEnumerable<string> ReleasesWith(string name) => Releases.Where(release => Path.Exists(PathOf(release, name)));

    /// <summary>Returns the matching files in one folder of every release, relative to <c>Releases/</c>.</summary>
    public static IEnumerable<string> Files(string folder, string pattern) =>
        Releases.SelectMany(release => Directory.GetFiles(PathOf(release, folder), pattern).Order())
            .Select(path => Path.GetRelativePath(Root, path));

    public static string[] Lines(string release, string file)
    {
        var lines = File.ReadAllLines(PathOf(release, file));
        Assert.NotEmpty(lines);
        return lines;
    }

    public static string PathOf(params string[] parts) => Path.Combine([Root, .. parts]);
}
