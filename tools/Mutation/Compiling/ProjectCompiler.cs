using Massif.Mutation.Inputs;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Massif.Mutation.Compiling;

/// <summary>Compiles a project with the arguments of its last build, and with other texts for some of its files.</summary>
/// <remarks>Syntax trees, references and the output of source generators are kept from one compilation to the next.</remarks>
internal sealed class ProjectCompiler
{
    private readonly Project _project;
    private readonly CSharpCommandLineArguments _arguments;
    private readonly CSharpParseOptions _parsing;
    private readonly CSharpCompilation _unpatched;
    private GeneratorDriver _generators;

    /// <exception cref="InvalidDataException">The project is not built.</exception>
    public ProjectCompiler(Project project)
    {
        if (!File.Exists(project.CompilerArgumentsPath)) throw new InvalidDataException($"{project.Folder} is not built");

        _project = project;
        _arguments = CSharpCommandLineParser.Default.Parse(File.ReadLines(project.CompilerArgumentsPath), project.FullPath, null);

        // Nullable analysis and documentation only produce warnings, which a deliberate defect may well cause.
        _parsing = _arguments.ParseOptions
            .WithDocumentationMode(DocumentationMode.None)
            .WithFeatures([.. _arguments.ParseOptions.Features, new("run-nullable-analysis", "never")]);
        var options = _arguments.CompilationOptions
            .WithGeneralDiagnosticOption(ReportDiagnostic.Suppress)
            .WithSpecificDiagnosticOptions([])
            .WithWarningLevel(0)
            .WithConcurrentBuild(false); // The other processors belong to the workers.
        _unpatched = CSharpCompilation.Create(
            _arguments.CompilationName,
            _arguments.SourceFiles.Select(file => CSharpSyntaxTree.ParseText(File.ReadAllText(file.Path), _parsing, file.Path)),
            _arguments.MetadataReferences.Select(file => MetadataReference.CreateFromFile(FullPath(file.Reference))),
            options);

        var generators = _arguments.AnalyzerReferences
            .Select(analyzer => new AnalyzerFileReference(FullPath(analyzer.FilePath), GeneratorLoader.Instance))
            .SelectMany(analyzer => analyzer.GetGenerators(LanguageNames.CSharp));
        _generators = CSharpGeneratorDriver.Create(generators, parseOptions: _parsing);
    }

    /// <summary>Gets the name of the assembly's file.</summary>
    public string FileName => _arguments.OutputFileName!;

    /// <summary>Returns the unpatched syntax of a file, given by its path from the root.</summary>
    /// <exception cref="InvalidDataException">The file is no source of the project.</exception>
    public SyntaxTree Original(string file) =>
        FindTree(file) ?? throw new InvalidDataException($"{file} was no source of {_project.Folder} when that was built");

    public SyntaxTree Parse(string file, string text) =>
        CSharpSyntaxTree.ParseText(text, _parsing, Path.Combine(_project.Root, file));

    /// <summary>Writes the assembly to a path, and returns the compiler's errors.</summary>
    /// <param name="sources">Texts by their path from the root. Each replaces a file of the project, or is added.</param>
    /// <param name="path">The file to write.</param>
    public List<Diagnostic> Compile(Dictionary<string, string> sources, string path)
    {
        var patched = _unpatched;
        foreach (var (file, text) in sources)
        {
            var tree = Parse(file, text);
            patched = FindTree(file) is { } original ? patched.ReplaceSyntaxTree(original, tree) : patched.AddSyntaxTrees(tree);
        }

        _generators = _generators.RunGeneratorsAndUpdateCompilation(patched, out var complete, out _);
        using var image = File.Create(path);
        var result = complete.Emit(image, manifestResources: _arguments.ManifestResources);
        return [.. result.Diagnostics.Where(diagnostic => diagnostic.Severity == DiagnosticSeverity.Error)];
    }

    private SyntaxTree? FindTree(string file)
    {
        var path = Path.Combine(_project.Root, file);
        return _unpatched.SyntaxTrees.FirstOrDefault(tree => tree.FilePath == path);
    }

    private string FullPath(string path) => Path.GetFullPath(path, _project.FullPath);
}
