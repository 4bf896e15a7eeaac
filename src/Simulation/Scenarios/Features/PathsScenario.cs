using Massif.Domain;
using Massif.Reb.Overlay;
using Massif.Reb.Source;

namespace Massif.Simulation;

/// <summary>Attacks up to t paths of the only edge for some seconds, usually including the one in use. Nothing else fails.</summary>
/// <remarks>It checks deadlines, uplink bytes and the events of the edge (O1 to O9).</remarks>
internal sealed class PathsScenario : Driver
{
    /// <summary>The length of the first phase.</summary>
    private const long Duration = 20 * VirtualTime.Second;

    /// <summary>Probes and receipts are shorter, and most batches are longer.</summary>
    private const int DataBytesMin = 1_024;

    /// <summary>The deadline of the channel.</summary>
    private const int DeadlineMs = 500;

    /// <summary>Before this time, the nodes connect and the edge measures its paths.</summary>
    private const long Started = 2 * VirtualTime.Second;

    /// <summary>10 s, less the time by which the event of a lost link is delayed.</summary>
    private const long ParanoidMin = 8_500 * VirtualTime.Millisecond;

    private readonly DomainWorld _world;
    private readonly Prng _prng;
    private readonly List<Action> _repairs = [];
    private readonly HashSet<int> _dropsData = [];
    private readonly Dictionary<ulong, long> _publishedAt = [];
    private readonly Dictionary<int, long> _bytesTo = [];
    private readonly Dictionary<string, long> _paranoidSince = [];
    private readonly HashSet<string> _attacked = [];
    private (long Bytes, int Count) _payloads;
    private string? _unnoticed;

    /// <summary>Gives each link its own delay.</summary>
    private PathsScenario(DomainWorld world, Prng prng)
    {
        _world = world;
        _prng = prng;
        foreach (var relay in world.Relays) relay.CanLie = true;
        for (var from = 0; from < world.Places; from++)
        {
            for (var to = 0; to < world.Places; to++)
            {
                var delay = prng.Between(100_000, 8 * VirtualTime.Millisecond);
                world.Network.Behaviour(from, to) = new() { DelayLow = delay, DelayHigh = delay + VirtualTime.Millisecond };
            }
        }
    }

    private enum Attack
    {
        Freeze,
        Cut,
        FreezeSome,
        DropData,
        Lie,
    }

    public static Scenario Definition { get; } = new(
        "Paths",
        "Up to t paths freeze, break or lie, and cores withhold receipts. Every batch must meet its deadline.",
        Draw);

    private int Edge => _world.Edges[0].Index;

    private bool IsAdaptive => _world.Plan.Paths == ChannelPaths.Adaptive;

    /// <summary>Gets the expected payloads on the uplink while all is well. The direct path costs one frame for each core.</summary>
    private double UplinkLoad
    {
        get
        {
            var (t, relays) = (_world.Domain.PathFaults, _world.Relays.Count);
            if (IsAdaptive) return 1;
            if (_world.Plan.Paths == ChannelPaths.Copies) return _world.Cores.Count + (2 * t);
            return (relays > 2 * t ? relays : relays + _world.Cores.Count) / (t + 1.0);
        }
    }

    public override void Begin() => Plan(_prng.Between(6 * VirtualTime.Second, 8 * VirtualTime.Second));

    /// <summary>Begins the attack, or ends it.</summary>
    public override void Next()
    {
        if (_repairs.Count > 0)
        {
            _repairs.ForEach(repair => repair());
            return;
        }

        RelayProcess?[] paths = [null, .. _world.Relays];
        _prng.Shuffle<RelayProcess?>(paths);
        var busiest = EndFirstPhase();
        if (_prng.Chance(80)) paths = [.. paths.OrderBy(relay => relay != busiest)];
        var duration = _prng.Between(3 * VirtualTime.Second, 11 * VirtualTime.Second);
        foreach (var relay in paths.Take(1 + _prng.Below(_world.Domain.PathFaults)))
        {
            var attack = (Attack)_prng.Below(relay is null ? 3 : 5);
            if (_world.Trace.IsRead) _world.Trace.Write($"{attack} begins on the path via {relay?.Name ?? "no relay"}");
            var isTotal = attack is Attack.Freeze or Attack.Cut or Attack.DropData
                || (attack == Attack.Lie && _world.Plan.RelayTactics.HasFlag(Misbehaviours.Drop));
            Attacked(relay, mustBeNoticed: isTotal && relay == busiest);
            BeginAttack(attack, relay, duration);
        }

        _repairs.Add(_dropsData.Clear);
        Plan(duration);
    }

    /// <summary>Returns whether a relay discards a frame, although it passes probes.</summary>
    public override bool Drops(RelayProcess relay, int frameBytes) =>
        frameBytes >= DataBytesMin && _dropsData.Contains(relay.Index);

    public override void OnPublished(ulong seq, int bytes)
    {
        if (_world.Time.Now < Started) return;
        _publishedAt[seq] = _world.Time.Now;
        _payloads = (_payloads.Bytes + bytes, _payloads.Count + 1);
    }

    public override void OnEdgeSent(NodeIndex to, int bytes)
    {
        if (_payloads.Count > 0) _bytesTo[to.Value] = _bytesTo.GetValueOrDefault(to.Value) + bytes;
    }

    public override void OnDelivered(CoreProcess core, ulong seq)
    {
        var ms = (_world.Time.Now - _publishedAt.GetValueOrDefault(seq, _world.Time.Now)) / VirtualTime.Millisecond;
        Demand.That(ms <= DeadlineMs, "Deadline", $"{core.Name} delivers batch {seq} after {ms} ms");
    }

    /// <summary>Checks the uplink bytes before the attack, and returns the relay that got most of them.</summary>
    private RelayProcess EndFirstPhase()
    {
        var load = (double)_bytesTo.Values.Sum() / _payloads.Bytes;
        Demand.That(
            !_world.Plan.Byzantine.IsEmpty || Math.Abs((load / UplinkLoad) - 1) <= 0.4, // One repetition among 20 batches can add a fifth.
            "UplinkBytes",
            $"the uplink carries each payload {load} times instead of {UplinkLoad}");
        return _world.Relays.MaxBy(relay => _bytesTo.GetValueOrDefault(relay.Index))!;
    }

    private void Attacked(RelayProcess? relay, bool mustBeNoticed)
    {
        var path = relay is null ? "direct" : $"via {relay.Name}";
        _attacked.Add(path);
        if (mustBeNoticed && IsAdaptive && _world.Plan.Byzantine.IsEmpty) _unnoticed = path;
    }

    /// <summary>Checks an event of the edge. A Byzantine core can cause any event about the paths to itself.</summary>
    public override void OnPathEvent(PathEvent news)
    {
        if (_world.Trace.IsRead) _world.Trace.Write(news.Message);
        var named = news.Cores.Split(',');
        var cores = _world.CorrectCores.Select(core => core.Name).Where(named.Contains).ToList();
        if (news.Mode != "calm" && (cores.Count > 0 || _world.Plan.Byzantine.IsEmpty))
            Demand.That(_attacked.Contains(news.Path), "NoFalseBlame", $"the edge reports a healthy path: {news.Message}");
        if (news.Mode == "paranoid" && news.Path == _unnoticed) _unnoticed = null;
        foreach (var core in cores)
        {
            if (news.Mode == "paranoid") _paranoidSince[core] = _world.Time.Now;
            if (news.Mode != "calm") continue;
            var isDue = _paranoidSince.Remove(core, out var since) && _world.Time.Now - since >= ParanoidMin;
            Demand.That(isDue, "StaysParanoid", $"the edge is calm towards {core} too soon");
        }
    }

    /// <summary>Returns what the end of the run waits for; null if nothing.</summary>
    public override string? Missing()
    {
        Demand.That(_unnoticed is null, "FaultIsReported", $"the path {_unnoticed} failed while in use, and no event says so");
        return _paranoidSince.Count > 0 ? $"the edge stays paranoid towards {string.Join(", ", _paranoidSince.Keys)}" : null;
    }

    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        settings = settings with { Byzantine = settings.Byzantine ?? (prng.OneIn(4) ? 1 : 0) };
        var paths = prng.Below(6) switch { 0 => ChannelPaths.Copies, < 3 => ChannelPaths.Coded, _ => ChannelPaths.Adaptive };
        return Workloads.DrawBatches(settings, prng).WithDriver("paths", (world, choices) => new PathsScenario(world, choices)) with
        {
            DeadlineMilliseconds = DeadlineMs,
            MaxSyncDelay = VirtualTime.Millisecond,
            Faults = FaultKinds.None,
            More = NodeFaults.None,
            Tactics = (Tactics)prng.Subset((ulong)(Tactics.Silent | Tactics.Withhold)) | Tactics.ForgeSourceStatus,
            RelayTactics = (Misbehaviours)prng.Between(1, 31),
            Relays = (prng.OneIn(3) ? 4 : 2) + (paths == ChannelPaths.Coded ? prng.Below(2) : 0),
            Paths = paths,
            CorrectEdges = 1,
            ByzantineEdges = 0,
            LinesPerEdge = 100,
            PaddingBytes = 48 * 1024,
            FaultyPeriod = Duration,
            Constants = new() { Window = 64, DigestMemory = 256, CheckpointInterval = 16 },
            JournalLimit = 64 * 1024 * 1024,
        };
    }

    private void Plan(long delay) => _world.ScheduleTurn(delay, this);

    private void BeginAttack(Attack attack, RelayProcess? relay, long duration)
    {
        if (attack == Attack.DropData) _dropsData.Add(relay!.Index);
        if (attack == Attack.Lie)
        {
            relay!.Misbehaves = true;
            _repairs.Add(() => relay.Misbehaves = false);
        }

        var toCores = _world.Cores.Select(core => (relay?.Index ?? Edge, core.Index));
        foreach (var (one, other) in relay is not null && attack != Attack.FreezeSome && _prng.Chance(50) ? [(Edge, relay.Index)] : toCores)
        {
            if (attack == Attack.Cut) _world.Network.Reset(one, other, duration);
            if (attack != Attack.Freeze && !(attack == Attack.FreezeSome && _prng.Chance(50))) continue;
            var (from, to) = _prng.Chance(70) ? (one, other) : (other, one);
            _world.Network.Block(from, to);
            _repairs.Add(() => _world.Network.Unblock(from, to));
        }
    }
}
