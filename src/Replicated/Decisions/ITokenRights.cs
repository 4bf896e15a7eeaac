using Massif.Contracts;
using Massif.Domain;

namespace Massif.Replicated.Decisions;

/// <summary>The further steps of a decision that is signed for a token.</summary>
internal interface ITokenRights
{
    /// <summary>Returns a rejection unless the token is valid, can decide this kind, and has not used the idempotency key.</summary>
    Rejection? CheckSigner(DecisionContext context, DecisionKindRow row);

    /// <summary>Returns a rejection unless the token has the scope of the request.</summary>
    Rejection? CheckRequest(SignedText decision, ParsedDecision parsed);

    /// <summary>Remembers the idempotency key of a decision that is about to be applied.</summary>
    void Record(DecisionContext context, ParsedDecision parsed, PastDecision entry);
}
