using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated;
using Massif.Replicated.Alarms;
using Massif.Replicated.Preparation;
using static Massif.Mis.Core.Tests.TenantDetection.DetectionRig;

namespace Massif.Mis.Core.Tests.TenantDetection;

public sealed class TenantCostTests
{
    private static readonly DomainTenant SmallAcme = new(1, "acme") { Quotas = new() { MemoryMib = 4 } };

    [Fact]
    public void Tenants_share_a_matcher_and_lose_an_unused_one()
    {
        var rig = new DetectionRig();
        Assert.Same(rig.Acme.Correlation.Prepared.Matcher, rig.Beta.Correlation.Prepared.Matcher);
        Assert.Null(rig.Decide("acme", DecisionKind.Rules, File(Rule("own"))));
        var own = rig.Acme.Correlation.Prepared.Matcher;
        Assert.NotSame(own, rig.Beta.Correlation.Prepared.Matcher);
        Assert.Same(own, rig.Acme.Correlation.Prepared.Matcher);

        _ = rig.Beta.Correlation.Prepared.Matcher;
        rig.Pass(61);
        Assert.NotSame(own, rig.Acme.Correlation.Prepared.Matcher);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void A_lowered_quota_drops_alarms_and_keys_of_its_tenant_only_and_counts_them()
    {
        var rig = new DetectionRig(File(Rule("each"), Rule("never", "threshold: 99, window_seconds: 600")));
        rig.Send(OfAcme, Enumerable.Range(0, 2_000));
        rig.Send(OfBeta, Enumerable.Range(0, 2_000));
        rig.Pass(1);
        rig.NextEpoch(SmallAcme, new(2, "beta"));
        Assert.Equal(2_000, rig.Acme.Correlation.Store.Count);

        rig.Pass(1);
        Assert.InRange(rig.Acme.Correlation.Store.Bytes, 1, SmallAcme.Scale(AlarmStore.BytesDefault));
        Assert.Equal(2_000, rig.Beta.Correlation.Store.Count);
        Assert.Equal(2_000 - rig.Acme.Correlation.Store.Count, rig.Test.Counters.Of("massif_alarms_dropped_total").Value);

        var forgotten = rig.Test.Counters.Of("massif_rule_keys_forgotten_total");
        rig.Send(OfBeta, Enumerable.Range(2_000, 1_000));
        rig.Pass(1);
        Assert.Equal(0, forgotten.Value);
        rig.Send(OfAcme, Enumerable.Range(2_000, 1_000));
        rig.Pass(1);
        Assert.True(forgotten.Value > 0);
    }

    [Fact]
    public void The_quota_limits_the_size_of_a_tenants_rules()
    {
        var rig = new DetectionRig();
        rig.NextEpoch(SmallAcme, new(2, "beta"));
        var file = File(Rule("own")) + string.Concat(Enumerable.Repeat($"# {new string('x', 97)}\n", 1_400));
        Assert.Contains("memory_mib", rig.Decide("acme", DecisionKind.Rules, file), StringComparison.Ordinal);
        Assert.Null(rig.Decide("beta", DecisionKind.Rules, file));
    }

    [Fact]
    public void Own_rules_have_the_fuel_of_their_quota_and_cannot_blind_a_shared_rule()
    {
        var rig = new DetectionRig(File(Costly("shared", 0))) { Line = [.. Enumerable.Repeat((byte)'a', 2_000)] };
        rig.NextEpoch(new(1, "acme"), new DomainTenant(2, "beta") { Quotas = new() { MemoryMib = TenantLimits.FullMib } });
        var own = File([.. Enumerable.Range(1, 48).Select(i => Costly(FormattableString.Invariant($"own-{i}"), i))]);
        Assert.Null(rig.Decide("acme", DecisionKind.Rules, own));
        Assert.Null(rig.Decide("beta", DecisionKind.Rules, own));
        rig.Send(OfAcme, [5]);
        rig.Send(OfBeta, [5]);
        rig.Pass(1);

        Assert.Contains("shared", RulesOf(rig.Acme));
        Assert.Contains(BuiltInRule.RuleCost.Id, RulesOf(rig.Acme));
        Assert.DoesNotContain(BuiltInRule.RuleCost.Id, RulesOf(rig.Beta));
        var work = rig.State.ScratchOfTenants!.Work.ByTenant;
        var ofRules = work[1].Steps - (rig.Acme.Correlation.Store.Alarms * WorkLog.StepsPerAlarm);
        Assert.InRange(ofRules, 64 * 2_000, 256 * 2_400);

        static string Costly(string id, int number) => FormattableString.Invariant(
            $"  - {{id: {id}, version: 1, title: T, where: 'event.original matches \"[ab]{{{number + 1}}}\"', key: [source.ip]}}\n");

        static List<string> RulesOf(ReplicatedState tenant) => tenant.Correlation.Store.ReadLatest().ConvertAll(alarm => alarm.RuleId);
    }

    [Fact]
    public void The_quota_limits_the_number_of_scheduled_searches()
    {
        var rig = new DetectionRig();
        var searches = Enumerable.Range(0, 16).Select(i => FormattableString.Invariant(
            $"  - {{id: s{i}, version: 1, title: T, search: 'a | stats count by host.name', every: 1h, over: 1h, key: [host.name]}}\n"));
        Assert.Contains("15 scheduled searches", rig.Decide("acme", DecisionKind.Rules, File([.. searches])), StringComparison.Ordinal);
        Assert.Null(rig.Decide("acme", DecisionKind.Rules, File([.. searches.Skip(1)])));
    }

    [Fact]
    public void The_conditions_of_outputs_are_limited_and_charged()
    {
        var rig = new DetectionRig();
        Assert.Contains("steps per byte", rig.Decide("acme", DecisionKind.Outputs, Outputs(tests: 40)), StringComparison.Ordinal);
        Assert.Null(rig.Decide("acme", DecisionKind.Outputs, Outputs(tests: 2)));
        rig.Send(OfAcme, [5]);
        Assert.True(rig.State.ScratchOfTenants!.Work.ByTenant[1].Steps > 0);

        string Outputs(int tests)
        {
            var patterns = Enumerable.Range(1, tests).Select(i => FormattableString.Invariant($"message matches \"[a-c]{{{i}}}x+\""));
            return $"outputs:\n  - {{name: out, gateway: {rig.Domain.Gateways[0].Id}, send: events, " +
                $"to: {{kind: syslog, host: siem.example.org}}, where: '{string.Join(" or ", patterns)}'}}\n";
        }
    }

    [Fact]
    public void A_flood_of_valid_decisions_makes_only_its_tenant_wait()
    {
        var rig = new DetectionRig();
        var key = rig.Domain.Operators[0];
        rig.NextEpoch([.. rig.Domain.Tenants.Select(one => one with { Operators = [key with { Id = one.Name, Tenant = one.Name }] })]);
        var admission = new Admission(rig.Domain, rig.State, new());
        for (var i = 0; i < Admission.TenantBurst; i++) Assert.Null(Submit("acme", rig.Time));
        Assert.Equal(RejectionCodes.Busy, Submit("acme", rig.Time));
        Assert.Null(Submit("beta", rig.Time));
        Assert.Null(Submit("acme", rig.Time + Second));

        string? Submit(string tenant, long time)
        {
            var decision = rig.Sign(DecisionKind.Groups, tenant, new GroupEdit("staff", PersonRole.Viewer).ToString());
            return admission.CheckDecision(decision with { Tenant = tenant }, tenant, time)?.Code;
        }
    }

    [Fact]
    public void The_cores_accept_a_lost_tenant_from_an_edge_only_while_it_is_draining()
    {
        var rig = new DetectionRig();
        foreach (var (draining, source) in new (string[], int)[] { (["acme"], 1), ([], 2) })
        {
            var nodes = rig.Domain.Nodes.Select(node => node.IsShared() ? node with { Serves = ["beta"], Draining = draining } : node);
            rig.NextEpoch(DomainEdit.WithTenants(rig.Domain, rig.Domain.Tenants, [.. nodes]));
            rig.Send(SharedEdge, [source], tenant: 1);
            rig.Pass(1);
            Assert.Equal(1, rig.Acme.Correlation.Store.Alarms);
        }
    }

    [Fact]
    public void A_tenant_does_not_wait_for_a_shared_edge_that_is_busy_with_another()
    {
        var rig = new DetectionRig();
        rig.Send(OfAcme, [5]);
        rig.Send(OfProvider, [5]);
        Assert.Equal([1, 1, 0], rig.State.AllTenants.Select(tenant => tenant.Correlation.Waiting));
        rig.Send(SharedEdge, [], tenant: 2);
        Assert.Equal([1, 1, 0], rig.State.AllTenants.Select(tenant => tenant.Correlation.Store.Alarms));
    }
}
