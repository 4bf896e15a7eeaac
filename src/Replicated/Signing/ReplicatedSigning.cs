using Massif.Domain;
using Massif.Replicated.Ledgers;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Signing;

internal static class ReplicatedSigning
{
    public static StateModule Create(ModuleSet state)
    {
        var signing = new AgreedSigning(state.Domain);
        return new(
            Feature.Signing, [signing], [new SigningHandler(state.Domain, signing, state.Get<AgreedLedger>())],
            [new("dealing of the signing key, with its copies", 4 * SignedText.BytesMax)]);
    }
}
