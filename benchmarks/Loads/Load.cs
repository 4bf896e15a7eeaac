using System.Diagnostics;

namespace Massif.Benchmarks;

/// <summary>Loads on the edge of a benchmark's domain.</summary>
internal static class Load
{
    /// <summary>Events in flight: enough to keep every stage busy while the spool stays nearly empty.</summary>
    public const long UnderWay = 96 * 1024;

    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(25);

    /// <summary>
    /// Lets the sender continue as events are released, and written if there is an output. This is the highest rate at which nothing
    /// piles up.
    /// </summary>
    public static async Task HighestAsync(BenchDomain domain, SyslogSender sender, OutputFile? output, CancellationToken cancel)
    {
        while (true)
        {
            var done = EdgeMetrics.EventsIn(await domain.MetricsAsync(domain.Edge.Id, cancel), "massif_batches_released_total");
            // Events wait longer on their way to the file.
            if (output is not null) done = Math.Min(done, await output.CountAsync(cancel) + UnderWay);
            sender.Allow((long)done + UnderWay);
            await Task.Delay(LookEvery, cancel);
        }
    }

    /// <summary>Lets the sender continue at a steady rate, in events per second.</summary>
    public static async Task SteadyAsync(SyslogSender sender, double perSecond, CancellationToken cancel)
    {
        var (start, watch) = (sender.Sent, Stopwatch.StartNew());
        while (true)
        {
            sender.Allow(start + (long)(perSecond * watch.Elapsed.TotalSeconds));
            await Task.Delay(1, cancel);
        }
    }

    /// <summary>Sends while waiting for a result. A failed sender ends the wait, and the end of the wait stops the sender.</summary>
    public static async Task<T> UntilAsync<T>(
        Func<CancellationToken, Task> send, Func<CancellationToken, Task<T>> wait, CancellationToken cancel)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var (sending, waiting) = (send(stop.Token), wait(stop.Token));
        try
        {
            await await Task.WhenAny(sending, waiting);
            return await waiting;
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAll(sending, waiting).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Does something under a load, which ends with it.</summary>
    public static async Task<T> DuringAsync<T>(Func<CancellationToken, Task> load, Func<Task<T>> work, CancellationToken cancel)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var running = load(stop.Token);
        try
        {
            return await work();
        }
        finally
        {
            await stop.CancelAsync();
            await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
