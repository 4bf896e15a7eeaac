using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;

namespace Massif.Mutation.Inputs;

/// <summary>A method of a built test project.</summary>
/// <param name="Project">The test project.</param>
/// <param name="Class">The name of the class, with its namespace.</param>
/// <param name="Method">The name of the method.</param>
internal sealed record TestMethod(Project Project, string Class, string Method);

/// <summary>Finds tests by name in the built assemblies, so that a test can move without its mutants.</summary>
internal sealed class TestIndex(string root)
{
    private readonly ILookup<string, TestMethod> _byMethod = Directory.GetDirectories(Path.Combine(root, "tests"), "*.Tests")
        .Where(folder => Directory.EnumerateFiles(folder, "*.csproj").Any())
        .Select(folder => new Project(root, Path.GetRelativePath(root, folder)))
        .Where(project => File.Exists(project.AssemblyPath))
        .SelectMany(ReadMethods)
        .ToLookup(test => test.Method);

    /// <param name="name"><c>Class.Method</c>, after as much of the namespace as makes it unique.</param>
    /// <exception cref="InvalidDataException">No test has the name, or several have.</exception>
    public TestMethod Find(string name)
    {
        var found = _byMethod[name.Split('.')[^1]]
            .Where(test => $".{test.Class}.{test.Method}".EndsWith($".{name}", StringComparison.Ordinal))
            .ToList();
        return found switch
        {
            [var only] => only,
            [] => throw new InvalidDataException($"no built test project has the test {name}"),
            _ => throw new InvalidDataException($"{name} is ambiguous: {string.Join(", ", found.Select(test => test.Class))}"),
        };
    }

    private static IEnumerable<TestMethod> ReadMethods(Project project)
    {
        using var image = new PEReader(File.OpenRead(project.AssemblyPath));
        var metadata = image.GetMetadataReader();
        foreach (var type in metadata.TypeDefinitions.Select(metadata.GetTypeDefinition))
        {
            var name = $"{metadata.GetString(type.Namespace)}.{metadata.GetString(type.Name)}";
            foreach (var method in type.GetMethods().Select(metadata.GetMethodDefinition))
                yield return new(project, name, metadata.GetString(method.Name));
        }
    }
}
