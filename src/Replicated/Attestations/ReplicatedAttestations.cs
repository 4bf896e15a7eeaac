using Massif.Domain;
using Massif.Replicated.Detection;
using Massif.Replicated.Ledgers;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Attestations;

internal static class ReplicatedAttestations
{
    public static StateModule Create(ModuleSet state) => new(
        Feature.Attestations, [new AgreedAttestations(state.Domain, state.Get<AgreedLedger>())], [],
        [new("the latest attestation of each node, with its copies", 4 * 8192L * state.Domain.Nodes.Count)]);

    public static StateModule CreateStarts(ModuleSet state) => new(
        Feature.AttestedStarts, [new AgreedStarts(state.Domain, state.Get<Correlation>())], [],
        [new("the announced starts of each node, with their copies", 4 * 2048L * state.Domain.Nodes.Count)]);
}
