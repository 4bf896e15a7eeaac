using System.Net.Sockets;
using System.Text;
using Massif.Analysis.Exposure;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Events;
using Massif.Query;

namespace Massif.Admin;

/// <summary>Reports new attack paths, and the next steps from hosts with severe alarms, to an edge as CEF events.</summary>
internal sealed class ExposureWatch(HostPort edge, double minimum)
{
    private const string PathRule = "exposure-path", NextRule = "exposure-next";
    private const int EventsMax = 100, SuspectsMax = 100, StepsMax = 3, ValueMax = 900;
    private static readonly TimeSpan AlarmAge = TimeSpan.FromDays(1), Timeout = TimeSpan.FromSeconds(30);
    private readonly HashSet<string> _reported = [];

    /// <summary>Sends what is new. Returns the messages once the cores show them, and how many wait for the next round.</summary>
    /// <exception cref="IOException">The round failed. The next one sends its events again.</exception>
    public async Task<(IReadOnlyList<string> Sent, int Deferred)> RunAsync(
        VotingClient cores, ExposureAnalysis analysis, CancellationToken cancel)
    {
        var predictions = (await SuspectsAsync(cores, analysis.Model, cancel)).SelectMany(host => analysis.Next(host)
            .Where(step => step.Weight >= minimum).Take(StepsMax).Select(step => new Notice(NextRule, host, [step], step.Weight)));
        var paths = analysis.Paths().Targets.Where(target => target.Score >= minimum)
            .Select(target => new Notice(PathRule, null, target.Steps, target.Score));
        var current = predictions.Concat(paths).ToList();
        _reported.IntersectWith(current.Select(notice => notice.Key));
        current.RemoveAll(notice => _reported.Contains(notice.Key));
        var batch = current.Take(EventsMax).ToList();
        if (batch.Count > 0) await SendAsync(cores, batch, cancel);
        _reported.UnionWith(batch.Select(notice => notice.Key));
        return ([.. batch.Select(notice => $"{notice.Rule}: {notice.Message}")], current.Count - batch.Count);
    }

    private static string Line(Notice notice, string round)
    {
        var target = notice.Steps[^1].To;
        (string Key, string? Value)[] pairs =
        [
            ("externalId", round), ("shost", notice.Source?.Name), ("src", notice.Source?.Address),
            ("dhost", target.Name), ("dst", target.Address), ("msg", notice.Message),
        ];
        return $"CEF:0|Massif|exposure|1|{notice.Rule}|{notice.Rule}|5|"
            + string.Join(' ', pairs.Where(pair => pair.Value is not null).Select(pair => $"{pair.Key}={Escape(pair.Value!)}")) + '\n';

        static string Escape(string value) => EventText.Printable(value[..Math.Min(value.Length, ValueMax)])
            .Replace("\\", "\\\\", StringComparison.Ordinal).Replace("=", "\\=", StringComparison.Ordinal);
    }

    // The watch's own alarms never count, or one prediction would trigger the next.
    private static async Task<IEnumerable<NetworkHost>> SuspectsAsync(VotingClient cores, NetworkModel model, CancellationToken cancel)
    {
        var (list, work) = (await cores.GetAlarmsAsync(cancel), await cores.GetAlarmWorkAsync(null, cancel));
        if (!list.Answered || !work.Answered) throw new IOException("Fewer than f + 1 cores agree on the alarms. See: massif status");
        var now = DateTimeOffset.UtcNow;
        return model.HostsIn(list.Alarms
            .Where(alarm => alarm is { Severity: "high" or "critical", Rule: not (PathRule or NextRule), Replayed: false }
                && DateTimeOffset.TryParse(alarm.Last, out var last) && now - last < AlarmAge
                && work.StateOf(alarm.Id, now) is AlarmState.Open or AlarmState.Acknowledged)
            .OrderByDescending(alarm => alarm.Last, StringComparer.Ordinal)
            .SelectMany(alarm => alarm.Key.Select(key => new AlarmKeyField(key.Key, key.Value))
                .Concat(alarm.Target is { } target ? [target] : []))).Take(SuspectsMax);
    }

    // Syslog has no acknowledgments, so the events are looked up at the cores.
    private async Task SendAsync(VotingClient cores, List<Notice> notices, CancellationToken cancel)
    {
        var round = Guid.NewGuid().ToString("N");
        var search = new SearchRequest
        {
            Kind = SearchKind.Count,
            Where = $"labels.external_id == \"{round}\"",
            Clock = SearchClock.Arrival,
            Since = DateTimeOffset.UtcNow.AddHours(-1),
        };
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(Timeout);
        try
        {
            using var client = new TcpClient();
            await client.ConnectAsync(edge.Host, edge.Port, limit.Token);
            foreach (var notice in notices) await client.GetStream().WriteAsync(Encoding.UTF8.GetBytes(Line(notice, round)), limit.Token);
            do await Task.Delay(TimeSpan.FromSeconds(1), limit.Token);
            while (((await cores.SearchAsync(search, limit.Token)).Read()?.Count ?? 0) < notices.Count);
        }
        catch (Exception error) when (error is SocketException or IOException)
        {
            throw new IOException($"Cannot send events to {edge}: {error.Message}", error);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new IOException(
                $"The events for {edge} did not reach the archive in {Timeout.TotalSeconds} s. Check the listener's allowed_senders.");
        }
    }

    private sealed record Notice(string Rule, NetworkHost? Source, IReadOnlyList<AttackStep> Steps, double? Score)
    {
        public string Key => $"{Rule} {Route}";

        public string Message => $"score {ExposureText.Score(Score)}: {Route}";

        private string Route => Steps[0].From + string.Concat(Steps.Select(step => $" -> {step.To.Name} ({step.Label})"));
    }
}
