using System.Buffers;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Simulation;

internal sealed class GivenUpRestartScenario(DomainWorld world, Prng prng) : Driver
{
    private SignedText? _restart;
    private ReadOnlyMemory<byte> _state;

    public static Scenario Definition { get; } = new(
        "GivenUpRestart",
        "As Epochs, and operators sign restarts of the domain and give them up. Byzantine replicas have them, and use "
            + "them.",
        Draw);

    /// <summary>
    /// An operator begins to restart the domain with the present state of a core, and gives up. Only Byzantine cores got the description.
    /// </summary>
    public override void OnOperatorTurn()
    {
        var present = world.Domain;
        var cores = world.CorrectCores.Where(core => core.Alive && core.Domain.Epoch == present.Epoch).ToArray();
        if (cores.Length == 0 || !prng.OneIn(3)) return;
        var order = prng.Pick(cores).Host!.Replica.Order;
        if (order.LacksStart) return;
        var state = new ArrayBufferWriter<byte>();
        order.Epoch.WriteStateForRestart(state);
        _restart = world.Kit.SignRestart(present, Digest.Of(state.WrittenSpan));
        _state = state.WrittenMemory;
        if (world.Trace.IsRead) world.Trace.Write($"an operator signs a restart with the state of {order.Core.BatchesHandedOn} batches");
    }

    public override SignedText? FalseDescription(uint epoch) => _restart?.Epoch == epoch && prng.Chance(50) ? _restart : null;

    public override void OnByzantineTurn(ByzantineReplica core)
    {
        if (_restart?.Epoch == core.Domain.Epoch && world.CorrectCores.ToList() is { Count: > 0 } others)
            prng.Pick(others).TakeFromPeer(_restart, _state);
    }

    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var plan = MixedScenario.DrawBasic(Workloads.WithByzantine(settings, prng), prng).WithEpochs(prng).AtAnyLevel(settings.Seed);
        return plan.WithDriver("restarts", (world, choices) => new GivenUpRestartScenario(world, choices)) with
        {
            Tactics = plan.Tactics & ~Tactics.Silent,
        };
    }
}
