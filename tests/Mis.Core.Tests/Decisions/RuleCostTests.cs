using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Core.Tests.Preparation;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using static Massif.Domain.RejectionCodes;
using static Massif.Tests.Support.CostlyPattern;

namespace Massif.Mis.Core.Tests.Decisions;

/// <summary>In each cut, a copy that is restored from a snapshot and has a member must reach the same state.</summary>
public sealed class RuleCostTests
{
    private const long Second = 1_000_000_000;
    private const string Plain = "id: plain, where: event.original contains x";

    private static readonly string Slow = $"id: slow, where: '{InLine(2_000)}'";

    // More than a MiB each.
    private static readonly string Huge =
        $"message matches \"{string.Concat(Enumerable.Range(0x4E00, 900).Select(i => (char)i))}.{{9000}}\"";

    private DecisionRig _rig = new(FeatureLevels.Newest);
    private ulong _seq;

    private List<Alarm> Alarms => [.. _rig.State.Correlation.Store.After(0, 100).Alarms.Select(one => one.Read())];

    private List<Alarm> CostAlarms => Alarms.FindAll(alarm => alarm.RuleId == BuiltInRule.RuleCost.Id);

    [Fact]
    public void The_alarm_names_the_rule_the_edge_and_the_event_once_an_hour()
    {
        Assert.Null(Deploy(Slow, Plain));
        Send("short", LongText);
        Send(LongText);
        Assert.Equal(["massif-rule-cost", "plain"], Alarms.Select(alarm => alarm.RuleId).Distinct().Order());
        var alarm = Assert.Single(CostAlarms);
        Assert.Equal(("slow", new EventId("edge1", 7, 1, 1)), (alarm.Key.Single().Value, alarm.Events.Single()));
        Assert.Equal(2, _rig.Test.Counters.Of("massif_rule_events_undecided_total").Value);

        _rig.Second += 3_600;
        Send(LongText);
        Assert.Equal(2, CostAlarms.Count);
    }

    [Fact]
    public void A_batch_names_only_its_costliest_rules()
    {
        Assert.Null(Deploy([.. Enumerable.Range(1, 5).Select(i => $"id: r{i}, where: '{InLine(1_000 * i)}'")]));
        Send(LongText);
        Assert.Equal(["r3", "r4", "r5"], CostAlarms.Select(alarm => alarm.Key.Single().Value).Order());
    }

    [Fact]
    public void A_costly_rule_can_be_disabled_and_removed()
    {
        Assert.Null(Deploy(Slow, Plain));
        Assert.Null(Tune(new(TuningEdit.Disable, ["slow"])));
        Send(LongText);
        Assert.Null(Deploy(Plain));
        Send(LongText);
        Assert.Empty(CostAlarms);
    }

    [Fact]
    public void Level_3_has_no_fuel()
    {
        _rig = new(FeatureLevels.Level3);
        var many = string.Join(" and ", Enumerable.Repeat("event.original matches \"x.{0,900}\"", 100));
        Assert.Null(Deploy($"id: slow, where: '{many}'", Plain));
        Assert.Null(Except("plain", many[..many.IndexOf(" and ", 1_900, StringComparison.Ordinal)]));
        Send(LongText);
        Assert.Equal(["slow"], Alarms.Select(alarm => alarm.RuleId));
    }

    [Fact]
    public void A_costly_exception_suppresses_nothing_and_is_reported()
    {
        Assert.Null(Deploy(Plain));
        Assert.Null(Except("plain", InLine(2_000)));
        Send(LongText);
        Assert.Equal(["massif-rule-cost", "plain"], Alarms.Select(alarm => alarm.RuleId).Order());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Exceptions_share_a_limit()
    {
        Assert.Null(Deploy(Plain, Slow));
        Assert.Null(Except("plain", Spread(0)));
        var results = Enumerable.Range(1, 23).Select(i => Except(i % 2 == 0 ? "plain" : "slow", Spread(i)));
        Assert.Equal(Invalid, results.FirstOrDefault(rejection => rejection is not null));

        // Many expressions in few characters.
        static string Spread(int number) => string.Join(" or ", Enumerable.Repeat($"message:/.{{{9_000 + number}}}/", 28));
    }

    [Theory]
    [InlineData(FeatureLevels.Level3, true)]
    [InlineData(FeatureLevels.Level4, false)]
    [Trait(Tier.Name, Tier.Deep)]
    public void Rules_above_the_limit_are_not_admitted_and_deployed_ones_can_be_removed(int level, bool isApplied)
    {
        _rig = new(level);

        // The estimate of level 3 accepts these.
        var where = string.Join(" or ", Enumerable.Repeat($"message matches \"{new string('a', 1_000)}\"", 100));
        string[] rules = [.. Enumerable.Range(0, 7).Select(i => $"id: r{i}, where: '{where}'")];
        var decision = _rig.Sign(DecisionKind.Rules, "operator", Rules(rules));
        Assert.Contains("128 MiB", _rig.State.Decisions.Admit(decision, _rig.Second * Second)?.Message, StringComparison.Ordinal);
        _rig.State.Decisions.Decide(decision, _rig.Second * Second);
        Assert.Equal(isApplied, _rig.State.Correlation.Rules.Rules.Length == rules.Length);
        if (isApplied) Assert.Null(Deploy(rules[1..]));
    }

    [Theory]
    [InlineData("events", false, null)]
    [InlineData("events", true, Invalid)]
    [InlineData("changes", false, Invalid)]
    public void An_output_has_limits_except_for_steps_that_fuel_bounds(string content, bool isHuge, string? expected)
    {
        var where = isHuge ? string.Join(" or ", Enumerable.Repeat(Huge, 5)) : $"message matches \"{Of(2_000)}\"";
        var text = $"outputs: [{{name: a, gateway: gateway1, to: {{kind: file, path: x}}, send: {content}, where: '{where}'}}]\n";
        Assert.Equal(expected, _rig.Order(DecisionKind.Outputs, "operator", text));
    }

    [Theory]
    [InlineData(300, null)]
    [InlineData(2_000, Invalid)]
    public void A_filter_for_edges_has_a_limit(int steps, string? expected)
    {
        var request = new CommandRequest(CommandVerb.Set)
        {
            Setting = EdgeSetting.Filter,
            Value = InLine(steps),
            Length = TimeSpan.FromHours(1),
            Reason = "noise",
        };
        Assert.Equal(expected, _rig.Order(DecisionKind.Commands, "operator", request.ToString()));
    }

    private static string Rules(params string[] rules) =>
        "rules:\n" + string.Concat(rules.Select(rule => $"  - {{version: 1, title: T, key: [source.ip], {rule}}}\n"));

    private string? Deploy(params string[] rules) => _rig.Order(DecisionKind.Rules, "operator", Rules(rules));

    private string? Tune(TuningEdit edit) => _rig.Order(DecisionKind.Tuning, "operator", edit.ToString());

    private string? Except(string rule, string where) => Tune(new(TuningEdit.Except, [rule], "ours", 600, where));

    private void Send(params string[] lines)
    {
        var builder = new BatchBuilder();
        var draft = new EventDraft();
        foreach (var line in lines)
        {
            draft.Reset(Encoding.UTF8.GetBytes(line));
            draft.SetAddress(EventField.SourceAddress, IpAddress.FromIPv4(1));
            draft.TimeObserved = _rig.Second * Second;
            Assert.True(builder.TryAdd(draft));
        }

        var batch = builder.Build();
        var instance = new InstanceId(1, new(1, StreamClass.Bulk), 7, ++_seq);
        var header = new BatchHeader(instance, 0, batch.Length, batch.Length, Digest.Of(batch), _rig.Second * Second, 0, default);
        _rig.Second += 10;

        var copy = new TestState(_rig.Domain);
        copy.State.Correlation.Prepared.Workers = new InstantMember();
        foreach (var application in _rig.State.Applications) application.BeginCut(_rig.Second * Second);
        copy.Restore(_rig.Test.Snapshot());
        copy.State.Correlation.Prepared.Offer(header, batch);
        var both = _rig.State.Applications.Concat(copy.State.Applications).ToList();
        both.ForEach(application => application.Apply(header, batch));
        both.ForEach(application => application.EndCut());
        Assert.Equal(CorrelationOf(_rig.Test), CorrelationOf(copy));

        static byte[] CorrelationOf(TestState state) => state.Snapshot().Single(part => part.Name == "correlation").Bytes;
    }
}
