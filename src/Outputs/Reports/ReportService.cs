using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting;

namespace Massif.Outputs.Reports;

/// <summary>Asks the cores which reports are due, while the gateway has a mail output.</summary>
/// <param name="config">Returns the configuration of the current epoch.</param>
/// <param name="connect">Connects to the cores of an epoch.</param>
/// <param name="hasMailOutput">Returns whether a mail output is open.</param>
/// <param name="sender">Sends the reports.</param>
internal sealed class ReportService(
    Func<NodeConfig> config, Func<NodeConfig, IReportSource> connect, Func<bool> hasMailOutput, ReportSender sender)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(3);

    // The polls go on during a slow report, also across epochs: other tenants need them, and they show that it can send.
    public async Task RunAsync(CancellationToken cancel)
    {
        using var timer = Beat.Every(PollInterval);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var closing = new List<Task>();
        try
        {
            while (await timer.WaitForNextTickAsync(cancel))
            {
                await RemoveCompletedAsync(closing);
                var epoch = config();
                if (!hasMailOutput() || !epoch.Domain.Has(Feature.ScheduledReports)) continue;
                var source = connect(epoch);
                var sending = new List<Task>();
                try
                {
                    await PollAsync(source, () => config() == epoch, sending, timer, stop.Token);
                }
                finally
                {
                    closing.Add(CloseAsync(source, sending));
                }
            }
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAll(closing).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static async Task CloseAsync(IReportSource source, List<Task> sending)
    {
        using (source) await Task.WhenAll(sending);
    }

    private static async Task RemoveCompletedAsync(List<Task> tasks)
    {
        foreach (var task in tasks.FindAll(task => task.IsCompleted))
        {
            tasks.Remove(task);
            await task;
        }
    }

    // The list is bounded by the tenants, because the sender serves each in one task at a time.
    private async Task PollAsync(
        IReportSource source, Func<bool> isCurrent, List<Task> sending, PeriodicTimer timer, CancellationToken cancel)
    {
        do
        {
            await RemoveCompletedAsync(sending);
            if (await source.GetDueAsync(cancel) is { } due) sending.Add(sender.SendAsync(source, due, cancel));
        }
        while (await timer.WaitForNextTickAsync(cancel) && isCurrent() && hasMailOutput());
    }
}
