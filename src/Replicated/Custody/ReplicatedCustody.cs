using Massif.Domain;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Custody;

internal static class ReplicatedCustody
{
    public static StateModule Create(ModuleSet state) =>
        new(Feature.Custody, [new AgreedCustody(state.Domain)], [], []);
}
