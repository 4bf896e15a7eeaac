namespace Massif.Client.Queries.Foreign;

/// <summary>A condition in Massif's syntax, which has parentheses only where it needs them.</summary>
/// <param name="Text">The condition.</param>
/// <param name="Joiner">The <c>and</c> or <c>or</c> at its top; null if it is a single test.</param>
internal sealed record Clause(string Text, string? Joiner = null)
{
    public static Clause All(params IReadOnlyList<Clause> parts) => Join("and", parts);

    public static Clause Any(params IReadOnlyList<Clause> parts) => Join("or", parts);

    /// <summary>Returns the test whether a field is present. Filters and stages spell it differently for a short name.</summary>
    public static Clause Exists(string field, bool isInFilter) => new(isInFilter ? $"_exists_:{field}" : $"isnotnull({field})");

    /// <summary>Returns the test of a regular expression.</summary>
    public static Clause Matches(string subject, string expression) => new($"{subject} matches {ForeignScanner.Quote(expression)}");

    public Clause Negated() => new($"not {Within("not")}");

    private static Clause Join(string joiner, IReadOnlyList<Clause> parts) =>
        parts is [var only] ? only : new(string.Join($" {joiner} ", parts.Select(part => part.Within(joiner))), joiner);

    private string Within(string joiner) => Joiner is null || Joiner == joiner ? Text : $"({Text})";
}
