using System.Collections.Immutable;
using Massif.Contracts;
using Massif.Mis.Edge.Enforcement;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Tests.Commands;

/// <summary>An edge reports, for each block, whether anything enforces it.</summary>
public sealed class EnforcementReportTests : IEnforcement, IDisposable
{
    private static readonly (string, string) Listed = ("active", EnforcementDetail.Listed);
    private static readonly (string, string) Fetched = ("active", "fetched by fw");

    private readonly OrderedEdge _edge;
    private IReadOnlyList<Block> _blocks = [];
    private long _number;

    public EnforcementReportTests() => _edge = new(enforcement: this);

    [Fact]
    public void A_fetch_counts_only_for_the_blocks_that_it_returned()
    {
        var first = Deny("198.51.100.7");
        Assert.Equal([Listed], _edge.ReportsOn(first));
        Fetch(_blocks);
        Assert.Equal([Fetched], _edge.ReportsOn(first));
        Assert.Equal([Listed], _edge.ReportsOn(Deny("198.51.100.8")));
        Assert.Equal([Listed], _edge.ReportsOn(Deny("198.51.100.7"))); // The firewall still has the earlier expiration time.
    }

    [Fact]
    public void An_enforcer_that_applies_blocks_needs_no_fetch()
    {
        var id = _edge.Order(CommandKind.Deny, "198.51.100.7");
        Complete("nftables");
        Assert.Equal([("active", "applied by nftables")], _edge.ReportsOn(id));
        Fetch(_blocks);
        Assert.Equal([("active", "applied by nftables; fetched by fw")], _edge.ReportsOn(id));
    }

    [Fact]
    public void A_split_network_is_fetched_when_all_its_parts_are()
    {
        _edge.Order(CommandKind.Allow, "198.51.100.1");
        var id = Deny("198.51.100.0/30");
        Fetch(_blocks.Take(1));
        Assert.Equal([Listed], _edge.ReportsOn(id));
        Fetch(_blocks);
        Assert.Equal([Fetched], _edge.ReportsOn(id));
    }

    [Fact]
    public void An_address_is_enforced_through_its_network_until_that_block_ends()
    {
        Deny("198.51.100.0/28");
        Fetch(_blocks);
        var id = Deny("198.51.100.7");
        Assert.Equal([Fetched], _edge.ReportsOn(id));
        _edge.Withdraw("198.51.100.0/28");
        Assert.Equal([Listed], _edge.ReportsOn(id));
    }

    [Fact]
    public void A_fetch_does_not_reactivate_a_block_that_has_failed()
    {
        var id = Deny("198.51.100.7");
        _edge.Host.Modules.Commands.Post(new EnforcementResult(_number, new Dictionary<string, string> { [id] = "disk full" }));
        Fetch(_blocks);
        Assert.Equal([Listed, ("failed", "disk full")], _edge.ReportsOn(id));
    }

    void IEnforcement.Enforce(long number, IReadOnlyList<Block> blocks, RestrictionList restrictions) =>
        (_number, _blocks) = (number, blocks);

    public void Dispose() => _edge.Dispose();

    private string Deny(string target)
    {
        var id = _edge.Order(CommandKind.Deny, target);
        Complete(appliedBy: null);
        return id;
    }

    private void Complete(string? appliedBy)
    {
        _edge.Host.Modules.Commands.Post(new EnforcementResult(_number, new Dictionary<string, string>()) { AppliedBy = appliedBy });
        _edge.Pass(0);
    }

    private void Fetch(IEnumerable<Block> blocks)
    {
        _edge.Host.Modules.Commands.Post(new DeliveredBlocks(blocks.ToImmutableDictionary(block => block, _ => "fw")));
        _edge.Pass(0);
    }
}
