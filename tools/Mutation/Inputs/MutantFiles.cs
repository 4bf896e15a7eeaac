using System.Globalization;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;
using YamlDotNet.Serialization;
using YamlDotNet.Serialization.NamingConventions;

namespace Massif.Mutation.Inputs;

/// <summary>Reads the files in tests/Mutants, and records seeds in them.</summary>
internal static class MutantFiles
{
    public const string Folder = "tests/Mutants";

    private static readonly Lock Writing = new();

    /// <exception cref="InvalidDataException">A file is malformed, or two mutants have the same name.</exception>
    public static List<Mutant> Read(string root)
    {
        var mutants = Directory.GetFiles(Path.Combine(root, Folder), "*.yaml")
            .Order(StringComparer.Ordinal)
            .SelectMany(path => ReadFile(root, Path.GetRelativePath(root, path)))
            .ToList();
        var names = new HashSet<string>();
        foreach (var mutant in mutants)
        {
            var error = names.Add(mutant.Name) ? FindError(mutant) : "another mutant has the same name";
            if (error is not null) throw new InvalidDataException($"{mutant.ListedIn}: {mutant.Name}: {error}");
        }

        return mutants;
    }

    /// <summary>Replaces the digits of a mutant's seed, and leaves the rest of its file as it is.</summary>
    public static void WriteSeed(string root, Mutant mutant, ulong seed)
    {
        lock (Writing)
        {
            var path = Path.Combine(root, mutant.ListedIn);
            var text = File.ReadAllText(path);
            var yaml = new YamlStream();
            yaml.Load(new StringReader(text));
            var entries = (YamlSequenceNode)yaml.Documents[0].RootNode;
            var old = entries.Single(entry => (string?)entry["name"] == mutant.Name)["seed"];
            var digits = seed.ToString(CultureInfo.InvariantCulture);
            File.WriteAllText(path, text[..(int)old.Start.Index] + digits + text[(int)old.End.Index..]);
        }
    }

    private static IEnumerable<Mutant> ReadFile(string root, string file)
    {
        var reader = new DeserializerBuilder()
            .WithNamingConvention(CamelCaseNamingConvention.Instance)
            .WithDuplicateKeyChecking()
            .WithEnforceNullability()
            .Build();
        try
        {
            var mutants = reader.Deserialize<Mutant[]?>(File.ReadAllText(Path.Combine(root, file))) ?? [];
            return mutants.Select(mutant => mutant with { ListedIn = file });
        }
        catch (YamlException error)
        {
            throw new InvalidDataException($"{file}:{error.Start.Line}: {error.GetBaseException().Message}", error);
        }
    }

    private static string? FindError(Mutant mutant)
    {
        if (mutant.Name.Length == 0 || mutant.Patches.Length == 0) return "a mutant needs a name and patches";
        if (mutant.Patches.Any(patch => patch.Find.Length == 0 || patch.Find == patch.Replace))
            return "a patch needs a text to find, and another one to replace it";
        if (mutant.Violates.Contains("Crash")) return "a crash is no violated property";

        var isTested = mutant is { Test: not null, Scenario: "", Replicas: 0, Violates: [], Seed: null };
        var isSimulated = mutant is { Test: null, Arguments: [], Replicas: > 0, Violates: not [], Seed: not null };
        return isTested || isSimulated ? null : "a mutant needs either test, or replicas, violates and seed";
    }
}
