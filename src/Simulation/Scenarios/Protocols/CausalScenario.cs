using Massif.Contracts;
using Massif.Domain;
using Massif.Simulation.Mqtt;

namespace Massif.Simulation;

/// <summary>Runs two applications that answer each other through different gateways and edges, and two subscribers that move.</summary>
internal sealed class CausalScenario : Driver
{
    private const int Replies = 30;

    private static readonly string[] Topics = [TopicPlan.Bulk, TopicPlan.Urgent, TopicPlan.Hashed];

    private readonly DomainWorld _world;
    private readonly Prng _prng;
    private readonly TopicDecision _creation;
    private readonly CausalChecker _checker;
    private readonly BrokerProcess[] _gateways;
    private readonly SimulatedPublisher[] _publishers;
    private readonly SimulatedSubscriber[] _subscribers;
    private SignedText? _decision;
    private int _signatures;
    private bool _hasTopics;

    private CausalScenario(DomainWorld world, Prng prng, TopicOrder urgentOrder)
    {
        string[] subscribers = [.. TopicPlan.Subscribers.Except([TopicPlan.Revoked])];
        var edges = world.Nodes.OfType<BrokerEdge>().ToArray();
        (_world, _prng, _checker) = (world, prng, new(world.Trace, subscribers));
        _creation = TopicPlan.Creation([.. edges.Select(edge => edge.Name)], urgentOrder);
        _gateways = [.. world.Nodes.OfType<BrokerProcess>()];
        foreach (var (gateway, edge) in _gateways.Zip(edges)) gateway.Edge = edge;
        _publishers = [.. TopicPlan.Publishers.Select((name, i) => new SimulatedPublisher(name, _gateways[i].Connect, _checker))];
        _subscribers = [.. subscribers.Select((name, i) => new SimulatedSubscriber(name, () => Connect(i), _checker))];
    }

    public static Scenario Definition { get; } = new(
        "Causal",
        "MQTT clients answer each other across topics, classes, gateways and edges, while a core lies, nodes crash and the epoch changes.",
        (settings, prng) => Draw(settings, prng, TopicOrder.Total));

    public override bool? IsEpochChangeDue => _checker.Replies >= Replies / 3;

    public static RunPlan Draw(RunSettings settings, Prng prng, TopicOrder urgentOrder) =>
        BrokerScenario.DrawFaults(settings, prng).WithDriver("causal", (world, choices) => new CausalScenario(world, choices, urgentOrder));

    public override Lie CreateLie(ByzantineLinks links, Prng liar) => BrokerLies.Create(links, liar);

    public override void OnOperatorTurn()
    {
        if (_hasTopics) return;
        if (_decision?.Epoch != _world.Domain.Epoch)
            _decision = _world.Kit.SignInRun(_world.Domain, TopicTable.DecisionKind, ++_signatures, _creation.ToString());
        _world.Administration.Submit(_decision);
    }

    public override void OnDecided(ulong position, PastDecision decision) => _hasTopics |= decision.Kind == TopicTable.DecisionKind;

    public override void Begin() => PlanNext();

    public override void Next()
    {
        PlanNext();
        if (!_hasTopics) return;
        foreach (var gateway in _gateways)
            if (_prng.OneIn(3)) gateway.Transmit();
        foreach (var client in _publishers.Concat<SimulatedClient>(_subscribers))
        {
            if (!_world.HasHealed && _prng.OneIn(100)) client.Disconnect(staysHalfOpen: _prng.OneIn(3));

            // The last subscriber is slow, so a cause and its effect wait in its queues together.
            if (_prng.Chance(client == _subscribers[^1] ? 5 : 50)) client.Poll(packets: _prng.Below(6));
        }

        var publisher = _prng.Pick(_publishers);
        var mayPublish = _checker.Replies < Replies && publisher.Pending < 4 && _subscribers.All(subscriber => subscriber.IsSubscribed);
        if (mayPublish && _prng.OneIn(8)) publisher.Publish(_prng.Pick(Topics));
    }

    public override string? Missing() =>
        _checker.Replies < Replies ? $"only {_checker.Replies} messages are replies"
        : _world.Domain.Epoch == 1 ? "the epoch has not changed"
        : _checker.Missing();

    private void PlanNext() => _world.ScheduleTurn(_prng.Between(1, 20 * VirtualTime.Millisecond), this);

    private SimulatedConnection? Connect(int subscriber) => (_gateways.ElementAtOrDefault(subscriber) ?? _prng.Pick(_gateways)).Connect();
}
