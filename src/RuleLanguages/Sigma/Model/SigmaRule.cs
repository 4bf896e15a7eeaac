using Massif.Cep;

namespace Massif.RuleLanguages.Sigma.Model;

/// <summary>What kind of events a rule is for. Missing parts are empty.</summary>
internal sealed record LogSource(string Category, string Product, string Service)
{
    /// <summary>Returns whether this one has all that the other one asks for.</summary>
    public bool Fits(LogSource wanted) =>
        Fits(Category, wanted.Category) && Fits(Product, wanted.Product) && Fits(Service, wanted.Service);

    /// <inheritdoc />
    public override string ToString() =>
        string.Join(' ', new[] { Product, Service, Category }.Where(part => part.Length > 0));

    private static bool Fits(string has, string wanted) => wanted.Length == 0 || has.Equals(wanted, StringComparison.OrdinalIgnoreCase);
}

/// <summary>What the rules and correlations of Sigma have in common.</summary>
internal sealed record SigmaHead
{
    /// <summary>Gets the file.</summary>
    public required string File { get; init; }

    /// <summary>Gets the line where it begins.</summary>
    public required int Line { get; init; }

    /// <summary>Gets the UUID; empty if it has none.</summary>
    public required string Id { get; init; }

    /// <summary>Gets the title.</summary>
    public required string Title { get; init; }

    /// <summary>Gets a description of what it finds; may be empty.</summary>
    public required string Description { get; init; }

    /// <summary>Gets who wrote it; may be empty.</summary>
    public required string Author { get; init; }

    /// <summary>Gets the level in lower case, such as <c>informational</c>.</summary>
    public required string Level { get; init; }

    /// <summary>Gets the status in lower case, such as <c>stable</c>; may be empty.</summary>
    public required string Status { get; init; }

    /// <summary>Gets the severity.</summary>
    public required AlarmSeverity Severity { get; init; }

    /// <summary>Gets the version: the days from 1 January 2000 to its last change.</summary>
    public required int Version { get; init; }

    /// <summary>Gets the tags, such as <c>attack.t1110</c>.</summary>
    public required IReadOnlyList<string> Tags { get; init; }
}

/// <summary>A rule about single events.</summary>
/// <param name="Head">Who it is.</param>
/// <param name="Source">The events that it is for.</param>
/// <param name="Condition">Which of them it finds.</param>
internal sealed record SigmaRule(SigmaHead Head, LogSource Source, Expression Condition)
{
    /// <summary>Gets what pipelines say about the rule.</summary>
    public IReadOnlyDictionary<string, string> Attributes { get; init; } = new Dictionary<string, string>();
}
