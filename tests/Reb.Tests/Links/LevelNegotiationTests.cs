using System.Net.Security;
using Massif.Domain;

namespace Massif.Reb.Tests.Links;

public sealed class LevelNegotiationTests
{
    private const string InstallStep = "Install the new version on it";
    private const string UpgradeStep = "Stop all nodes, install the new version on each, start them, and run: massif domain upgrade";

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

    [Theory]
    [InlineData(FeatureLevels.Level1, FeatureLevels.Newest)]
    [InlineData(FeatureLevels.Floor - 1, FeatureLevels.Newest)]
    [InlineData(FeatureLevels.Floor, FeatureLevels.Floor)]
    public async Task The_last_release_connects_at_the_floor_and_this_one_at_every_level(int level, int supported)
    {
        await using var world = new LinkWorld(featureLevel: level);
        await using var peer = await GreetAsync(world, level, supported);
        await world.At.WaitForEvent("up");
        Assert.Equal(new("edge1", supported), EdgeAtCore(world));
    }

    [Theory]
    [InlineData(FeatureLevels.Level1, FeatureLevels.Level1, UpgradeStep)] // It offers no application protocol.
    [InlineData(FeatureLevels.Floor - 1, FeatureLevels.Floor, UpgradeStep)]
    [InlineData(FeatureLevels.Floor, FeatureLevels.Floor - 1, InstallStep)]
    [InlineData(FeatureLevels.Newest, FeatureLevels.Floor, InstallStep)]
    public async Task An_older_program_is_refused_with_the_step_to_take(int level, int supported, string step)
    {
        await using var world = new LinkWorld(featureLevel: level);
        await using var peer = await GreetAsync(world, level, supported);
        var refused = await world.At.NextRefusal();
        Assert.Equal((LinkRefusal.ProtocolVersion, 1), (refused.Reason, world.Core.Refusals[LinkRefusal.ProtocolVersion]));
        Assert.StartsWith($"edge1 runs a version that supports only feature level {supported}. ", refused.Detail, StringComparison.Ordinal);
        Assert.EndsWith(step, refused.Detail, StringComparison.Ordinal);
        Assert.Equal(0, world.Core.StatusOf(LinkWorld.Edge1).Connects);
        Assert.Equal(refused.Detail, world.Core.VersionErrorOf(LinkWorld.Edge1));

        await using var upgraded = await GreetAsync(world, level, FeatureLevels.Newest);
        await world.At.WaitForEvent("up");
        Assert.Null(world.Core.VersionErrorOf(LinkWorld.Edge1));
    }

    [Fact]
    public async Task A_node_below_the_floor_takes_the_next_epoch_from_the_last_release()
    {
        await using var world = new LinkWorld(featureLevel: FeatureLevels.Floor - 1);
        await using var peer = await GreetAsync(world, FeatureLevels.Floor, FeatureLevels.Floor, epoch: 2);
        await peer.ShutdownAsync();
        Assert.Equal(LinkRefusal.Epoch, (await world.At.NextRefusal()).Reason);
    }

    [Fact]
    public async Task A_paired_edge_has_the_level_of_its_older_machine()
    {
        const int Floor = FeatureLevels.Floor;
        await using var world = new LinkWorld(featureLevel: Floor);
        var domain = world.Domains.Describe(new() { ["core1"] = [world.CoreAddress] }, featureLevel: Floor);
        world.Dial(domain: domain, options: LinkWorld.Options with { Machine = 1 });
        await world.At.WaitForEvent("up");
        Assert.Equal(new("edge1", FeatureLevels.Newest, MissingMachine: 2), EdgeAtCore(world));

        await using var old = await GreetAsync(world, Floor, Floor, machine: 2);
        await world.At.WaitForEvent("up");
        Assert.Equal(new("edge1", Floor), EdgeAtCore(world));
    }

    private static async Task<SslStream> GreetAsync(LinkWorld world, int level, int supported, uint epoch = 1, byte machine = 0)
    {
        var tls = await world.ConnectTls(world.Domains.IdentityOf("edge1"), supported);
        var hello = LinkWorld.HelloFrame(world.Domains.Describe(epoch: epoch, featureLevel: level));
        hello[^1] = machine;
        await tls.WriteAsync(hello);
        return tls;
    }

    private static PeerFeatures? EdgeAtCore(LinkWorld world) => world.Core.FeaturesOf(world.Domains.Describe()[LinkWorld.Edge1]);
}
