using Massif.Domain;
using Massif.Replicated.Ledgers;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Audit;

internal static class ReplicatedAudit
{
    public static StateModule Create(ModuleSet state) => new(
        Feature.Audit,
        [
            new AuditTrail(state.Domain, state.Get<AgreedLedger>(), state.Counters)
            {
                Quotas = state.Find<LedgerQuotas>(),
                Filing = state.Domain.Has(Feature.ErasedNames) ? new(state) : null,
                Accounts = new(state),
            },
        ],
        [],
        [new("audit accounts, with their copies", 4 * (256 + (20L * AuditTrail.ClaimsKept)) * state.Signers)]);
}
