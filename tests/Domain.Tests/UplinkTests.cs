using System.Net;

namespace Massif.Domain.Tests;

public sealed class UplinkTests
{
    private const string Two = "[{name: wan, address: 192.0.2.1}, {name: lte, address: '2001:db8::1', cost: 10, neighbors: [relay1]}]";

    [Fact]
    public void An_edge_reads_its_uplinks()
    {
        using var made = new MadeDomain();
        File.AppendAllText(made.Node("edge1"), $"\nuplinks: {Two}\n");
        using var config = NodeConfig.Load(made.Node("edge1"), MadeDomain.ReadEdge).Config!;
        Assert.Equal(
            [("wan", IPAddress.Parse("192.0.2.1"), 1, true, true), ("lte", IPAddress.Parse("2001:db8::1"), 10, false, true)],
            config.Options.Uplinks.Select(one => (one.Name, one.Address, one.Cost, one.Serves("core1"), one.Serves("relay1"))));
    }

    [Theory]
    [InlineData("core1", "[{name: a, address: 192.0.2.1}]", "is only valid for an edge, a relay or a gateway")]
    [InlineData("edge1", "[{name: a, address: '192.0.2.1:80'}]", "an IP address of this machine, without a port")]
    [InlineData("edge1", "[{name: a, address: 0.0.0.0}]", "an IP address of this machine")]
    [InlineData("edge1", "[{name: a, address: 10}]", "an IP address of this machine")]
    [InlineData("edge1", "[{name: a, address: 192.0.2.1, cost: 0}]", "cost")]
    [InlineData("edge1", "[{name: a, address: 192.0.2.1}, {name: a, address: 192.0.2.2}]", "\"a\" is used twice")]
    [InlineData("relay1", "[{name: a, address: 192.0.2.1, neighbors: [relay2]}]", "\"relay2\", which is not a neighbor of relay1")]
    public void An_error_is_named(string node, string uplinks, string error)
    {
        using var made = new MadeDomain();
        Assert.Contains(error, Assert.Single(ErrorsOf(made, node, uplinks)), StringComparison.Ordinal);
    }

    [Fact]
    public void Level_1_allows_one_uplink_for_each_neighbour()
    {
        using var made = new MadeDomain(options => options with { FeatureLevel = FeatureLevels.Level1 });
        Assert.Contains(
            "more than one uplink serves relay1, which requires feature level 2; run: massif domain upgrade",
            Assert.Single(ErrorsOf(made, "edge1", Two)),
            StringComparison.Ordinal);
        Assert.Empty(ErrorsOf(
            made, "relay1", "[{name: a, address: 192.0.2.1, neighbors: [core1]}, {name: b, address: 192.0.2.2, neighbors: [core2]}]"));
    }

    private static List<string> ErrorsOf(MadeDomain made, string node, string uplinks)
    {
        File.AppendAllText(made.Node(node), $"\nuplinks: {uplinks}\n");
        return [.. NodeConfig.Check(made.Node(node), MadeDomain.ReadEdge).Select(error => error.ToString())];
    }
}
