using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Detection;
using Massif.Replicated.Modules;
using Massif.Replicated.Policies;

namespace Massif.Replicated.Intel;

internal static class ReplicatedIntel
{
    public static StateModule Create(ModuleSet state, Func<string, bool> isTable)
    {
        var correlation = state.Get<Correlation>();
        var intel = new AgreedIntel(state.Domain, lists => correlation.ChangeLists(all => all.Indicators = lists));
        var tenant = state.Domain.Tenant;
        var handler = new IntelHandler(
            intel, correlation, state.Get<AgreedPolicy>().ActsWithoutApproval, isTable, tenant, state.Domain.Has(Feature.TokenScopes));
        return new(
            Feature.Intel, [intel], [handler],
            [new("indicator lists, with their index and copies in checkpoints", 4 * tenant.Scale(IntelEdit.TotalBytesMax))]);
    }
}
