using Massif.Domain;
using Massif.Replicated;
using Massif.Replicated.Alarms;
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
    public void A_tenant_does_not_wait_for_a_shared_edge_that_is_busy_with_another()
    {
        var rig = new DetectionRig();
        rig.Send(OfAcme, [5]);
        rig.Send(OfProvider, [5]);
        Assert.Equal([1, 1, 0], rig.State.AllTenants.Select(tenant => tenant.Correlation.Waiting));
        rig.Send(SharedEdge, [], tenant: 2);
        Assert.Equal([1, 1, 0], rig.State.AllTenants.Select(tenant => tenant.Correlation.Store.Alarms));
    }

    [Fact]
    public void An_edge_gets_the_outline_of_its_owner_and_a_shared_one_none_that_hides_a_match()
    {
        var rig = new DetectionRig(Word("intruder"));
        var outlines = new EdgeOutlines(rig.State, () => false);
        var first = Of(OfProvider);
        Assert.Equal(first, Of(SharedEdge));

        Assert.Null(rig.Decide("default", DecisionKind.Rules, Word("secret")));
        Assert.NotEqual(first, Of(OfProvider));
        Assert.Equal(first, Of(OfAcme));
        Assert.Empty(Of(SharedEdge));

        Assert.Null(rig.Decide("acme", DecisionKind.Rules, File(Rule("own"))));
        Assert.NotEqual(first, Of(OfAcme));
        Assert.Equal(first, Of(OfBeta));

        static string Word(string word) => File($"  - {{id: a, version: 1, title: T, where: message contains {word}, key: [host.name]}}\n");

        byte[] Of(ushort edge)
        {
            Assert.True(outlines.TryUpdate());
            return outlines.Of(rig.Domain.Nodes[edge], isRequested: true).Bytes.ToArray();
        }
    }
}
