using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Replicated.Topics;
using Massif.Simulation.Mqtt;

namespace Massif.Simulation;

/// <summary>Runs the clients, the topic decisions and the forging edge of the broker scenario.</summary>
internal sealed class BrokerScenario : Driver
{
    private readonly DomainWorld _world;
    private readonly Prng _prng;
    private readonly MessageChecker _checker;
    private readonly BrokerEdge[] _edges; // The gateways use the first. The second forges messages.
    private readonly BrokerProcess[] _gateways;
    private readonly SimulatedPublisher[] _publishers;
    private readonly SimulatedSubscriber[] _subscribers;
    private readonly int _messages;
    private SignedText? _decision;
    private int _signatures;
    private bool _hasTopics;

    private BrokerScenario(DomainWorld world, Prng prng, int messages)
    {
        _messages = messages;
        (_world, _prng, _checker) = (world, prng, new(world.Trace));
        _edges = [.. world.Nodes.OfType<BrokerEdge>()];
        _gateways = [.. world.Nodes.OfType<BrokerProcess>()];
        _publishers = [.. TopicPlan.Publishers.Select(name => new SimulatedPublisher(name, () => Connect(name, null), _checker))];
        // One subscriber stays at each gateway, and the others move.
        _subscribers =
        [
            .. TopicPlan.Subscribers.Select((name, i) =>
                new SimulatedSubscriber(name, () => Connect(name, _gateways.ElementAtOrDefault(i)), _checker)),
        ];
    }

    public static Scenario Definition { get; } = new(
        "Broker",
        "MQTT clients use two gateways, while a core and an edge lie, nodes crash, and the epoch and the rights change.",
        (settings, prng) => Draw(settings, prng, messages: 90));

    public override bool? IsEpochChangeDue => IsMidway;

    public int Published => _checker.Published;

    /// <summary>Gets whether it is time for the revocation and the epoch change.</summary>
    private bool IsMidway => _checker.Published >= _messages / 3;

    public static RunPlan Draw(RunSettings settings, Prng prng, int messages) =>
        DrawFaults(settings, prng).WithDriver("broker", (world, choices) => new BrokerScenario(world, choices, messages));

    /// <summary>Returns a plan with two gateways and no clients yet.</summary>
    public static RunPlan DrawFaults(RunSettings settings, Prng prng)
    {
        var plan = Workloads.DrawBatches(settings, prng).WithDescribableConstants();
        return plan with
        {
            Workload = Workload.Messages,
            HasUrgentChannel = true,
            Faults = (plan.Faults & ~(FaultKinds.Datagrams | FaultKinds.LoseState)) | FaultKinds.Crash | FaultKinds.PowerCut,
            More = plan.More & NodeFaults.SlowNodes,
            Tactics = (Tactics)prng.Subset((ulong)(Tactics.ForgeItems | Tactics.WithholdItems | Tactics.ConfuseGateways)),
            FaultyPeriod = prng.Between(6, 10) * VirtualTime.Second,
            MeanPause = prng.Between(200, 800) * VirtualTime.Millisecond,
            EpochChanges = 1,
            SpoolLimit = 32 * 1024 * 1024,
            JournalLimit = 64 * 1024 * 1024,
        };
    }

    public override Lie CreateLie(ByzantineLinks links, Prng liar) => BrokerLies.Create(links, liar);

    public override void OnOperatorTurn() => _world.Administration.Submit(NextDecision());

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
            if (_prng.Chance(50)) client.Poll(packets: _prng.Below(6));
        }

        if (_prng.OneIn(5) && _subscribers.All(subscriber => subscriber.IsSubscribed)) Publish();
    }

    /// <summary>Returns the decision that the cores have to order; null while there is none.</summary>
    private SignedText? NextDecision()
    {
        if (_checker.RevokedAt is not null || (_hasTopics && !IsMidway)) return null;
        if (_decision?.Epoch == _world.Domain.Epoch) return _decision;
        var edits = _hasTopics ? TopicPlan.Revocation : TopicPlan.Creation([_edges[0].Name]);
        return _decision = _world.Kit.SignInRun(_world.Domain, TopicTable.DecisionKind, ++_signatures, edits.ToString());
    }

    /// <summary>The first correct core has added the pending decision to its feed.</summary>
    public override void OnDecided(ulong position, PastDecision decision)
    {
        if (decision.Kind != TopicTable.DecisionKind) return;
        if (_world.Trace.IsRead) _world.Trace.Write($"the topic table changes at position {position}");
        if (_hasTopics) _checker.RevokedAt = position;
        (_hasTopics, _decision) = (true, null);
    }

    /// <summary>Returns what has not happened yet; null if everything has.</summary>
    public override string? Missing() =>
        _checker.Published < _messages ? $"only {_checker.Published} messages are published"
        : _world.Domain.Epoch == 1 ? "the epoch has not changed"
        : _publishers.FirstOrDefault(one => one.Pending > 0) is { } publisher ? $"{publisher.Name} lacks {publisher.Pending} PUBACKs"
        : _checker.Missing() ?? (AgreeOnRetained() ? null : "the gateways and cores differ in their retained messages");

    private void PlanNext() => _world.ScheduleTurn(_prng.Between(1, 20 * VirtualTime.Millisecond), this);

    private bool AgreeOnRetained()
    {
        var atCores = _world.CorrectCores.Select(core => BytesOf(core.Host?.State.Get<AgreedRetained>().Messages)).ToList();
        return _gateways.All(gateway => BytesOf(gateway.Broker?.Retained) is { Length: > 0 } bytes && atCores.Contains(bytes));

        static string BytesOf(RetainedSet? set) => string.Concat(set?.From("").Select(one => Convert.ToHexString(one.Bytes.Span)) ?? []);
    }

    private SimulatedConnection? Connect(string client, BrokerProcess? gateway)
    {
        gateway ??= _prng.Pick(_gateways);
        if (_world.Trace.IsRead && gateway.Alive) _world.Trace.Write($"{client} connects to {gateway.Name}");
        return gateway.Connect();
    }

    private void Publish()
    {
        var publisher = _prng.Pick(_publishers);
        if (_checker.Published >= _messages)
        {
            if (_checker.LacksDirect && _prng.OneIn(10)) publisher.Publish(TopicPlan.Crash);
            return;
        }

        if (_checker.RevokedAt is null && _checker.Published >= _messages * 3 / 4) return; // The rest must follow the revocation.
        publisher.Publish(_prng.Pick(TopicPlan.Topics));
        if (!_edges[1].Alive || !_prng.OneIn(6)) return;
        _edges[1].Publish(_prng.Below(3) switch
        {
            0 => TopicPlan.Forged(TopicPlan.Bulk, publisher.Name), // The edge lacks the right.
            1 => TopicPlan.Forged(TopicPlan.Urgent, TopicPlan.Revoked), // The client lacks the right.
            _ => TopicPlan.Forged(TopicPlan.Hashed, publisher.Name), // The message lacks its hash.
        });
    }
}
