using Massif.Cep;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma;

/// <summary>One document of a Sigma file on its way: what it is, and what became of it so far.</summary>
/// <param name="text">Its file.</param>
/// <param name="result">What is known before it is read.</param>
internal sealed class SigmaDocument(RuleText text, TranslatedRule result)
{
    /// <summary>Gets its file.</summary>
    public RuleText Text => text;

    /// <summary>Gets its ID as it is written, even if the rest has a mistake; empty if it has none.</summary>
    public string Id { get; init; } = "";

    /// <summary>Gets the same for its name.</summary>
    public string Name { get; init; } = "";

    /// <summary>Gets the filters that are added to its rule.</summary>
    public List<SigmaFilter> Filters { get; } = [];

    /// <summary>Gets or sets the rule for single events; null if it is something else.</summary>
    public SigmaRule? Rule { get; set; }

    /// <summary>Gets or sets the correlation; null if it is something else.</summary>
    public SigmaCorrelation? Correlation { get; set; }

    /// <summary>Gets or sets the filter; null if it is something else.</summary>
    public SigmaFilter? Filter { get; set; }

    /// <summary>Gets who it is; null if it could not be read.</summary>
    public SigmaHead? Head => Rule?.Head ?? Correlation?.Head;

    /// <summary>Gets what became of it.</summary>
    public TranslatedRule Result { get; private set; } = result;

    /// <summary>Gets the rule in Massif's own language; null if there is none.</summary>
    public RuleDefinition? Definition { get; private set; }

    /// <summary>Gets what its translation leaves out, which a correlation inherits.</summary>
    public string Omissions { get; private set; } = "";

    /// <summary>Notes that it can raise alarms.</summary>
    public void Accept(string source, string reason, RuleDefinition? definition, params IReadOnlyList<string> datasets)
    {
        (Definition, Omissions) = (definition, reason);
        Result = Result with { Source = source, State = RuleState.Active, Reason = reason, Definition = definition, Datasets = datasets };
    }

    /// <summary>Notes that it raises no alarms of its own, because a correlation uses it.</summary>
    public void BecomePartOf(string correlation) => Result = Result with { Reason = $"used by '{correlation}'", Definition = null };

    /// <summary>Notes that it cannot raise alarms.</summary>
    public void Refuse(RuleState state, string reason) => Result = Result with { State = state, Reason = reason, Definition = null };
}
