namespace Massif.Mutation.Inputs;

/// <summary>An entry in tests/Mutants: a deliberate defect, and the test or the simulation that must detect it.</summary>
internal sealed record Mutant
{
    /// <summary>Gets the path of the file that lists the mutant, from the root of the repository.</summary>
    public string ListedIn { get; init; } = "";

    public string Name { get; init; } = "";

    public Patch[] Patches { get; init; } = [];

    /// <summary>Gets the test that must fail, as <c>Class.Method</c>. It is null if the simulation kills the mutant.</summary>
    public string? Test { get; init; }

    /// <summary>Gets the row of a theory. Without arguments every row runs.</summary>
    public string[] Arguments { get; init; } = [];

    /// <summary>Gets the name of the scenario. If it is empty, the seed chooses one.</summary>
    public string Scenario { get; init; } = "";

    public int Replicas { get; init; }

    /// <summary>Gets the properties of which the simulation must report one. The seed decides which is violated first.</summary>
    public string[] Violates { get; init; } = [];

    /// <summary>Gets the seed that last killed the mutant.</summary>
    public ulong? Seed { get; init; }

    /// <summary>Returns the patched text of each file, by its path from the root.</summary>
    /// <exception cref="InvalidDataException">A patch does not match exactly once.</exception>
    public Dictionary<string, string> Apply(string root)
    {
        var texts = new Dictionary<string, string>();
        foreach (var patch in Patches)
        {
            var path = Path.Combine(root, patch.File);
            if (!File.Exists(path)) throw new InvalidDataException($"{patch.File} does not exist");
            texts[patch.File] = patch.Apply(texts.GetValueOrDefault(patch.File) ?? File.ReadAllText(path));
        }

        return texts;
    }

    public override string ToString() => $"{Path.GetFileNameWithoutExtension(ListedIn)}: {Name}";
}

/// <summary>Replaces a text that occurs exactly once in a source file.</summary>
internal sealed record Patch
{
    /// <summary>Gets the path from the root of the repository.</summary>
    public string File { get; init; } = "";

    public string Find { get; init; } = "";

    public string Replace { get; init; } = "";

    public string Apply(string source)
    {
        var start = source.IndexOf(Find, StringComparison.Ordinal);
        if (start < 0) throw new InvalidDataException($"{File} does not contain: {Find}");
        if (start != source.LastIndexOf(Find, StringComparison.Ordinal))
            throw new InvalidDataException($"{File} contains more than once: {Find}");
        return source[..start] + Replace + source[(start + Find.Length)..];
    }
}
