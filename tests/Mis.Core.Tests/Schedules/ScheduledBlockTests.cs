using System.Buffers;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Tests.Decisions;
using Massif.Query.Intel;
using static Massif.Mis.Core.Tests.Schedules.ScheduleRig;

namespace Massif.Mis.Core.Tests.Schedules;

/// <summary>Neither analysts nor old logs cause blocks through scheduled rules.</summary>
public sealed class ScheduledBlockTests
{
    private const string Block = "  - {id: block, version: 1, title: B, alarms_of: r, key: [source.ip], "
        + "reaction: {deny: source.ip, for: 1h, mode: on}}\n";

    private const string OfAddress = "stats count | eval source.ip=\"203.0.113.9\"";

    private const string Policy = """
        organization: shop
        mode: enforced
        roles: {web: {addresses: [10.0.1.11]}}
        activities: {sql: [tcp/5432]}
        views: {databases: {addresses: [10.0.0.5]}}
        contexts: {taken: {alarm: r, for: 2h}}
        rules: [{prohibit: web, activity: sql, view: databases, context: taken, priority: 2}]
        """;

    private static readonly string Reader = Rule("failed | lookup known user.name", "source.ip");
    private static readonly string Filler = Rule("failed | stats count by user.name", id: "filler", more: "into: known");

    private readonly DecisionRig _rig = new();

    [Theory]
    [InlineData("source.ip listed_in bad")]
    [InlineData("failed | lookup bad source.ip")]
    public void Only_an_operator_edits_a_list_that_leads_to_blocks_and_nobody_removes_it(string search)
    {
        Assert.Null(SetList("operator", "192.0.2.1"));
        Assert.Null(Deploy("operator", Rule(search, "source.ip"), Block));
        Assert.Equal(RejectionCodes.Forbidden, SetList("guest", "192.0.2.2"));
        Assert.Equal(RejectionCodes.Invalid, SetList("operator", address: null));
    }

    [Fact]
    public void Only_an_operator_changes_the_rule_whose_table_leads_to_blocks()
    {
        Assert.Null(Deploy("operator", Filler, Reader, Block));
        var edited = Filler.Replace("failed", "other", StringComparison.Ordinal);
        Assert.Equal(RejectionCodes.Forbidden, Deploy("guest", edited, Reader, Block));
        Assert.Equal(RejectionCodes.Forbidden, Deploy("guest", Reader, Block));
        Assert.Null(Deploy("guest", Filler, Reader, Block, Rule("failed", id: "unrelated")));
    }

    [Fact]
    public void Only_an_operator_tunes_the_rule_whose_table_leads_to_blocks()
    {
        Assert.Null(Deploy("operator", Filler, Reader, Block));
        TuningEdit[] edits = [new(TuningEdit.Except, ["filler"], "ours", 600, "user.name:ann"), new(TuningEdit.Disable, ["filler"])];
        foreach (var edit in edits)
        {
            Assert.Equal(RejectionCodes.Forbidden, _rig.Order(DecisionKind.Tuning, "guest", edit.ToString()));
            Assert.Null(_rig.Order(DecisionKind.Tuning, "operator", edit.ToString()));
        }
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(3 * 3_600, true)]
    public async Task The_wait_for_a_run_does_not_end_an_attack(long lateSeconds, bool isOver)
    {
        using var rig = new ScheduleRig();
        var hourly = Rule($"user.name:ann | {OfAddress} | where count > 0", "source.ip");
        Assert.Null(rig.Deploy(hourly.Replace("10s", "1h", StringComparison.Ordinal), Block));
        await rig.ConfirmAsync();
        await rig.RunAfterAsync(3_600);
        rig.Send(["ann"], lateSeconds: lateSeconds);
        await rig.RunAfterAsync(3_000);
        await rig.RunAfterAsync(600);
        rig.Wait(5);
        Assert.Equal([("r", isOver), ("block", isOver)], rig.Alarms.Select(alarm => (alarm.RuleId, alarm.Timing.IsOver)));
    }

    [Fact]
    public async Task Replayed_events_raise_a_replayed_alarm_which_hides_no_live_one()
    {
        using var rig = new ScheduleRig();
        rig.Send(["ann"], isReplayed: true);
        Assert.Null(rig.Deploy(Rule($"failed | {OfAddress}", "source.ip"), Block));
        await rig.ConfirmAsync();
        rig.Wait(5);
        Assert.Equal([("r", true), ("block", true)], rig.Alarms.Select(alarm => (alarm.RuleId, alarm.Replayed)));

        rig.Send(["ann"]);
        await rig.RunAfterAsync();
        rig.Wait(5);
        Assert.Equal(["r", "block"], rig.Alarms.Where(alarm => !alarm.Replayed).Select(alarm => alarm.RuleId));
    }

    [Fact]
    public async Task A_row_without_events_causes_no_block()
    {
        using var rig = new ScheduleRig();
        Assert.Null(rig.Deploy(Rule($"nothing | {OfAddress}", "source.ip"), Block));
        await rig.ConfirmAsync();
        rig.Wait(5);
        Assert.Equal([("r", false)], rig.Alarms.Select(alarm => (alarm.RuleId, alarm.Replayed)));
    }

    [Theory]
    [InlineData("failed", false)]
    [InlineData("nothing", true)]
    public async Task The_policy_only_simulates_for_a_row_without_events(string filter, bool isSimulated)
    {
        using var rig = new ScheduleRig();
        Assert.Null(rig.Deploy(Rule($"{filter} | {OfAddress}", "source.ip")));
        Assert.Null(rig.Decide(DecisionKind.Policy, new PolicyDecision(0, Policy).ToString()));
        await rig.ConfirmAsync();
        Assert.Equal(isSimulated, Assert.Single(rig.State.Policy.Current.Contexts).State == ContextState.Simulated);
    }

    [Fact]
    public async Task An_attack_that_is_over_starts_no_context()
    {
        using var rig = new ScheduleRig();
        Assert.Null(rig.Deploy(Rule("failed")));
        Assert.Null(rig.Decide(DecisionKind.Policy, new PolicyDecision(0, Policy).ToString()));
        await rig.ConfirmAsync();
        rig.Send(["ann"], lateSeconds: 1_800);
        await rig.RunAfterAsync();
        Assert.Single(rig.Alarms);
        Assert.Empty(rig.State.Policy.Current.Contexts);
    }

    private string? Deploy(string who, params string[] rules) => _rig.Order(DecisionKind.Rules, who, $"rules:\n{string.Concat(rules)}");

    private string? SetList(string who, string? address)
    {
        var records = new ArrayBufferWriter<byte>();
        if (address is not null) new Indicator(IndicatorKey.Parse(address), Indicator.Never).Write(records);
        var revision = _rig.State.Intel.Table.Find("bad")?.Info.Revision ?? "";
        var edit = new IntelEdit("bad", revision, address is null ? null : records.WrittenSpan.ToArray());
        return _rig.Order(DecisionKind.Intel, who, edit.ToString());
    }
}
