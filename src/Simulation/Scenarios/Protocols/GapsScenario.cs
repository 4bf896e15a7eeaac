using Massif.Reb.Links;
using Massif.Reb.Wire;

namespace Massif.Simulation;

/// <summary>Makes the gateway find the end of a gap (F7), which the other scenarios do once in hundreds of seeds.</summary>
internal sealed class GapsScenario(DomainWorld world, Prng prng) : Driver
{
    /// <summary>Longer than the 10 s that a gateway waits before it asks all cores.</summary>
    private const long RefillLoss = 14 * VirtualTime.Second;

    private readonly List<(int From, int To)> _blocked = [];
    private readonly Dictionary<(SimulatedNode Core, OutputKey Output), string> _asked = [];
    private long _refillsLostUntil;

    public static Scenario Definition { get; } = new(
        "Gaps",
        "The gateway is down and a core lags, while small journals drop what the outputs still need.",
        Draw);

    public override void Begin()
    {
        world.Administration.Outputs!.BeginsFiltered = world.Plan.HasLines;
        world.ScheduleTurn(prng.Between(200 * VirtualTime.Millisecond, world.Plan.FaultyPeriod / 2), this);
    }

    /// <summary>Stops the gateway until the faults heal, and mostly cuts off a core, which then skips entries.</summary>
    public override void Next()
    {
        world.Gateway!.Kill(power: false);
        if (prng.OneIn(4)) return;
        if (prng.Chance(50)) _refillsLostUntil = world.Plan.FaultyPeriod + RefillLoss;
        var victim = prng.Pick([.. world.CorrectCores]);
        foreach (var node in world.Nodes.Where(node => node != victim))
        {
            world.Network.Reset(node.Index, victim.Index, downFor: world.Plan.FaultyPeriod - world.Time.Now);
            world.Network.Block(node.Index, victim.Index); // Also if one of them restarts and connects earlier.
            _blocked.Add((node.Index, victim.Index));
        }
    }

    public override void BeforeHealing()
    {
        foreach (var (from, to) in _blocked) world.Network.Unblock(from, to);
    }

    /// <summary>Loses what the lagging core fetches. Marks the situation in which a core was asked, once it has responded.</summary>
    public override ReadOnlyMemory<byte>? Intercept(SimulatedNode from, SimulatedNode to, ReadOnlyMemory<byte> frame)
    {
        if (frame.Length < Frames.HeaderLength) return frame;
        var type = (FrameType)Frames.TypeOf(frame.Span);
        if (type is FrameType.RefillRecord or FrameType.RefillBatch && world.Time.Now < _refillsLostUntil) return null;
        if (type is not (FrameType.OutputFind or FrameType.OutputGone)) return frame;
        if (!OutputFrames.TryReadPosition(Frames.BodyOf(frame.Span), out var output, out var position)) return frame;
        if (type == FrameType.OutputGone && _asked.Remove((from, output), out var reached)) world.Trace.Mark(reached);
        if (type == FrameType.OutputFind && to is CoreProcess { IsByzantine: false } core)
        {
            _asked.Remove((core, output));
            if (SituationOf(core, output, position) is { } situation) _asked.Add((core, output), situation);
        }

        return frame;
    }

    private string? SituationOf(CoreProcess core, OutputKey output, ulong position)
    {
        if (core.Host is not { } host || position > host.Feed.Head) return null;
        if (host.Feed.Find(position, new()) is not { } record) return host.Feed.IsFetching(position) ? Marks.AskedWhileFetching : null;
        var head = record[position].Head;
        var hasBatch = head.Kind == OutputItemKind.Batch && host.Replica.ReadPayload(head.Source, head.Seq) is not null;
        return hasBatch && world.Outputs.SelectsNothing(output.Number, head) ? Marks.AskedAtUnselectedBatch : null;
    }

    /// <summary>An edge sends about twice what a journal holds. Only lines have events that a condition can select.</summary>
    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var plan = (prng.OneIn(3) ? Workloads.DrawLines(settings, prng) : Workloads.DrawBatches(settings, prng)).WithOutputs();
        return plan.AtAnyLevel(settings.Seed).WithDriver("gaps", (world, choices) => new GapsScenario(world, choices)) with
        {
            Faults = plan.Faults & ~FaultKinds.LoseState,
            More = plan.More | NodeFaults.Retention,
            Tactics = plan.Tactics | Tactics.FalseGone,
            CorrectEdges = 2,
            ByzantineEdges = 0,
            LinesPerEdge = plan.HasLines ? 80 : 20,
            PaddingBytes = plan.HasLines ? 3_500 : 32 * 1024,
            FaultyPeriod = prng.Between(1_000, 2_000) * VirtualTime.Millisecond,
            MeanPause = plan.MeanPause * 2,
            Constants = plan.Constants with { Window = 16, DigestMemory = 256 },
            JournalLimit = 200 * 1024,
        };
    }
}
