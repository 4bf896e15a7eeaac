using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Holds;

internal static class ReplicatedHolds
{
    private const long BytesPerHold = 4 * 1024, BytesPerAdministrator = 512;

    public static StateModule Create(ModuleSet state, Func<UnfinishedErasures?> findUnfinished)
    {
        var holds = new AgreedHolds(state.Domain);
        var bytes = HoldApi.MaxHolds * (BytesPerHold + (BytesPerAdministrator * state.Domain.Operators.Count));
        var handler = new HoldHandler(state.Domain, holds, findUnfinished);
        return new(Feature.Holds, [holds], [handler], [new("legal holds, with their copies", bytes)]);
    }
}
