using Massif.Domain;
using Massif.Replicated.Custody;
using Massif.Replicated.Modules;
using Massif.Replicated.Renewals;

namespace Massif.Replicated.Diversity;

internal static class ReplicatedDiversity
{
    public static StateModule Create(ModuleSet state)
    {
        var renewals = state.Get<AgreedRenewals>();
        var diversity = new AgreedDiversity(() => renewals.Current.Cores, state.Get<AgreedCustody>());
        return new(
            Feature.Diversity, [diversity], [new DiversityHandler(state.Domain, diversity)],
            [new("image pool and draws, with their copies", 8 * SignedText.BytesMax)]);
    }
}
