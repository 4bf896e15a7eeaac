using System.Text;
using Massif.Cep.Level3;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Core.Tests.Preparation;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Detection;
using static Massif.Domain.RejectionCodes;

namespace Massif.Mis.Core.Tests.Decisions;

/// <summary>In each cut, a copy that is restored from a snapshot and has members must reach the same state.</summary>
public sealed class TuningTests
{
    private const long Second = 1_000_000_000;
    private const string Guess = "id: guess, where: event.action == fail, threshold: 3, window_seconds: 3600";
    private const string Any = "id: any, where: event.action == fail", Chain = "id: chain, alarms_of: [any]";
    private const string Wait = "id: wait, where: event.action == ask, unless: {where: event.action == reply}, window_seconds: 60";
    private const string Blocks = ", reaction: {deny: source.ip, for: 1h, mode: on}", Costly = "(.*a.{30}){30}";

    private DecisionRig _rig = new(FeatureLevels.Newest);
    private ulong _seq;

    private Correlation Correlation => _rig.State.Correlation;

    private string[] Alarms =>
        [.. Correlation.Store.After(0, 100).Alarms.Select(one => one.Read()).Select(one => $"{one.RuleId} {one.Count}")];

    [Fact]
    public void Excepted_events_are_counted_and_hide_no_others()
    {
        Deploy(Guess, Any);
        Send("fail", 1, "root");
        Assert.Null(Tune(Except("guess")));
        Send("fail", 1, "backup", "root", "backup");
        Assert.DoesNotContain("guess 3", Alarms);
        Send("fail", 1, "backup", "root");
        var exception = Assert.Single(_rig.State.Triage.After(0).Exceptions);
        Assert.Equal((3, _rig.Second), (exception.Held, exception.LastHeld!.Value.ToUnixTimeSeconds()));
        Pass(100);
        Assert.Equal(["any 6", "guess 3"], Alarms.Order().TakeLast(2));
    }

    [Fact]
    public void A_fixed_end_does_not_depend_on_when_the_decision_is_applied()
    {
        Deploy(Guess);
        var end = _rig.Second + 600;
        Assert.Equal(Invalid, Tune(Except("guess") with { Seconds = null, Until = _rig.Second - 1 }));
        Assert.Equal(Invalid, Tune(Except("guess") with { Seconds = null, Until = end + (367 * 86_400) }));
        Assert.Null(Tune(Except("guess") with { Seconds = null, Until = end }));
        Assert.Equal(DateTimeOffset.FromUnixTimeSeconds(end), Assert.Single(_rig.State.Triage.After(0).Exceptions).Exception.Until);

        _rig = new(Feature.DecisionNotes.Level() - 1);
        Deploy(Guess);
        Assert.Equal(Invalid, Tune(Except("guess") with { Seconds = null, Until = end }));
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public void It_ends_by_time_or_by_decision(bool isException, bool expires)
    {
        Deploy(Guess);
        Assert.Null(Tune(isException ? Except("guess") : Disable("guess", 600)));
        Send("fail", 1, "backup", "backup", "backup");
        if (expires) _rig.Second += 600;
        else Assert.Null(Tune(isException ? new(TuningEdit.Unexcept, ["guess"], Exception: 1) : Enable("guess")));
        Send("fail", 1, "backup", "backup");
        Assert.Empty(Alarms);
        Send("fail", 1, "backup");
        Assert.Equal(["guess 3"], Alarms);
    }

    [Fact]
    public void A_switch_outlasts_a_new_version_but_not_a_removal()
    {
        Deploy(Any);
        Assert.Null(Tune(Disable("any")));
        Deploy(Any + ", severity: high");
        Send("fail", 1, "root");
        Assert.Empty(Alarms);
        Assert.Null(Tune(Except("any", "user.name:root")));
        Deploy(Guess);
        Deploy(Any);
        Send("fail", 1, "root");
        Assert.Equal(["any 1"], Alarms);
    }

    [Fact]
    public void A_waiting_batch_is_matched_again_for_an_enabled_rule()
    {
        Deploy(Any);
        Assert.Null(Tune(Disable("any")));
        var (header, batch) = Batch("fail", 1, ["root"]);
        Correlation.Apply(header, batch);
        Correlation.Prepared.Order(header, batch);
        Assert.Null(Tune(Enable("any")));
        Assert.Equal(["any 1"], Alarms);
    }

    [Fact]
    public void A_disabled_chain_counts_no_alarms()
    {
        Deploy(Any, Chain);
        Assert.Null(Tune(Disable("chain")));
        Send("fail", 1, "root");
        Assert.Equal(["any 1"], Alarms);
        Deploy(Any, Guess, "id: chain, alarms_of: [any, guess], threshold: 2, window_seconds: 600");
        Send("fail", 2, "root");
        Assert.Null(Tune(Enable("chain")));
        Send("fail", 2, "root", "root");
        Assert.DoesNotContain("chain 2", Alarms);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_answer_always_counts(bool isException)
    {
        Deploy(Wait);
        Send("ask", 1, "root");
        Assert.Null(Tune(isException ? Except("wait") : Disable("wait", 20)));
        Send("reply", 1, "backup");
        Send("ask", 2, "root");
        Pass(100);
        Assert.Equal(["wait 1"], Alarms);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_suppressed_event_still_resets_a_sequence(bool isException)
    {
        Deploy("id: row, window_seconds: 600, sequence: [{where: event.action == fail}, {where: event.action == enter}], "
            + "unless: {where: event.action == enter}");
        Send("fail", 1, "root");
        Send("fail", 2, "root");
        Assert.Null(Tune(isException ? Except("row") : Disable("row", 15)));
        Send("enter", 1, "backup");
        Send("enter", 1, "root");
        Assert.Empty(Alarms);
        Send("enter", 2, "root");
        Assert.Single(Alarms);
    }

    [Fact]
    public void A_process_takes_no_condition()
    {
        Assert.Null(_rig.Order(DecisionKind.Rules, "operator", """
            rules:
              - id: deploy
                version: 1
                title: T
                process:
                  case: [source.ip]
                  net: {start: a, end: c, transitions: [{activity: build, from: a, to: b}, {activity: ship, from: b, to: c}]}

            """));
        Assert.Equal(Invalid, Tune(Except("deploy")));
    }

    [Fact]
    public void A_wait_that_ends_while_its_rule_is_disabled_raises_nothing()
    {
        Deploy(Wait, "id: chain, alarms_of: [wait]");
        Send("ask", 1, "root");
        Assert.Null(Tune(Disable("wait")));
        Pass(100);
        Assert.Empty(Alarms);
    }

    [Fact]
    public void A_reset_of_time_moves_a_switch_back()
    {
        Deploy(Any);
        Assert.Null(Tune(Disable("any", 60)));
        var reset = new TimeReset(_rig.Second * Second, (_rig.Second -= 100_000) * Second);
        Cut(application => application.ResetTime(reset));
        Assert.Equal(_rig.Second + 60, Assert.Single(Correlation.Switches.Current.Switches).Until!.Value.ToUnixTimeSeconds());
    }

    [Fact]
    public void It_needs_the_rights_for_editing_the_rule()
    {
        Deploy(Guess, Any, Chain + Blocks, Wait + Blocks);
        Assert.All([Except("guess"), Disable("guess"), Enable("guess"), Disable("wait")], edit => Assert.Null(Tune(edit, "guest")));
        Assert.All(
            [Enable("wait"), Disable("wait", 1), Except("wait"), Disable("any"), Except("any")],
            edit => Assert.Equal(Forbidden, Tune(edit, "guest")));
        Assert.Equal(Invalid, _rig.Order(DecisionKind.Alarms, "guest", "do: unexcept\nexception: 1\n"));
        Assert.Null(Tune(Except("wait")));
        Assert.Equal(Invalid, Tune(new(TuningEdit.Unexcept, ["guess"], Exception: 2), "guest"));
        Assert.Equal(DecisionKinds.Find(DecisionKind.Rules)!.Approvals, DecisionKinds.Find(DecisionKind.Tuning)!.Approvals);
    }

    [Fact]
    public void Invalid_edits_are_rejected()
    {
        _rig = new(FeatureLevels.Level3);
        Deploy(Any, Chain, "id: massif-node-down, where: exists user.name");
        TuningEdit[] edits =
        [
            Disable("nothing"), Disable("massif-node-down"), Disable("any", 0), Disable("any", long.MaxValue), Disable(null!),
            new("disable", ["any", "any"]), new("drop", ["any"]), Except("chain"), Except("any", "usr.name:a"), Except("any", " "),
            Except("any", $"message:/{Costly}/"), Except("any") with { Seconds = null }, Except("any") with { Do = "disable" },
        ];
        Assert.All(edits, edit => Assert.Equal(Invalid, Tune(edit)));
        _rig = new(2);
        Assert.Equal(Unsupported, Tune(Disable("any")));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Their_number_is_bounded()
    {
        Deploy(Any, Guess);
        var longest = Except("guess", $"user.name == {new string('a', 1_980)}");
        for (var i = 0; i < 5; i++) Assert.Equal(i < 4 ? null : Invalid, Tune(longest));
        for (var i = 4; i < 500; i++) Assert.Null(Tune(Except("any")));
        Assert.Equal(Invalid, Tune(Except("any")));
        Correlation.Switches.Set(Enumerable.Range(1, RuleSwitches.Most - 1).Select(i => new RuleSwitch([$"r{i}"], default, "")));
        Assert.Null(Tune(Disable("any")));
        Assert.Equal(Invalid, Tune(Disable("guess")));
    }

    [Theory]
    [InlineData("rules", "where: 'message matches \"@\"'")]
    [InlineData("rules", "where: 'user.name:/@/'")]
    [InlineData("rules", "where: exists user.name, unless: {where: 'message:/@/'}, window_seconds: 9")]
    [InlineData("rules", "alarms_of: [any], where: 'rule.id:/@/'")]
    [InlineData("outputs", "where: 'message:/@/', send: events")]
    [InlineData("outputs", "where: 'user.name:/@/', send: alarms")]
    [InlineData("outputs", "where: 'message matches \"@\"', send: changes")]
    public void Level_3_rejects_a_costly_expression(string kind, string keys)
    {
        _rig = new(FeatureLevels.Level3);
        var text = kind == "rules" ? Rules(Any, $"id: slow, {keys}")
            : $"outputs: [{{name: a, gateway: gateway1, to: {{kind: file, path: x}}, {keys}}}]\n";
        Assert.Null(_rig.Order(kind, "operator", text.Replace("@", "a.*b", StringComparison.Ordinal)));
        Assert.Equal(Invalid, _rig.Order(kind, "operator", text.Replace("@", Costly, StringComparison.Ordinal)));
    }

    [Fact]
    public void Level_2_rejects_a_costly_expression_only_at_admission_and_a_deployed_one_stays()
    {
        _rig = new(2);
        const string Slow = $"id: slow, where: 'message matches \"{Costly}\"'";
        var decision = _rig.Sign(DecisionKind.Rules, "operator", Rules(Slow));
        Assert.Contains("stall", _rig.State.Decisions.Admit(decision, _rig.Second * Second)?.Message, StringComparison.Ordinal);
        _rig.State.Decisions.Decide(decision, _rig.Second * Second);
        Deploy(Slow + ", severity: high", Any);
    }

    [Theory]
    [InlineData("(.*a.{10}){4}x", true)]
    [InlineData("(.*a.{30}|x)y", true)]
    [InlineData("(.{1,20}a.{1,20})?x", true)]
    [InlineData("(([ab]*a)([ab]{30}))+x", true)]
    [InlineData("(.*a..............)?x", true)]
    [InlineData("(?x)(.* a . {30}) {30}", true)]
    [InlineData("(a.{30}|.)*x", true)]
    [InlineData("(.*a){300}x", true)]
    [InlineData("([.][a-z]{1,63})+$", false)]
    [InlineData("a.{1,1500}x", true)]
    [InlineData(".{900,}", false)]
    [InlineData("(?i)(curl|wget).{1,200}(sh|bash)", false)]
    [InlineData("([0-9a-f]{2}:?){6,32}", false)]
    [InlineData("([a-z]+=[0-9a-f]{64}|none)$", false)]
    [InlineData("^([a-z0-9-]{1,63}[.])+example$", false)]
    public void Only_ambiguous_or_huge_expressions_are_costly(string expression, bool isCostly) =>
        Assert.Equal(isCostly, CostlyExpressions.ErrorIn($"message matches \"{expression}\"") is not null);

    private static TuningEdit Except(string rule, string where = "user.name:back*") => new(TuningEdit.Except, [rule], "ours", 600, where);

    private static TuningEdit Disable(string rule, long? seconds = null) => new(TuningEdit.Disable, [rule], Seconds: seconds);

    private static TuningEdit Enable(string rule) => new(TuningEdit.Enable, [rule]);

    private static string Rules(params string[] rules) =>
        "rules:\n" + string.Concat(rules.Select(rule => $"  - {{version: 1, title: T, key: [source.ip], {rule}}}\n"));

    private void Deploy(params string[] rules) =>
        Assert.Null(_rig.Test.Order(_rig.Sign(DecisionKind.Rules, "operator", Rules(rules)), _rig.Second));

    private string? Tune(TuningEdit edit, string who = "operator") => _rig.Order(DecisionKind.Tuning, who, edit.ToString());

    private (BatchHeader, byte[]) Batch(string action, int source, string[] users)
    {
        var (builder, draft) = (new BatchBuilder(), new EventDraft());
        Assert.True(IpAddress.TryParse($"192.0.2.{source}", out var address));
        foreach (var user in users)
        {
            draft.Reset("a line"u8);
            draft.SetAddress(EventField.SourceAddress, address);
            draft.SetText(EventField.UserName, Encoding.UTF8.GetBytes(user));
            (draft.Action, draft.TimeObserved) = (EventWord.Of(action), _rig.Second * Second);
            Assert.True(builder.TryAdd(draft));
        }

        var (batch, instance) = (builder.Build(), new InstanceId(1, new(1, StreamClass.Bulk), 7, ++_seq));
        return (new(instance, 0, batch.Length, batch.Length, Digest.Of(batch), _rig.Second * Second, 0, default), batch);
    }

    private void Send(string action, int source, params string[] users)
    {
        var (header, batch) = Batch(action, source, users);
        _rig.Second += 10;
        Cut(application =>
        {
            (application as Correlation)?.Prepared.Offer(header, batch);
            application.Apply(header, batch);
        });
    }

    private void Pass(int seconds)
    {
        _rig.Second += seconds;
        Cut(_ => { });
    }

    private void Cut(Action<IOrderedApplication> step)
    {
        var copy = new TestState(_rig.Domain);
        copy.State.Correlation.Prepared.Workers = new InstantMember();
        foreach (var application in _rig.State.Applications) application.BeginCut(_rig.Second * Second);
        copy.Restore(_rig.Test.Snapshot());
        var both = _rig.State.Applications.Concat(copy.State.Applications).ToList();
        both.ForEach(step);
        both.ForEach(application => application.EndCut());
        static IEnumerable<byte[]> Parts(TestState state) =>
            state.Snapshot().Where(part => part.Name is "correlation" or "alarm-cases" or "rule-switches").Select(part => part.Bytes);
        Assert.Equal(Parts(_rig.Test), Parts(copy));
    }
}
