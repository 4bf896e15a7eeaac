using Massif.Cep;
using Massif.Domain;
using Massif.Replicated.Renewals;

namespace Massif.Simulation;

/// <summary>Checks that a reset of agreed time revives nothing, and replays nothing (T18).</summary>
internal sealed class WrongTimeScenario(DomainWorld world) : TimeDriver(world)
{
    private const long Day = 86_400 * VirtualTime.Second;

    public static Scenario Definition { get; } = new(
        "WrongTime",
        "The clocks of all cores step a year ahead and back, and an operator resets agreed time.",
        Draw);

    protected override bool CanStep => IsReady;

    protected override IEnumerable<string> Steps()
    {
        var early = Block(1);
        while (!Apply(early)) yield return "the first block is not applied";
        Jump(365 * Day);
        var ahead = Block(2);
        while (!Apply(ahead)) yield return "the block of the wrong time is not applied";
        Jump(-365 * Day);
        while (!Host.Correlation.Store.After(0, 100, null).Alarms.Any(one => one.Read().RuleId == BuiltInRule.WrongTime.Id))
            yield return "no alarm reports the wrong time";

        var reset = World.Kit.Sign(World.Domain, DomainEdit.ResetTime(World.Domain));
        var byAnalyst = World.Kit.Sign(World.Domain, reset.Kind, Wall / VirtualTime.Second, reset.Text, byFormer: true);
        DemandRejected(byAnalyst, RejectionCodes.Forbidden, "OnlyEntitled");
        while (!Apply(reset)) yield return "the epoch does not end";
        while (Host.Replica.Order.Core.Agreed.Time > Wall + VirtualTime.Second) yield return "agreed time is still ahead";
        foreach (var old in new[] { early, ahead, reset }) DemandRejected(old, RejectionCodes.WrongEpoch, "NoReplay");
        Demand.That(OpenCommands() <= 1, "NoRevival", $"{OpenCommands()} commands are open after the reset");
        while (OpenCommands() > 0) yield return "the block of the wrong time does not expire";

        var late = Block(3);
        while (!Apply(late)) yield return "no decision is applied after the reset";
        while (Host.State.Ledger!.CoveringSize > Host.State.Ledger.Size) yield return "the ledger is not sealed";
        Demand.That(OpenCommands() == 1, "Progress", $"{OpenCommands()} commands are open after a new block");
        while (OpenCommands() > 0) yield return "the block after the reset does not expire";
    }

    /// <summary>Gives a decision to the API of a core, which must reject and count it.</summary>
    private void DemandRejected(SignedText decision, string code, string property)
    {
        var counter = Host.Replica.Kernel.Parts.Counters.Of($"massif_decisions_rejected_total{{reason=\"{code}\"}}");
        var (before, rejection) = (counter.Value, Host.Decide(decision.ToBytes(), AgreedRenewals.TimeOf(Wall)));
        Demand.That(rejection?.Code == code && counter.Value == before + 1, property, $"not rejected and counted as {code}: {rejection}");
    }

    private int OpenCommands() => Host.Commands.OpenCount;

    private void Jump(long nanoseconds)
    {
        foreach (var core in World.Cores) core.Clock.Jump(nanoseconds);
    }

    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var plan = Workloads.DrawBatches(settings with { Byzantine = 0 }, prng).WithDescribableConstants();
        return plan.WithDriver("clocks", (world, _) => new WrongTimeScenario(world)) with
        {
            SecondOperator = OperatorRole.Analyst,
            Faults = FaultKinds.None,
            More = NodeFaults.None,
            CorrectEdges = 1,
            ByzantineEdges = 0,
            PaddingBytes = 64,
            FaultyPeriod = 2 * VirtualTime.Second,
            JournalLimit = 4 * 1024 * 1024,
        };
    }
}
