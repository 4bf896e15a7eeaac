using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Holds;

internal static class ReplicatedHolds
{
    private const long BytesPerHold = 4 * 1024, BytesPerAdministrator = 512;

    public static StateModule Create(ModuleSet state)
    {
        var holds = new AgreedHolds(state.Domain);
        var bytes = HoldApi.MaxHolds * (BytesPerHold + (BytesPerAdministrator * state.Domain.Operators.Count));
        return new(Feature.Holds, [holds], [new HoldHandler(state.Domain, holds)], [new("legal holds, with their copies", bytes)]);
    }
}
