using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Renewals;

namespace Massif.Simulation;

/// <summary>Runs the wardens and one attack, and checks the grants.</summary>
internal sealed class RecoveryScenario : Driver
{
    private readonly DomainWorld _world;
    private readonly Prng _prng;
    private readonly RecoveryAttack _attack;
    private readonly SimulatedWarden[] _wardens;
    private readonly ByzantineReplica _victim;
    private readonly Dictionary<long, (string Core, RenewalGrant Grant)> _grants = [];
    private readonly SortedDictionary<int, NodeKeys> _stolen = []; // The newest stolen keys of each core.
    private readonly List<RunEpoch> _epochs = [];
    private RenewalState? _state;
    private long _nextIntrusion = VirtualTime.Second;
    private bool _isAccused;

    private RecoveryScenario(DomainWorld world, Prng prng, RecoveryAttack attack)
    {
        _world = world;
        _prng = prng;
        _attack = attack;
        world.Outputs.AllowsGaps = false; // A renewal must not cost an output any item.
        _wardens =
        [
            .. world.ByzantineCores.Select(core =>
                new SimulatedWarden(world, core, prng.Fork(core.Name)) { IsUnstable = attack == RecoveryAttack.CrashingWardens }),
        ];
        _victim = _attack == RecoveryAttack.FaultyWarden ? prng.Pick([.. world.ByzantineCores]) : LastInSchedule().First();
        if (_attack == RecoveryAttack.FaultyWarden)
            _wardens[_victim.Index].Omits = prng.Pick([WardenStep.Ask, WardenStep.Submit, WardenStep.Report]);
    }

    public static Scenario Definition { get; } = new(
        "Recovery",
        "Wardens renew at least six cores with k = 1, against one of eight attacks.",
        (settings, prng) => Draw(settings, prng, (RecoveryAttack)(settings.Seed % (ulong)RecoveryAttack.NoRenewal)))
    {
        MinReplicas = 6,
        SweepSizes = [6],
        SweepWeight = 4,
    };

    private DateTimeOffset Now => AgreedRenewals.TimeOf(SimulatedClock.WallStart + _world.Time.Now);

    private string? ExpectedCause => _attack switch
    {
        RecoveryAttack.FailingLeader => "failed_leader",
        RecoveryAttack.DifferentState => "different_state",
        RecoveryAttack.SilentCore => "silence",
        _ => null,
    };

    public static RunPlan Draw(RunSettings settings, Prng prng, RecoveryAttack attack)
    {
        var schedule = new RecoverySchedule(TimeSpan.FromSeconds(6 * settings.Replicas), TimeSpan.FromSeconds(4));
        var faults = (settings.Replicas - 3) / 3; // n = 3f + 2k + 1
        var byzantine = attack is RecoveryAttack.Accusers or RecoveryAttack.Liar ? faults : 0;
        var plan = Workloads.DrawBatches(settings with { Byzantine = byzantine }, prng).WithDescribableConstants();
        return plan.WithMinutes().WithDriver("recovery", (world, choices) => new RecoveryScenario(world, choices, attack)) with
        {
            Wardens = settings.Replicas,
            Renewals = schedule,
            HasOutputs = true,
            Faults = attack is RecoveryAttack.Liar or RecoveryAttack.CrashingWardens ? plan.Faults & FaultKinds.Reset : FaultKinds.None,
            More = plan.More & NodeFaults.SlowNodes,
            // The intruder leaves no evidence at other cores, so only the schedule removes it.
            Tactics = attack == RecoveryAttack.Liar ? (plan.Tactics & ~Tactics.Split) | Tactics.ForgeItems | Tactics.ChangeVotes
                : HasIntruder(attack) ? Tactics.ForgeItems : Tactics.None,
            CorrectEdges = 1,
            ByzantineEdges = 0,
            LinesPerEdge = attack == RecoveryAttack.FailingLeader ? 100 : 40 * Rounds(attack),
            PaddingBytes = 64,
            FaultyPeriod = Rounds(attack) * schedule.Every.Ticks * 100,
            MeanPause = VirtualTime.Second,
            JournalLimit = 64 * 1024 * 1024,
        };
    }

    public override Lie CreateLie(ByzantineLinks links, Prng liar) => (to, frame) =>
    {
        var type = (FrameType)Frames.TypeOf(frame.Span);
        if (_attack == RecoveryAttack.Liar && type == FrameType.Votes) links.Inner.TrySend(to, frame); // Changed votes follow.
        if (_attack == RecoveryAttack.FailingLeader && type == FrameType.OrderProposal) return true;
        if (_attack != RecoveryAttack.DifferentState || type != FrameType.StateDigests || frame.Length <= Frames.HeaderLength) return null;
        return links.Inner.TrySend(to, (byte[])[.. frame.Span[..^1], (byte)~frame.Span[^1]]);
    };

    public override void Begin() => PlanNext();

    public override void Next()
    {
        PlanNext();
        ForgetOldEpochs();
        var voted = _world.CorrectCores.Where(core => core.Domain.Epoch == _world.Domain.Epoch && core.Alive && !core.IsUnfit)
            .Select(core => core.Host!.State.Renewals!.Current).OrderByDescending(state => state.Version)
            .ElementAtOrDefault(_world.Domain.Quorums.Faults);
        if (voted is null || voted.Version < _state?.Version) return;
        Check(_state = voted);
        Attack(voted);
        if (_attack == RecoveryAttack.CrashingWardens && !PoolDecisions.TryApply(_world)) return;
        // Observations end with the epoch, and these epochs are very short. So the wardens begin once the suspicion is agreed.
        if (_attack == RecoveryAttack.NoRenewal || (ExpectedCause is not null && !_isAccused)) return;
        var isBusy = !_world.HasHealed || _world.Edges.Any(edge => !edge.IsDrained);
        foreach (var (warden, core) in _wardens.Zip(voted.Cores)) warden.Next(voted, Now, isBusy || IsBehind(core));
    }

    /// <summary>Returns what has not happened yet; null when the run may end.</summary>
    public override string? Missing()
    {
        if (_attack == RecoveryAttack.NoRenewal) return null;
        if (_state is null) return "the cores have no state of renewals";
        if (ExpectedCause is { } cause && !_isAccused) return $"{_victim.Name} is not suspected of {cause}";
        var leavesEvidence = _attack == RecoveryAttack.Liar && !_world.Plan.Uses(Tactics.Silent | Tactics.Withhold);
        if (leavesEvidence && _grants.Values.All(one => one.Grant.Reason != RenewalReason.Detected)) return "the liar is not detected";
        if (_state.Cores.FirstOrDefault(IsBehind) is { } behind) return $"a renewal is missing: {behind}";
        if (_world.Cores.FirstOrDefault(core => !core.Alive || !core.IsMember) is { } down) return $"{down.Name} is down";
        if (_attack == RecoveryAttack.CrashingWardens && PoolDecisions.Missing(_world) is { } undrawn) return undrawn;
        var overdue = _world.CorrectCores.First().Host!.Correlation.Store.After(0, 1_000).Alarms
            .Count(stored => stored.Read().RuleId == BuiltInRule.RenewalOverdue.Id);
        return (_attack, overdue)
            is (RecoveryAttack.FaultyWarden, not 1) or (RecoveryAttack.Accusers or RecoveryAttack.MobileIntruder, not 0)
            ? $"there are {overdue} alarms for overdue renewals"
            : null;
    }

    private void PlanNext() => _world.ScheduleTurn(_prng.Between(50, 250) * VirtualTime.Millisecond, this);

    private static bool HasIntruder(RecoveryAttack attack) => attack is RecoveryAttack.MobileIntruder or >= RecoveryAttack.NoRenewal;

    private static int Rounds(RecoveryAttack attack) => attack == RecoveryAttack.Liar || HasIntruder(attack) ? 3 : 1;

    private bool IsBehind(CoreRenewal core) => (_attack != RecoveryAttack.FaultyWarden || core.Core != _victim.Name)
        && _world.NodeOf(core.Core) is CoreProcess process && !(_attack == RecoveryAttack.Liar && process.IsByzantine)
        && (core.Grant is not null || core.Renewals < Rounds(_attack));

    private IEnumerable<ByzantineReplica> LastInSchedule() =>
        _world.ByzantineCores.OrderByDescending(core => RenewalSchedule.Of(_world.Domain)!.NextSlot(core.Name, Now));

    private void Check(RenewalState state)
    {
        foreach (var core in state.Cores)
        {
            foreach (var grant in new[] { core.Last, core.Grant }.OfType<RenewalGrant>())
            {
                if (_world.Trace.IsRead && _grants.GetValueOrDefault(grant.Number).Grant != grant)
                    _world.Trace.Write($"{core.Core}: {grant}");
                _grants[grant.Number] = (core.Core, grant);
            }

            var isGranted = core.KeysSince == 1 || _grants.Values.Any(one =>
                one.Core == core.Core && one.Grant.NewEpoch == core.KeysSince && core.FreshAt <= one.Grant.Deadline);
            Demand.That(isGranted, "OnlyGranted", $"{core.Core} got keys in epoch {core.KeysSince} without a valid grant");
            Demand.That(
                _attack != RecoveryAttack.Accusers || core is { Detected: null, Suspected: null },
                "NoFalseAccusation",
                $"f cores caused {core}");
        }

        foreach (var (core, grant) in _grants.Values)
        {
            var away = _grants.Values.Select(one => one.Grant)
                .Count(other => other.Granted <= grant.Granted && grant.Granted <= other.Deadline && !(other.Finished < grant.Granted));
            Demand.That(away <= _world.Domain.Quorums.Recovering, "AtMostKAway", $"{away} cores are away with the grant for {core}");
        }

        _isAccused |= state.Find(_victim.Name)!.Suspected?.Causes.Contains(ExpectedCause) == true;
    }

    private void Attack(RenewalState state)
    {
        if (_world.HasHealed) return;
        var domain = _world.Domain;
        if (_attack == RecoveryAttack.Accusers)
        {
            foreach (var liar in _world.Cores.Where(core => core.IsByzantine))
                liar.Ask(host => Accuse(host.Replica.Order.Core, liar, state));
        }
        else if (_attack == RecoveryAttack.CrashingWardens && state.Cores.Any(core => core.Grant is not null) && _prng.OneIn(20))
        {
            var change = _world.Kit.Sign(domain, DomainEdit.Next(domain, domain.Nodes)).ToBytes();
            foreach (var core in _world.Cores) core.Submit(change);
        }
        else if (_world.Time.Now >= _nextIntrusion && ExpectedCause is not null)
        {
            _nextIntrusion = long.MaxValue;
            if (_attack == RecoveryAttack.SilentCore) _victim.Kill(power: false);
            else Take(_victim);
        }
        else if (_world.Time.Now >= _nextIntrusion && HasIntruder(_attack))
        {
            var window = (domain.Recovery!.Every + domain.Recovery.Slot).Ticks * 100;
            _nextIntrusion += _attack == RecoveryAttack.FastIntruder ? window / 4 : window;
            foreach (var core in LastInSchedule().Where(core => !_stolen.ContainsKey(core.Index)).Take(domain.Quorums.Faults)) Take(core);
        }
        else if (_attack == RecoveryAttack.MobileIntruder && _stolen.Count > domain.Quorums.Faults && _prng.OneIn(20)) UseStolenKeys();
    }

    private static void Accuse(TotalOrder order, CoreProcess liar, RenewalState state)
    {
        foreach (var node in liar.Domain.Replicas) order.OnFault(new(node.Index.Value, EvidenceKind.WrongPayload));
        order.SetStatements(liar.Domain.Replicas.Zip(state.Cores, Suspicion.Against), liar.Clock.Now, "lies");
    }

    private void Take(ByzantineReplica core)
    {
        if (_world.Trace.IsRead) _world.Trace.Write($"an intruder takes {core.Name}");
        _stolen[core.Index] = _world.Kit.KeysOf(core.Name, core.KeysSince);
        core.Kill(power: false);
        core.IsDormant = false;
        core.Start(20 * VirtualTime.Millisecond);
    }

    /// <summary>Signs permits with all keys that were ever stolen, for a warden that has no grant.</summary>
    private void UseStolenKeys()
    {
        var (domain, deadline) = (_world.Domain, Now.AddHours(1));
        var permits = _stolen.Select(one => new Approval(domain.Nodes[one.Key].Id, Convert.ToBase64String(
            new StatementSigner(domain, new((ushort)one.Key), one.Value.Signature).Sign(Renewal.PermitStatement(_victim.Name, deadline)))));
        var forged = _wardens[_victim.Index].Sign(Now, deadline, permits).ToBytes();
        foreach (var core in _world.Cores) core.Submit(forged);
    }

    private void ForgetOldEpochs()
    {
        if (!_epochs.Contains(_world.Newest)) _epochs.Add(_world.Newest);
        if (_world.Nodes.Any(node => node.Domain.Epoch <= _epochs[0].Domain.Epoch)) return;
        _world.Kit.Forget(_epochs[0]);
        _epochs.RemoveAt(0);
    }
}
