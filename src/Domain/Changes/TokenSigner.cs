namespace Massif.Domain;

/// <summary>Decisions that a console signs for a token, as <c>KEY/token:NAME</c> or <c>KEY/TENANT/token:NAME</c>.</summary>
public static class TokenSigner
{
    /// <summary>Precedes a token's name wherever a user's name can stand. No user's name has a colon.</summary>
    public const string Prefix = "token:";

    /// <summary>Returns whether a decision is signed for a token. That token need not exist.</summary>
    public static bool IsOfToken(this SignedText decision) =>
        decision.PersonName is { } name && DomainTenant.Split(name).Name.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>Returns whether a key can sign for tokens: a console's, or that of an administrator, who could create any token.</summary>
    public static bool SignsForTokens(this DomainOperator signer) =>
        signer.Role == OperatorRole.Console || DecisionKinds.RoleOf(signer) == PersonRole.Administrator;

    /// <summary>Returns whether a decision is one that the personal console of an operator may sign for a token.</summary>
    internal static bool IsAllowed(DomainDescription domain, SignedText decision, DomainOperator signer) =>
        domain.Has(Feature.TokenScopes) && decision.IsOfToken() && signer.SignsForTokens()
        && DecisionKinds.Find(decision.Kind) is { IsForTokens: true };
}
