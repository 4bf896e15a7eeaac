using Massif.Contracts;
using Massif.Domain;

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

    public async Task RunAsync(CancellationToken cancel)
    {
        using var timer = new PeriodicTimer(PollInterval);
        while (await timer.WaitForNextTickAsync(cancel))
        {
            var epoch = config();
            if (!hasMailOutput() || !epoch.Domain.Has(Feature.ScheduledReports)) continue;
            using var source = connect(epoch);
            await ServeEpochAsync(source, () => config() == epoch, timer, cancel);
        }
    }

    // The polls go on during a slow report, because they show the cores that this gateway can send.
    private async Task ServeEpochAsync(IReportSource source, Func<bool> isCurrent, PeriodicTimer timer, CancellationToken cancel)
    {
        var sending = Task.CompletedTask;
        try
        {
            do
            {
                var isIdle = sending.IsCompleted;
                if (await source.GetDueAsync(cancel) is not { } due || !isIdle) continue;
                await sending;
                sending = sender.SendAsync(source, due, cancel);
            }
            while (await timer.WaitForNextTickAsync(cancel) && isCurrent() && hasMailOutput());
        }
        finally
        {
            await sending;
        }
    }
}
