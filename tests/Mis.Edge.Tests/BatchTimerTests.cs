using Massif.Events;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Tests;

public sealed class BatchTimerTests
{
    [Theory]
    [InlineData(BatchTimer.BusyEvents - 1, 1, false, 6)]
    [InlineData(BatchTimer.BusyEvents, 1, false, 25)]
    [InlineData(BatchTimer.BusyEvents, 1, true, 6)]
    [InlineData(BatchTimer.BusyEvents, 100, false, 105)]
    public void Only_a_busy_stream_that_no_sender_waits_for_collects_longer(int previous, int firstEventAt, bool isAwaited, int dueAt)
    {
        var timer = new BatchTimer(delayMilliseconds: 5, busyDelayMilliseconds: 25);
        timer.OnClosed(previous, At(0));
        Assert.Null(timer.Due);
        timer.OnEvent(At(firstEventAt));
        timer.OnEvent(At(firstEventAt + 2));
        if (isAwaited) timer.OnAwaited();
        Assert.Equal(At(dueAt), timer.Due);
    }

    [Theory]
    [InlineData(4, 40, 40 + BatchTimer.BurstBatches + 1)]
    [InlineData(1, 78, 78 + BatchTimer.BurstBatches + 1)] // Batches of 128 events do not wait for the period.
    [InlineData(500, 20, 20)]
    public void A_trickle_makes_one_batch_per_period_after_a_burst(int everyMilliseconds, int least, int most) =>
        Assert.InRange(Trickle(Quiet(), everyMilliseconds, 10_000), least, most);

    [Theory]
    [InlineData("routine", 10_050, 10_255)]
    [InlineData("notable", 10_005, 10_005)]
    [InlineData("awaited", 10_005, 10_005)]
    public void Only_routine_events_that_no_sender_waits_for_are_held(string second, int from, int to)
    {
        var timer = Quiet();
        Trickle(timer, 4, 10_000);
        timer.OnClosed(1, At(10_000));
        timer.OnEvent(At(10_000));
        timer.OnEvent(At(10_001), isRoutine: second != "notable");
        if (second == "awaited") timer.OnAwaited();
        Assert.InRange(timer.Due!.Value.Nanoseconds, At(from).Nanoseconds, At(to).Nanoseconds);
    }

    [Fact]
    public void After_a_pause_routine_events_do_not_wait()
    {
        var timer = Quiet();
        Trickle(timer, 4, 10_000);
        timer.OnClosed(1, At(10_000));
        for (var now = 20_000; now < 20_000 + (BatchTimer.BurstBatches * 10); now += 10)
        {
            timer.OnEvent(At(now));
            Assert.Equal(At(now + 5), timer.Due);
            timer.OnClosed(1, At(now + 5));
        }
    }

    [Theory]
    [InlineData(EventCategory.None, EventOutcome.None, 6, EventParser.Rfc5424, true)]
    [InlineData(EventCategory.Web, EventOutcome.Success, 5, EventParser.Raw, true)]
    [InlineData(EventCategory.Web, EventOutcome.Failure, 6, EventParser.Raw, false)]
    [InlineData(EventCategory.Authentication, EventOutcome.Success, 6, EventParser.Rfc5424, false)]
    [InlineData(EventCategory.None, EventOutcome.None, 4, EventParser.Rfc5424, false)]
    [InlineData(EventCategory.None, EventOutcome.None, 6, EventParser.Internal, false)]
    public void Routine_events(EventCategory category, EventOutcome outcome, int severity, EventParser parser, bool isRoutine) =>
        Assert.Equal(isRoutine, RoutineEvents.Contains(category, outcome, severity, parser));

    private static BatchTimer Quiet() => new(delayMilliseconds: 5, busyDelayMilliseconds: 25, quietDelayMilliseconds: 250);

    /// <summary>Adds routine events at an even rate, and returns the number of batches.</summary>
    private static int Trickle(BatchTimer timer, int everyMilliseconds, int until)
    {
        var (batches, events) = (0, 0);
        for (var now = 0; now < until; now++)
        {
            if (now % everyMilliseconds == 0) timer.OnEvent(At(now));
            if (now % everyMilliseconds == 0) events++;
            if (timer.Due is not { } due || due > At(now)) continue;
            timer.OnClosed(events, At(now));
            (batches, events) = (batches + 1, 0);
        }

        return batches;
    }

    private static Instant At(int milliseconds) => new(milliseconds * 1_000_000L);
}
