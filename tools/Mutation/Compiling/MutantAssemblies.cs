using Massif.Mutation.Inputs;
using Diagnostic = Microsoft.CodeAnalysis.Diagnostic;

namespace Massif.Mutation.Compiling;

/// <summary>Compiles the mutants of one project: together behind switches, or one alone.</summary>
/// <param name="project">The project.</param>
/// <param name="trials">Its mutants.</param>
/// <param name="scratch">The directory for the assemblies.</param>
internal sealed class MutantAssemblies(Project project, IReadOnlyList<Trial> trials, string scratch)
{
    private readonly Lock _compiling = new();
    private readonly Lazy<ProjectCompiler> _compiler = new(() => new(project));
    private SwitchedAssembly? _switched;

    /// <summary>Returns the assembly with every mutant that can be switched at run time. It is compiled once.</summary>
    public SwitchedAssembly CompileTogether()
    {
        lock (_compiling) return _switched ??= CompileSwitches();
    }

    /// <summary>Returns the path of an assembly that differs from the built one by exactly the patches of a mutant.</summary>
    /// <exception cref="InvalidDataException">The patches do not compile.</exception>
    public string CompileAlone(Trial trial)
    {
        lock (_compiling)
        {
            var path = NewPath();
            var errors = _compiler.Value.Compile(trial.Sources, path);
            return errors.Count == 0 ? path : throw new InvalidDataException($"it does not compile: {errors[0]}");
        }
    }

    private SwitchedAssembly CompileSwitches()
    {
        var variants = new Dictionary<Trial, List<Variant>>();
        foreach (var trial in trials)
        {
            if (FindVariants(trial, variants.Count + 1) is [_, ..] found) variants[trial] = found;
        }

        var path = NewPath();
        while (variants.Count > 0)
        {
            var sources = variants.Values.SelectMany(all => all)
                .GroupBy(variant => variant.Original.SyntaxTree)
                .ToDictionary(
                    file => Path.GetRelativePath(project.Root, file.Key.FilePath),
                    file => Switches.Write(file.Key, file));
            sources["MutantSwitch.cs"] = Switches.Declaration;
            var errors = _compiler.Value.Compile(sources, path);
            if (errors.Count == 0) return new(path, variants.ToDictionary(one => one.Key, one => one.Value[0].Switch));

            // The mutants that are left out are compiled alone, which reports their errors.
            foreach (var trial in errors.SelectMany(error => FindSuspects(error, variants)).ToList()) variants.Remove(trial);
        }

        return new(null, []);
    }

    /// <summary>Returns the mutant in whose code an error lies, or else those of its file, or else all.</summary>
    private static List<Trial> FindSuspects(Diagnostic error, Dictionary<Trial, List<Variant>> variants)
    {
        List<Trial> With(Predicate<Variant> isSuspect) => [.. variants.Keys.Where(trial => variants[trial].Exists(isSuspect))];

        if (With(variant => Switches.IsIn(error, variant)) is [_, ..] exact) return exact;
        var file = error.Location.SourceTree?.FilePath;
        return With(variant => variant.Original.SyntaxTree.FilePath == file) is [_, ..] near ? near : [.. variants.Keys];
    }

    private List<Variant>? FindVariants(Trial trial, int number)
    {
        var compiler = _compiler.Value;
        var variants = new List<Variant>();
        foreach (var (file, text) in trial.Sources)
        {
            if (Switches.FindVariants(number, compiler.Original(file), compiler.Parse(file, text)) is not { } found) return null;
            variants.AddRange(found);
        }

        return variants;
    }

    private string NewPath()
    {
        var directory = Directory.CreateDirectory(Path.Combine(scratch, Path.GetRandomFileName()));
        return Path.Combine(directory.FullName, _compiler.Value.FileName);
    }
}

/// <summary>An assembly with several mutants.</summary>
/// <param name="Path">The file. It is null if no mutant can be switched.</param>
/// <param name="Switches">The number that turns on each mutant.</param>
internal sealed record SwitchedAssembly(string? Path, Dictionary<Trial, int> Switches);
