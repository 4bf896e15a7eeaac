using System.Threading.Channels;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Hosting.Tests;

/// <summary>The agent's supervision of services, in virtual time.</summary>
public sealed class TaskSupervisorTests
{
    private readonly Pauses _time = new();
    private readonly TaskSupervisor _node;

    public TaskSupervisorTests() => _node = new(NullLogger.Instance, _time);

    [Fact]
    public async Task A_failing_service_restarts_after_growing_pauses_and_soon_again_after_it_held()
    {
        var runs = Channel.CreateUnbounded<TaskCompletionSource>();
        _node.Start(new("listener", async cancel =>
        {
            var end = new TaskCompletionSource();
            runs.Writer.TryWrite(end);
            await end.Task.WaitAsync(cancel);
        }));

        foreach (var milliseconds in new[] { 100, 200, 400, 800, 1600, 3200, 5000, 5000 })
        {
            (await NextAsync(runs)).SetException(new IOException("in use"));
            Assert.InRange((await _time.EndNextAsync()).TotalMilliseconds, milliseconds, 1.2 * milliseconds);
        }

        var held = await NextAsync(runs);
        Assert.Equal([new("listener", 8, "in use", true)], await _node.StatusAsync(default));
        _time.Pass(RestartPolicy.Default.WellAfter);
        Assert.Equal([new("listener", 8, null, true)], await _node.StatusAsync(default));
        held.SetResult();
        Assert.InRange((await _time.EndNextAsync()).TotalMilliseconds, 100, 120);
        await Wait.ForAsync(_node.StopAsync());
        await _node.Completion;
    }

    [Fact]
    public async Task A_service_that_the_node_cannot_be_without_ends_it()
    {
        _node.Start(new("disk", _ => throw new IOException("gone")) { Restart = null });
        await Assert.ThrowsAsync<IOException>(() => Wait.ForAsync(_node.Completion));
        await Wait.ForAsync(_node.StopAsync());
    }

    [Fact]
    public async Task Services_stop_in_reverse_order_and_a_paused_one_does_not_run_again()
    {
        var ended = new List<string>();
        var failures = 0;
        foreach (var name in new[] { "first", "second", "third" })
        {
            _node.Start(new(name, async cancel =>
            {
                await Task.Delay(Timeout.Infinite, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                await Task.Yield();
                lock (ended) ended.Add(name);
            }));
        }

        _node.Start(new("paused", _ => throw new IOException($"failure {++failures}")));
        await NextAsync(_time.Begun);
        await Wait.ForAsync(_node.StopAsync());

        Assert.Equal(["third", "second", "first"], ended);
        Assert.Equal(1, failures);
    }

    private static Task<T> NextAsync<T>(Channel<T> channel) => Wait.ForAsync(channel.Reader.ReadAsync().AsTask());

    /// <summary>A clock whose timers end when the test says so.</summary>
    private sealed class Pauses : TimeProvider
    {
        private long _ticks;

        public Channel<(TimeSpan Length, Action End)> Begun { get; } = Channel.CreateUnbounded<(TimeSpan, Action)>();

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Interlocked.Read(ref _ticks);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Begun.Writer.TryWrite((dueTime, () => callback(state)));
            return base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, period);
        }

        public void Pass(TimeSpan time) => Interlocked.Add(ref _ticks, time.Ticks);

        public async Task<TimeSpan> EndNextAsync()
        {
            var (length, end) = await NextAsync(Begun);
            Pass(length);
            end();
            return length;
        }
    }
}
