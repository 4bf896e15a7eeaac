using System.Xml.Linq;

namespace Massif.Mutation.Inputs;

/// <summary>A project of the repository, and what its release build leaves behind.</summary>
/// <param name="Root">The root of the repository.</param>
/// <param name="Folder">The project's path from the root, such as <c>src/Reb</c>.</param>
internal sealed record Project(string Root, string Folder)
{
    public string FullPath => Path.Combine(Root, Folder);

    public string OutputDirectory => Path.Combine(FullPath, "bin/Release/net11.0");

    public string AssemblyPath => Path.Combine(OutputDirectory, $"Massif.{Path.GetFileName(Folder)}.dll");

    /// <summary>Gets the file in which Directory.Build.targets records the compiler's arguments, one per line.</summary>
    public string CompilerArgumentsPath => Path.Combine(FullPath, "obj/Release/net11.0/compiler-arguments.txt");

    /// <summary>Returns the project whose folder has a path from the root, or null. The path need not exist.</summary>
    public static Project? Containing(string root, string path)
    {
        for (var folder = Path.GetDirectoryName(path); folder is { Length: > 0 }; folder = Path.GetDirectoryName(folder))
        {
            var project = new Project(root, folder);
            if (project.FindProjectFile() is not null) return project;
        }

        return null;
    }

    /// <summary>Returns this project and all that it references, directly or through others.</summary>
    public HashSet<Project> WithReferences()
    {
        HashSet<Project> reached = [this];
        var open = new Queue<Project>(reached);
        while (open.TryDequeue(out var next))
        {
            foreach (var reference in next.ReadReferences())
            {
                if (reached.Add(reference)) open.Enqueue(reference);
            }
        }

        return reached;
    }

    private IEnumerable<Project> ReadReferences() =>
        from reference in XDocument.Load(FindProjectFile()!).Descendants("ProjectReference")
        from path in (reference.Attribute("Include")?.Value ?? "").Split(';', StringSplitOptions.RemoveEmptyEntries)
        let folder = Path.GetDirectoryName(Path.GetFullPath(path.Replace('\\', '/'), FullPath))!
        select new Project(Root, Path.GetRelativePath(Root, folder));

    private string? FindProjectFile() =>
        Directory.Exists(FullPath) ? Directory.EnumerateFiles(FullPath, "*.csproj").FirstOrDefault() : null;
}
