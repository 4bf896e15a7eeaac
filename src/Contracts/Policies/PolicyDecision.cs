using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>A decision of the kind <see cref="DecisionKind.Policy"/>, which replaces the response policy.</summary>
/// <param name="Replaces">The <see cref="PolicyResponse.Revision"/> that the signer read.</param>
/// <param name="Text">The new policy as YAML.</param>
public sealed record PolicyDecision(long Replaces, string Text)
{
    /// <summary>Reads a decision. Returns null after adding an error.</summary>
    public static PolicyDecision? Parse(string text, ConfigErrors errors)
    {
        var decision = DecisionJson.TryRead<PolicyDecision>(text, errors);
        if (decision is null) errors.Add(DecisionKind.Policy, 0, "", "must be JSON with replaces and text");
        return decision;
    }

    /// <summary>Returns the text of the decision.</summary>
    public override string ToString() => ApiJson.Write(this) + "\n";
}
