using Massif.Events;

namespace Massif.Cep.Tests;

/// <summary>The effects of late events on single alarms, and the limits that keep timestamps from hiding attacks.</summary>
public sealed class LateEventTests
{
    private const long Second = 1_000_000_000, Hour = 3_600, Day = 24 * Hour, Now = 100 * Day;
    private static readonly RuleStep Success = new() { Where = "event.outcome == success" };

    private static readonly RuleDefinition InARow = TestBatches.Rule(threshold: 1) with
    {
        Where = "event.action == login",
        Steps = [new() { Where = "event.outcome == failure", Count = 2 }, Success],
        InOrder = true,
        Unless = Success,
    };

    [Fact]
    public void Mistakes_on_twelve_days_that_arrive_together_raise_nothing()
    {
        var test = Start(TestBatches.Rule());
        test.TakeBatch([.. Enumerable.Range(1, 12).Select(day => Late(Now - (20 * Day) + (day * Day)))]);
        Assert.Empty(test.Alarms);
    }

    [Fact]
    public void An_alarm_says_how_late_it_is_until_the_attack_goes_on()
    {
        var test = Start(TestBatches.Rule(threshold: 2, close: 4 * (int)Hour)).Take(Late(Now - Hour - 1), Late(Now - Hour));
        Assert.Equal((new AlarmTiming(Hour), true, false), (test.Alarms[0].Timing, test.Alarms[0].Timing.IsOver, test.Alarms[0].Replayed));
        test.Take(Late(Now)).Engine.Finish(test);
        Assert.Equal((default, 3), (test.Changes[^1].Timing, test.Changes[^1].Count));
    }

    [Fact]
    public void A_late_event_inside_an_attack_that_is_over_makes_a_late_revision()
    {
        var test = Start(TestBatches.Rule(threshold: 2)).Take(Late(Now - 9), Late(Now - 5), Late(Now));
        test.Engine.LatestTime += Hour * Second;
        test.Take(Late(Now - 2)).Engine.Finish(test);
        Assert.Equal((Hour, 4), (test.Changes[^1].Timing.LateSeconds, test.Changes[^1].Count));
    }

    [Fact]
    public void An_event_between_two_attacks_merges_them()
    {
        var test = Start(TestBatches.Rule(threshold: 1, window: 10, close: 60)).Take(Late(Now - 100), Late(Now), Late(Now - 50));
        test.Engine.Finish(test);
        Assert.Equal(
            [(test.Alarms[1].Id, AlarmWithdrawal.Merged, 1), (test.Alarms[0].Id, AlarmWithdrawal.None, 3)],
            test.Changes.Select(alarm => (alarm.Id, alarm.Timing.Withdrawal, alarm.Count)));
        Assert.Equal(test.Changes[0].Timing, Alarm.Read(test.Changes[0].ToBytes()).Timing);
    }

    [Fact]
    public void An_event_between_two_attacks_merges_them_after_their_events_were_evicted()
    {
        var test = Start(TestBatches.Rule(threshold: 3, window: 10, close: 60), new() { Keys = 8 });
        test.Take([.. Enumerable.Repeat(Late(Now - 100), 3), .. Enumerable.Repeat(Late(Now), 3)]);
        test.Engine.LatestTime += Hour * Second;
        for (var i = 0; i < 64; i++) test.Take(new TestEvent(Now + Hour, $"198.51.100.{i / 2}"));
        test.Take(Late(Now - 50)).Engine.Finish(test);
        Assert.Equal(
            [(test.Alarms[1].Id, AlarmWithdrawal.Merged, 3), (test.Alarms[0].Id, AlarmWithdrawal.None, 7)],
            test.Changes.Select(alarm => (alarm.Id, alarm.Timing.Withdrawal, alarm.Count)));
    }

    [Fact]
    public void A_late_event_that_breaks_a_sequence_withdraws_its_alarm()
    {
        var test = Start(InARow).Take(Succeeded(Now), Late(Now - 9), Late(Now - 5));
        Assert.Single(test.Alarms);
        test.Take(Succeeded(Now - 7));
        Assert.Equal(AlarmWithdrawal.Refuted, Assert.Single(test.Changes).Timing.Withdrawal);
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(3, 1)]
    public void Events_of_one_second_count_in_the_order_in_which_they_reached_their_edges(int successDelay, int alarms)
    {
        var test = Start(InARow).Take(Late(Now - 9));
        test.TakeBatchOf(new("edge-2", 0, 1), Succeeded(Now - 5) with { ArrivedAt = Now - 5 + successDelay });
        test.Take(Late(Now - 5) with { ArrivedAt = Now - 3 });
        Assert.Equal(alarms, test.Alarms.Count);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(3, 0)]
    public void An_answer_of_the_same_second_counts_if_it_reached_its_edge_later(int answerDelay, int alarms)
    {
        var test = Start(TestBatches.Rule(threshold: 1) with { Where = "event.outcome == failure", Unless = Success });
        test.TakeBatchOf(new("edge-2", 0, 1), Succeeded(Now - 5) with { ArrivedAt = Now - 5 + answerDelay });
        test.Take(Late(Now - 5) with { ArrivedAt = Now - 3 });
        test.Engine.LatestTime = (Now + Hour) * Second;
        test.Engine.OnTime(test);
        Assert.Equal(alarms, test.Alarms.Count);
    }

    [Fact]
    public void An_event_that_is_too_late_is_counted_and_withdraws_nothing()
    {
        var then = Now - Day - 60;
        var test = Start(InARow).Take(Late(then - 9), Late(then - 5), Succeeded(then), Late(Now), Succeeded(then - 7));
        test.Engine.Finish(test);
        Assert.DoesNotContain(test.Changes, alarm => alarm.Timing.IsWithdrawn);
        Assert.Equal((1, 1), (test.Alarms.Count, test.Engine.TooLateEvents));
    }

    [Fact]
    public void An_alarm_whose_events_were_evicted_is_not_withdrawn()
    {
        var test = Start(InARow, new() { Keys = 8 }).Take(Late(Now - 9), Late(Now - 5), Succeeded(Now - 1));
        for (var i = 0; i < 64; i++) test.Take(Late(Now, $"198.51.100.{i / 2}") with { ArrivedAt = Now + 1 + i });
        test.Take(Succeeded(Now - 7)).Engine.Finish(test);
        Assert.True(test.Engine.ForgottenKeys > 0);
        Assert.DoesNotContain(test.Changes, alarm => alarm.Timing.IsWithdrawn);
    }

    [Fact]
    public void Current_timestamps_do_not_evict_an_attack_that_arrived_after_them()
    {
        var test = Start(TestBatches.Rule(threshold: 3), new() { Keys = 16 });
        for (var i = 0; i < 30; i++) test.Take(Late(Now - 100 + i, $"198.51.100.{i / 2}") with { ArrivedAt = Now - 100 + i });
        test.Take(Late(Now - Hour), Late(Now - Hour + 1), Late(Now, "198.51.100.200"), Late(Now - Hour + 2));
        Assert.True(test.Engine.ForgottenKeys > 0);
        Assert.Equal("192.0.2.1", Assert.Single(test.Alarms).Key[0].Value);
    }

    [Fact]
    public void A_full_key_keeps_the_window_of_a_backlog()
    {
        var test = Start(TestBatches.Rule(threshold: 5), new() { OccurrencesPerKey = 16 });
        for (var i = 14; i > 0; i--) test.Take(Late(Now - (100 * i)));
        test.Take([.. Enumerable.Range(0, 5).Select(i => Late(Now - Hour + i))]);
        Assert.Equal((Now - Hour) * Second, Assert.Single(test.Alarms).First);
    }

    [Fact]
    public void A_late_event_gives_its_answer_time_to_arrive()
    {
        var test = Start(TestBatches.Rule(threshold: 1) with { Unless = Success }).Take(Late(Now - Hour), Late(Now - Hour, "192.0.2.2"));
        test.Engine.LatestTime += 50 * Second;
        test.Engine.OnTime(test);
        test.Take(Succeeded(Now - Hour + 50)).Engine.LatestTime += 12 * Second;
        test.Engine.OnTime(test);
        Assert.Equal("192.0.2.2", Assert.Single(test.Alarms).Key[0].Value);
    }

    [Fact]
    public void The_answers_of_a_backlog_do_not_displace_an_event_that_waits()
    {
        var test = Start(TestBatches.Rule(threshold: 1) with { Unless = Success }, new() { OccurrencesPerKey = 16 }).Take(Late(Now - Day));
        for (var i = 1; i <= 40; i++) test.Take(Late(Now - Day + (200 * i)), Succeeded(Now - Day + (200 * i) + 1));
        test.Engine.LatestTime += Hour * Second;
        test.Engine.OnTime(test);
        Assert.Equal((Now - Day) * Second, Assert.Single(test.Alarms).First);
    }

    [Theory]
    [InlineData(2 * Hour, 1)]
    [InlineData(3 * Hour, 0)]
    public void The_correction_of_a_clock_does_not_split_an_attack(long corrected, int alarms)
    {
        var test = Start(TestBatches.Rule(threshold: 5));
        for (var i = 5; i > 2; i--) test.Take(Late(Now - i - (2 * Hour)) with { ArrivedAt = Now - i });
        for (var i = 2; i > 0; i--) test.Take(Late(Now - i) with { Corrected = corrected });
        Assert.Equal(alarms, test.Alarms.Count(alarm => (alarm.First, alarm.Count, alarm.Timing) == ((Now - 5) * Second, 5, default)));
        Assert.Equal(alarms, test.Alarms.Count);
    }

    [Fact]
    public void A_closed_alarm_does_not_absorb_an_open_one()
    {
        var test = Start(TestBatches.Rule(threshold: 1, window: 10, close: 60)).Take(Late(Now - 100), Late(Now));
        test.Closed = test.Alarms[0].Id;
        test.Take(Late(Now - 50)).Engine.Finish(test);
        Assert.Equal(
            [(test.Alarms[0].Id, AlarmWithdrawal.Merged, 1), (test.Alarms[1].Id, AlarmWithdrawal.None, 3)],
            test.Changes.Select(alarm => (alarm.Id, alarm.Timing.Withdrawal, alarm.Count)));
    }

    [Fact]
    public void An_import_counts_with_live_events_and_is_silent_only_alone()
    {
        var test = Start(TestBatches.Rule(threshold: 2));
        test.Take(new TestEvent(Now - 9) { ReplayedAt = Now }, new TestEvent(Now - 8) { ReplayedAt = Now }, Late(Now - 7));
        test.Engine.Finish(test);
        Assert.Equal((true, false, 3), (test.Alarms[0].Replayed, test.Changes[0].Replayed, test.Changes[0].Count));
    }

    [Fact]
    public void The_windows_and_alarms_of_feature_level_4_carry_over()
    {
        var rule = TestBatches.Rule(threshold: 2);
        var before = Start(rule, TestBatches.Level4);
        before.Take(Late(Now), Late(Now), new TestEvent(Now - Hour, "192.0.2.2") { ReplayedAt = Now });
        var after = Start(rule);
        after.Engine.Restore(TestBatches.SnapshotOf(before.Engine));
        after.TakeBatchOf(new("edge-2", 0, 1), Late(Now), new TestEvent(Now - Hour + 1, "192.0.2.2") { ReplayedAt = Now });
        after.Engine.Finish(after);
        Assert.Equal((before.Alarms[0].Id, 3), (Assert.Single(after.Changes).Id, after.Changes[0].Count));
        Assert.True(Assert.Single(after.Alarms).Replayed);
    }

    [Fact]
    public void Feature_level_4_counts_at_arrival()
    {
        var test = Start(TestBatches.Rule(threshold: 2), TestBatches.Level4).Take(Late(Now - Day), Late(Now - Hour));
        Assert.Equal((Now * Second, default), (Assert.Single(test.Alarms).First, test.Alarms[0].Timing));
    }

    private static TestEvent Late(long seconds, string address = "192.0.2.1") => new(seconds, address) { ArrivedAt = Now };

    private static TestEvent Succeeded(long seconds) => Late(seconds) with { Outcome = EventOutcome.Success };

    private static TestEngine Start(RuleDefinition rule, CorrelationLimits? limits = null)
    {
        var test = new TestEngine(rule, limits);
        test.Engine.LatestTime = Now * Second;
        return test;
    }
}
