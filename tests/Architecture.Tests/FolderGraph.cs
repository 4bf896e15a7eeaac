using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Massif.Architecture.Tests;

/// <summary>Shows which folders of a project use types of other folders, read from the syntax of the sources.</summary>
internal sealed class FolderGraph
{
    private static readonly CSharpParseOptions WithoutDocumentation = new(documentationMode: DocumentationMode.None);

    private readonly Dictionary<string, Dictionary<string, HashSet<string>>> _uses = new(StringComparer.Ordinal);

    public FolderGraph(ProjectFile project)
    {
        var files = Repository.SourcesOf(project).Select(source => Read(project, source)).ToList();
        var places = files.SelectMany(file => file.Declared.Select(type => (type, file.Folder)))
            .Distinct()
            .ToLookup(place => place.type, place => place.Folder, StringComparer.Ordinal);
        foreach (var file in files)
        {
            foreach (var type in file.Used)
            {
                // If two folders declare the same name, it is unknown which one is used.
                if (places[type].Take(2).ToArray() is not [var folder] || folder == file.Folder) continue;
                if (!_uses.TryGetValue(file.Folder, out var used)) _uses.Add(file.Folder, used = new(StringComparer.Ordinal));
                if (!used.TryGetValue(folder, out var what)) used.Add(folder, what = new(StringComparer.Ordinal));
                what.Add($"{type} in {file.Name}");
            }
        }
    }

    /// <summary>Returns each pair of folders that use each other, directly or through others, with the types used.</summary>
    public IEnumerable<string> Circles() =>
        from folder in _uses.Keys.Order(StringComparer.Ordinal)
        from next in _uses[folder]
        where Reaches(next.Key, folder)
        select $"{folder} uses {next.Key}: {string.Join(", ", next.Value.Order(StringComparer.Ordinal))}";

    private bool Reaches(string from, string to)
    {
        var reached = new HashSet<string>(StringComparer.Ordinal) { from };
        var open = new Queue<string>(reached);
        while (open.TryDequeue(out var folder))
        {
            if (folder == to) return true;
            if (!_uses.TryGetValue(folder, out var used)) continue;
            foreach (var next in used.Keys)
                if (reached.Add(next)) open.Enqueue(next);
        }

        return false;
    }

    private static FileTypes Read(ProjectFile project, SourceFile source)
    {
        var root = CSharpSyntaxTree.ParseText(File.ReadAllText(source.Path), WithoutDocumentation).GetRoot();
        var declared = root.DescendantNodes(node => node is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax)
            .Select(node => node switch
            {
                BaseTypeDeclarationSyntax type => type.Identifier.Text,
                DelegateDeclarationSyntax type => type.Identifier.Text,
                _ => null,
            });
        var used = root.DescendantNodes(node => node is not UsingDirectiveSyntax)
            .OfType<SimpleNameSyntax>()
            .Where(IsType)
            .Select(name => name.Identifier.Text);
        var folder = Path.GetRelativePath(project.Directory, Path.GetDirectoryName(source.Path)!);
        // The parts of the simulated world all drive or observe one DomainWorld, which owns them, so they count as one folder.
        if (project.Name == "Simulation" && folder.StartsWith("World/", StringComparison.Ordinal)) folder = "World";
        return new(folder, Path.GetFileName(source.Path), [.. declared.OfType<string>()], [.. used.Distinct()]);
    }

    /// <summary>
    /// Returns whether a name can be that of a type. A name after a dot can be one only if a namespace or a type is before the dot.
    /// </summary>
    private static bool IsType(SimpleNameSyntax name) => name.Parent switch
    {
        MemberAccessExpressionSyntax access => access.Expression == name,
        MemberBindingExpressionSyntax or NameColonSyntax or NameEqualsSyntax or BaseNamespaceDeclarationSyntax => false,
        AssignmentExpressionSyntax assignment => assignment.Left != name,
        InvocationExpressionSyntax => false,
        _ => true,
    };

    private sealed record FileTypes(string Folder, string Name, IReadOnlyList<string> Declared, IReadOnlyList<string> Used);
}
