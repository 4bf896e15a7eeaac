using Massif.Cep.Schedules;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Schedules;
using Massif.Replicated.Tables;
using static Massif.Mis.Core.Tests.Schedules.ScheduleRig;

namespace Massif.Mis.Core.Tests.Schedules;

/// <summary>A rule searches each event, or an alarm says that it has not.</summary>
public sealed class ScheduleRangeTests : IDisposable
{
    private const long Day = 86_400;

    private static readonly string Reader = Rule("failed | lookup known user.name");
    private static readonly string Filler = Rule("failed | stats count as seen by user.name", id: "filler", more: "into: known")
        .Replace("every: 10s", "every: 1d", StringComparison.Ordinal);

    private readonly ScheduleRig _rig = new();

    private PendingRun Run => Assert.Single(_rig.Schedules.ListPending("nobody"));

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData(SearchFailure.Unconfirmed, 1)]
    [InlineData(SearchFailure.Busy, 1)]
    [InlineData(SearchFailure.Timeout, 1)] // Late periods can have taken the time.
    [InlineData(SearchFailure.MissingEvents, 0)]
    public async Task The_next_run_makes_up_for_a_failure_that_the_search_has_not_caused(SearchFailure cause, int rows)
    {
        Assert.Null(_rig.Deploy(Rule("failed")));
        await _rig.ConfirmAsync();
        _rig.Send(["ann"], ageSeconds: 7_200);
        FailNextRun(cause);
        await _rig.RunAfterAsync();
        Assert.Equal(rows, _rig.LastRun()!.Rows);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task The_range_of_failed_runs_does_not_grow_without_limit()
    {
        Assert.Null(_rig.Deploy(Rule("failed")));
        await _rig.ConfirmAsync();
        _rig.Send(["ann"], ageSeconds: 7_200);
        for (var run = 0; run < 65; run++) FailNextRun(SearchFailure.Unconfirmed);
        await _rig.RunAfterAsync();
        Assert.Equal((RunOutcome.Confirmed, 0), (_rig.LastRun()!.Outcome, _rig.LastRun()!.Rows));
    }

    [Fact]
    public void Without_archives_the_title_names_the_remedy()
    {
        Assert.Null(_rig.Deploy(Rule("failed")));
        FailNextRun(SearchFailure.NoArchive);
        Assert.EndsWith("disable the rule", Assert.Single(_rig.Failures).Title, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_core_has_no_result_if_its_archive_begins_after_the_previous_run()
    {
        Assert.Null(_rig.Deploy(Rule("failed")));
        await _rig.ConfirmAsync();
        _rig.Lose();
        _rig.Send(["ann"]);
        _rig.Wait(10);
        Assert.Null(await _rig.Searcher.SearchAsync(Run, default));
    }

    [Fact]
    public async Task A_run_ignores_the_events_that_another_core_may_have_deleted()
    {
        _rig.Send(["ann"]);
        _rig.Send(["bob"], channel: "brief");
        Assert.Null(_rig.Deploy(Rule("failed", over: "60d")));
        await _rig.ConfirmAsync();
        Assert.Equal(2, _rig.LastRun()!.Rows);
        await _rig.RunAfterAsync(Day - 600);
        Assert.Equal(1, _rig.LastRun()!.Rows);
        await _rig.RunAfterAsync(29 * Day);
        Assert.Equal(0, _rig.LastRun()!.Rows);
    }

    [Fact]
    public async Task A_removed_table_is_filled_at_once_and_its_reader_misses_nothing()
    {
        Assert.Null(_rig.Deploy(Reader, Filler));
        await _rig.ConfirmAsync();
        var revision = _rig.State.Get<AgreedTables>().Current.Find("known")!.Info.Revision;
        Assert.Null(_rig.Decide(DecisionKind.Tables, new TableEdit("known", revision).ToText()));
        _rig.Send(["ann"], ageSeconds: 7_200);
        await _rig.RunAfterAsync();
        Assert.Equal(["r ann"], _rig.Alarms.Select(alarm => $"{alarm.RuleId} {alarm.Key[0].Value}"));
    }

    [Fact]
    public async Task A_run_fails_if_the_rule_that_must_fill_its_table_is_disabled()
    {
        Assert.Null(_rig.Deploy(Reader, Filler));
        await _rig.ConfirmAsync();
        var revision = _rig.State.Get<AgreedTables>().Current.Find("known")!.Info.Revision;
        Assert.Null(_rig.Decide(DecisionKind.Tuning, new TuningEdit(TuningEdit.Disable, ["filler"]).ToString()));
        Assert.Null(_rig.Decide(DecisionKind.Tables, new TableEdit("known", revision).ToText()));
        _rig.Wait(10);
        Assert.Equal("r", Assert.Single(_rig.Failures).Key[0].Value);
        Assert.Contains("filler is disabled", _rig.LastRun()!.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("failed", 0)]
    [InlineData("failed | lookup one user.name", 3)]
    public async Task Rules_may_wait_in_a_chain_but_not_for_each_other(string filter, int failures)
    {
        Assert.Null(_rig.Deploy(
            Rule("failed | lookup one user.name"),
            Rule("failed | lookup two user.name | stats count by user.name", id: "first", more: "into: one"),
            Rule($"{filter} | stats count by user.name", id: "second", more: "into: two")));
        await _rig.ConfirmAsync();
        Assert.Equal(failures, _rig.Failures.Count);
    }

    private void FailNextRun(SearchFailure cause)
    {
        _rig.Wait(10);
        var vote = ScheduleVote.Abstain(Run.Number, cause);
        foreach (var core in new[] { "core1", "core2", "core3" }) _rig.Post(core, vote);
    }
}
