using System.Text;
using System.Text.Json.Nodes;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Commands;

namespace Massif.Mis.Core.Tests.Commands;

/// <summary>Edges name their own addresses, so that no edge cuts off another one (K9). Any edge may be Byzantine.</summary>
public sealed class EdgeAddressTests
{
    private const string Own = "10.14.0.2";

    private readonly BookRig _rig = new();

    private string Known => string.Join(' ', _rig.Book.After(0).Addresses.Select(one => $"{one.Edge}={one.Address}"));

    [Theory]
    [InlineData("10.14.0.2", "10.14.0.2 is an address of edge1")]
    [InlineData("10.14.0.0/30", "10.14.0.0/30 has 10.14.0.2, an address of edge1")]
    [InlineData("64:ff9b::a0e:2", "64:ff9b::a0e:2 has 10.14.0.2, an address of edge1")]
    public void An_address_of_an_edge_is_blocked_at_no_edge(string denied, string reason)
    {
        _rig.Name(0, $"{Own} 2001:db8::1");
        Assert.Equal(reason, _rig.Deny("ann", denied));
        Assert.Equal(reason, _rig.Deny("guest", denied, 3_600, "edge2"));
        Assert.Null(_rig.Deny("ann", "10.14.0.3"));
        React(denied);
        Assert.EndsWith($"{denied} not denied: {reason} (alarm a1)", _rig.Noted[^1], StringComparison.Ordinal);
        Assert.Equal("10.14.0.3 deny", _rig.At(1));
    }

    [Fact]
    public void Blocks_that_hit_an_address_end_when_its_edge_names_it()
    {
        _rig.Deny("ann", "10.14.0.0/24 10.14.1.0/24");
        React(Own);
        _rig.Deny("guest", Own);
        var proposed = _rig.Commands[^1].Id;
        _rig.Name(0, Own);
        Assert.Equal("10.14.1.0/24 deny", _rig.At(1));
        var ended = _rig.Commands.Where(one => !one.IsOpen).ToList();
        Assert.Equal(3, ended.Count);
        Assert.All(ended, one => Assert.Equal((CommandStage.Undone, "edge1"), (one.State, one.Steps[^1].By)));
        Assert.Equal("10.14.0.0/24 has 10.14.0.2, an address of edge1", ended.Single(one => one.Target == "10.14.0.0/24").Steps[^1].Text);
        Assert.NotNull(_rig.Order("ann", new(CommandVerb.Approve) { Commands = [proposed] }));
    }

    [Fact]
    public void An_edge_that_moves_leaves_its_address_free_and_so_does_one_that_is_removed()
    {
        _rig.Name(0, Own);
        _rig.Name(1, "10.14.0.3");
        _rig.Name(0, "10.14.0.9");
        Assert.Equal("edge1=10.14.0.9 edge2=10.14.0.3", Known);
        Assert.Null(_rig.Deny("ann", Own));
        _rig.BeginEpoch(NodeRole.Retired, NodeRole.Edge);
        Assert.Equal("edge2=10.14.0.3", Known);
    }

    [Fact]
    public void Each_machine_of_a_pair_speaks_for_itself()
    {
        _rig.Name(0, "10.14.0.1");
        _rig.Name(0, "10.14.0.1 10.14.0.9", machine: "1");
        _rig.Name(0, "10.14.0.2", machine: "2");
        Assert.Equal("edge1=10.14.0.1 edge1=10.14.0.9 edge1=10.14.0.2", Known);
        _rig.Name(0, "10.14.0.2 10.14.0.9", machine: "2"); // The floating address is there now.
        _rig.Name(0, "10.14.0.1", machine: "1");
        Assert.Equal("edge1=10.14.0.1 edge1=10.14.0.9 edge1=10.14.0.2", Known);
        _rig.Name(0, "10.14.0.2", machine: "0"); // It is no pair any more.
        Assert.Equal("edge1=10.14.0.2", Known);
    }

    /// <summary>A Byzantine edge would like to exempt a whole network, or to lift all blocks one after the other.</summary>
    [Fact]
    public void An_edge_exempts_few_addresses_at_once_and_lifts_few_blocks_in_a_day()
    {
        string Some(int first) => string.Join(' ', Enumerable.Range(first, 20).Select(i => $"192.0.2.{i}"));
        _rig.Deny("ann", string.Join(' ', Enumerable.Range(0, 100).Select(i => $"192.0.2.{i}")), 200_000);
        _rig.Name(1, "192.0.2.0/24 nonsense ::");
        Assert.Equal("edge2=::", Known);
        for (var first = 0; first < 80; first += 8)
        {
            _rig.Name(1, Some(first));
            _rig.Name(1, Some(first), machine: "1");
            _rig.Name(1, Some(first + 4), machine: "2");
            Assert.InRange(_rig.Book.After(0).Addresses.Length, 0, EdgeAddress.Max);
        }

        Assert.Equal(100 - EdgeAddresses.DayMax + 1, _rig.StateOf(0).Commands.Count); // Beside the first one.
        _rig.Cut(86_400);
        _rig.Name(1, "192.0.2.99");
        Assert.Equal("edge2=192.0.2.99", Known);
    }

    [Fact]
    public void A_state_from_before_edges_named_addresses_is_read()
    {
        _rig.Deny("ann", Own);
        var state = JsonNode.Parse(BookRig.Snapshot(_rig.Book))!.AsObject();
        Assert.True(state.Remove("addresses"));
        _rig.Name(0, "10.14.0.9");
        _rig.Book.Restore(Encoding.UTF8.GetBytes(state.ToJsonString()));
        Assert.Equal(("", $"{Own} deny"), (Known, _rig.At(0)));
    }

    private void React(string address) => _rig.Cut(
        1, book => book.Automatic.React(new("scan", "a1", address, TimeSpan.FromMinutes(10), [], "it scans", false, false)));
}
