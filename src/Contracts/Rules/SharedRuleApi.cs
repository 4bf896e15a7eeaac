using Massif.Domain;

namespace Massif.Contracts;

/// <summary>The rules that the provider runs in every tenant but the default one.</summary>
public static class SharedRuleApi
{
    /// <summary>Gets how a proposal is summarized. The history has the codes of any other change of rules.</summary>
    public static DecisionWording Wording { get; } = new(DecisionKind.SharedRules, (_, _) => ["replace the shared rules"], _ => null);

    /// <summary>Gets <c>GET /v1/rules/shared</c>.</summary>
    public static ApiEndpoint<Empty, SharedRulesResponse> Get { get; } =
        new("getSharedRules", "/v1/rules/shared", "Get the rules that the provider runs in every tenant")
        {
            Description = "A tenant's own rules (`/v1/rules`) are added to these, and replace those with the same ID.",
            VersionOf = response => response.Version,
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };
}

/// <summary>The shared rules.</summary>
/// <param name="Text">The rules, in the form of <c>/v1/rules</c>; empty for the cores' local rule files.</param>
/// <param name="Version">Rises with every decision, and is 0 before the first. A smaller value indicates a lagging core.</param>
/// <param name="Digest">The digest of the compiled rules in hex, which identifies a local rule file.</param>
public sealed record SharedRulesResponse(string Text, long Version, string Digest);
