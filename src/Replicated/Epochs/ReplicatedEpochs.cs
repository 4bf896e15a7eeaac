using Massif.Replicated.Holds;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Epochs;

internal static class ReplicatedEpochs
{
    public static StateModule Create(ModuleSet state) =>
        new(null, [], [new DomainHandler(state.Domain, new HeldStores(state))], []);
}
