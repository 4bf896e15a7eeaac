using Massif.Client;
using Massif.Domain;
using Microsoft.Extensions.Hosting;

namespace Massif.WebConsole;

/// <summary>Asks the replicas for their state again and again, once for all browsers.</summary>
internal sealed class DomainWatch(VotingClient client, WatchOptions options, TimeProvider time) : BackgroundService
{
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(1);
    private readonly ShortLag _lag = new();
    private readonly EventRate _rate = new(options.OneCorrect);
    private readonly AlarmMemory _memory = new();
    private readonly LossWatch _losses = new(cancel => ReadLossesAsync(client, cancel), time);
    private volatile DomainNow _now = new(options.StaleAfter);

    /// <summary>Raised for every change, and every second while the last answer is old.</summary>
    public event Action? Changed;

    /// <summary>Gets what is known.</summary>
    public DomainNow Now => _now;

    /// <summary>Gets all alarms. Pages get those of <see cref="Now"/>.</summary>
    public KnownAlarms Alarms { get; } = new();

    /// <summary>Gets f: how many replicas may be faulty.</summary>
    public int Faults => options.Faults;

    /// <summary>Gets the time.</summary>
    public DateTimeOffset UtcNow => time.GetUtcNow();

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            var question = AskAsync(stoppingToken);
            while (await Task.WhenAny(question, Task.Delay(Tick, time, stoppingToken)) != question)
                if (_now.IsOld(UtcNow)) Changed?.Invoke();
            await question;
            Changed?.Invoke();
            await Task.Delay(options.PollPause, time, stoppingToken);
        }
    }

    // The provider's key also gets the number of lost events in a tenant, and that can include those of others.
    private static async Task<DomainLosses> ReadLossesAsync(VotingClient cores, CancellationToken cancel)
    {
        var losses = await cores.GetLossesAsync(cancel);
        if (cores.Options.Tenant == DomainTenant.DefaultName) return losses;
        return losses with { Open = [.. losses.Open.Select(loss => loss with { Events = null })] };
    }

    private async Task AskAsync(CancellationToken cancel)
    {
        var answer = await client.GetStatusAsync(cancel);
        var at = UtcNow;
        var status = _lag.Settle(answer, at);
        if (status.Replicas.Count(replica => replica.Report is not null) < options.OneCorrect)
        {
            _now = _now with { IsUnreached = true, Replicas = status.Replicas, Findings = DomainFindings.Unreached(status) };
            return;
        }

        status = await _losses.CompleteAsync(status, cancel);
        var news = await AlarmNewsAsync(cancel);
        _now = _now with
        {
            Status = status,
            At = at,
            IsUnreached = false,
            Replicas = status.Replicas,
            Rates = _rate.Add(at, status.Replicas),
            OutputHistory = _now.OutputHistory.Add(at, status.Outputs),
            Alarms = news is null ? null : Alarms.All,
            AlarmNews = news,
            Findings = DomainFindings.Of(status, news, at),
        };
    }

    /// <summary>Asks for what is new in the list of alarms: also revisions of known ones, so their number says nothing.</summary>
    private async Task<AlarmList?> AlarmNewsAsync(CancellationToken cancel)
    {
        var news = await client.GetAlarmsAsync(_memory, cancel);
        if (!news.Answered) return _now.AlarmNews;
        if (news.Alarms.Count + news.Gone.Count > 0) Alarms.Take(news);
        return news;
    }
}
