using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Wire;
using Massif.Replicated;
using Massif.Replicated.Alarms;
using static System.FormattableString;

namespace Massif.Simulation;

/// <summary>A tenant's alarms, incidents and answers must equal those of a run without the others.</summary>
internal sealed class TenantsScenario(DomainWorld world, Prng prng) : Driver
{
    private const int MaxFloodBatches = 60;

    private readonly TenantDecisions _decisions = new(world, prng.Fork("decisions"));
    private readonly FloodingEdge _flood = world.Nodes.OfType<FloodingEdge>().Single();

    public static Scenario Definition { get; } = new(
        "Tenants",
        "A rival floods, reuses a tenant's addresses, signs its decisions and names it in batches, while tenants come and go.",
        Draw);

    /// <summary>Gets the usual rule with alarms that stay open, so that their last revisions need a tick.</summary>
    private static RuleSet Rules { get; } = RuleSet.Of(DomainKit.Rules.Rules[0].Definition with { CloseSeconds = 5 });

    public override void OnOperatorTurn()
    {
        _decisions.Next();
        for (var left = prng.Below(4); left > 0 && !world.HasHealed && _flood.Count < MaxFloodBatches; left--)
            _flood.Add((ushort)prng.Below(world.Domain.Tenants.Count + 2), prng);
        _flood.Send();
    }

    public override void OnDecided(ulong position, PastDecision decision) => _decisions.OnDecided(decision);

    public override DomainDescription Amend(DomainDescription next) =>
        DomainEdit.Next(world.Domain, DomainEdit.WithTenants(next, TenantCast.Next(next.Tenants, prng)));

    public override string? Missing()
    {
        if (_decisions.IsPending) return $"a decision of {TenantCast.Observed} is not applied";
        foreach (var core in world.CorrectCores)
        {
            var host = core.Host!;
            if (host.Replica.Order.Core.HandedOn(_flood.Stream) < (ulong)_flood.Count) return $"{core.Name} lacks batches of the flood";
            if (host.Feed.Head < host.Feed.Position) return $"the feed of {core.Name} is not durable";
            var busy = host.State.AllTenants.FirstOrDefault(one => one.Correlation.Waiting + one.Correlation.ChangedAlarms > 0);
            if (busy is not null) return $"batches or revisions of {busy.Domain.Tenant.Name} wait at {core.Name}";
        }

        return null;
    }

    public override void CheckEnd()
    {
        CheckFeed();
        var alone = Describe(SoloRun.Replay(world, _decisions)).ToList();
        foreach (var core in world.CorrectCores)
        {
            var state = core.Host!.State;
            var actual = Describe(state.Of(TenantCast.Observed)!).ToList();
            var difference = string.Join("; ", actual.Except(alone).Select(line => $"+ {line}").Concat(alone.Except(actual)));
            Demand.That(actual.SequenceEqual(alone), "AsIfAlone", $"{core.Name} differs from a run without the others: {difference}");
            var stray = state.History.Decisions.FirstOrDefault(one => one.Kind is not (DecisionKind.Domain or DecisionKind.SharedRules));
            Demand.That(stray is null, "OwnDecisions", $"the default tenant has applied {stray?.Kind} of {stray?.Operator}");
            foreach (var tenant in state.AllTenants) CheckAlarms(tenant);
        }
    }

    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var plan = Workloads.DrawLines(settings, prng).WithEpochs(prng).WithMinutes();
        var isThirdShared = prng.Fork("tenants").Chance(50);
        return plan.WithDriver("tenants", (world, choices) => new TenantsScenario(world, choices)) with
        {
            Rules = Rules,
            Arrange = (kit, domain) => TenantCast.Arrange(kit, domain, isThirdShared),
            CreateSpareEdge = (world, index) => new FloodingEdge(world, index),
            CorrectEdges = 2,
            ByzantineEdges = 0,

            // After a lost spool, batches wait for the old incarnation, and which cut releases them depends on all traffic.
            Faults = (plan.Faults | FaultKinds.Crash) & ~FaultKinds.LoseState,
        };
    }

    private static IEnumerable<Alarm> AlarmsOf(ReplicatedState state) =>
        state.Correlation.Store.ReadLatest().OrderBy(alarm => alarm.Id.Value);

    /// <summary>Returns what the users of a tenant can ask for, without what depends on the times of cuts, such as revisions.</summary>
    private static IEnumerable<string> Describe(ReplicatedState state) =>
    [
        .. AlarmsOf(state).Select(alarm => Invariant(
            $"alarm {alarm.Id} {alarm.RuleId} {alarm.Key[0].Value} {alarm.Count} from {alarm.First} to {alarm.Last}")),
        .. AlarmsOf(state).Select(alarm => $"{alarm.Id} in incident {state.Get<AgreedIncidents>().Book.IncidentOf(alarm.Id)}"),
        .. state.History.Decisions.Where(one => one.Operator != state.Domain.Operators[0].Id)
            .Select(one => $"decision of {one.Operator}: {string.Join(", ", one.Changes)}"),
        .. state.Correlation.Switches.Current.Switches.Select(one => Invariant($"{one.By} disabled {one.Rules[0]} until {one.Until:O}")),
        Convert.ToHexString(state.Correlation.Rules.Digest.AsSpan()),
        state.People.List.Text,
    ];

    private static void CheckAlarms(ReplicatedState tenant)
    {
        var foreign = AlarmsOf(tenant).SelectMany(alarm => alarm.Edges).Except(tenant.Domain.SourceEdges.Select(edge => edge.Id));
        Demand.That(foreign.All(edge => edge.Length == 0), "OwnEvents", $"{tenant.Domain.Tenant.Name} has alarms from a foreign edge");
    }

    private void CheckFeed()
    {
        foreach (var (head, events, data) in world.Outputs.Feed)
        {
            if (head.Kind == OutputItemKind.Batch)
            {
                var isRight = head.Tenant == TenantOf(head) && (head.Tenant != DomainTenant.Nobody || events == 0);
                Demand.That(isRight, "OwnEvents", $"{head.Source}#{head.Seq} has {events} events for the tenant {head.Tenant}");
            }

            if (head.Kind != OutputItemKind.Decision) continue;
            var signer = PastDecision.FromJson(data.Span).Operator;
            var isForged = signer == TenantCast.AdministratorOf(TenantCast.Rival) && head.Tenant != TenantCast.RivalNumber;
            Demand.That(!isForged, "OwnDecisions", $"{signer} has decided for the tenant {head.Tenant}");
        }
    }

    /// <summary>Returns to whom a batch must belong, without asking the code that the cores use.</summary>
    private ushort TenantOf(OutputItemHead batch)
    {
        var named = batch.Source == _flood.Stream ? _flood.NamedIn(batch.Seq) : 0;
        if (named != 0) return named == TenantCast.RivalNumber ? TenantCast.RivalNumber : DomainTenant.Nobody;
        return world.Domain.Nodes[batch.Source.Stream.Source].Tenant switch
        {
            TenantCast.Observed => TenantCast.ObservedNumber,
            TenantCast.Rival => TenantCast.RivalNumber,
            _ => 0,
        };
    }
}
