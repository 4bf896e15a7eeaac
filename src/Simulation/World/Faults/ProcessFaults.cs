namespace Massif.Simulation;

/// <summary>What befalls processes, disks and clocks of a run, one thing at a time and many at once, until the faults heal.</summary>
internal sealed class ProcessFaults
{
    private const int NextFault = -1;

    private readonly DomainWorld _world;
    private readonly Prng _prng;
    private readonly Kind[] _kinds;
    private readonly long _meanPause;
    private readonly bool _power;
    private readonly Dictionary<CoreProcess, (SimulatedNode.Backup Data, ulong Start)> _copies = [];
    private SimulatedNode.Backup? _copyOfGateway;
    private bool _gatewayWasLost;

    public ProcessFaults(DomainWorld world, Prng prng)
    {
        (_world, _prng) = (world, prng);
        var plan = world.Plan;
        var kinds = new List<Kind>();
        if (plan.Has(FaultKinds.Crash)) kinds.Add(Kind.Crash);
        if (plan.Has(FaultKinds.LoseState) && plan.LossBudget > 0) kinds.Add(Kind.LoseDisk);
        if (plan.Has(FaultKinds.LoseState)) kinds.Add(Kind.LoseSpool);
        if (plan.Has(FaultKinds.Blackout)) kinds.Add(Kind.Blackout);
        if (plan.Has(NodeFaults.DiskFull)) kinds.Add(Kind.DiskFull);
        if (plan.Has(NodeFaults.ClockJump)) kinds.Add(Kind.ClockJump);
        if (plan.HasOutputs && plan.Has(FaultKinds.LoseState)) kinds.Add(Kind.LoseGateway);
        if (plan.ByzantineRelay >= 0) kinds.Add(Kind.RelayMisbehaves);
        _kinds = [.. kinds];
        _power = plan.Has(FaultKinds.PowerCut);
        _meanPause = plan.MeanPause / plan.FaultsPerPause;
        if (_kinds.Length > 0) PlanNext();
    }

    private enum Kind
    {
        Crash,
        LoseDisk,
        LoseSpool,
        LoseGateway,
        Blackout,
        DiskFull,
        ClockJump,
        RelayMisbehaves,
    }

    public bool HaveHealed { get; private set; }

    /// <summary>The next fault is due; or, with the number of a node, its crash.</summary>
    public void Next(int victim)
    {
        if (HaveHealed) return;
        if (victim != NextFault)
        {
            Crash(_world.NodeAt(victim), _world.Plan.MeanPause * 2);
            return;
        }

        PlanNext();
        var kind = _prng.Pick(_kinds);
        if (kind == Kind.Blackout && !_prng.OneIn(6)) kind = _kinds[0];
        switch (kind)
        {
            case Kind.Crash:
                Crash(_world.Gateway is { } gateway && _prng.OneIn(3) ? gateway : _prng.Pick(_world.Nodes), _world.Plan.MeanPause * 2);
                break;
            case Kind.LoseDisk: LoseDisk(); break;
            case Kind.LoseSpool: LoseSpool(); break;
            case Kind.LoseGateway: LoseGateway(_world.Gateway!); break;
            case Kind.Blackout: Blackout(); break;
            case Kind.DiskFull: FillDisk(); break;
            case Kind.ClockJump: JumpClock(); break;
            default: _world.Relays[_world.Plan.ByzantineRelay - _world.Kit.Replicas].Misbehaves ^= true; break;
        }
    }

    /// <summary>Lets a node crash after a delay, unless the faults have healed by then.</summary>
    public void PlanCrash(SimulatedNode node, long delay) =>
        _world.Schedule(delay, new(WorldEventKind.ProcessFault, 0, 0, node.Index, default));

    /// <summary>A node that was down is due again.</summary>
    public void Restart(SimulatedNode node)
    {
        if (node.Alive) return;
        node.Start(20 * VirtualTime.Millisecond);
        foreach (var driver in _world.Drivers) driver.OnRestarted(node);
    }

    public static void MakeRoom(SimulatedNode node) => node.Disk.TotalBytes = DomainWorld.DiskBytes;

    /// <summary>Ends it: whoever is down starts again, and nothing more happens.</summary>
    public void Heal()
    {
        HaveHealed = true;
        foreach (var node in _world.Nodes)
        {
            MakeRoom(node);
            Restart(node);
        }

        foreach (var relay in _world.Relays)
            relay.Misbehaves = relay.Index == _world.Plan.ByzantineRelay && _world.Plan.RelayMisbehavesToTheEnd;
    }

    private void PlanNext() =>
        _world.Schedule(_prng.Between(1, 2 * _meanPause), new(WorldEventKind.ProcessFault, 0, 0, NextFault, default));

    private void Crash(SimulatedNode node, long downFor)
    {
        if (!node.Alive) return;
        node.Kill(_power && _prng.Chance(60));
        _world.Schedule(_prng.Between(1, downFor), new(WorldEventKind.Restart, node.Index, 0, 0, default));
    }

    /// <summary>A disk is lost; the operator may have a copy of it from some time before.</summary>
    private void LoseDisk()
    {
        var cores = _world.CorrectCores.Where(core => core.Alive && !core.LostState).ToArray();
        if (_world.Unfit >= _world.Plan.LossBudget || cores.Length == 0) return;
        var victim = _prng.Pick(cores);
        var hasCopy = _copies.TryGetValue(victim, out var copy) && copy.Data.KeysSince == victim.KeysSince;
        if (!hasCopy && _prng.Chance(50))
        {
            _copies[victim] = (victim.TakeBackup(), victim.Host!.Replica.StartCounter);
            return;
        }

        hasCopy &= _prng.Chance(70);
        _world.Trace.Add(0x502, victim.Index, hasCopy ? 1UL : 0, 0);
        if (_world.Trace.IsRead) _world.Trace.Write($"{victim.Name} loses its disk{(hasCopy ? " and gets an old copy back" : "")}");
        Crash(victim, _world.Plan.MeanPause * 2);
        victim.LoseDisk();
        if (hasCopy) victim.Restore(copy.Data);
        _world.Checker.DiskLost(victim, hasCopy ? copy.Start : 0);
    }

    private void LoseSpool()
    {
        if (_world.Edges.Count == 0 || !_prng.OneIn(4)) return;
        var victim = _prng.Pick(_world.Edges);
        if (!victim.Alive) return;
        _world.Trace.Add(0x504, victim.Index, 0, 0);
        if (_world.Trace.IsRead) _world.Trace.Write($"{victim.Name} loses its spool");
        Crash(victim, _world.Plan.MeanPause * 2);
        victim.LoseSpool();
    }

    /// <summary>
    /// The gateway is replaced by a new machine, or gets an old copy of its disk. Its destinations stay as they are. Once in a run: if an
    /// old copy is lost too before the replicas know of it, nobody knows what it cut off.
    /// </summary>
    private void LoseGateway(GatewayProcess gateway)
    {
        if (!gateway.Alive || _gatewayWasLost) return;
        if (_copyOfGateway is null && _prng.Chance(50))
        {
            _copyOfGateway = gateway.TakeBackup();
            return;
        }

        _gatewayWasLost = true;
        var copy = _copyOfGateway?.KeysSince == gateway.KeysSince ? _copyOfGateway : null;
        _world.Trace.Add(0x507, gateway.Index, copy is null ? 0UL : 1, 0);
        if (_world.Trace.IsRead) _world.Trace.Write($"{gateway.Name} loses its disk{(copy is null ? "" : " and gets an old copy back")}");
        Crash(gateway, _world.Plan.MeanPause * 2);
        gateway.LoseDisk();
        if (copy is not null) gateway.Restore(copy);
        _world.Outputs.StateLost();
    }

    private void Blackout()
    {
        foreach (var core in _world.Cores) Crash(core, _world.Plan.MeanPause * 4);
    }

    private void JumpClock()
    {
        // A new gateway with a clock behind that of the old one is not believed by replicas that alone knew the old one's last life.
        var hasGateway = _world.Gateway is not null && !_world.Plan.Has(FaultKinds.LoseState);
        SimulatedNode[] nodes = hasGateway ? [.. _world.Edges, _world.Gateway!] : [.. _world.Edges];
        if (nodes.Length > 0) _prng.Pick(nodes).Clock.Jump((_prng.Chance(70) ? -1 : 1) * 3_600 * VirtualTime.Second);
    }

    private void FillDisk()
    {
        var node = _prng.Pick(_world.Nodes);
        node.Disk.TotalBytes = Math.Max(1_000, node.Disk.UsedBytes - _prng.Between(-20_000, 20_000));
        _world.Trace.Add(0x503, node.Index, (ulong)node.Disk.TotalBytes, 0);
        if (_world.Trace.IsRead) _world.Trace.Write($"{node.Name} has a full disk");
        _world.Schedule(_prng.Between(1, 3 * _world.Plan.MeanPause), new(WorldEventKind.DiskHasRoom, node.Index, 0, 0, default));
    }
}
