namespace Massif.RuleLanguages.Sigma.Model;

/// <summary>A condition that is added to other rules (Sigma 2.1, Filters).</summary>
/// <param name="Head">Who it is.</param>
/// <param name="Source">The events for which the other rules are.</param>
/// <param name="Rules">The ids, names or titles of those rules; empty for all.</param>
/// <param name="Condition">What must be true too.</param>
internal sealed record SigmaFilter(SigmaHead Head, LogSource Source, IReadOnlyList<string> Rules, Expression Condition);
