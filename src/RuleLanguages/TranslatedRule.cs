using Massif.Cep;

namespace Massif.RuleLanguages;

/// <summary>What became of a rule of another language.</summary>
public enum RuleState
{
    /// <summary>It can raise alarms.</summary>
    Active,

    /// <summary>No parser gives the events or a field that it needs.</summary>
    NoSource,

    /// <summary>It has a mistake, or says something that Massif cannot do.</summary>
    NotUnderstood,

    /// <summary>The user does not want rules of its level or status.</summary>
    Filtered,
}

/// <summary>A rule of another language, and what became of it.</summary>
/// <param name="File">The file that contains it.</param>
/// <param name="Title">Its title; the name of the file if it could not be read.</param>
/// <param name="Source">The kind of events that it is for, in the words of its language; empty if it could not be read.</param>
/// <param name="State">Whether it can raise alarms.</param>
/// <param name="Reason">Why it cannot. For an active rule, what is different from its author's intention; mostly empty.</param>
/// <param name="Definition">The rule in Massif's own language; null for one that is not active, or only a part of another rule.</param>
public sealed record TranslatedRule(string File, string Title, string Source, RuleState State, string Reason, RuleDefinition? Definition)
{
    /// <summary>Gets the <see cref="RuleText.Origin"/> of its file.</summary>
    public string Origin { get; init; } = "";

    /// <summary>Gets the datasets whose events it accepts, in alphabetical order; empty if that is not known.</summary>
    public IReadOnlyList<string> Datasets { get; init; } = [];

    /// <summary>Gets whether it is active, but differs from the original as <see cref="Reason"/> says.</summary>
    public bool IsChanged => Definition is not null && Reason != "";

    /// <summary>Gets more rules in Massif's own language, if one is not enough.</summary>
    public IReadOnlyList<RuleDefinition> Further { get; init; } = [];

    /// <summary>Gets all rules in Massif's own language; empty if it is not active.</summary>
    public IEnumerable<RuleDefinition> Definitions => Definition is { } first ? [first, .. Further] : [];
}
