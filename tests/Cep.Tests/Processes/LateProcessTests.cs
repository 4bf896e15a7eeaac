using static Massif.Cep.Tests.ProcessRig;

namespace Massif.Cep.Tests;

/// <summary>Cases whose events are late, replayed or out of order.</summary>
public sealed class LateProcessTests
{
    private const int Day = 86_400;

    private static readonly ProcessDefinition Line = Net("a:0>1 b:1>2 c:2>3", new ProcessGoal("g", ProcessGoalKind.Precedes, "b", "c"));
    private static readonly ProcessDefinition Timed = Net(
        "a:0>0 b:0>0",
        new ProcessGoal("g", ProcessGoalKind.Responds, "b", "a") { Within = TimeSpan.FromSeconds(100), Warn = TimeSpan.FromSeconds(20) });

    [Fact]
    public void A_backlog_has_as_long_for_its_response_as_a_live_log()
    {
        var rig = Start(Timed);
        Assert.Equal("", rig.SendLate("a", 10) + rig.Wait(60) + rig.SendLate("b", 60) + rig.Wait(Day));
        Assert.Equal("", rig.SendLate("a", 500) + rig.Wait(89));
        Assert.Equal("due_soon g, true due_soon g, violated g", rig.Wait(22));
        Assert.Equal((600 * Second, true), (rig.Alarms[^1].Last, rig.Alarms[^1].Timing.IsOver));
    }

    [Fact]
    public void An_import_in_the_wrong_zone_does_not_end_the_deadline_of_a_live_case()
    {
        var rig = Start(Timed);
        Assert.Equal("", rig.Send("a") + Replay(rig, "b", (rig.Engine.LatestTime / Second) + (9 * 3_600), "case") + rig.Wait(Day));
    }

    [Fact]
    public void A_shuffled_batch_raises_nothing()
    {
        var rig = Start(Line);
        Assert.Equal("", rig.SendLate("c", 30) + rig.Wait(5) + rig.SendLate("a", 10) + rig.SendLate("b", 20) + rig.Wait(60));
    }

    [Fact]
    public void A_late_response_withdraws_the_violation_also_from_rules_that_count_it()
    {
        var rig = new ProcessRig(RuleOf(Timed));
        rig.Use(RuleOf(Timed), RuleOf(Timed) with { Id = "counting", Process = null, AlarmsOf = ["process"] });
        Assert.Equal("due_soon g, true due_soon g, violated g, counting", rig.Send("a") + rig.Wait(3_600));
        Assert.Equal("withdrawn due_soon g, withdrawn violated g, counting", rig.SendLate("b", 50) + rig.Wait(60));
        Assert.All(rig.Alarms[^3..], alarm => Assert.Equal(AlarmWithdrawal.Refuted, alarm.Timing.Withdrawal));
        Assert.Equal((1, 0), (rig.Engine.Processes[0].Started, rig.Engine.Processes[0].Violated));
    }

    [Fact]
    public void A_late_event_that_is_no_response_leaves_the_violation()
    {
        var rig = new ProcessRig(RuleOf(Timed));
        Assert.Equal("due_soon g, true due_soon g, violated g", rig.Send("a") + rig.Wait(3_600));
        Assert.Equal("", rig.SendLate("a", 50) + rig.Wait(3_600));
    }

    [Fact]
    public void A_backdated_event_does_not_withdraw_an_old_alarm()
    {
        var rig = new ProcessRig(RuleOf(Line));
        Assert.Equal("deviated, violated g", rig.Send("a") + rig.Wait(10) + rig.Send("c") + rig.Wait(2 * Day));
        Assert.Equal("", rig.SendLate("b", 5) + rig.Wait(60));
    }

    [Fact]
    public void An_older_event_postpones_no_deadline()
    {
        var rig = Start(Timed);
        Assert.Equal("due_soon g, true due_soon g, violated g", rig.Send("a") + rig.SendLate("b", 5) + rig.Wait(106));
    }

    [Fact]
    public void A_late_event_continues_an_expired_case()
    {
        var rig = new ProcessRig(RuleOf(Line with { Expires = TimeSpan.FromSeconds(60) }));
        Assert.Equal("", rig.Send("a") + rig.Wait(3_600) + rig.SendLate("b", 30) + rig.SendLate("c", 80) + rig.Wait(2 * Day));
        Assert.Equal(new("process", 1, 1, 1, 0, 0, 0, 0), rig.Engine.Processes[0]);
    }

    [Fact]
    public void A_long_case_counts_late_events_as_they_arrive_and_the_next_case_is_exact_again()
    {
        var rig = new ProcessRig(RuleOf(Net("a:0>1 b:1>1 c:1>2 d:2>3")));
        Assert.Equal("", rig.Send("a") + rig.Wait(10) + rig.Send(new('b', 40)) + rig.SendLate("c", 5) + rig.Send("d"));
        Assert.Equal(1, rig.Engine.TooLateEvents);
        Assert.Equal("deviated", rig.Wait(10) + rig.Send("a") + rig.Wait(10) + rig.Send("d"));
        Assert.Equal("withdrawn deviated", rig.SendLate("c", 25));
    }

    [Fact]
    public void A_reset_of_the_time_shortens_the_wait_of_a_case_that_seemed_late()
    {
        var rig = Start(Timed);
        rig.SendLate("a", 10);
        rig.Engine.LatestTime = 20 * Second;
        rig.Engine.ForgetFuture(rig);
        Assert.Equal("due_soon g, true due_soon g, violated g", rig.Wait(110));
    }

    [Fact]
    public void Eviction_follows_arrival()
    {
        var rig = Start(Line, new() { InstanceBytes = 10_000 });
        for (var i = 0; i < 10; i++) rig.Send("a", $"idle{i}");
        rig.Wait(100);
        rig.SendLate("a", 10);
        rig.Wait(20);
        for (var i = 0; rig.Engine.ForgottenKeys == 0; i++) rig.Send("a", $"new{i}");
        Assert.InRange(rig.Engine.Processes[0].Running, 15, 20); // Histories went first.
        Assert.Equal("", rig.SendLate("b", 20) + rig.Wait(20));
    }

    [Fact]
    public void Replayed_and_live_events_form_one_case()
    {
        var rig = Start(Line);
        Assert.Equal("deviated, violated g", Replay(rig, "c", 10, "imported") + rig.Wait(20));
        Assert.Equal("deviated, violated g", Replay(rig, "a", 10, "case") + rig.Wait(20) + rig.Send("c"));
        Assert.Equal([true, true, false, false], rig.Alarms.Select(alarm => alarm.Replayed));
    }

    [Fact]
    public void An_upgrade_keeps_replayed_cases_and_their_clocks()
    {
        var rig = Start(Timed, TestBatches.Level4);
        Replay(rig, "a", 10, "case");
        rig.Upgrade();
        Assert.Equal("", rig.Wait(1) + rig.Use(RuleOf(Timed)) + rig.Wait(60));
        Assert.Equal("due_soon g, true due_soon g, violated g", rig.Wait(60));
        Assert.All(rig.Alarms, alarm => Assert.True(alarm.Replayed));
    }

    private static string Replay(ProcessRig rig, string activity, long time, string key) =>
        rig.Send(activity, key, change: one => one with { Seconds = time, ReplayedAt = one.Seconds });

    private static ProcessRig Start(ProcessDefinition process, CorrelationLimits? limits = null)
    {
        var rig = new ProcessRig(RuleOf(process), limits);
        rig.Wait(3 * Day);
        return rig;
    }
}
