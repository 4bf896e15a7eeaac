using Massif.Configuration;
using Massif.Contracts;
using Massif.Query;

namespace Massif.Analysis.Tests;

public sealed class AssetReaderTests
{
    private const string Text = """
        assets: [{name: Web, worth: 3, hosts: [web-1]}, {name: Data, worth: 5, addresses: [10.0.0.5]}]
        zones:
          - {name: Internet, reaches: [{zone: DMZ, ports: [TCP/443, udp/5000-5100]}]}
          - {name: dmz, addresses: [10.0.1.0/24], isolated: true, reaches: [{zone: internet}]}
        trusts: [{from: web, to: Data, gives: root}]
        """;

    [Fact]
    public void Zones_and_trusts_are_read_regardless_of_case()
    {
        var assets = AssetReader.Parse("a", Text, new())!;
        Assert.Equal([new("dmz", "tcp", 443, 443), new("dmz", "udp", 5000, 5100)], assets.Zones[0].Reaches);
        Assert.Equal((true, new ZoneReach("internet")), (assets.Zones[1].IsIsolated, assets.Zones[1].Reaches.Single()));
        Assert.Equal([new("Web", "Data", NeedsRoot: false, GivesRoot: true)], assets.Trusts);
    }

    [Theory]
    [InlineData("zone: DMZ", "zone: lan", "no zone has this name")]
    [InlineData("to: Data", "to: Date", "no asset has this name")]
    [InlineData("TCP/443", "tcp/70000", "tcp/443")]
    [InlineData("5000-5100", "9-1", "tcp/443")]
    [InlineData("name: Internet,", "name: dmz, addresses: [10.0.2.0/24],", "earlier zone")]
    [InlineData("name: Internet,", "name: lan, addresses: [10.0.1.0/24],", "already belongs to 'lan'")]
    [InlineData("name: Internet,", "name: lan,", "is missing")]
    public void An_error_names_its_cause(string find, string replacement, string expected)
    {
        var errors = new ConfigErrors();
        Assert.Null(AssetReader.Parse("a", Text.Replace(find, replacement, StringComparison.Ordinal), errors));
        Assert.Contains(expected, Assert.Single(errors.Items).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void The_changes_name_only_what_differs()
    {
        var edited = Text.Replace("Data", "Base", StringComparison.Ordinal).Replace("443", "80", StringComparison.Ordinal);
        Assert.Equal(
            [
                "assets: 2, zones: 2, trusts: 1", "zone internet changed", "trust Web -> Base added", "trust Web -> Data removed",
                "asset Base added", "asset Data removed",
            ],
            AssetChanges.Between(AssetReader.Parse("a", Text, new())!, AssetReader.Parse("b", edited, new())!).Select(ChangeWording.Of));
    }
}
