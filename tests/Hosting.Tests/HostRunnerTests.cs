using System.Diagnostics;
using Akka.Actor;
using Akka.TestKit.Xunit2;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Hosting.Tests;

public sealed class HostActorTests() : HostRunnerTests(system => new NodeSupervisor(system, "node", NullLogger.Instance));

public sealed class HostThreadTests() : HostRunnerTests(_ => new TaskSupervisor(NullLogger.Instance, TimeProvider.System));

/// <summary>A host in its actor or thread: senders served in turn, turns of limited length, the deadline, and the end.</summary>
public abstract class HostRunnerTests : TestKit
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(1);

    private readonly RecordingHost _host = new();
    private readonly HostHandle<int> _handle = new();
    private readonly INodeSupervisor _node;
    private long _now;

    protected HostRunnerTests(Func<ActorSystem, INodeSupervisor> create)
        : base(ActorSettings.Config) => _node = create(Sys);

    [Fact]
    public async Task A_sender_that_floods_delays_another_by_one_input_only()
    {
        var flood = _handle.AddInbox("flood", 1000);
        var calm = _handle.AddInbox("calm", 10);
        for (var i = 0; i < 1000; i++) Assert.True(flood.TryPost(1));
        Assert.True(calm.TryPost(2));

        await RunToEndAsync();

        Assert.Equal(1, _host.Log.IndexOf("2"));
    }

    [Fact]
    public async Task A_turn_ends_after_64_inputs_and_when_nothing_waits()
    {
        var first = _handle.AddInbox("first", 100);
        var second = _handle.AddInbox("second", 100);
        for (var i = 0; i < 50; i++) Assert.True(first.TryPost(i) && second.TryPost(100 + i));

        await RunToEndAsync();

        Assert.Equal(64, _host.Log.IndexOf(RecordingHost.TurnEnd));
        Assert.Equal(100, _host.Inputs.Count());
        Assert.Equal(64 + 1 + 36, _host.Log.IndexOf(RecordingHost.TurnEnd, 65));
    }

    [Theory]
    [InlineData(true, "0 1 end 2 3 end 4 end")]
    [InlineData(false, "0 1 2 3 4 end")]
    public async Task A_host_with_urgent_work_ends_a_turn_after_2_ms(bool isUrgent, string expected)
    {
        (_host.KeepsTurnsShort, _host.OnStep) = (isUrgent, _ => _now += 1_000_000);
        var inbox = _handle.AddInbox("bulk", 5);
        for (var i = 0; i < 5; i++) Assert.True(inbox.TryPost(i));

        await RunToEndAsync();

        Assert.StartsWith(expected, string.Join(' ', _host.Log), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(12, "0 10 11 12 1 13 2")]
    [InlineData(99, "0 10 11 12 13 1 2")]
    public async Task A_bulk_sender_waits_until_the_pause_ends_or_the_host_stops(int endsAt, string expected)
    {
        _host.OnStep = input => (_host.WasBulk, _host.PausesBulk) = (input < 10, input < 10 ? _host.PausesBulk : input < endsAt);
        var (bulk, urgent) = (_handle.AddInbox("bulk", 3), _handle.AddInbox("urgent", 4));
        for (var i = 0; i < 3; i++) Assert.True(bulk.TryPost(i));
        for (var i = 10; i < 14; i++) Assert.True(urgent.TryPost(i));

        Start();
        await AwaitConditionAsync(() => Task.FromResult(urgent.Depth == 0), Wait.Hang, Tick);
        await StopAsync();

        Assert.Equal(expected, string.Join(' ', _host.Inputs));
    }

    [Fact]
    public async Task A_sender_that_also_has_urgent_work_is_not_paused()
    {
        _host.OnStep = input => (_host.WasUrgent, _host.WasBulk, _host.PausesBulk) = (input == 0, input < 10, input < 12);
        var (mixed, other) = (_handle.AddInbox("mixed", 3), _handle.AddInbox("other", 3));
        for (var i = 0; i < 3; i++) Assert.True(mixed.TryPost(i) && other.TryPost(10 + i));

        await RunToEndAsync();

        Assert.Equal("0 10 1 11 2 12", string.Join(' ', _host.Inputs));
    }

    [Fact]
    public async Task The_next_turn_goes_on_with_the_sender_that_is_next()
    {
        var inboxes = Enumerable.Range(0, 3).Select(i => _handle.AddInbox("sender", 100)).ToArray();
        for (var i = 0; i < 30; i++)
        {
            for (var sender = 0; sender < 3; sender++) Assert.True(inboxes[sender].TryPost(sender));
        }

        await RunToEndAsync();

        Assert.Equal(Enumerable.Range(0, 90).Select(i => $"{i % 3}"), _host.Inputs);
    }

    [Fact]
    public async Task A_full_inbox_refuses_and_counts()
    {
        var inbox = _handle.AddInbox("sender", 2);
        Assert.True(inbox.TryPost(1));
        Assert.True(inbox.TryPost(2));
        Assert.False(inbox.TryPost(3));
        Assert.Equal(new InboxCounters("sender", 2, Depth: 2, Refused: 1, Waited: 0), inbox.Counters);

        await RunToEndAsync();

        Assert.Equal(["1", "2"], _host.Inputs);
        Assert.Equal(0, inbox.Depth);
    }

    [Fact]
    public async Task A_sender_waits_while_its_inbox_is_full()
    {
        var inbox = _handle.AddInbox("sender", 1);
        Assert.True(await inbox.PostAsync(1));
        var waiting = inbox.PostAsync(2).AsTask();
        Assert.False(waiting.IsCompleted);
        Assert.Equal(1, inbox.Counters.Waited);

        Start();
        Assert.True(await waiting.WaitAsync(Wait.Hang));
        await StopAsync();

        Assert.Equal(["1", "2"], _host.Inputs);
    }

    [Fact]
    public async Task A_waiting_sender_can_be_cancelled_and_then_has_not_posted()
    {
        var inbox = _handle.AddInbox("sender", 1);
        Assert.True(inbox.TryPost(1));
        using var cancel = new CancellationTokenSource();
        var waiting = inbox.PostAsync(2, cancel.Token).AsTask();
        await cancel.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);

        await RunToEndAsync();

        Assert.Equal(["1"], _host.Inputs);
    }

    [Fact]
    public async Task Many_senders_lose_nothing_and_each_keeps_its_order()
    {
        const int Senders = 4;
        const int Each = 20_000;
        var last = Enumerable.Repeat(-1, Senders).ToArray();
        _host.OnStep = input =>
        {
            Assert.Equal(last[input % Senders] + 1, input / Senders);
            last[input % Senders]++;
        };
        var shared = _handle.AddInbox("shared", 64);
        Start();

        await Task.WhenAll(Enumerable.Range(0, Senders).Select(sender => Task.Run(async () =>
        {
            for (var i = 0; i < Each; i++) Assert.True(await shared.PostAsync((i * Senders) + sender));
        }))).WaitAsync(Wait.Hang);
        await StopAsync();

        Assert.All(last, value => Assert.Equal(Each - 1, value));
    }

    [Fact]
    public async Task Many_senders_wake_a_host_that_sleeps_each_time()
    {
        var inbox = _handle.AddInbox("sender", 1);
        using var stepped = new SemaphoreSlim(0);
        _host.OnStep = _ => stepped.Release();
        Start();
        for (var i = 0; i < 2_000; i++)
        {
            Thread.SpinWait(i * 10); // Arrives at a different moment before the sleep each time.
            Assert.True(await inbox.PostAsync(i));
            Assert.True(await stepped.WaitAsync(Wait.Hang));
        }

        await StopAsync();
    }

    [Fact]
    public async Task A_deadline_is_kept_at_its_time_and_not_before()
    {
        var reached = new TaskCompletionSource();
        _host.OnDeadlineCalled = reached.SetResult;
        using var stepped = new SemaphoreSlim(0);
        _host.OnStep = _ => stepped.Release();
        _host.NextDeadlineNanoseconds = long.MaxValue / 2;
        var inbox = _handle.AddInbox("sender", 10);
        Start();
        Assert.True(inbox.TryPost(1));
        Assert.True(await stepped.WaitAsync(Wait.Hang));
        Assert.False(reached.Task.IsCompleted);

        Volatile.Write(ref _now, long.MaxValue / 2);
        Assert.True(inbox.TryPost(2));
        await reached.Task.WaitAsync(Wait.Hang);
        await StopAsync();

        var at = _host.Log.IndexOf(RecordingHost.Deadline);
        Assert.Equal(at, _host.Log.LastIndexOf(RecordingHost.Deadline));
        Assert.Equal(RecordingHost.TurnEnd, _host.Log[at + 1]);
    }

    [Fact]
    public async Task A_host_that_sleeps_wakes_for_its_deadline()
    {
        var reached = new TaskCompletionSource();
        var clock = () => (long)Stopwatch.GetElapsedTime(0).TotalNanoseconds;
        _host.NextDeadlineNanoseconds = clock() + 20_000_000;
        _host.OnDeadlineCalled = reached.SetResult;
        _node.Start(_handle, _host, clock);

        await reached.Task.WaitAsync(Wait.Hang);
        await StopAsync();

        Assert.Equal([RecordingHost.Deadline, RecordingHost.TurnEnd], _host.Log[..2]);
    }

    [Fact]
    public async Task A_host_whose_invariant_breaks_is_never_started_again_and_its_senders_hear_of_it()
    {
        _host.OnStep = input => throw new InvalidOperationException($"broken at {input}");
        var inbox = _handle.AddInbox("sender", 2);
        Assert.True(inbox.TryPost(7));
        Assert.True(inbox.TryPost(8));
        var waiting = inbox.PostAsync(9).AsTask();
        Start();

        var failure = await Assert.ThrowsAsync<InvalidOperationException>(() => _node.Completion.WaitAsync(Wait.Hang));

        Assert.Equal("broken at 7", failure.Message);
        await Assert.ThrowsAsync<InvalidOperationException>(() => _handle.Completion.WaitAsync(Wait.Hang));
        await waiting.WaitAsync(Wait.Hang); // It found room before the end, or got false. It must not hang.
        Assert.False(inbox.TryPost(10));
        Assert.False(await inbox.PostAsync(11).AsTask().WaitAsync(Wait.Hang));
        Assert.False(_handle.AddInbox("late", 1).TryPost(12));
        await _node.StopAsync().WaitAsync(Wait.Hang);
        Assert.Equal(["7"], _host.Log); // Neither the next input nor an end of the turn.
    }

    [Fact]
    public async Task A_stop_carries_out_what_was_accepted_and_accepts_nothing_more()
    {
        var inbox = _handle.AddInbox("sender", 500);
        for (var i = 0; i < 500; i++) Assert.True(inbox.TryPost(i));
        _host.OnStep = input =>
        {
            if (input == 0) _handle.Tell(StopHost.Instance); // Sent while all others wait.
        };

        Start();
        await _handle.Completion.WaitAsync(Wait.Hang);

        Assert.False(inbox.TryPost(500));
        Assert.Equal(500, _host.Inputs.Count());
        Assert.Equal([RecordingHost.Stopped, RecordingHost.TurnEnd], _host.Log[^2..]);
    }

    [Fact]
    public async Task Senders_that_post_while_the_host_stops_know_what_was_carried_out()
    {
        var inbox = _handle.AddInbox("sender", 8);
        Start();
        var accepted = 0;
        var posters = Enumerable.Range(0, 4).Select(_ => Task.Run(async () =>
        {
            while (await inbox.PostAsync(1)) Interlocked.Increment(ref accepted);
        })).ToArray();
        await AwaitConditionAsync(() => Task.FromResult(Volatile.Read(ref accepted) > 1000), Wait.Hang, Tick);
        await StopAsync();
        await Task.WhenAll(posters).WaitAsync(Wait.Hang);

        Assert.Equal(accepted, _host.Inputs.Count());
    }

    private void Start() => _node.Start(_handle, _host, () => Volatile.Read(ref _now));

    private async Task StopAsync()
    {
        await _node.StopAsync().WaitAsync(Wait.Hang);
        await _handle.Completion;
        await _node.Completion;
    }

    private async Task RunToEndAsync()
    {
        Start();
        await AwaitConditionAsync(() => Task.FromResult(_handle.Inboxes.All(inbox => inbox.Depth == 0)), Wait.Hang, Tick);
        await StopAsync();
    }
}
