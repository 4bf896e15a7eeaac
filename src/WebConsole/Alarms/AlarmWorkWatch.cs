using Massif.Client;
using Microsoft.Extensions.Hosting;

namespace Massif.WebConsole;

/// <summary>Asks the replicas again and again what people did with alarms, once for all browsers, and only for what is new.</summary>
internal sealed class AlarmWorkWatch(VotingClient client, WatchOptions options, TimeProvider time) : BackgroundService
{
    private readonly SemaphoreSlim _gate = new(1);
    private volatile AlarmWork _now = AlarmWork.None;

    /// <summary>Gets what is known. Pages get it from <see cref="UserWork"/>.</summary>
    public AlarmWork Now => _now;

    /// <summary>Asks the replicas now.</summary>
    public async Task AskAsync(CancellationToken cancel)
    {
        await _gate.WaitAsync(cancel);
        try
        {
            _now = await client.GetAlarmWorkAsync(_now, cancel);
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <inheritdoc />
    public override void Dispose()
    {
        base.Dispose();
        _gate.Dispose();
    }

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            await AskAsync(stoppingToken);
            await Task.Delay(options.PollPause, time, stoppingToken);
        }
    }
}
