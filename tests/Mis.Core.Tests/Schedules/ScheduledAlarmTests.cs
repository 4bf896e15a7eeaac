using Massif.Cep;
using Massif.Cep.Schedules;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.Query.Stages;
using Massif.Replicated.Schedules;
using Massif.Replicated.Tables;
using static Massif.Mis.Core.Tests.Schedules.ScheduleRig;

namespace Massif.Mis.Core.Tests.Schedules;

/// <summary>What becomes of the rows of a confirmed run.</summary>
public sealed class ScheduledAlarmTests : IDisposable
{
    private const string Counts = "failed | stats count by user.name";

    private readonly ScheduleRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Overlapping_runs_revise_one_alarm_and_count_each_event_once()
    {
        _rig.Send(["ann", "ann", "bob"]);
        Assert.Null(_rig.Deploy(Rule($"{Counts} | where count > 1")));
        await _rig.ConfirmAsync();
        await _rig.RunAfterAsync();
        var alarm = Assert.Single(_rig.Alarms);
        Assert.Equal((new AlarmKeyField("user.name", "ann"), 1, 2L), (alarm.Key.Single(), alarm.Revision, alarm.Count));
        Assert.Equal(["edge1/7/1/0", "edge1/7/1/1"], alarm.Events.Select(id => id.ToString()));
        Assert.Equal("web-1", alarm.Target?.Value);
        Assert.NotNull(alarm.Incident);

        _rig.Send(Enumerable.Repeat("ann", 40));
        await _rig.RunAfterAsync();
        await _rig.RunAfterAsync();
        var revised = Assert.Single(_rig.Alarms);
        Assert.Equal((alarm.Id, 2, 42L), (revised.Id, revised.Revision, revised.Count));
        Assert.Equal((18, 24), (revised.Events.Length, revised.EventsOmitted));
    }

    [Fact]
    public async Task After_its_alarm_has_closed_only_a_new_event_raises_another_for_a_key()
    {
        _rig.Send(["ann"]);
        Assert.Null(_rig.Deploy(Rule($"{Counts} | eventstats sum(count) as all | where all != 2", more: "close_seconds: 0")));
        await _rig.ConfirmAsync();
        _rig.Send(["bob"]);
        await _rig.RunAfterAsync();
        Assert.Equal(0, _rig.LastRun()!.Rows);
        _rig.Send(["bob"]);
        await _rig.RunAfterAsync();
        Assert.Equal(["ann", "bob"], _rig.Alarms.Select(alarm => alarm.Key[0].Value));

        await _rig.RunAfterAsync(7_200);
        _rig.Send(["ann"]);
        await _rig.RunAfterAsync();
        Assert.Equal([("ann", 1L), ("bob", 2L), ("ann", 1L)], _rig.Alarms.Select(alarm => (alarm.Key[0].Value, alarm.Count)));
    }

    [Theory]
    [InlineData("user:ann", 3)]
    [InlineData("user:ann @timestamp > now-1m", 3)]
    [InlineData("user:ann | top user.name", 3)]
    [InlineData("user:ann | stats count by user.name, host.name | stats dc(host.name) by user.name", 3)]
    [InlineData("user:ann | transaction user.name", 3)]
    [InlineData("user:ann | head 2", 2)]
    [InlineData("host:web-2 | join max=0 user.name [search host:web-1 | stats count by user.name]", 3)]
    [InlineData("nothing | append [search user:ann] | stats count by user.name", 3)]
    [InlineData("user:ann | dedup user.name", 1)]
    [InlineData("user:ann | eventstats count as all | where host.name == \"web-2\"", 1)]
    [InlineData("user:ann | streamstats window=1 current=f last(host.name) as later | where later != host.name", 2)]
    public async Task A_row_lists_the_events_behind_it(string search, int events)
    {
        _rig.Send(["ann", "bob", "ann"]);
        _rig.Send(["ann"], host: "web-2");
        Assert.Null(_rig.Deploy(Rule(search)));
        await _rig.ConfirmAsync();
        var alarm = Assert.Single(_rig.Alarms);
        Assert.Equal(("r", events, events), (alarm.RuleId, alarm.Events.Length, (int)alarm.Count));
        Assert.Equal("edge1/7/2/0", alarm.Events[^1].ToString());
    }

    [Fact]
    public async Task An_alarm_has_the_channels_of_all_events_that_had_an_effect_on_its_row()
    {
        _rig.Send(["ann"]);
        _rig.Send(["bob"], channel: "secret");
        Assert.Null(_rig.Deploy(Rule(Counts), Rule($"{Counts} | eventstats avg(count) | where user.name == \"ann\"", id: "mixed")));
        await _rig.ConfirmAsync();
        Assert.Equal(
            ["mixed ann: (other) events", "r ann: events", "r bob: (other)"],
            _rig.Alarms.Select(alarm => $"{alarm.RuleId} {alarm.Key[0].Value}: {string.Join(' ', alarm.Channels)}").Order());
    }

    [Fact]
    public async Task A_run_covers_its_range_and_all_that_has_arrived_since_the_last_one()
    {
        _rig.Send(["old"], ageSeconds: 120);
        Assert.Null(_rig.Deploy(Rule(Counts, over: "1m")));
        await _rig.ConfirmAsync();
        Assert.Empty(_rig.Alarms);

        _rig.Send(["late"], ageSeconds: 120);
        _rig.Wait(7 * 86_400);
        Assert.Single(_rig.Schedules.ListOpen());
        await _rig.ConfirmAsync();
        Assert.Equal("late", Assert.Single(_rig.Alarms).Key[0].Value);
        Assert.InRange(_rig.Schedules.Deadline!.Value - _rig.Now, 1, 10 * Second);
    }

    [Fact]
    public async Task Other_rules_count_an_alarm_once_even_if_it_has_no_events()
    {
        const string Counting = "  - {id: c, version: 1, title: T, alarms_of: [r, quiet], key: [rule.version], threshold: 2}\n";
        _rig.Send(["ann"]);
        Assert.Null(_rig.Deploy(Rule(Counts), Rule("nothing | stats count | eval what=\"db\"", "what", id: "quiet"), Counting));
        await _rig.ConfirmAsync();
        _rig.Send(["ann"]);
        await _rig.RunAfterAsync();
        _rig.Wait(5);
        Assert.Equal([("c", 2L), ("quiet", 1L), ("r", 2L)], _rig.Alarms.Select(alarm => (alarm.RuleId, alarm.Count)).Order());
    }

    [Fact]
    public async Task Exceptions_remove_events_and_a_disabled_rule_does_not_run()
    {
        Assert.Null(_rig.Deploy(Rule(Counts)));
        await _rig.ConfirmAsync();
        Assert.Equal(1, _rig.LastRun()!.SkippedRows);
        Assert.Null(_rig.Decide(DecisionKind.Tuning, new TuningEdit(TuningEdit.Except, ["r"], "ours", 600, "host.name:lab").ToString()));
        _rig.Send(["ann", "bob"], host: "lab");
        _rig.Send(["ann"]);
        await _rig.RunAfterAsync();
        Assert.Equal(1, Assert.Single(_rig.Alarms).Count);

        Assert.Null(_rig.Decide(DecisionKind.Tuning, new TuningEdit(TuningEdit.Disable, ["r"]).ToString()));
        _rig.Wait(10);
        Assert.Empty(_rig.Schedules.ListOpen());
        Assert.Equal(RunOutcome.Skipped, _rig.LastRun()!.Outcome);
    }

    [Theory]
    [InlineData(FeatureLevels.Newest, RuleSchedule.MaxAlarmRows, "beyond the first 100 raised no alarms: 20")]
    [InlineData(FeatureLevels.Level4, 0, "(the limit is 100)")]
    public async Task Too_many_keys_raise_the_first_alarms_and_one_whose_revisions_become_rare(int level, int raised, string reason)
    {
        using var rig = new ScheduleRig(level);
        rig.Send(Enumerable.Range(0, RuleSchedule.MaxAlarmRows + 20).Select(number => $"user{number}"));
        Assert.Null(rig.Deploy(Rule(Counts)));
        for (var run = 0; run < 7; run++) await rig.RunAfterAsync(run == 0 ? 0 : 10);
        Assert.Equal(raised + 1, rig.Alarms.Count);
        Assert.EndsWith(reason, rig.LastRun()!.Reason, StringComparison.Ordinal);
        var alarm = Assert.Single(rig.Failures);
        Assert.Equal(("massif-search-failed", "r", 3, 4L), (alarm.RuleId, alarm.Key[0].Value, alarm.Revision, alarm.Count));
        Assert.EndsWith("too many rows", alarm.Title, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{id: r, version: 1, title: T, key: [host.name], all_of: [{where: a, count: 2, window_seconds: 5}, {where: b}]}")]
    [InlineData("{id: r, version: 1, title: T, key: [n], every: 1h, over: 1h, into: t, search: '| stats count by n | lookup t k as n'}")]
    public void Newer_forms_need_level_5(string rule)
    {
        using var old = new ScheduleRig(FeatureLevels.Level4);
        Assert.Contains("requires feature level 5", old.Deploy($"  - {rule}\n")?.Message, StringComparison.Ordinal);
        Assert.Null(_rig.Deploy($"  - {rule}\n"));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_large_table_arrives_in_parts_and_its_reader_waits_for_it()
    {
        _rig.Send(Enumerable.Range(0, 3_000).Select(number => $"{number}{new string('x', 60)}").Append("ann").Append("ann"));
        var reader = Rule("failed | lookup known user.name | where seen > 1", id: "reader");
        Assert.Contains("no table or indicator list 'known'", _rig.Deploy(reader)?.Message, StringComparison.Ordinal);
        Assert.Null(_rig.Deploy(reader, Rule("failed | stats count as seen by user.name", more: "into: known")));
        Assert.Equal(RunOutcome.Skipped, _rig.LastRun("reader")!.Outcome);
        await _rig.ConfirmAsync();
        Assert.Equal(3_001, _rig.State.Get<AgreedTables>().Current.Find("known")!.Table.Count);
        Assert.Equal(("reader", "ann"), _rig.Alarms.Select(alarm => (alarm.RuleId, alarm.Key[0].Value)).Single());

        _rig.Wait(10);
        Assert.InRange((await _rig.SearchAsync(_rig.Schedules.ListPending("core1")[1])).ToString().Length, 1, 100);
    }

    [Theory]
    [InlineData("version: 2")]
    [InlineData("version: 1, severity: critical")]
    public async Task A_new_version_or_severity_starts_new_alarms(string edit)
    {
        _rig.Send(["ann"]);
        Assert.Null(_rig.Deploy(Rule(Counts)));
        await _rig.ConfirmAsync();
        Assert.Null(_rig.Deploy(Rule(Counts).Replace("version: 1", edit, StringComparison.Ordinal)));
        _rig.Send(["ann"]);
        await _rig.RunAfterAsync();
        Assert.Equal(2, _rig.Alarms.Count);
    }

    [Theory]
    [InlineData("known user.name")]
    [InlineData("assets host.name")]
    public async Task An_alarm_has_all_channels_if_its_search_has_a_lookup(string lookup)
    {
        _rig.Send(["ann"], channel: "secret");
        Assert.Null(_rig.Deploy(Rule($"failed | lookup {lookup}"), Rule(Counts, id: "filler", more: "into: known")));
        await _rig.ConfirmAsync();
        Assert.Equal("(other) events", string.Join(' ', Assert.Single(_rig.Alarms).Channels));
    }

    [Fact]
    public void A_run_says_that_its_events_could_not_be_traced()
    {
        Assert.Null(_rig.Deploy(Rule("nothing | stats count | eval what=\"db\"", "what")));
        var run = _rig.Schedules.ListPending("core1").Single();
        var scans = 0;
        var vote = ScheduleVote.For(run, run.Search.Run(run.Inputs!, Scan, _ => { }).ToBytes());
        _rig.Post("core1", vote);
        _rig.Post("core2", vote);
        Assert.Equal("r", Assert.Single(_rig.Alarms).RuleId);
        Assert.Contains("alarms list no events", _rig.LastRun()!.Describe(), StringComparison.Ordinal);

        void Scan(EventFilter? condition, StagePlan plan, StageRun stages, RunRange range)
        {
            if (!range.IsOnlyNew && ++scans > 1) throw new StageException("too many groups");
        }
    }

    [Fact]
    public async Task Rows_with_one_key_leave_the_last_table()
    {
        _rig.Send(["ann"]);
        Assert.Null(_rig.Deploy(Rule("failed | table user.name host.name", more: "into: known")));
        await _rig.ConfirmAsync();
        _rig.Send(["ann"], host: "web-2");
        await _rig.RunAfterAsync();
        Assert.Equal(["ann", "web-1"], _rig.State.Get<AgreedTables>().Current.Find("known")!.Table.Find("ann")!);
        Assert.Single(_rig.Failures);
        Assert.Contains("two rows have the key 'ann'", _rig.LastRun()!.Reason, StringComparison.Ordinal);
    }
}
