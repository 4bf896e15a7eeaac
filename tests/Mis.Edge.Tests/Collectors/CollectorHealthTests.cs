using System.Threading.Channels;
using Massif.Mis.Edge.Collectors;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Tests.Inputs;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Edge.Tests.Collectors;

/// <summary>The pauses between rounds, and what the edge reports about them.</summary>
public sealed class CollectorHealthTests : IAsyncLifetime, IDisposable
{
    private readonly PauseClock _time = new();
    private readonly InputGaps _gaps = new();
    private readonly ScriptedCollector _collector = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly CollectorInput _input;
    private readonly Task _running;

    public CollectorHealthTests()
    {
        var options = PollerRig.Read("type: okta, url: 'http://127.0.0.1:1', token_file: t, every_seconds: 5", out _);
        _input = new(options, new(0, new MessageSink(), _time) { Gaps = _gaps }, () => _collector);
        _running = _input.RunAsync(_stop.Token);
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await _stop.CancelAsync();
        await Wait.ForAsync(_running);
    }

    public void Dispose()
    {
        _stop.Dispose();
        _input.Dispose();
        _collector.Dispose();
    }

    [Fact]
    public async Task Only_lasting_failures_are_reported_and_each_cause_once()
    {
        var down = new CollectorException(CollectorFailure.Connection, "down");
        var expired = new CollectorException(CollectorFailure.Authentication, "expired");
        Assert.Equal([5, 10, 5], await PausesAsync(down, down, null));
        Assert.Empty(Actions());
        Assert.Null(_input.Warning);

        Assert.Equal([5, 10, 20, 40, 60, 60], await PausesAsync(down, down, down, down, expired, down));
        Assert.Equal(["collector_failed", "collector_failed"], Actions());
        Assert.Equal("the collector fails: down", _input.Warning);
        Assert.Contains(new("massif_collector_errors_total", 7, "connection"), _input.Counters);
        await PausesAsync([null]);
        Assert.Equal(["collector_recovered"], Actions());
    }

    [Fact]
    public async Task Throttling_is_no_failure_but_makes_the_collector_fall_behind()
    {
        Assert.Equal([1, 30, 30, 30], await PausesAsync(Throttled(0), Throttled(30), Throttled(30), Throttled(30)));
        Assert.Empty(Actions());
        Assert.Equal([3_900], await PausesAsync(Throttled(1_000_000)));
        Assert.Equal(["collector_behind"], Actions());
        Assert.EndsWith("900 s: slow down", _input.Warning, StringComparison.Ordinal);

        static CollectorException Throttled(int seconds) =>
            new(CollectorFailure.Throttled, "slow down") { RetryAfter = TimeSpan.FromSeconds(seconds) };
    }

    [Fact]
    public void A_round_that_never_ends_makes_the_collector_fall_behind()
    {
        _time.Advance(TimeSpan.FromSeconds(899));
        Assert.Empty(Actions());
        _time.Advance(TimeSpan.FromSeconds(2));
        Assert.Equal(["collector_behind"], Actions());
        Assert.Contains(new("massif_collector_behind_seconds", 901), _input.Counters);
    }

    /// <summary>Ends rounds with these failures, or with success for null, and returns the seconds of the pause after each.</summary>
    private async Task<List<int>> PausesAsync(params CollectorException?[] results)
    {
        var pauses = new List<int>();
        foreach (var result in results)
        {
            _collector.Results.Writer.TryWrite(result);
            var pause = await Wait.ForAsync(_time.Pauses.Reader.ReadAsync().AsTask());
            pauses.Add((int)pause.TotalSeconds);
            _time.Advance(pause);
        }

        return pauses;
    }

    private List<string> Actions()
    {
        var actions = new List<string>();
        _gaps.PassOn(gap =>
        {
            actions.Add(gap.Action.Text);
            return true;
        });
        return actions;
    }

    private sealed class ScriptedCollector : ICollector
    {
        public Channel<CollectorException?> Results { get; } = Channel.CreateUnbounded<CollectorException?>();

        public async Task<bool> CollectAsync(ICollectorSink sink, CancellationToken cancel) =>
            await Results.Reader.ReadAsync(cancel) is { } failure ? throw failure : true;

        public void Dispose()
        {
        }
    }

    private sealed class PauseClock : FakeTimeProvider
    {
        public Channel<TimeSpan> Pauses { get; } = Channel.CreateUnbounded<TimeSpan>();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = base.CreateTimer(callback, state, dueTime, period);
            if (period == Timeout.InfiniteTimeSpan) Pauses.Writer.TryWrite(dueTime);
            return timer;
        }
    }
}
