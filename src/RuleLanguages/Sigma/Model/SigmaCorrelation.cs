namespace Massif.RuleLanguages.Sigma.Model;

/// <summary>A rule about the events that other rules find (Sigma 2.1, Correlation Rules).</summary>
/// <param name="Head">Who it is.</param>
/// <param name="Type">Such as <c>event_count</c>.</param>
/// <param name="Rules">The ids, names or titles of the other rules.</param>
/// <param name="Group">The fields for whose values it counts separately.</param>
/// <param name="WindowSeconds">The time in which everything must happen.</param>
/// <param name="Condition">What must be reached; null if it does not say.</param>
internal sealed record SigmaCorrelation(
    SigmaHead Head, string Type, IReadOnlyList<string> Rules, IReadOnlyList<string> Group, int WindowSeconds, CorrelationLimit? Condition)
{
    /// <summary>Gets for each alias the field that it means in the events of each rule.</summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>> Aliases { get; init; } =
        new Dictionary<string, IReadOnlyDictionary<string, string>>();

    /// <summary>Gets whether the other rules also raise alarms of their own.</summary>
    public bool KeepsRules { get; init; }
}

/// <summary>What the events must reach.</summary>
/// <param name="Bound">The lower bound.</param>
/// <param name="IsAbove">Whether the bound itself is too little.</param>
/// <param name="Field">The field whose values are measured; empty for none.</param>
/// <param name="Percentile">Which percentile is compared.</param>
internal sealed record CorrelationLimit(decimal Bound, bool IsAbove, string Field, int Percentile)
{
    /// <summary>Gets the least whole number that is enough.</summary>
    public decimal LeastWhole => IsAbove ? decimal.Floor(Bound) + 1 : decimal.Ceiling(Bound);
}
