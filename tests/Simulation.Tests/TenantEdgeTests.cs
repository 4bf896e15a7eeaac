using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Wire;

namespace Massif.Simulation.Tests;

/// <summary>A tenant and the provider own one edge each, and the tenant's rival owns a faulty one.</summary>
public sealed class TenantEdgeTests
{
    private const int Rate = 20;

    [Fact]
    public void The_cores_pace_a_correct_edge_by_credit_so_that_it_repeats_nothing() =>
        Run((world, _) => new PacedEdge(world), ruled: TenantCast.Observed);

    [Fact]
    public void The_cores_defer_a_faulty_edge_above_its_rate_and_no_other_tenant() =>
        Run((world, prng) => new DeferredEdge(world, prng), ruled: TenantCast.Rival);

    [Fact]
    public void A_flood_of_a_tenant_without_a_rate_starves_no_other_edge() =>
        Run((world, prng) => new UnratedFlood(world, prng, costlyRules: 0), ruled: null);

    [Fact]
    public void A_flood_of_alarms_makes_only_the_edge_of_its_tenant_wait() =>
        Run((world, prng) => new UnratedFlood(world, prng, costlyRules: 24), ruled: null, smallest: TenantCast.Rival);

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void The_cores_pace_a_correct_edge_whose_rules_are_costly_and_lose_none_of_its_events() =>
        Run((world, _) => new CostlyEdge(world), ruled: null, smallest: TenantCast.Observed);

    [Fact]
    public void The_edges_of_a_full_tenant_wait_and_lose_nothing_while_another_goes_on() =>
        Run((world, prng) => new FullEdges(world, prng), ruled: null);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_full_default_tenant_stops_an_edge_of_the_provider_unless_that_serves_others(bool isShared) =>
        Run((world, _) => new FullProvider(world, isShared), ruled: null, isSecondShared: isShared);

    [Fact]
    public void An_edge_gets_the_commands_and_configurations_of_its_owner_only()
    {
        var received = new List<string>();
        Run((world, _) => new OwnOrders(world, received), ruled: null);
        Assert.Equal(["192.0.2.1 and 192.0.2.1", "192.0.2.2 and 192.0.2.2"], received);
    }

    private static void Run(
        Func<DomainWorld, Prng, Driver> driver, string? ruled, string? smallest = null, bool isSecondShared = false)
    {
        var scenario = new Scenario("TenantEdges", "", (RunSettings settings, Prng prng) =>
            Workloads.DrawLines(settings with { Byzantine = 0 }, prng).WithMinutes().WithDriver("edges", driver) with
            {
                Arrange = (kit, domain) =>
                    Rearrange(TenantCast.Arrange(kit, domain, isThirdShared: false), ruled, smallest, isSecondShared),
                CreateSpareEdge = (world, index) => new FloodingEdge(world, index),
                Faults = FaultKinds.None,
                More = NodeFaults.None,
                ByzantineRelay = -1,
                CorrectEdges = 2,
                ByzantineEdges = 0,
                LinesPerEdge = 150,
                PaddingBytes = 0,
                FaultyPeriod = 4 * VirtualTime.Second,
                Constants = new(),
                JournalLimit = 64 * 1024 * 1024,
            });
        Runs.Passing(scenario, replicas: 4, seed: 1);
    }

    /// <summary>Gives one tenant a rate, one the least memory, and the second edge to the provider.</summary>
    private static DomainDescription Rearrange(DomainDescription domain, string? ruled, string? smallest, bool isShared) => new(
        domain.Name, domain.Quorums.Faults, domain.Quorums.Recovering, domain.PathFaults, domain.Epoch, domain.Demo,
        [
            .. domain.Nodes.Select(node => node == domain.Edges[1]
                ? node with { Tenant = DomainTenant.DefaultName, Serves = isShared ? [TenantCast.Rival] : [] }
                : node),
        ],
        domain.Channels, domain.Protocol, domain.FeatureLevel)
    {
        Operators = domain.Operators,
        Tenants =
        [
            .. domain.Tenants.Select(one => one with
            {
                Quotas = new() { Rate = one.Name == ruled ? Rate : null, MemoryMib = one.Name == smallest ? 4 : null },
            }),
        ],
    };

    private static long Count(CoreProcess core, string counter) => core.Host!.Replica.Kernel.Parts.Counters.Of(counter).Value;

    private static int DeliveredOf(DomainWorld world, int edge)
    {
        var (stream, events) = (world.Edges[edge].Source!.Incarnation, 0);
        for (var seq = world.Cores[0].Host!.Deliveries.Applied(stream); seq > 0; seq--)
        {
            Assert.True(BatchHeader.TryRead(world.Checker.HeaderOf(stream, seq), out var header));
            events += new PackedBatch(world.Checker.PayloadOf(stream, seq), header.UnpackedLength).Count;
        }

        return events;
    }

    /// <summary>Gives a tenant rules that raise an alarm for nearly every event.</summary>
    private static void AddNoisyRules(DomainWorld world, string tenant, int count, string key)
    {
        var rules = Enumerable.Range(0, count).Select(i => FormattableString.Invariant(
            $"  - {{id: noisy-{i}, version: 1, title: T, where: exists {key}, key: [{key}]}}\n"));
        var view = world.Domain.ViewOf(world.Domain.FindTenant(tenant)!);
        world.Administration.Submit(world.Kit.SignInRun(view, DecisionKind.Rules, 1, "rules:\n" + string.Concat(rules)));
    }

    private sealed class UnratedFlood(DomainWorld world, Prng prng, int costlyRules) : Driver
    {
        private const int Batches = 200;

        private readonly FloodingEdge _flood = world.Nodes.OfType<FloodingEdge>().Single();
        private bool _hasRules;

        public override void Begin() => world.ScheduleTurn(500 * VirtualTime.Millisecond, this);

        public override void Next()
        {
            if (!_hasRules && costlyRules > 0) AddNoisyRules(world, TenantCast.Rival, costlyRules, "source.ip");
            var delay = _hasRules ? 30 : 700;
            while (_hasRules && _flood.Count < Batches) _flood.Add(tenant: 0, prng);
            _hasRules = true;
            _flood.Send();
            if (!world.HasHealed) world.ScheduleTurn(delay * VirtualTime.Millisecond, this);
        }

        public override void BeforeHealing()
        {
            var core = world.Cores[0];
            var (flood, other) = (core.Host!.Deliveries.Applied(_flood.Stream), DeliveredOf(world, edge: 0));
            var isHeld = Count(core, "massif_tenant_deferred_batches_total{tenant=\"rival\"}") > 0;
            var isRight = costlyRules > 0 ? isHeld && flood < Batches : !isHeld && flood == Batches;
            Demand.That(isRight && other > 9 * Rate, "WorkQuota", $"{flood} batches of the flood, and {other} other events");
        }
    }

    private sealed class CostlyEdge(DomainWorld world) : Driver
    {
        public override void Begin() => world.ScheduleTurn(100 * VirtualTime.Millisecond, this);

        public override void Next() => AddNoisyRules(world, TenantCast.Observed, 24, "message");

        public override void BeforeHealing()
        {
            var (paced, free) = (DeliveredOf(world, edge: 0), DeliveredOf(world, edge: 1));
            var alarms = world.Cores[0].Host!.State.Of(TenantCast.Observed)!.Correlation.Store.Alarms;
            Demand.That(paced > 2 * Rate && paced < free * 3 / 4, "WorkQuota", $"{paced} and {free} events, and {alarms} alarms");
            Assert.Contains(world.Cores[0].Host!.Status(0, "").Warnings,
                text => text.Contains("acme use up its share", StringComparison.Ordinal));
        }
    }

    private sealed class PacedEdge(DomainWorld world) : Driver
    {
        public override void BeforeHealing()
        {
            var core = world.Cores[0];
            var (paced, free) = (DeliveredOf(world, edge: 0), DeliveredOf(world, edge: 1));
            Demand.That(paced is > 3 * Rate and < 6 * Rate && free > 9 * Rate,
                "RateQuota", $"{paced} and {free} events have arrived");
            Assert.Contains(core.Host!.Status(0, "").Warnings,
                text => text.Contains("acme has reached its", StringComparison.Ordinal));
        }

        public override void CheckEnd() =>
            Assert.All(world.Cores,
                core => Assert.Equal(0, Count(core, "massif_tenant_deferred_batches_total{tenant=\"acme\"}")));
    }

    private sealed class DeferredEdge(DomainWorld world, Prng prng) : Driver
    {
        private const int Batches = 400, EventsPerBatch = 48, Tolerated = 16_384;

        private readonly FloodingEdge _flood = world.Nodes.OfType<FloodingEdge>().Single();

        public override void Begin()
        {
            for (var i = 0; i < Batches; i++) _flood.Add(tenant: 0, prng);
            world.ScheduleTurn(500 * VirtualTime.Millisecond, this);
        }

        public override void Next()
        {
            _flood.Send();
            if (!world.HasHealed) world.ScheduleTurn(30 * VirtualTime.Millisecond, this);
        }

        public override void BeforeHealing()
        {
            var core = world.Cores[0];
            var (flood, other) = ((long)core.Host!.Deliveries.Applied(_flood.Stream) * EventsPerBatch,
                DeliveredOf(world, edge: 0));
            Demand.That(flood is > Tolerated - 500 and < Tolerated + 500 && other > 9 * Rate,
                "RateQuota", $"{flood} and {other} events");
            Assert.True(Count(core, "massif_tenant_deferred_batches_total{tenant=\"rival\"}") > 0);
        }
    }

    private sealed class FullEdges(DomainWorld world, Prng prng) : Driver
    {
        private const int Batches = 400, Tolerated = 256;

        private readonly FloodingEdge _flood = world.Nodes.OfType<FloodingEdge>().Single();

        public override void Begin()
        {
            for (var i = 0; i < Batches; i++) _flood.Add(tenant: 0, prng);
            world.ScheduleTurn(500 * VirtualTime.Millisecond, this);
        }

        public override void Next()
        {
            SetFull(world.HasHealed ? [] : [TenantCast.Observed, TenantCast.Rival]);
            if (world.HasHealed) return;
            _flood.Send();
            world.ScheduleTurn(30 * VirtualTime.Millisecond, this);
        }

        public override void BeforeHealing()
        {
            var (full, free) = (DeliveredOf(world, edge: 0), DeliveredOf(world, edge: 1));
            // About half of the lines arrive before the tenant is full.
            Demand.That(full < 2 * free / 3, "FullTenant", $"{full} and {free} events have arrived");
            var flood = world.Cores[0].Host!.Deliveries.Applied(_flood.Stream);
            Demand.That(flood is >= Tolerated / 2 and <= Tolerated + 32, "FullTenant", $"{flood} batches of the faulty edge have arrived");
            Assert.Equal(0, Count(world.Cores[0], "massif_tenant_deferred_batches_total{tenant=\"acme\"}"));
        }

        private void SetFull(string[] names)
        {
            foreach (var host in world.Cores.Select(core => core.Host!))
                Assert.True(host.SetFullTenants([.. names.Select(name => world.Domain.FindTenant(name)!.Number)]));
        }
    }

    private sealed class FullProvider(DomainWorld world, bool isShared) : Driver
    {
        public override void Begin() => world.ScheduleTurn(500 * VirtualTime.Millisecond, this);

        public override void Next()
        {
            foreach (var core in world.Cores) core.Host!.SetFullTenants(world.HasHealed ? [] : [0]);
            if (!world.HasHealed) world.ScheduleTurn(30 * VirtualTime.Millisecond, this);
        }

        // The simulated edge ignores the notices, so a shared one shows whether its stream continues.
        public override void BeforeHealing()
        {
            var (ofTenant, ofProvider) = (DeliveredOf(world, edge: 0), DeliveredOf(world, edge: 1));
            Demand.That(isShared == (ofProvider >= 2 * ofTenant / 3), "FullTenant", $"{ofProvider} and {ofTenant} events");
        }
    }

    private sealed class OwnOrders(DomainWorld world, List<string> received) : Driver
    {
        private static readonly (string Tenant, string Address)[] Orders =
            [(TenantCast.Observed, "192.0.2.1"), (DomainTenant.DefaultName, "192.0.2.2"), (TenantCast.Rival, "192.0.2.3")];

        public override void Begin() => world.ScheduleTurn(VirtualTime.Second, this);

        public override void Next()
        {
            foreach (var (tenant, address) in Orders)
            {
                var view = world.Domain.ViewOf(world.Domain.FindTenant(tenant)!);
                var allow = new CommandRequest(CommandVerb.Allow) { Addresses = [AddressRange.Parse(address, out _)!.Value] };
                var configure = new FleetEdit(new ConfigurationEdit("group/web", 0, address));
                world.Administration.Submit(world.Kit.SignInRun(view, DecisionKind.Commands, 1, allow.ToString()));
                world.Administration.Submit(world.Kit.SignInRun(view, DecisionKind.Fleet, 1, configure.ToString()));
            }
        }

        public override void OnTurnEnded(LineEdge edge) => edge.Fleet!.IsActive = true;

        public override void BeforeHealing()
        {
            foreach (var edge in world.Edges.Cast<LineEdge>())
                received.Add($"{string.Join(',', edge.Commands!.Commands.Keys)} and {string.Join(',', edge.Fleet!.View!.Texts.Values)}");
        }
    }
}
