namespace Massif.RuleLanguages.Sigma.Model;

/// <summary>Thrown at the first thing in a rule that is wrong or cannot be done, and caught for each rule.</summary>
internal sealed class SigmaException(string message) : Exception(message)
{
    /// <summary>Gets whether the rule is right, but no parser gives a field that it needs.</summary>
    public bool LacksSource { get; init; }
}
