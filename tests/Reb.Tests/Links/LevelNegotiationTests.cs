using Massif.Domain;

namespace Massif.Reb.Tests.Links;

public sealed class LevelNegotiationTests
{
    [Fact]
    public async Task Both_ends_learn_the_level_of_the_other()
    {
        await using var world = new LinkWorld();
        Assert.Null(EdgeAtCore(world));
        var (edge, atEdge) = world.Dial();
        await atEdge.WaitForEvent("up");
        await world.At.WaitForEvent("up");
        Assert.Equal(new("edge1", FeatureLevels.Newest), EdgeAtCore(world));
        Assert.Equal(new("core1", FeatureLevels.Newest), edge.FeaturesOf(world.Domains.Describe()[LinkWorld.Core1]));
    }

    [Fact]
    public async Task A_peer_without_application_protocols_connects_at_level_1()
    {
        await using var world = new LinkWorld();
        await using var old = await world.ConnectAuthenticated();
        await world.At.WaitForEvent("up");
        Assert.Equal(new("edge1", FeatureLevels.Level1), EdgeAtCore(world));
    }

    [Fact]
    public async Task A_paired_edge_has_the_level_of_its_older_machine()
    {
        await using var world = new LinkWorld();
        world.Dial(options: LinkWorld.Options with { Machine = 1 });
        await world.At.WaitForEvent("up");
        Assert.Equal(new("edge1", FeatureLevels.Newest, MissingMachine: 2), EdgeAtCore(world));

        await using var old = await world.ConnectTls(world.Domains.IdentityOf("edge1"));
        var hello = LinkWorld.HelloFrame(world.Domains.Describe());
        hello[^1] = 2;
        await old.WriteAsync(hello);
        await world.At.WaitForEvent("up");
        Assert.Equal(new("edge1", FeatureLevels.Level1), EdgeAtCore(world));
    }

    private static PeerFeatures? EdgeAtCore(LinkWorld world) => world.Core.FeaturesOf(world.Domains.Describe()[LinkWorld.Edge1]);
}
