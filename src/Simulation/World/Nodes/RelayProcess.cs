using Massif.Domain;
using Massif.Mis.Edge.Inputs;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Relay;
using Massif.Telemetry;

namespace Massif.Simulation;

/// <summary>A relay: the production host; a Byzantine one has the links that demonstrations use.</summary>
internal sealed class RelayProcess(DomainWorld world, int index) : SimulatedNode(world, index)
{
    private RelayHost? _host;
    private MisbehavingLinks? _links;

    /// <summary>Gets or sets whether it has the tactics of the plan. Set it before the relay starts.</summary>
    public bool CanLie { get; set; }

    /// <summary>Gets or sets whether it misbehaves at present.</summary>
    public bool Misbehaves { get; set; }

    protected override Instant? NextDeadline => _links?.NextDeadline;

    /// <summary>A relay counts the hop in the frame itself, and other nodes may have got the same bytes.</summary>
    protected override ReadOnlyMemory<byte> Owned(ReadOnlyMemory<byte> frame) => frame.ToArray();

    protected override void Open(in ClockReading now)
    {
        var links = new NodeLinks(World, this);
        _links = CanLie ? new(links, World.Plan.RelayTactics, Domain.Nodes.Count) : null;
        _host = new(Node, Domain.Nodes.Count, (ILinks?)_links ?? links, new Counters());
    }

    protected override void Drop() => (_host, _links) = (null, null);

    protected override void Step(in EdgeInput input, in ClockReading now)
    {
        var isReadable = input.Bus.Kind == HostInputKind.Frame && Domain.Has(Feature.SealedEnvelopes)
            && World.Plan.ByzantineEdges == 0 && World.Plan.Byzantine.IsEmpty && World.Plan.StolenEdges == 0
            && Envelope.TryOpen(input.Bus.Frame.Span, out var envelope) && envelope.Content != EnvelopeContent.Sealed;
        Demand.That(!isReadable, "Confidentiality", $"{Name} can read an envelope");
        Demand.That(input.Bus.Frame.Span.IndexOf(BatchEdge.Marker) < 0, "Confidentiality", $"{Name} can read a payload");
        foreach (var driver in World.Drivers)
            if (driver.Drops(this, input.Bus.Frame.Length)) return;
        _host!.Step(input.Bus);
    }

    protected override void OnDeadline(in ClockReading now) => PassTime(now);

    protected override void EndTurn(in ClockReading now) => PassTime(now);

    private void PassTime(in ClockReading now)
    {
        if (_links is null) return;
        _links.Active = Misbehaves;
        _links.OnTime(now.Now);
    }
}
