using Massif.Mis.Edge.Inputs;
using Massif.Outputs.Gateway;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Simulation;

/// <summary>A gateway: the production host, with writers and destinations of the simulation.</summary>
internal sealed class GatewayProcess : SimulatedNode
{
    public GatewayProcess(DomainWorld world, int index)
        : base(world, index) => Writers = new(world, this);

    public GatewayHost? Host { get; private set; }

    public SimulatedWriters Writers { get; }

    protected override Instant? NextDeadline => Host?.NextDeadline;

    /// <summary>A writer reports to the host. What the host did not take is lost when the process ends.</summary>
    public void Report(WriterReport report) => PostCollected(new(EdgeInputKind.Bus, HostInput.OfRequest(new Reported(report))));

    protected override void Open(in ClockReading now) =>
        Host = new(Domain, Node, new NodeLinks(World, this) { Tap = OnSent }, Disk, Writers, new Counters());

    protected override void Drop()
    {
        Host = null;
        Writers.Drop();
    }

    protected override void Step(in EdgeInput input, in ClockReading now) => Host!.Step(input.Bus, now);

    protected override void OnDeadline(in ClockReading now)
    {
        // The end of the turn does what is due.
    }

    protected override void EndTurn(in ClockReading now)
    {
        Host!.EndTurn(now);
        OutputChecker.Observe(this);
    }

    private void OnSent(Massif.Domain.NodeIndex to, ReadOnlyMemory<byte> frame)
    {
        if ((FrameType)Frames.TypeOf(frame.Span) != FrameType.OutputAck) return;
        World.Outputs.Acknowledged(OutputFrames.ReadAck(Frames.BodyOf(frame.Span))!);
        if (!World.Plan.Has(FaultKinds.PowerCut) || World.HasHealed || !Prng.OneIn(50)) return;
        World.Schedule(Prng.Between(1, 200_000), new(WorldEventKind.ProcessFault, 0, 0, Index, default)); // It must know this then.
    }

    private sealed class Reported(WriterReport report) : IHostRequest
    {
        public void Answer(object host) => ((GatewayHost)host).OnReport(report);
    }
}
