using Massif.Admin;
using Massif.Client;
using Microsoft.Extensions.Hosting;

namespace Massif.WebConsole;

/// <summary>Asks the replicas again and again what people did with alarms, once for all browsers, and only for what is new.</summary>
internal sealed class AlarmWorkWatch(VotingClient client, WatchOptions options, TimeProvider time) : BackgroundService
{
    private readonly SemaphoreSlim _gate = new(1);
    private volatile AlarmWork _now = AlarmWork.None;
    private (object? Triage, long Minute) _evictedAt;

    /// <summary>Gets what is known. Pages get it from <see cref="UserWork"/>.</summary>
    public AlarmWork Now => _now;

    /// <summary>Gets the incidents that only their cases remember, by ID.</summary>
    public IReadOnlyDictionary<string, IncidentInfo> Evicted { get; private set; } = new Dictionary<string, IncidentInfo>();

    /// <summary>Asks the replicas now.</summary>
    public async Task AskAsync(CancellationToken cancel)
    {
        await _gate.WaitAsync(cancel);
        try
        {
            var work = await client.GetAlarmWorkAsync(_now, cancel);
            var at = ((object)work.Triage, time.GetUtcNow().UtcTicks / TimeSpan.TicksPerMinute);
            if (work.Answered && _evictedAt != at
                && await new CaseReader(client).ReadEvictedAsync(Massif.Query.Assets.None, cancel) is { } evicted)
                Evicted = evicted.ToDictionary(one => one.Incident.Id);
            (_now, _evictedAt) = (work, at);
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
