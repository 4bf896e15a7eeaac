using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.Loader;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Massif.Simulation.Tests.Mutants;

/// <summary>Compiles the sources of one project with a patch in memory, and runs the simulated domain on the result.</summary>
/// <remarks>
/// Only the patched project is compiled anew. The assemblies that stand on it are loaded a second time, into a context of their own, so
/// that no type of the mutant is mixed with one of the real assembly. What lies below is shared.
/// </remarks>
internal static class MutantCompiler
{
    /// <summary>What the build adds to every file by itself.</summary>
    private const string Added = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Net.Http;
        global using System.Threading;
        global using System.Threading.Tasks;
        [assembly: System.Runtime.CompilerServices.InternalsVisibleTo("Massif.Simulation")]
        [assembly: System.Runtime.CompilerServices.InternalsVisibleTo("Massif.Mis.Core")]
        [assembly: System.Runtime.CompilerServices.InternalsVisibleTo("Massif.Broker.Tests")]
        [assembly: System.Runtime.CompilerServices.InternalsVisibleTo("Massif.Archive.Tests")]
        """;

    private const string UsingsOfTests = "global using Massif.Tests.Support;\nglobal using Xunit;\n";

    // Nullable analysis only produces warnings, which nobody reads here.
    private static readonly CSharpParseOptions Parsing =
        new CSharpParseOptions(LanguageVersion.Latest, DocumentationMode.None).WithFeatures([new("run-nullable-analysis", "never")]);

    private static readonly CSharpCompilationOptions Options = new(
        OutputKind.DynamicallyLinkedLibrary,
        optimizationLevel: OptimizationLevel.Release,
        allowUnsafe: true,
        nullableContextOptions: NullableContextOptions.Enable);

    private static readonly ConcurrentDictionary<string, Lazy<CSharpCompilation>> Unpatched = new();
    private static readonly ConcurrentDictionary<string, byte[]> TestImages = new();

    private static readonly IReadOnlyDictionary<string, string> Platform =
        ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator)
            .DistinctBy(Path.GetFileNameWithoutExtension)
            .ToDictionary(path => Path.GetFileNameWithoutExtension(path)!, StringComparer.Ordinal);

    /// <summary>Gets the root of the repository: where the solution lies.</summary>
    public static string Root { get; } = FindRoot();

    /// <summary>Returns what runs one seed on a project without a patch, compiled like the mutants.</summary>
    public static Func<string, int, ulong, string?> CompileControl(string project) => Load(project, Emit(Of(project), "control"));

    /// <summary>Returns what runs one seed on the patched sources: the name of the broken property, or null.</summary>
    public static Func<string, int, ulong, string?> Compile(Mutant mutant) =>
        Load(mutant.Project, Emit(Patched(mutant, Of(mutant.Project)), mutant.Name));

    /// <summary>Returns the compilation of a project, parsed once for all mutants.</summary>
    /// <param name="project">Folder of the project, such as <c>src/Reb</c>.</param>
    /// <param name="more">Sources that are compiled into the same assembly.</param>
    public static CSharpCompilation Of(string project, params string[] more) => Unpatched.GetOrAdd(
        project + string.Concat(more),
        _ => new(() =>
        {
            var trees = SourcesBelow(project).Concat(more.SelectMany(SourcesBelow)).Select(path => Parse(path, Read(path)))
                .Append(CSharpSyntaxTree.ParseText((more.Length > 0 ? UsingsOfTests : "") + Added, Parsing));
            var standOnIt = StandOn(AssemblyOf(project));
            var references = Platform.Where(assembly => !standOnIt.Contains(assembly.Key))
                .Select(assembly => MetadataReference.CreateFromFile(assembly.Value));
            return Generate(CSharpCompilation.Create(AssemblyOf(project) + (more.Length > 0 ? ".Tests" : ""), trees, references, Options));
        })).Value;

    /// <summary>Compiles a folder of tests into an assembly of its own, which runs against the given sources of their project.</summary>
    public static Assembly LoadTests(CSharpCompilation project, string name, string folder)
    {
        var image = TestImages.GetOrAdd(folder, _ =>
        {
            var trees = SourcesBelow(folder).Concat(SourcesBelow("tests/Support")).Select(path => Parse(path, Read(path)))
                .Append(CSharpSyntaxTree.ParseText(UsingsOfTests + Added, Parsing));
            var references = Platform.Values.Select(path => MetadataReference.CreateFromFile(path));
            return Emit(Generate(CSharpCompilation.Create($"{project.AssemblyName}.Tests", trees, references, Options)), folder);
        });
        return new Context(project.AssemblyName!, Emit(project, name)).LoadFromStream(new MemoryStream(image));
    }

    /// <summary>Applies a mistake. A patch that does not fit any more is a fault of the list, never a survivor.</summary>
    public static CSharpCompilation Patched(Mutant mutant, CSharpCompilation compilation)
    {
        foreach (var file in mutant.Patches.GroupBy(patch => patch.File))
        {
            var source = file.Aggregate(Read(file.Key), (text, patch) => Replace(mutant, patch, text));
            var tree = compilation.SyntaxTrees.SingleOrDefault(tree => tree.FilePath == file.Key);
            Assert.True(tree is not null, $"{file.Key} of '{mutant.Name}' is not among the sources.");
            compilation = compilation.ReplaceSyntaxTree(tree, Parse(file.Key, source));
        }

        return compilation;
    }

    /// <summary>Returns the assembly of a compilation, which must succeed.</summary>
    public static byte[] Emit(CSharpCompilation compilation, string name)
    {
        using var image = new MemoryStream();
        var result = compilation.Emit(image);
        var errors = result.Diagnostics.Where(d => d.Severity == DiagnosticSeverity.Error).Take(5);
        Assert.True(result.Success, $"'{name}' does not compile: {string.Join("; ", errors)}");
        return image.ToArray();
    }

    public static string Read(string path) => File.ReadAllText(Path.Combine(Root, path));

    public static string Replace(Mutant mutant, Patch patch, string source)
    {
        var at = source.IndexOf(patch.Find, StringComparison.Ordinal);
        Assert.True(at >= 0, $"Mutant '{mutant.Name}': the text is no longer in {patch.File}.");
        var again = source.IndexOf(patch.Find, at + 1, StringComparison.Ordinal);
        Assert.True(again < 0, $"Mutant '{mutant.Name}': the text occurs twice in {patch.File}.");
        return string.Concat(source.AsSpan(0, at), patch.Replace, source.AsSpan(at + patch.Find.Length));
    }

    private static Func<string, int, ulong, string?> Load(string project, byte[] image)
    {
        var context = new Context(AssemblyOf(project), image);
        var world = context.LoadFromAssemblyName(new("Massif.Simulation")).GetType("Massif.Simulation.DomainWorld")!;
        var run = world.GetMethod("BrokenProperty")!.CreateDelegate<Func<string, int, ulong, string?>>();
        return (scenario, replicas, seed) =>
        {
            var broken = run(scenario, replicas, seed);
            GC.KeepAlive(context); // A context that is collected loads nothing more, even while its code runs.
            return broken;
        };
    }

    private static string AssemblyOf(string project) => "Massif." + Path.GetFileName(project);

    /// <summary>Returns an assembly of ours with all that refer to it, directly or not.</summary>
    private static HashSet<string> StandOn(string assembly)
    {
        var ours = Platform.Keys.Where(name => name.StartsWith("Massif.", StringComparison.Ordinal))
            .ToDictionary(name => name, name => Assembly.Load(name).GetReferencedAssemblies().Select(other => other.Name).ToArray());
        var found = new HashSet<string> { assembly };
        while (ours.Any(one => one.Value.Any(reference => found.Contains(reference!)) && found.Add(one.Key)))
        {
            // Until nothing is added.
        }

        return found;
    }

    /// <summary>Returns the sources in a directory, or the one file, in a fixed order, as paths from the root of the repository.</summary>
    private static IEnumerable<string> SourcesBelow(string path)
    {
        var full = Path.Combine(Root, path);
        if (File.Exists(full)) return [path];
        return Directory.EnumerateFiles(full, "*.cs", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(Root, file).Replace(Path.DirectorySeparatorChar, '/'))
            .Where(file => !file.Contains("/obj/", StringComparison.Ordinal) && !file.Contains("/bin/", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal);
    }

    private static SyntaxTree Parse(string file, string source) => CSharpSyntaxTree.ParseText(source, Parsing, file);

    /// <summary>Adds what source generators make: regular expressions, JSON, messages of the log. The build lists where they are.</summary>
    private static CSharpCompilation Generate(CSharpCompilation compilation)
    {
        var generators = File.ReadLines(Path.Combine(AppContext.BaseDirectory, "generators.txt"))
            .SelectMany(path => new AnalyzerFileReference(path, new Loader()).GetGenerators(LanguageNames.CSharp));
        CSharpGeneratorDriver.Create(generators, parseOptions: Parsing).RunGeneratorsAndUpdateCompilation(compilation, out var all, out _);
        return (CSharpCompilation)all;
    }

    private static string FindRoot()
    {
        for (var directory = new DirectoryInfo(AppContext.BaseDirectory); directory is not null; directory = directory.Parent)
            if (File.Exists(Path.Combine(directory.FullName, "Massif.sln"))) return directory.FullName;
        throw new DirectoryNotFoundException("The tests do not run inside the repository.");
    }

    private sealed class Loader : IAnalyzerAssemblyLoader
    {
        public void AddDependencyLocation(string fullPath)
        {
        }

        public Assembly LoadFromPath(string fullPath) => Assembly.LoadFrom(fullPath);
    }

    // Never unloaded: the background collection of .NET 10.0.12 crashed while assemblies of mutants were being unloaded.
    private sealed class Context(string patched, byte[] image) : AssemblyLoadContext(null)
    {
        private readonly HashSet<string> _own = StandOn(patched);

        protected override Assembly? Load(AssemblyName assemblyName)
        {
            if (!_own.Contains(assemblyName.Name!)) return null;
            return LoadFromStream(new MemoryStream(assemblyName.Name == patched ? image : File.ReadAllBytes(Platform[assemblyName.Name!])));
        }
    }
}
