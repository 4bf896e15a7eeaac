using Massif.Hosting.Members;

namespace Massif.Hosting.Tests;

/// <summary>How a node uses its members while they come and go.</summary>
public sealed class ClusterTests
{
    [Fact]
    public async Task Work_and_blocks_follow_the_members_that_can_take_them()
    {
        await using var cluster = new TestCluster();
        var (m1, m2, disk) = (cluster.NewMachine("m1"), cluster.NewMachine("m2", "localhost"), new TestCluster.Services("m2"));
        cluster.List(m1.Listed, m2.Listed);
        cluster.StartNode();
        cluster.StartMember(m1);
        cluster.StartMember(m2, disk);
        await cluster.RoutesAsync("m1 first", "m2 first");
        await cluster.PlacesAsync("m1", "m2");

        cluster.Node.Configure("bad"u8.ToArray());
        await cluster.UntilAsync(() => cluster.Report("m1").Trouble == "cannot use the configuration: bad setup");
        Assert.False(cluster.Node.CanRoute);
        cluster.Node.Configure("second"u8.ToArray());
        await cluster.RoutesAsync("m1 second", "m2 second");

        disk.Error = "the disk is full";
        await cluster.PlacesAsync("m1");
        Assert.Equal("the disk is full", cluster.Report("m2").StoreTrouble);

        disk.Error = null;
        cluster.List(m1.Listed with { IsDraining = true }, m2.Listed);
        await cluster.PlacesAsync("m2");
        await cluster.RoutesAsync("m2 second");
        await cluster.RepliesAsync(_ => cluster.Node.AskAsync("m1", "x"u8.ToArray(), Wait.Hang), "m1");
        await cluster.RepliesAsync(_ => cluster.Node.AskAsync("m1", "fail"u8.ToArray(), Wait.Hang), "no space");

        var large = new byte[IMembers.MessageBytesMax];
        new Random(1).NextBytes(large);
        await cluster.UntilAsync(async () => (await cluster.Node.AskAsync("m1", large, Wait.Hang)).Body.Span.SequenceEqual(large));

        cluster.List(0, m1.Listed with { IsSpare = true }, m2.Listed);
        await cluster.RoutesAsync("m1 second", "m2 second");
        await cluster.PlacesAsync("m2");
    }

    [Fact]
    public async Task A_member_that_stops_fails_its_requests_and_joins_again_also_after_a_restart_of_the_node()
    {
        await using var cluster = new TestCluster();
        var (m1, m2) = (cluster.NewMachine("m1"), cluster.NewMachine("m2"));
        cluster.List(m1.Listed, m2.Listed);
        cluster.StartNode();
        var first = cluster.StartMember(m1);
        cluster.StartMember(m2);
        await cluster.PlacesAsync("m1", "m2");
        var incarnation = cluster.Node.Listed[0].Incarnation;
        var waiting = cluster.Node.AskAsync("m1", "hang"u8.ToArray(), Wait.Hang);
        await first.DisposeAsync();
        Assert.Equal("member m1 became unavailable", (await waiting).Error);
        await cluster.RoutesAsync("m2 first");
        await cluster.PlacesAsync("m2"); // Only after the node has downed m1.

        cluster.StartMember(m1);
        await cluster.RoutesAsync("m1 first", "m2 first");
        Assert.NotEqual(incarnation, cluster.Node.Listed[0].Incarnation);

        await cluster.StopNodeAsync();
        cluster.StartNode();
        await cluster.RoutesAsync("m1 first", "m2 first");
        await cluster.PlacesAsync("m1", "m2");
    }
}
