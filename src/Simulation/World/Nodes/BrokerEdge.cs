using System.Net;
using Massif.Mis.Edge;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.Telemetry;

namespace Massif.Simulation;

/// <summary>An edge whose production host receives bundles of published messages.</summary>
internal sealed class BrokerEdge(DomainWorld world, int index) : SimulatedNode(world, index)
{
    private readonly Dictionary<long, Action?> _pending = [];
    private EdgeHost? _host;
    private long _requests;
    private ulong _nonces;

    protected override Instant? NextDeadline => _host?.NextDeadline;

    /// <summary>Passes a bundle to the running host, and calls back when it is durable.</summary>
    public void Publish(ReadOnlyMemory<byte> bundle, Action? onDurable = null)
    {
        _pending.Add(++_requests, onDurable);
        PostCollected(new(EdgeInputKind.Published, Bytes: bundle, Count: _requests));
    }

    protected override void Open(in ClockReading now)
    {
        var parts = new SourceParts(
            Domain, Node, 0, Epoch.Keys.Of(Index), new NodeLinks(World, this), Disk, World.Plan.SpoolLimit, 5, Clock.BootId,
            () => ((ulong)Index << 48) + ++_nonces, new Counters());
        var input = new GatewaysOptions("gateways", new(IPAddress.Loopback, 0));
        _host = new(new([input], World.Plan.SpoolLimit, 5, World.Plan.BatchDelay), parts, now);
    }

    protected override void Drop()
    {
        _host = null;
        _pending.Clear();
    }

    protected override void Step(in EdgeInput input, in ClockReading now) => _host!.Step(input, now);

    protected override void OnDeadline(in ClockReading now) => _host!.OnDeadline(now);

    protected override void EndTurn(in ClockReading now)
    {
        _host!.EndTurn(now);
        while (_host.TryTakeDurable(out var request))
            if (_pending.Remove(request, out var onDurable)) onDurable?.Invoke();
    }
}
