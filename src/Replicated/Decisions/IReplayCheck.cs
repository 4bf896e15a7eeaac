using Massif.Contracts;
using Massif.Domain;

namespace Massif.Replicated.Decisions;

/// <summary>Ensures that a decision takes effect at most once, although anyone who has seen it can submit it again.</summary>
internal interface IReplayCheck
{
    /// <summary>Returns whether this very decision is known to have been applied.</summary>
    bool WasApplied(SignedText decision, DecisionHandler? handler);

    /// <summary>Returns why the decision must not be processed; null if it is new.</summary>
    Rejection? Check(DecisionContext context, DecisionHandler? handler);

    /// <summary>Records the outcome of an ordered decision that passed <see cref="Check"/>: a history entry or a rejection.</summary>
    void Record(DecisionContext context, PastDecision? entry, Rejection? rejection);
}
