using Massif.Domain;
using static Massif.Mis.Core.Tests.Schedules.ScheduleRig;

namespace Massif.Mis.Core.Tests.Schedules;

/// <summary>Late events count in their own periods.</summary>
public sealed class LatePeriodTests : IDisposable
{
    private const long Hour = 3_600;

    private static readonly string Three = Rule("failed | stats count by user.name | where count >= 3", more: "close_seconds: 600");

    private readonly ScheduleRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData(FeatureLevels.Newest, 0)]
    [InlineData(FeatureLevels.Level4, 1)]
    public async Task Events_that_are_hours_apart_do_not_add_up_because_they_arrive_together(int level, int alarms)
    {
        using var rig = new ScheduleRig(level);
        Assert.Null(rig.Deploy(Three));
        await rig.ConfirmAsync();
        for (var hours = 2; hours <= 8; hours += 2) rig.Send(["ann"], lateSeconds: hours * Hour);
        await rig.RunAfterAsync();
        Assert.Equal(alarms, rig.Alarms.Count);
    }

    [Fact]
    public async Task The_first_run_after_an_outage_does_not_widen_the_window()
    {
        await DeployAsync();
        _rig.Wait(8 * Hour);
        for (var hours = 6; hours > 0; hours -= 2) _rig.Send(["ann"], ageSeconds: hours * Hour);
        _rig.Send(["bob", "bob", "bob"], ageSeconds: 3 * Hour);
        await _rig.ConfirmAsync();
        await _rig.RunAfterAsync();
        Assert.Equal("bob", Assert.Single(_rig.Alarms).Key[0].Value);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Each_attack_of_a_backlog_has_one_alarm_in_any_order_of_delivery(bool isAtOnce)
    {
        await DeployAsync();
        var began = _rig.Now;
        foreach (var (hours, events) in new[] { (5, 2), (0, 3), (20, 40), (5, 2), (10, 2), (20, 1) })
        {
            _rig.Send(Enumerable.Repeat("ann", events), lateSeconds: (hours * Hour) + ((_rig.Now - began) / Second));
            if (!isAtOnce) await _rig.RunAfterAsync();
        }

        await _rig.RunAfterAsync();
        await _rig.RunAfterAsync();
        Assert.Equal(
            [(0, 3, false), (5, 4, true), (20, 41, true)],
            _rig.Alarms.Select(alarm => ((int)((began - alarm.Last) / Second / Hour), (int)alarm.Count, alarm.Timing.IsOver)).Order());
    }

    [Fact]
    public async Task A_late_event_completes_a_period_whose_other_events_were_on_time()
    {
        await DeployAsync();
        _rig.Send(["ann", "ann"]);
        await _rig.RunAfterAsync();
        await _rig.RunAfterAsync(6 * Hour);
        _rig.Send(["ann"], lateSeconds: 6 * Hour);
        await _rig.RunAfterAsync();
        var alarm = Assert.Single(_rig.Alarms);
        Assert.Equal((3, (6 * Hour) + 10), (alarm.Count, alarm.Timing.LateSeconds));
    }

    [Fact]
    public async Task A_run_says_how_many_events_were_too_late()
    {
        await DeployAsync();
        _rig.Send(["ann", "ann", "ann"], lateSeconds: 25 * Hour);
        await _rig.RunAfterAsync();
        Assert.Empty(_rig.Alarms);
        Assert.EndsWith("a day late were left out: 3", _rig.LastRun()!.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Too_many_late_rows_do_not_displace_a_current_one()
    {
        await DeployAsync();
        for (var hours = 3; hours <= 6; hours += 3)
            _rig.Send(Enumerable.Range(0, 180).Select(i => $"user{hours}-{i / 3}"), lateSeconds: hours * Hour);
        _rig.Send(["ann", "ann", "ann"]);
        await _rig.RunAfterAsync();
        Assert.Equal((100, "ann"), (_rig.Alarms.Count, _rig.Alarms[^1].Key[0].Value));
        Assert.EndsWith("at a limit: 21", _rig.LastRun()!.Reason, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Runs_that_keep_missing_their_time_limit_give_up_late_periods()
    {
        await DeployAsync();
        _rig.Send(["ann", "ann", "ann"], lateSeconds: 5 * Hour);
        _rig.Send(["bob", "bob", "bob"]);
        for (var seconds = 0; seconds < Hour - 300; seconds += 10) _rig.Wait(10);
        await _rig.RunAfterAsync();
        Assert.Equal("bob", Assert.Single(_rig.Alarms, alarm => alarm.RuleId == "r").Key[0].Value);
    }

    private async Task DeployAsync()
    {
        Assert.Null(_rig.Deploy(Three));
        await _rig.ConfirmAsync();
    }
}
