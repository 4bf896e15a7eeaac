using Akka.Actor;
using Akka.TestKit.Xunit2;

namespace Massif.Hosting.Tests;

public sealed class TimerSchedulerTests() : TestKit(ActorSettings.Config)
{
    [Fact]
    public void The_actor_system_uses_it() => Assert.IsType<TimerScheduler>(Sys.Scheduler);

    [Fact]
    public async Task A_message_comes_once_after_its_delay()
    {
        var delay = TimeSpan.FromMilliseconds(30);
        var (before, ticks) = (Sys.Scheduler.MonotonicClock, Environment.TickCount64);
        Sys.Scheduler.ScheduleTellOnce(delay, TestActor, "now", ActorRefs.NoSender);
        await ExpectMsgAsync("now", Wait.Hang);
        // The runtime's timers use this clock, which has steps of up to 10 ms. By a finer one they may be early.
        Assert.True(Environment.TickCount64 - ticks >= delay.TotalMilliseconds);
        Assert.True(Sys.Scheduler.MonotonicClock > before);
    }

    [Fact]
    public async Task A_repeated_message_comes_until_it_is_cancelled()
    {
        var cancel = new Cancelable(Sys.Scheduler);
        Sys.Scheduler.ScheduleTellRepeatedly(
            TimeSpan.Zero, TimeSpan.FromMilliseconds(1), TestActor, "again", ActorRefs.NoSender, cancel);
        for (var i = 0; i < 5; i++) await ExpectMsgAsync("again", Wait.Hang);
        cancel.Cancel();
        Sys.Scheduler.ScheduleTellOnce(TimeSpan.FromMilliseconds(1), TestActor, "last", ActorRefs.NoSender, cancel);
        await ReceiveUntilEndAsync(); // On a busy machine several messages may still arrive.
        Assert.Empty(await ReceiveUntilEndAsync());
    }

    /// <summary>Returns the messages of the next 50 ms.</summary>
    private async Task<List<object>> ReceiveUntilEndAsync()
    {
        Sys.Scheduler.ScheduleTellOnce(TimeSpan.FromMilliseconds(50), TestActor, "end", ActorRefs.NoSender);
        var received = new List<object>();
        while (await ReceiveOneAsync(Wait.Hang) is var message && !Equals(message, "end")) received.Add(message);
        return received;
    }

    [Fact]
    public async Task An_action_that_fails_ends_nothing()
    {
        Sys.Scheduler.Advanced.ScheduleOnce(TimeSpan.Zero, () => throw new InvalidOperationException("broken"));
        Sys.Scheduler.ScheduleTellOnce(TimeSpan.FromMilliseconds(5), TestActor, "after", ActorRefs.NoSender);
        await ExpectMsgAsync("after", Wait.Hang);
    }
}
