using System.Xml.Linq;

namespace Massif.Architecture.Tests;

/// <summary>The source files of the repository.</summary>
internal static class Repository
{
    public static string Root { get; } = FindRoot();

    public static IReadOnlyList<ProjectFile> Projects { get; } = [.. ProjectsIn("src", "benchmarks")];

    public static IReadOnlyList<ProjectFile> TestProjects { get; } = [.. ProjectsIn("tests")];

    /// <summary>C# sources of the product, without generated files.</summary>
    public static IEnumerable<SourceFile> Sources() => Projects.SelectMany(SourcesOf);

    /// <summary>C# sources of the tests, without generated files.</summary>
    public static IEnumerable<SourceFile> TestSources() => TestProjects.SelectMany(SourcesOf);

    /// <summary>C# sources of one project, without generated files.</summary>
    public static IEnumerable<SourceFile> SourcesOf(ProjectFile project) =>
        FilesBelow(project.Directory, "*.cs").Order(StringComparer.Ordinal).Select(file => new SourceFile(project, file));

    private static IEnumerable<ProjectFile> ProjectsIn(params string[] folders) => folders
        .SelectMany(folder => FilesBelow(Path.Combine(Root, folder), "*.csproj"))
        .Order(StringComparer.Ordinal)
        .Select(ProjectFile.Read);

    // The build's output has several times as many files as the sources, so it is not even listed.
    private static IEnumerable<string> FilesBelow(string directory, string pattern) => Directory.GetDirectories(directory)
        .Where(child => Path.GetFileName(child) is not ("bin" or "obj"))
        .SelectMany(child => FilesBelow(child, pattern))
        .Concat(Directory.GetFiles(directory, pattern));

    private static string FindRoot()
    {
        var place = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(place.FullName, "Massif.sln")))
            place = place.Parent ?? throw new DirectoryNotFoundException("No Massif.sln above the tests.");
        return place.FullName;
    }
}

internal sealed record SourceFile(ProjectFile Project, string Path)
{
    public string Name => System.IO.Path.GetRelativePath(Repository.Root, Path);
}

internal sealed record ProjectFile(
    string Name, string Directory, IReadOnlyList<string> References, IReadOnlyList<string> Packages, bool IsDeterministic)
{
    /// <summary>Gets the sources that the project file names, beyond those of its directory.</summary>
    public IReadOnlyList<string> LinkedSources { get; private init; } = [];

    public static ProjectFile Read(string path)
    {
        var xml = XDocument.Load(path);
        return new(
            Path.GetFileNameWithoutExtension(path),
            Path.GetDirectoryName(path)!,
            [.. Includes(xml, "ProjectReference").Select(reference => Path.GetFileNameWithoutExtension(reference.Replace('\\', '/')))],
            [.. Includes(xml, "PackageReference")],
            xml.Descendants("IsDeterministicCore").Any(element => element.Value == "true"))
        {
            LinkedSources = [.. Includes(xml, "Compile").SelectMany(paths => paths.Split(';'))],
        };
    }

    private static IEnumerable<string> Includes(XDocument xml, string element) =>
        xml.Descendants(element).Select(reference => reference.Attribute("Include")?.Value).OfType<string>();
}
