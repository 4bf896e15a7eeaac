using Massif.Domain;
using Massif.Replicated.Detection;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Outages;

internal static class ReplicatedOutages
{
    public static StateModule Create(ModuleSet state) => new(
        Feature.Outages, [new OutageAlarms(state.Domain, state.Get<Correlation>()) { Unpacker = state.Unpacker }], [],
        [new("outages of nodes", 128L * state.Domain.Nodes.Count)]);

    public static StateModule CreateDivergence(ModuleSet state) => new(
        Feature.StateRepair, [new DivergenceAlarms(state.Domain, state.Get<Correlation>())], [],
        [new("alarms about diverged cores", 64L * state.Domain.Nodes.Count)]);
}
