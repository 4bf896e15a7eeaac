using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors;

/// <summary>Runs the rounds of a collector, and pauses between them. A failing service does not stop the edge or its start.</summary>
internal sealed class CollectorInput(CollectorOptions options, InputContext context, Func<ICollector> create) : IInput
{
    private static readonly TimeSpan RetryPauseMax = TimeSpan.FromMinutes(1);

    // The longest rate limit, GitHub's, lasts an hour. A service that asks for more must not switch the collector off.
    private static readonly TimeSpan RetryAfterMax = TimeSpan.FromMinutes(65);

    private readonly CollectorHealth _health = new(options, context);
    private readonly CollectorSink _sink = new(options, context);
    private int _retries;

    public string? Warning => _health.Warning;

    public IReadOnlyList<InputCounter> Counters =>
        [new("massif_collector_records_total", _sink.Stored), .. _sink.Skipped, .. _health.Counters];

    public void Open()
    {
    }

    public async Task RunAsync(CancellationToken cancel)
    {
        using var collector = create();
        using var watch = _health.Watch();
        try
        {
            while (true)
            {
                var pause = await RunRoundAsync(collector, cancel);
                await Task.Delay(pause, context.Time, cancel);
            }
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            // The next run fetches again what came after the saved position, and the edge drops what it has stored.
        }
    }

    public void Dispose()
    {
    }

    /// <summary>Returns the pause before the next round.</summary>
    private async Task<TimeSpan> RunRoundAsync(ICollector collector, CancellationToken cancel)
    {
        try
        {
            var isCaughtUp = await collector.CollectAsync(_sink, cancel);
            _health.Succeed(isCaughtUp);
            _retries = 0;
            return isCaughtUp ? RestOfPause(collector) : TimeSpan.Zero;
        }
        catch (CollectorException failure) when (!cancel.IsCancellationRequested)
        {
            _health.Fail(failure);
            return collector.IsOnTime ? RestOfPause(collector) : PauseAfter(failure);
        }
        catch (CollectorException)
        {
            throw new OperationCanceledException(cancel);
        }
    }

    private TimeSpan RestOfPause(ICollector collector) =>
        collector.PauseUsed < options.Every ? options.Every - collector.PauseUsed : TimeSpan.Zero;

    private TimeSpan PauseAfter(CollectorException failure)
    {
        if (failure.RetryAfter is { } wanted) return TimeSpan.FromSeconds(Math.Clamp(wanted.TotalSeconds, 1, RetryAfterMax.TotalSeconds));
        var doubled = options.Every.TotalSeconds * Math.Pow(2, _retries++);
        return TimeSpan.FromSeconds(Math.Min(doubled, RetryPauseMax.TotalSeconds));
    }
}
