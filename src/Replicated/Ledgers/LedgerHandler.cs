using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Ledgers;

/// <summary>Erases the bodies of ledger entries.</summary>
internal sealed class LedgerHandler(AgreedLedger ledger)
    : DecisionHandler<Erasure>(Leaf.LedgerDecision, ledger.Name)
{
    protected override Erasure? Parse(string text, ConfigErrors errors) => Erasure.Parse(text, errors);

    protected override Rejection? Validate(Erasure request, DecisionContext context) =>
        request.Indexes.Max() < ledger.Size ? null : Rejection.Invalid("the ledger does not have all of these entries");

    protected override IReadOnlyList<Change> Describe(Erasure request) => [Change.Of("ledger.erased", ("entries", request.List))];

    protected override void Apply(Erasure request, DecisionContext context, PastDecision entry)
    {
        // The leaves of the right edge are part of the replicated state, so each must be short.
        foreach (var indexes in request.Indexes.Chunk(64)) ledger.Erase(indexes);
    }
}
