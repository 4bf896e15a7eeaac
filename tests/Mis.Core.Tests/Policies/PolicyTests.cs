using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Mis.Core.Tests.Policies;

public sealed class PolicyTests
{
    private const string Web = "10.0.1.11", Sql = "10.0.1.11 to 10.0.0.5 tcp/5432", Taken = "alarm: taken, about: web, for: 10m";
    private const string Permit = ", {permit: web, activity: sql, view: db, context: b, priority: 1}";
    private const string Prohibit = ", {prohibit: web, activity: sql, view: db, context: b}";

    private PolicyRig _rig = new();

    [Fact]
    public void An_alarm_restricts_its_subject_until_the_context_expires()
    {
        Apply(Taken);
        _rig.Send("taken", "203.0.113.9");
        Assert.Empty(_rig.Contexts);
        var cause = Assert.Single(_rig.State.Policy.Current.Skipped).Cause;
        Assert.Equal(("cause.no_subject", "web"), (cause.Code, cause["group"]));
        _rig.Send("taken", Web);
        Assert.Equal([Sql], _rig.Blocked());
        Assert.Equal(ContextState.Sent, _rig.Context.State);
        _rig.Report(_rig.Command, CommandOutcome.Active);
        Assert.Equal((ContextState.Enforced, 1L), (_rig.Context.State, _rig.Test.Counters.Of("massif_policy_contexts").Value));
        _rig.Wait(600);
        AssertNothing();
        AssertHistory("context.started", ("context", "a"), ("subject", Web), ("seconds", "600"));
        AssertHistory("context.ended", ("context", "a"), ("subject", Web), ("cause", "cause.context_expired"));
        Assert.Null(_rig.State.Policy.Deadline);
    }

    [Fact]
    public void The_history_shows_the_context_of_an_analyst_as_requested_with_the_ID_of_its_command()
    {
        _rig = new(FeatureLevels.Level5);
        Apply(Taken);
        Assert.Null(_rig.Switch(new("a", true, Web), "gus"));
        AssertHistory("context.requested", ("context", "a"));
        AssertHistory("flow.restricted", ("awaiting", _rig.Context.Commands[0].Id));
        Assert.DoesNotContain(_rig.History, change => change.Code == "context.started");
    }

    [Fact]
    public void Closing_the_last_alarm_ends_the_context_and_closed_or_excepted_alarms_start_none()
    {
        Apply(Taken);
        _rig.Send("taken", Web);
        _rig.Send("taken", Web, "bob");
        var (alarms, until) = (_rig.Context.Alarms, _rig.Now.AddHours(1));
        Assert.Null(_rig.Decide(DecisionKind.Alarms, new AlarmAction(AlarmVerb.Close) { Alarms = [alarms[0]], Until = until }));
        Assert.Equal([Sql], _rig.Blocked());
        var except = new AlarmAction(AlarmVerb.Except) { Rule = "taken", Key = [new("user.name", "bob")], Until = until, Text = "known" };
        Assert.Null(_rig.Decide(DecisionKind.Alarms, except with { Alarms = [alarms[1]] }));
        AssertNothing();
        _rig.Send("taken", Web);
        _rig.Send("taken", "10.0.1.12", "bob");
        _rig.Wait(120);
        Assert.Equal(1, _rig.Test.Counters.Of("massif_policy_contexts_started_total").Value);
    }

    [Fact]
    public void The_default_mode_and_replayed_alarms_only_simulate()
    {
        Apply(Taken, settings: "");
        _rig.Send("taken", Web);
        Assert.Equal(CommandStage.Simulated, _rig.Context.Commands[0].State);
        Assert.Empty(_rig.Blocked());
        Apply(Taken);
        _rig.Send("taken", "10.0.1.12", isReplayed: true);
        Assert.Equal(ContextState.Simulated, _rig.Contexts[1].State);
        Assert.Equal([Sql], _rig.Blocked());
        Apply(Taken, settings: "");
        Assert.Empty(_rig.Blocked());
        Apply(Taken + ", approval: true");
        Assert.Equal((ContextState.Proposed, 0), (_rig.Contexts[0].State, _rig.Blocked().Count));
    }

    [Fact]
    public void An_approval_covers_renewals_but_no_extension()
    {
        Apply(Taken + ", approval: true", settings: "mode: enforced\nlease: 4m");
        _rig.Send("taken", Web);
        Assert.Equal((ContextState.Proposed, 0), (_rig.Context.State, _rig.Blocked().Count));
        Assert.Null(_rig.Order(CommandVerb.Approve, _rig.Command));
        _rig.Wait(300);
        _rig.Send("taken", Web, "bob");
        Assert.Equal([Sql], _rig.Blocked());
        _rig.Wait(300);
        AssertNothing();
    }

    [Fact]
    public void Contexts_share_a_command_but_a_proposed_one_does_not_keep_it()
    {
        Apply(Taken, "alarm: other, about: web, approval: true", Prohibit);
        _rig.Send("other", Web);
        _rig.Send("taken", Web);
        Assert.Equal([Sql], _rig.Blocked());
        Assert.Null(_rig.Switch(new("a", false)));
        Assert.Empty(_rig.Blocked());
        Assert.Null(_rig.Switch(new("b", true, Web)));
        var shared = _rig.Command;
        Assert.Null(_rig.Switch(new("a", true, Web)));
        Assert.Null(_rig.Switch(new("b", false)));
        Assert.Equal((shared, Sql), (_rig.Command, Assert.Single(_rig.Blocked())));
        _rig.Wait(600);
        AssertNothing();
    }

    [Fact]
    public void Only_live_and_approved_contexts_permit()
    {
        Apply(Taken, "alarm: other", Permit);
        _rig.Send("taken", Web);
        _rig.Send("other", Web, isReplayed: true);
        Assert.Null(_rig.Switch(new("b", true), "gus"));
        Assert.Equal([Sql], _rig.Blocked());
        Assert.Null(_rig.Switch(new("b", true, Seconds: 30)));
        Assert.Empty(_rig.Blocked());
        _rig.Wait(31);
        Assert.Equal([Sql], _rig.Blocked());
    }

    [Fact]
    public void Hours_start_and_end_a_context_whose_commands_are_renewed_without_a_gap()
    {
        Apply("hours: [mon 02:00-06:00], offset: '+01:00'", settings: "mode: enforced\nlease: 1h");
        Assert.NotNull(_rig.Switch(new("a", true)));
        _rig.Wait(3_600);
        while (_rig.Now.Hour < 5)
        {
            _rig.Report(_rig.Command, CommandOutcome.Active);
            Assert.Single(_rig.Blocked());
            var until = _rig.State.Commands.Find(_rig.Command)!.Until;
            if (until != _rig.Context.Until) Assert.InRange((until - _rig.Now).TotalMinutes, 14, 60);
            _rig.Wait(600);
        }

        AssertNothing();
    }

    [Fact]
    public void What_a_user_ended_or_undid_does_not_come_back_by_itself()
    {
        Apply(Taken, settings: "mode: enforced\nlease: 2m");
        _rig.Send("taken", Web);
        Assert.Null(_rig.Order(CommandVerb.Undo, _rig.Command));
        _rig.Wait(200);
        AssertProblem("cause.command_state", ("state", "undone"), ("by", "ann"));
        Assert.Null(_rig.Switch(new("a", true, Web)));
        _rig.Wait(100);
        Assert.Equal([Sql, Sql], _rig.Blocked()); // The renewal is not confirmed yet.
        Assert.Null(_rig.Switch(new("a", false, Web)));
        _rig.Send("taken", Web);
        _rig.Wait(120);
        AssertNothing();
    }

    [Fact]
    public void A_rolled_back_command_waits_for_its_end_time_even_in_a_new_context()
    {
        Apply(Taken, settings: "mode: enforced\nlease: 4m");
        _rig.Send("taken", Web);
        _rig.Report(_rig.Command, CommandOutcome.Reverted, "the cores were unreachable");
        Assert.Null(_rig.Switch(new("a", false)));
        _rig.Send("taken", Web, "bob");
        _rig.Wait(200);
        AssertProblem("cause.command_state", ("state", "undone"), ("edge", "edge1"), ("detail", "the cores were unreachable"));
        _rig.Wait(40);
        Assert.Equal([Sql], _rig.Blocked());
    }

    [Fact]
    public void A_rejected_context_issues_nothing_says_why_and_is_retried()
    {
        Apply(Taken, rules: ", {prohibit: staff, activity: login, context: a}");
        SetCommandPolicy(CommandPolicy.Default with { NeverAccounts = ["alice"] });
        _rig.Send("taken", Web);
        AssertProblem("cause.account_exempt", ("account", "alice"));
        AssertHistory("context.failed", ("cause", "cause.account_exempt"), ("account", "alice"));
        SetCommandPolicy(CommandPolicy.Default);
        _rig.Wait(60);
        Assert.Equal([Sql, "alice"], _rig.Blocked());
    }

    [Fact]
    public void Neither_a_context_nor_its_lease_bypasses_the_second_person()
    {
        Apply(Taken);
        SetCommandPolicy(new([CommandClass.Lasting], []));
        Assert.Null(_rig.Switch(new("a", true, Web, 200_000)));
        Assert.NotNull(_rig.Order(CommandVerb.Approve, _rig.Command));
        Assert.Empty(_rig.Blocked());
        Assert.Null(_rig.Order(CommandVerb.Approve, _rig.Command, "bob"));
        Assert.Equal([Sql], _rig.Blocked());
    }

    [Fact]
    public void Forged_lines_have_a_bounded_and_reversible_effect()
    {
        Apply(Taken + ", limit: 2");
        for (var i = 0; i < 10; i++) _rig.Send("taken", $"10.0.1.{i}");
        Assert.Equal((2, 8L), (_rig.Blocked().Count, _rig.Test.Counters.Of("massif_policy_contexts_dropped_total").Value));
        Assert.Single(_rig.History, change => change.Code == "context.skipped");
        for (var i = 0; i < 20; i++) _rig.Send("taken", "10.0.1.0", $"user{i}");
        Assert.Equal(16, _rig.Contexts[0].Alarms.Count);
        Assert.Null(_rig.Switch(new("a", true, Web)));
        Assert.Contains(Sql, _rig.Blocked());
        Assert.Null(_rig.Switch(new("a", false)));
        AssertNothing();
    }

    [Fact]
    public void A_prediction_acts_until_it_is_withdrawn_and_cannot_flap_without_limit()
    {
        Apply("prediction: deploy, goal: reviewed, about: web, approval: false, limit: 1", "alarm: deploy");
        for (var i = 0; i < 6; i++)
        {
            _rig.Send("build", $"10.0.1.{i}");
            Assert.Equal(i < 4 ? (1, 1) : (0, 0), (_rig.Contexts.Count, _rig.Blocked().Count));
            _rig.Send("review", $"10.0.1.{i}");
            AssertNothing();
        }

        AssertHistory("context.ended", ("cause", "cause.withdrawn"));
        AssertHistory("context.skipped", ("cause", "cause.context_rate"));
    }

    [Fact]
    public void A_classification_or_an_automatic_threat_starts_a_context()
    {
        Apply("classification: Port scan, about: web", "about: staff", ", {prohibit: staff, activity: login, context: b}", """
            mode: enforced
            threats:
              - {alarm: taken, ale: 9, aiv: 1, automatic: true,
                 countermeasures: [{name: x, effectiveness: 1, coverage: 1, cost: 1, context: b}]}
            """);
        _rig.Send("alert", Web, "Ping");
        _rig.Send("taken", Web, "bob");
        AssertNothing();
        _rig.Send("alert", Web, "Port scan");
        _rig.Send("taken", Web, "Alice");
        Assert.Equal([Sql, "alice"], _rig.Blocked());
    }

    [Fact]
    public void Commands_follow_new_assets_policies_and_edges()
    {
        Apply(Taken);
        _rig.Send("taken", Web);
        Rejection? rejection = null;
        Assert.Null(Record.Exception(() => rejection = SetAssets("Other", "10.0.0.5"))); // The policy stays readable.
        Assert.Contains("there is no asset Db", rejection?.Message, StringComparison.Ordinal);
        Assert.Null(SetAssets("Db", "10.0.0.6"));
        Assert.Equal([$"{Web} to 10.0.0.6 tcp/5432"], _rig.Blocked());
        _rig.AddEdge();
        Assert.Equal(_rig.Blocked(), _rig.Blocked(2));
        Apply(Taken, settings: "mode: enforced\nedges: [edge2]");
        Assert.Equal((0, 1), (_rig.Blocked().Count, _rig.Blocked(2).Count));
        Apply("alarm: other");
        AssertNothing();
    }

    [Fact]
    public void A_policy_must_be_current_and_must_not_cut_off_a_core()
    {
        Apply(Taken, rules: ", {prohibit: web, activity: any, view: any, context: b}");
        Apply(Taken, rules: ", {prohibit: web, activity: any, view: db, context: b}");
        Assert.Contains("would cut off core1", SetAssets("Db", "10.0.7.0/24")?.Message, StringComparison.Ordinal);
        var current = _rig.State.Policy.Current;
        string? Code(long revision, string text) => _rig.Decide(DecisionKind.Policy, new PolicyDecision(revision, text))?.Code;
        Assert.Equal(RejectionCodes.Conflict, Code(0, current.Text));
        Assert.Equal(RejectionCodes.Invalid, Code(current.Revision, current.Text + "\nedges: [edge9]"));
        var isolatesCore = Text(Taken, "", ", {prohibit: core, activity: any, view: any, context: b}", "");
        Assert.Equal(RejectionCodes.Invalid, Code(current.Revision, isolatesCore));
    }

    [Fact]
    public void An_analyst_can_only_propose()
    {
        Apply(Taken);
        Assert.Null(_rig.Switch(new("a", true, Web), "gus"));
        Assert.Empty(_rig.Blocked());
        Assert.Null(_rig.Switch(new("a", true, Web)));
        Assert.NotNull(_rig.Switch(new("a", true, Web), "gus"));
        Assert.Equal(RejectionCodes.Forbidden, _rig.Switch(new("a", false), "gus")?.Code);
        Assert.Equal(RejectionCodes.Forbidden, _rig.Decide(DecisionKind.Policy, new PolicyDecision(0, ""), "gus")?.Code);
        var rules = PolicyRig.Rules.Replace("== taken", "== login", StringComparison.Ordinal);
        Assert.Equal(RejectionCodes.Forbidden, _rig.Decide(DecisionKind.Rules, rules, "gus")?.Code);
        Assert.Equal([Sql], _rig.Blocked());
    }

    [Fact]
    public void All_contexts_together_have_a_limit_on_commands()
    {
        Assert.Null(SetAssets("Db", string.Join(", ", Enumerable.Range(0, 200).Select(i => $"10.1.{i}.1"))));
        Apply(Taken);
        for (var i = 0; i < 3; i++) Assert.Null(_rig.Switch(new("a", true, $"10.0.1.{i}")));
        Assert.Equal((400, "cause.context_size"), (_rig.Blocked().Count, _rig.Contexts[2].Problem?.Code));
    }

    [Fact]
    public void Without_a_policy_there_is_no_state_and_level_1_has_none()
    {
        _rig.Send("taken", Web);
        Assert.Equal(RejectionCodes.Invalid, _rig.Switch(new("a", true))?.Code);
        Assert.Empty(_rig.Test.Snapshot().Single(part => part.Name == "policy").Bytes);
        Assert.Null(_rig.State.Policy.Deadline);
        _rig = new(FeatureLevels.Level1);
        Assert.Equal(RejectionCodes.Unsupported, _rig.Decide(DecisionKind.Policy, new PolicyDecision(0, "organization: x"))?.Code);
    }

    [Fact]
    public void Level_1_rejects_never_accounts_even_with_the_default_value()
    {
        _rig = new(FeatureLevels.Level1);
        Assert.NotNull(_rig.Decide(DecisionKind.Commands, "do: policy\nnever_accounts: [root]\n"));
        Assert.Null(_rig.Decide(DecisionKind.Commands, "do: policy\n"));
    }

    [Fact]
    public void An_approved_command_approves_only_the_context_that_proposed_it()
    {
        Apply(Taken, "about: web", Prohibit + ", {prohibit: staff, activity: login, context: a}");
        Assert.Null(_rig.Switch(new("a", true, Web), "gus"));
        Assert.Null(_rig.Order(CommandVerb.Approve, _rig.Context.Commands[0].Id));
        Assert.Null(_rig.Switch(new("b", true, Web), "gus"));
        Assert.All(_rig.Contexts, context => Assert.Equal(ContextState.Proposed, context.State));
        Assert.Null(_rig.Switch(new("a", false)));
        Assert.Empty(_rig.Blocked());
        Assert.Null(_rig.Order(CommandVerb.Approve, _rig.Command));
        Assert.Equal(ContextState.Sent, _rig.Context.State);
    }

    [Fact]
    public void A_proposal_is_no_longer_than_the_policy_says_and_names_its_end()
    {
        Apply(Taken, settings: "mode: enforced\nlease: 2m");
        Assert.Contains("at most 10 min", _rig.Switch(new("a", true, Web, 601), "gus")?.Message, StringComparison.Ordinal);
        Assert.Null(_rig.Switch(new("a", true, Web, 600), "gus"));
        var cause = _rig.State.Commands.Find(_rig.Command)!.Cause!;
        Assert.Equal(("cause.context", "a", $"{_rig.Context.Until:u}"), (cause.Code, cause["context"], cause["until"]));
    }

    [Fact]
    public void The_approval_rule_for_contexts_cannot_be_bypassed()
    {
        Apply(Taken + ", approval: true");
        var rules = new ApprovalRules(new Dictionary<string, ApprovalRule> { ["contexts"] = new(2, 0) });
        _rig.Require(rules);
        _rig.Send("taken", Web);
        Assert.Null(_rig.Order(CommandVerb.Approve, _rig.Command));
        Assert.Equal(ContextState.Proposed, _rig.Context.State);
        Assert.All(["rules", "intel", "policy", "assets"], kind => Assert.Equal(2, rules.For(kind)?.Admins));
    }

    [Fact]
    public void A_split_flow_stays_blocked_until_its_parts_are_in_force_or_its_context_ends()
    {
        Apply(Taken, "about: web", Permit);
        Assert.Null(_rig.Switch(new("a", true)));
        var whole = _rig.Command;
        SetCommandPolicy(new([CommandClass.Network], []));
        Assert.Null(_rig.Switch(new("b", true, Web)));
        Assert.Equal(["10.0.1.0/24 to 10.0.0.5 tcp/5432"], _rig.Blocked());
        Assert.Equal(whole, _rig.Contexts[0].Commands[^1].Id);
        foreach (var part in _rig.Contexts[0].Commands.SkipLast(1)) Assert.Null(_rig.Order(CommandVerb.Approve, part.Id, "bob"));
        Assert.False(_rig.State.Commands.Find(whole)!.IsOpen);
        Assert.Null(_rig.Switch(new("b", false)));
        Assert.Equal(8, _rig.Blocked().Count);
        Assert.Null(_rig.Switch(new("a", false)));
        AssertNothing();
    }

    [Fact]
    public void An_alarm_replaces_a_proposal_within_the_limits_of_alarms()
    {
        Apply("prediction: deploy, about: web, approval: false, limit: 1");
        foreach (var subject in new[] { Web, "10.0.1.12" })
        {
            Assert.Null(_rig.Switch(new("a", true, subject), "gus"));
            _rig.Send("build", subject);
        }

        Assert.Equal([Sql], _rig.Blocked());
        _rig.Send("review", Web);
        Assert.Equal((ContextState.Proposed, 0), (_rig.Context.State, _rig.Blocked().Count));
    }

    [Theory]
    [InlineData(null, 0)]
    [InlineData(600L, 1)]
    public void A_context_outlives_its_alarm_only_if_an_operator_set_its_duration(long? seconds, int blocked)
    {
        Apply("prediction: deploy, about: web");
        _rig.Send("build", Web);
        Assert.Null(_rig.Switch(new("a", true, Web, seconds)));
        _rig.Send("review", Web);
        Assert.Equal(blocked, _rig.Blocked().Count);
    }

    [Fact]
    public void A_prediction_that_comes_true_does_not_start_its_context_again()
    {
        Apply("prediction: deploy, about: web, for: 10s");
        _rig.Send("build", Web);
        Assert.Single(_rig.Contexts);
        _rig.Wait(20);
        _rig.Send("ship", Web);
        AssertNothing();
    }

    internal static string Text(string a, string b, string rules, string settings) => $$$"""
        organization: test
        roles: {web: {addresses: [10.0.1.0/24]}, staff: {accounts: [alice]}, core: {addresses: [10.0.7.1]}}
        activities: {sql: [tcp/5432]}
        views: {db: {assets: [Db]}}
        contexts: {a: { {{{a}}} }, b: { {{{b}}} }}
        rules: [{prohibit: web, activity: sql, view: db, context: a}{{{rules}}}]
        {{{settings}}}
        """;

    private void Apply(string a, string b = "", string rules = "", string settings = "mode: enforced")
    {
        if (_rig.State.Assets.Revision == 0) Assert.Null(SetAssets("Db", "10.0.0.5"));
        Assert.Null(_rig.Decide(DecisionKind.Policy, new PolicyDecision(_rig.State.Policy.Current.Revision, Text(a, b, rules, settings))));
    }

    private Rejection? SetAssets(string name, string addresses) => _rig.Decide(DecisionKind.Assets, new RulesDecision(
        $"assets: [{{name: {name}, worth: 5, addresses: [{addresses}]}}]\n", RulesDecision.HashOf(_rig.State.Assets.Source.Text)));

    private void SetCommandPolicy(CommandPolicy policy) =>
        Assert.Null(_rig.Decide(DecisionKind.Commands, new CommandRequest(CommandVerb.Policy) { Policy = policy }));

    private void AssertNothing() => Assert.Equal((0, 0), (_rig.Contexts.Count, _rig.Blocked().Count));

    private void AssertHistory(string code, params (string Name, string Value)[] args) =>
        Assert.Contains(_rig.History, change => change.Code == code && args.All(arg => change[arg.Name] == arg.Value));

    private void AssertProblem(string code, params (string Name, string Value)[] args)
    {
        Assert.Equal((ContextState.Incomplete, 0), (_rig.Context.State, _rig.Blocked().Count));
        Assert.Equal(code, _rig.Context.Problem?.Code);
        Assert.All(args, arg => Assert.Equal(arg.Value, _rig.Context.Problem![arg.Name]));
    }
}
