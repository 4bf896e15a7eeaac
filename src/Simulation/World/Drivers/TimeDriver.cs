using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core;
using Massif.Reb.Protocol;
using Massif.Replicated.Renewals;

namespace Massif.Simulation;

/// <summary>Moves the clocks of all cores together while an operator blocks addresses: by mistake (T18), or through ten years.</summary>
internal sealed class TimeDriver : IDisposable
{
    private const long Tick = 50 * VirtualTime.Millisecond, Day = 86_400 * VirtualTime.Second;
    private const int BlockSeconds = 10;

    private readonly DomainWorld _world;
    private readonly IEnumerator<string> _steps;

    public TimeDriver(DomainWorld world)
    {
        _world = world;
        _steps = (world.Plan.IsDecade ? new Decade(world, this).Run() : WrongTime()).GetEnumerator();
    }

    /// <summary>Gets what it waits for; null when it is done.</summary>
    public string? Missing { get; private set; } = "nothing has begun";

    public long Wall => _world.CorrectCores.First().Clock.Read().WallNanoseconds;

    public CoreHost Host => _world.CorrectCores.First().Host!;

    private bool IsReady => _world.CorrectCores.All(core => core.Host is { LacksState: false });

    public static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var plan = RunPlan.DrawBatches(Scenario.Random, settings with { Byzantine = 0 }, Quorums.ForGroupOf(settings.Replicas), prng);
        return plan with
        {
            Scenario = settings.Scenario!.Value,
            Faults = FaultKinds.None,
            More = NodeFaults.None,
            LossBudget = 0,
            CorrectEdges = 1,
            ByzantineEdges = 0,
            PaddingBytes = 64,
            FaultyPeriod = 2 * VirtualTime.Second,
            Constants = plan.Constants with { DigestMemory = 4_096, CheckpointInterval = 16 },
            JournalLimit = 4 * 1024 * 1024,
        };
    }

    public void PlanNext() => _world.Schedule(Tick, new(WorldEventKind.Wardens, 0, 0, 0, default));

    public void Dispose() => _steps.Dispose();

    public void Next()
    {
        if (IsReady || _world.Plan.IsDecade) Missing = _steps.MoveNext() ? _steps.Current : null;
        if (Missing is not null) PlanNext();
    }

    private IEnumerable<string> WrongTime()
    {
        var early = Block(1);
        while (!Apply(early)) yield return "the first block is not applied";
        Jump(365 * Day);
        var ahead = Block(2);
        while (!Apply(ahead)) yield return "the block of the wrong time is not applied";
        Jump(-365 * Day);
        while (!Host.Correlation.Store.After(0, 100, null).Alarms.Any(one => one.Read().RuleId == BuiltInRule.WrongTime.Id))
            yield return "no alarm reports the wrong time";

        var reset = _world.Kit.Sign(_world.Domain, DomainEdit.ResetTime(_world.Domain));
        var byAnalyst = _world.Kit.Sign(_world.Domain, reset.Kind, Wall / VirtualTime.Second, reset.Text, byFormer: true);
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
        foreach (var core in _world.Cores) core.Clock.Jump(nanoseconds);
    }

    public SignedText Block(int number)
    {
        var request = new CommandRequest(CommandVerb.Deny)
        {
            Addresses = [AddressRange.Parse(FormattableString.Invariant($"203.0.113.{number}"), out _)!.Value],
            Length = TimeSpan.FromSeconds(BlockSeconds),
        };
        return _world.Kit.Sign(_world.Domain, DecisionKind.Commands, Wall / VirtualTime.Second, request.ToString());
    }

    /// <summary>Submits a decision to the cores that have not applied it, and returns whether all have.</summary>
    public bool Apply(SignedText decision)
    {
        if (!IsReady) return false;
        var waiting = _world.CorrectCores.Where(core => decision.Kind == DecisionKind.Domain
            ? core.Domain.Epoch == decision.Epoch
            : !core.Host!.State.Decisions.WasApplied(decision)).ToList();
        foreach (var core in waiting) core.Submit(decision.ToBytes());
        return waiting.Count == 0;
    }
}
