using System.Text.Json.Nodes;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Core.Tests.Policies;

public sealed class TimeResetTests
{
    private const long Year = 365 * 86_400;

    private readonly PolicyRig _rig = new(FeatureLevels.Newest);

    [Fact]
    public void A_block_that_the_wrong_time_has_ended_stays_ended_and_is_reported_once()
    {
        Deny("203.0.113.1", 10);
        _rig.Wait(20);
        var id = Deny("203.0.113.2", 3_600);
        for (var resets = 0; resets < 2; resets++)
        {
            _rig.Jump(Year);
            _rig.Reset(Year);
        }

        Assert.Equal(0, _rig.State.Commands.OpenCount);
        var report = Assert.Single(_rig.History, change => change.Code == "command.ended_early");
        Assert.Equal((id, "203.0.113.2"), (report["command"], report["target"]));
        Assert.InRange(report.TimeOf("until")!.Value - _rig.Now, TimeSpan.FromMinutes(59), TimeSpan.FromHours(1));
        var command = _rig.State.Commands.Find(id)!;
        Assert.Equal("cause.wrong_time", command.Steps[^1].Cause?.Code);
        Assert.True(command.Until <= _rig.Now && command.Edges[0].Since <= _rig.Now);
    }

    [Fact]
    public void An_address_whose_block_the_wrong_time_has_ended_can_be_blocked_again_until_that_expires()
    {
        var ended = Deny("203.0.113.2", 3_600);
        _rig.Jump(Year);
        _rig.Reset(Year);
        Assert.NotEqual(ended, Deny("203.0.113.2", 60));
        _rig.Wait(55);
        Assert.Single(_rig.State.Commands.StateOf(new(1)).Commands);
        _rig.Wait(10);
        Assert.Empty(_rig.State.Commands.StateOf(new(1)).Commands);
    }

    [Fact]
    public void The_approval_of_a_command_that_expired_before_a_reset_is_rejected_and_counted()
    {
        var request = new CommandRequest(CommandVerb.Deny) { Addresses = [AddressRange.Parse("203.0.113.2", out _)!.Value] };
        Assert.Null(_rig.Decide(DecisionKind.Commands, request with { Length = TimeSpan.FromHours(1) }, who: "gus"));
        var id = JsonNode.Parse(Assert.Single(_rig.State.Commands.After(0).Commands).Span)!["id"]!.ToString();
        var approval = new CommandRequest(CommandVerb.Approve) { Commands = [id] };
        var inTime = new SignedText(DecisionKind.Commands, 1, "ann", _rig.Now, $"{approval}", default);
        Assert.Null(_rig.State.Decisions.Admit(inTime, _rig.Now.ToUnixTimeMilliseconds() * 1_000_000));
        _rig.Jump(Year);
        _rig.Reset(Year);
        Assert.NotNull(_rig.Order(CommandVerb.Approve, id));
        Assert.Equal(1, _rig.Test.Counters.Of("massif_decisions_refused_total{by=\"commands\"}").Value);
        Assert.Equal(0, _rig.State.Commands.OpenCount);
    }

    [Fact]
    public void An_exception_outlives_a_wrong_time()
    {
        var except = new AlarmAction(AlarmVerb.Except) { Rule = "taken", Key = [new("user.name", "bob")], Text = "known" };
        Assert.Null(_rig.Decide(DecisionKind.Alarms, except with { Alarms = [new('1', 32)], Until = _rig.Now.AddDays(7) }));
        _rig.Jump(Year);
        Assert.Empty(_rig.State.Triage.After(0).Exceptions);
        _rig.Reset(Year);
        _rig.Send("taken", "10.0.1.11", "bob");
        Assert.Equal(1, Assert.Single(_rig.State.Triage.After(0).Exceptions).Held);
    }

    [Fact]
    public void What_was_decided_during_a_wrong_time_can_be_replaced_but_not_by_an_older_decision()
    {
        _rig.Jump(Year);
        Assert.Null(_rig.Decide(DecisionKind.People, "people: [{name: ada, role: administrator}]"));
        var version = _rig.State.People.List.Version;
        _rig.Reset(Year);
        var older = new SignedText(DecisionKind.People, 1, "ann", _rig.Now, "people: [{name: eve, role: administrator}]", default);
        Assert.Null(_rig.Decide(DecisionKind.People, "people: [{name: bea, role: administrator}]"));
        Assert.Equal(version + 1, _rig.State.People.List.Version);
        Assert.Equal(RejectionCodes.Superseded, _rig.Test.Order(older, _rig.Now.ToUnixTimeSeconds() + 1)?.Code);
    }

    [Fact]
    public void A_context_from_a_wrong_time_keeps_its_command_and_ends_on_time()
    {
        _rig.Jump(Year);
        var policy = PolicyTests.Text("alarm: taken, about: web, for: 10m", "", "", "mode: enforced");
        var none = RulesDecision.HashOf(_rig.State.Assets.Source.Text);
        Assert.Null(_rig.Decide(DecisionKind.Assets, new RulesDecision("assets: [{name: Db, worth: 5, addresses: [10.0.0.5]}]\n", none)));
        Assert.Null(_rig.Decide(DecisionKind.Policy, new PolicyDecision(0, policy)));
        _rig.Send("taken", "10.0.1.11");
        var command = _rig.Command;
        _rig.Reset(Year);
        Assert.Equal(command, _rig.Command);
        Assert.InRange(_rig.Context.Since, _rig.Now.AddMinutes(-1), _rig.Now);
        _rig.Wait(600);
        Assert.Equal((0, 0), (_rig.Contexts.Count, _rig.Blocked().Count));
    }

    private string Deny(string address, int seconds)
    {
        var request = new CommandRequest(CommandVerb.Deny) { Addresses = [AddressRange.Parse(address, out _)!.Value] };
        Assert.Null(_rig.Decide(DecisionKind.Commands, request with { Length = TimeSpan.FromSeconds(seconds) }));
        return $"{_rig.State.Commands.StateOf(new(1)).Commands[address].Id:x16}";
    }
}
