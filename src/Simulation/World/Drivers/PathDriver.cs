using Massif.Reb.Overlay;

namespace Massif.Simulation;

/// <summary>Attacks up to t paths of the only edge for some seconds, usually including the one in use. Nothing else fails.</summary>
internal sealed class PathDriver
{
    /// <summary>The length of the first phase.</summary>
    public const long Duration = 20 * VirtualTime.Second;

    /// <summary>Probes and receipts are shorter, and most batches are longer.</summary>
    private const int DataBytesMin = 1_024;

    private readonly DomainWorld _world;
    private readonly Prng _prng;
    private readonly List<Action> _repairs = [];
    private readonly HashSet<int> _dropsData = [];

    /// <summary>Gives each link its own delay.</summary>
    public PathDriver(DomainWorld world, Prng prng)
    {
        (_world, _prng, Checker) = (world, prng, new(world));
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

    public PathChecker Checker { get; }

    private int Edge => _world.Edges[0].Index;

    public void PlanNext() => Plan(_prng.Between(6 * VirtualTime.Second, 8 * VirtualTime.Second));

    /// <summary>Begins the attack, or ends it.</summary>
    public void Next()
    {
        if (_repairs.Count > 0)
        {
            _repairs.ForEach(repair => repair());
            return;
        }

        RelayProcess?[] paths = [null, .. _world.Relays];
        _prng.Shuffle<RelayProcess?>(paths);
        var busiest = Checker.EndFirstPhase();
        if (_prng.Chance(80)) paths = [.. paths.OrderBy(relay => relay != busiest)];
        var duration = _prng.Between(3 * VirtualTime.Second, 11 * VirtualTime.Second);
        foreach (var relay in paths.Take(1 + _prng.Below(_world.Domain.PathFaults)))
        {
            var attack = (Attack)_prng.Below(relay is null ? 3 : 5);
            if (_world.Trace.IsRead) _world.Trace.Write($"{attack} begins on the path via {relay?.Name ?? "no relay"}");
            var isTotal = attack is Attack.Freeze or Attack.Cut or Attack.DropData
                || (attack == Attack.Lie && _world.Plan.RelayTactics.HasFlag(Misbehaviours.Drop));
            Checker.Attacked(relay, mustBeNoticed: isTotal && relay == busiest);
            Begin(attack, relay, duration);
        }

        _repairs.Add(_dropsData.Clear);
        Plan(duration);
    }

    /// <summary>Returns whether a relay discards a frame, although it passes probes.</summary>
    public bool Drops(RelayProcess relay, int frameBytes) => frameBytes >= DataBytesMin && _dropsData.Contains(relay.Index);

    private void Plan(long delay) => _world.Schedule(delay, new(WorldEventKind.PathAttack, 0, 0, 0, default));

    private void Begin(Attack attack, RelayProcess? relay, long duration)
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
