using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Fleet;

namespace Massif.Mis.Edge.Tests.Signed;

/// <summary>The rules A7 and A8 of docs/internals/protocols/fleet.md: agents after a recovery or restore.</summary>
public sealed class AgentRecoveryTests : IDisposable
{
    private static readonly FleetLimits Limits = new(DomainTenant.Default);

    private readonly CommandedAgent _agent = new();

    public void Dispose() => _agent.Dispose();

    [Fact]
    public void A7_an_agent_follows_a_recovery_that_f_plus_1_remaining_cores_confirm()
    {
        var recovery = _agent.Recovery();
        _agent.Domain.Advance(recovery.ToFile(), Confirm(recovery, "core1 core3"));
        _agent.Restart();
        Assert.Equal(2u, _agent.Domain.Current.Epoch);
    }

    [Theory]
    [InlineData("core1")]
    [InlineData("core1 core1")]
    [InlineData("core1 edge1")]
    [InlineData("core1 core4")]
    public void A7_other_confirmations_are_not_enough(string nodes)
    {
        var recovery = _agent.Recovery();
        Rejects("have not confirmed", recovery, Confirm(recovery, nodes));
    }

    [Fact]
    public void A7_confirmations_count_only_for_their_recovery_and_only_with_an_administrator()
    {
        var (forged, ordinary) = (_agent.Recovery(isByAdmin: false), _agent.NextEpoch(cores: 0));
        Rejects("have not confirmed", _agent.Recovery("other"), Confirm(_agent.Recovery(), "core1 core2 core3"));
        Rejects("signature", forged, Confirm(forged, "core1 core2 core3"));
        Rejects("2f + 1", ordinary, Confirm(ordinary, "core1 core2 core3"));
    }

    [Fact]
    public void A8_an_edge_keeps_the_enrollments_and_retirements_that_a_restore_undoes()
    {
        var known = View([Agent("kept"), Agent("later"), Agent("far") with { Edge = "edge2" }], [Retired("gone", "gone-key")]);
        var restored = View([Agent("gone"), Agent("kept")], []);
        var view = Follow(Follow(known, restored), restored);
        Assert.Equal(["kept", "later"], view.Roster.Agents.Select(one => one.Name));
        Assert.Equal(["later-key"], view.Carried);

        var link = new FleetLink { View = view };
        var inventory = new AgentInventory(link, "edge1");
        Assert.True(new AgentServer(link, inventory, "edge1", _ => null).Reject("gone-key").IsRetired);
        Assert.Equal(new AgentStatus("later", null) { CarriedIn = "web" }, Assert.Single(inventory.Report(null, 0).Agents));
    }

    [Fact]
    public void A8_a_carried_agent_is_retired_by_its_name()
    {
        var carried = Follow(View([Agent("later")], []), View([], []));
        Assert.Empty(Follow(carried, View([], [Retired("later", key: null)])).Roster.Agents);
    }

    [Fact]
    public void A8_a_repeated_retirement_spares_the_agent_that_has_the_name_since()
    {
        var known = View([Agent("web-1")], [Retired("web-1", "old-key")]);
        var restored = View([Agent("web-1") with { Key = "old-key" }], []);
        var repeated = View([], [Retired("web-1", "old-key") with { Time = DateTimeOffset.UnixEpoch.AddDays(1) }]);
        Assert.Equal([Agent("web-1")], Follow(Follow(known, restored), repeated).Roster.Agents.AsEnumerable());
        Assert.Equal([Agent("web-1")], Follow(Follow(known, View([], [])), repeated).Roster.Agents.AsEnumerable());
    }

    [Fact]
    public void A8_nobody_is_carried_whose_retirement_the_cores_may_have_forgotten()
    {
        var later = Enumerable.Range(0, Limits.Retired).Select(i => Retired($"other-{i}", null));
        Assert.Empty(Follow(View([Agent("web-1")], []), View([], [.. later])).Roster.Agents);
    }

    private static EnrolledAgent Agent(string name) => new(name, "edge1", "web", $"{name}-key");

    private static RetiredAgent Retired(string name, string? key) => new(name, DateTimeOffset.UnixEpoch, key);

    private static FleetView View(EnrolledAgent[] agents, RetiredAgent[] retired) =>
        new(new(new(1, 1, [], []), []), new Dictionary<string, string>(), new([], [.. agents], [.. retired]));

    private static FleetView Follow(FleetView known, FleetView agreed) => RosterCarryOver.Apply(known, agreed, "edge1", Limits);

    private List<EpochConfirmation> Confirm(SignedText description, string nodes) =>
        [.. nodes.Split(' ').Select(node => new EpochConfirmation(1, node, _agent.SignerOf(node).SignConfirmation(description.Digest)))];

    private void Rejects(string reason, SignedText description, List<EpochConfirmation> confirmations)
    {
        var failure = Assert.Throws<IOException>(() => _agent.Domain.Advance(description.ToFile(), confirmations));
        Assert.Contains(reason, failure.Message, StringComparison.Ordinal);
    }
}
