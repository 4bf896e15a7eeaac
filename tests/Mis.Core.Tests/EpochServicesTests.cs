using Massif.Hosting;

namespace Massif.Mis.Core.Tests;

public sealed class EpochServicesTests
{
    [Fact]
    public async Task An_epoch_ends_without_a_service_that_may_outlast_it_and_only_its_successor_waits()
    {
        using var stop = new CancellationTokenSource();
        var services = new EpochServices(service => _ = service.RunAsync(stop.Token));
        var (compaction, successor) = (new TaskCompletionSource(), new TaskCompletionSource<bool>());
        services.Begin([new Service("archive", _ => compaction.Task) { MayOutlastEpoch = true }]);

        await services.EndAsync().WaitAsync(Wait.Hang);
        services.Begin([new Service("archive", _ => Task.FromResult(successor.TrySetResult(compaction.Task.IsCompleted)))]);
        compaction.SetResult();
        Assert.True(await successor.Task.WaitAsync(Wait.Hang));
        await stop.CancelAsync();
    }
}
