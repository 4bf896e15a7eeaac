using System.Buffers;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core;
using Massif.Reb.Protocol;

namespace Massif.Simulation;

/// <summary>Moves the clocks of all cores together while an operator blocks addresses: by mistake (T18), or through ten years.</summary>
internal sealed class TimeDriver
{
    private const long Tick = 200 * VirtualTime.Millisecond, Day = 86_400 * VirtualTime.Second;
    private const int Quarters = 40, BlockSeconds = 10;
    private const int StateBytes = 4_096, BytesPerEntry = 2_048, BufferBytes = 16_384;

    // These retain entries up to a count that a run does not reach. All others must not grow with time.
    private static readonly string[] Lists = ["history", "commands"];

    // These hold the batches of the last seconds.
    private static readonly string[] Buffers = ["ledger", "correlation", "feed"];

    private readonly DomainWorld _world;
    private readonly IEnumerator<string> _steps;

    public TimeDriver(DomainWorld world)
    {
        _world = world;
        _steps = (world.Plan.Scenario == Scenario.Decade ? Decade() : WrongTime()).GetEnumerator();
    }

    /// <summary>Gets what it waits for; null when it is done.</summary>
    public string? Missing { get; private set; } = "nothing has begun";

    private long Wall => _world.CorrectCores.First().Clock.Read().WallNanoseconds;

    private CoreHost Host => _world.CorrectCores.First().Host!;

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

    public void PlanNext() => _world.Schedule(Tick, new(WorldEventKind.Operator, 0, 0, 0, default));

    public void Next()
    {
        if (_world.CorrectCores.All(core => core.Host is { LacksState: false })) Missing = _steps.MoveNext() ? _steps.Current : null;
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
        while (!Apply(reset)) yield return "the epoch does not end";
        while (Host.Replica.Order.Core.Agreed.Time > Wall + VirtualTime.Second) yield return "agreed time is still ahead";
        foreach (var old in new[] { early, ahead, reset })
            Demand.That(old.Verify(_world.Domain) is not null, "NoReplay", $"a decision of {old.Time:u} is valid after the reset");
        Demand.That(OpenCommands() <= 1, "NoRevival", $"{OpenCommands()} commands are open after the reset");
        while (OpenCommands() > 0) yield return "the block of the wrong time does not expire";

        var late = Block(3);
        while (!Apply(late)) yield return "no decision is applied after the reset";
        while (Host.State.Ledger!.CoveringSize > Host.State.Ledger.Size) yield return "the ledger is not sealed";
    }

    private IEnumerable<string> Decade()
    {
        for (var quarter = 1; quarter <= Quarters; quarter++)
        {
            Jump(92 * Day);
            var block = Block(quarter);
            while (!Apply(block)) yield return $"the block of quarter {quarter} is not applied";
            CheckBounds(quarter);
            if (quarter % 4 != 0) continue;
            var next = _world.Kit.Sign(_world.Domain, DomainEdit.Next(_world.Domain, _world.Domain.Nodes));
            while (!Apply(next)) yield return $"epoch {next.Epoch} does not end";
        }
    }

    private void CheckBounds(int quarter)
    {
        Bound("open commands", OpenCommands(), 1);
        Bound("the journal", Host.Replica.Kernel.Journal.TotalBytes, _world.Plan.JournalLimit);
        Bound("the ledger's leaves", Host.State.Ledger!.Size, 32 + (8 * quarter));
        foreach (var application in Host.State.Applications)
        {
            var state = new ArrayBufferWriter<byte>();
            application.Snapshot(state);
            var extra = Lists.Contains(application.Name) ? quarter * BytesPerEntry : Buffers.Contains(application.Name) ? BufferBytes : 0;
            Bound(application.Name, state.WrittenCount, StateBytes + extra);
        }

        void Bound(string store, long size, long max) =>
            Demand.That(size <= max, "BoundedStores", $"{store}: {size} in quarter {quarter}, and the bound is {max}");
    }

    private int OpenCommands() => Host.Commands.OpenCount;

    private void Jump(long nanoseconds)
    {
        foreach (var core in _world.Cores) core.Clock.Jump(nanoseconds);
    }

    private SignedText Block(int number)
    {
        var request = new CommandRequest(CommandVerb.Deny)
        {
            Addresses = [AddressRange.Parse(FormattableString.Invariant($"203.0.113.{number}"), out _)!.Value],
            Length = TimeSpan.FromSeconds(BlockSeconds),
        };
        return _world.Kit.Sign(_world.Domain, DecisionKind.Commands, Wall / VirtualTime.Second, request.ToString());
    }

    /// <summary>Submits a decision to the cores that have not applied it, and returns whether all have.</summary>
    private bool Apply(SignedText decision)
    {
        var waiting = _world.CorrectCores.Where(core => decision.Kind == DecisionKind.Domain
            ? core.Domain.Epoch == decision.Epoch
            : !core.Host!.State.Decisions.WasApplied(decision)).ToList();
        foreach (var core in waiting) core.Submit(decision.ToBytes());
        return waiting.Count == 0;
    }
}
