using Massif.Broker;
using Massif.Domain;
using Massif.Mis.Edge.Inputs;
using Massif.Outputs.Gateway;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Registers;
using Massif.Simulation.Mqtt;
using Massif.Telemetry;

namespace Massif.Simulation;

/// <summary>A gateway with the production broker and no other output, and its link to an edge.</summary>
internal sealed class BrokerProcess(DomainWorld world, int index, BrokerEdge edge) : SimulatedNode(world, index), IEdgeLink
{
    private static readonly MqttOptions Limits =
        new() { QueueLimitBytes = 64 * 1024 * 1024, ConnectionsMax = 64, StallTimeout = TimeSpan.FromSeconds(30) };

    private readonly List<ReadOnlyMemory<byte>> _bundles = [];
    private GatewayHost? _host;
    private GatewayBroker? _broker;
    private int _sent, _durable, _edgeIncarnation;

    public BrokerHost? Broker => _broker?.Host;

    /// <summary>Gets or sets the edge to which it passes messages. Set it only before the run begins.</summary>
    public BrokerEdge Edge { get; set; } = edge;

    string IEdgeLink.Edge => Edge.Name;

    protected override Instant? NextDeadline => _host?.NextDeadline;

    /// <summary>Opens a client's connection; returns null while the gateway is down.</summary>
    public SimulatedConnection? Connect()
    {
        if (!Alive) return null;
        var accepting = _host;
        var connection = new SimulatedConnection(Post, () => _host == accepting);
        Post(broker => broker.Clients.OnOpened(connection));
        return connection;
    }

    /// <summary>Passes the queued bundles to the edge. After its restart, those that were not acknowledged are resent.</summary>
    public void Transmit()
    {
        if (!Edge.Alive) return;
        if (_edgeIncarnation != Edge.Incarnation) (_edgeIncarnation, _sent) = (Edge.Incarnation, _durable);
        while (_sent < _bundles.Count)
        {
            var (sender, count) = (_host, ++_sent);
            Edge.Publish(_bundles[count - 1], () =>
            {
                if (_host != sender) return;
                _durable = count;
                Post(broker => broker.OnDurable(count));
            });
        }
    }

    void IEdgeLink.Send(ReadOnlyMemory<byte> bundle) => _bundles.Add(bundle);

    protected override void Open(in ClockReading now)
    {
        var (links, counters, keys) = (new NodeLinks(World, this), new Counters(), Epoch.Keys);
        var registers = new RegisterClient(Domain, Node, links, keys.SignerOf(Index), keys.Verifier, Prng.Next(), counters);
        var parts = new BrokerParts(
            Domain, Node, Limits, links, Disk, this, registers, GatewayBroker.RendererFor(Domain), Prng.Next(), counters)
        {
            Log = line => World.Trace.Write($"{Name} {line}"),
        };
        _broker = new(new(parts, now), registers);
        _host = new(Domain, Node, links, Disk, writers: _broker, counters, _broker);
    }

    protected override void Drop()
    {
        (_host, _broker, _sent, _durable) = (null, null, 0, 0);
        _bundles.Clear();
    }

    protected override void Step(in EdgeInput input, in ClockReading now) => _host!.Step(input.Bus, now);

    protected override void OnDeadline(in ClockReading now)
    {
        // The end of the turn does what is due.
    }

    protected override void EndTurn(in ClockReading now) => _host!.EndTurn(now);

    private void Post(Action<BrokerHost> action) =>
        PostCollected(new(EdgeInputKind.Bus, HostInput.OfRequest(new Call(_broker!.Host, action))));

    private sealed class Call(BrokerHost broker, Action<BrokerHost> action) : IHostRequest
    {
        public void Answer(object host) => action(broker);
    }
}
