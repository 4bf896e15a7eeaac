using Massif.Domain;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Ledgers;

internal static class ReplicatedLedgers
{
    public static StateModule Create(ModuleSet state, Func<ulong> position, ILedgerStore? store)
    {
        var ledger = new AgreedLedger(state.Domain, position, store);
        return new(
            Feature.Ledger, [ledger], [new LedgerHandler(ledger)],
            [new("open block of the ledger, with its copies", (4 * 512L * AgreedLedger.BatchesMax) + (4 * SignedText.BytesMax))]);
    }
}
