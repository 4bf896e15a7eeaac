using Massif.Admin;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Cli.Tests;

/// <summary>Which nodes of a directory <c>massif up</c> runs.</summary>
public sealed class LocalNodesTests : IDisposable
{
    private readonly TemporaryDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Fact]
    public void On_one_machine_all_belong_to_it() =>
        Assert.Equal(["core1", "core2", "core3", "core4", "edge1", "gateway1", "relay1", "relay2"], Ours(Make(), "127.0.0.1"));

    [Fact]
    public void Where_the_domain_was_made_only_the_nodes_with_an_address_of_that_machine_do()
    {
        var home = Make(("core1", "10.0.0.1"), ("core2", "core2.example.org"), ("core3", "10.0.0.3"), ("edge1", "10.0.0.5"));
        Assert.Equal(["core1", "core4", "edge1", "relay1", "relay2"], Ours(home, "127.0.0.1", "10.0.0.1", "10.0.0.5"));
        Assert.Equal(["core2", "core4", "relay1", "relay2"], Ours(home, "127.0.0.1", "core2.example.org"));
    }

    [Fact]
    public void An_edge_that_listens_everywhere_runs_on_its_own_machine_and_not_where_the_domain_was_made()
    {
        var home = Make(("core1", "10.0.0.1"), ("edge1", "edge1.example.org"));
        Assert.DoesNotContain("edge1", Ours(home, "127.0.0.1"));
        foreach (var other in Directory.GetDirectories(Path.Combine(home, "nodes")).Where(node => Path.GetFileName(node) != "edge1"))
            Directory.Delete(other, recursive: true);
        Assert.Equal(["edge1"], Ours(home, "127.0.0.1"));
    }

    [Fact]
    public void A_gateway_has_no_address_and_does_not_run_where_the_domain_was_made()
    {
        var home = Make(("core1", "10.0.0.1"));
        Assert.DoesNotContain("gateway1", Ours(home, "127.0.0.1"));
        foreach (var other in Directory.GetDirectories(Path.Combine(home, "nodes")).Where(node => Path.GetFileName(node) != "gateway1"))
            Directory.Delete(other, recursive: true);
        Assert.Equal(["gateway1"], Ours(home, "127.0.0.1"));
    }

    [Fact]
    public void Loopback_is_this_machine_and_a_documentation_address_is_not()
    {
        Assert.True(LocalNodes.IsThisMachine("127.0.0.1"));
        Assert.True(LocalNodes.IsThisMachine("localhost"));
        Assert.False(LocalNodes.IsThisMachine("192.0.2.1"));
    }

    private string Make(params (string Id, string Host)[] addresses)
    {
        var home = _directory["domain"];
        var hosts = addresses.ToDictionary(a => a.Id, a => a.Host);
        Assert.Empty(DomainMaker.Create(home, new() { RulesText = "", Gateways = 1, Addresses = hosts }));
        return home;
    }

    private static IEnumerable<string> Ours(string home, params string[] hosts) =>
        LocalNodes.OfThisMachine(DomainDescription.Load(Path.Combine(home, "domain.yaml")).Domain!, LocalNodes.In(home), hosts.Contains)
            .Select(node => node.Id);
}
