namespace Massif.Reb.Protocol.Tests.Order;

/// <summary>Claims of cores and consoles (T17).</summary>
public sealed class ClaimTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    [InlineData(7)]
    public void Claims_are_ordered_once_in_an_idle_group_which_then_rests(int replicas)
    {
        var cluster = new OrderCluster(replicas, 1);
        foreach (var replica in cluster.Replicas)
        {
            replica.Core.OnClaim("a", Request(1));
            replica.Step((core, _) => core.OnClaim("b", Request(2)));
        }

        cluster.Run(10_000);
        foreach (var replica in cluster.Replicas) replica.Step((core, _) => core.OnClaim("c", Request(3)));
        cluster.Run(10_000);
        Assert.All(cluster.Replicas, replica =>
        {
            Assert.Equal([1, 2, 3], replica.Requests);
            Assert.Null(replica.Core.NextDeadline);
        });
    }

    [Fact]
    public void A_claim_that_only_one_replica_gets_starts_no_cut_and_no_view()
    {
        var cluster = new OrderCluster(4, 1);
        cluster.Replicas[2].Step((core, _) => core.OnClaim("a", Request(1)));
        cluster.Run(60_000);
        Assert.All(cluster.Replicas, replica => Assert.Equal(new(1, 1, 0), replica.Core.Position));
    }

    [Fact]
    public void A_flood_of_claims_delays_neither_a_decision_nor_another_claimant()
    {
        var cluster = new OrderCluster(4, 1);
        foreach (var replica in cluster.Replicas)
        {
            for (var i = 100; i <= 200; i++) replica.Core.OnClaim("flood", Request(i));
            replica.Core.OnClaim("other", Request(2));
            replica.Step((core, _) => Assert.Equal(Verdict.Accepted, core.OnRequest(Request(1))));
        }

        cluster.Run(10_000);
        foreach (var replica in cluster.Replicas) replica.Step((core, _) => core.OnClaim("other", Request(2))); // The claimant retries.
        cluster.Run(10_000);
        Assert.All(cluster.Replicas, replica => Assert.Equal([1, 200, 2], replica.Requests));
    }

    [Fact]
    public void A_tenant_that_floods_leaves_room_for_the_decisions_of_others()
    {
        var cluster = new OrderCluster(4, 1);
        foreach (var replica in cluster.Replicas)
        {
            for (var i = 100; i <= 200; i++) replica.Core.OnRequest(Request(i, "flood"));
            replica.Core.OnRequest(Request(1, "acme"));
            replica.Step((core, _) => core.OnRequest(Request(2)));
        }

        cluster.Run(10_000);
        Assert.All(cluster.Replicas, replica => Assert.Equal([100, 101, 1, 2], replica.Requests));
    }

    private static OrderRequest Request(int number, string? tenant = null) => new([(byte)number], endsEpoch: false) { Tenant = tenant };
}
