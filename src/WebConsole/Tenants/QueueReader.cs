using Massif.Client;
using Massif.Contracts;

namespace Massif.WebConsole.Tenants;

/// <summary>Reads the rows of one tenant for the queue. Later reads request only the changes. Not thread-safe.</summary>
internal sealed class QueueReader(
    QueueSource source, VotingClient client, IncidentSettings settings, WatchOptions options, TimeProvider time)
    : IDisposable
{
    private readonly AlarmMemory _memory = new();
    private readonly KnownAlarms _alarms = new();
    private readonly AlarmWorkWatch _work = new(client, options, time);
    private readonly KnownIncidents _incidents = new(client, settings);
    private (int Alarms, object? Triage, IncidentList? Incidents, long Minute) _builtFrom;
    private TenantRows? _rows;

    /// <summary>Gets the number of alarms that it holds in memory.</summary>
    public int AlarmCount => _alarms.All.Count;

    /// <summary>Returns the alarms and incidents that need attention; null unless f + 1 cores confirm them.</summary>
    public async Task<TenantRows?> ReadAsync(CancellationToken cancel)
    {
        var news = await client.GetAlarmsAsync(_memory, cancel);
        if (!news.Answered) return null;
        _alarms.Take(news);
        var now = time.GetUtcNow();
        if (AlarmCount == 0 && news.Dropped == 0) return new(source, QueuePart.Empty, QueuePart.Empty) { At = now };

        await _work.AskAsync(cancel);
        if (_work.Now is not { Answered: true } work) return null;
        await _incidents.JoinAsync(_alarms.All);
        var incidents = _incidents.Of(_alarms.All);

        // A snooze ends by itself, which the queue may notice a minute later.
        var sources = (_alarms.All.Version, (object)work.Triage, incidents, now.UtcTicks / TimeSpan.TicksPerMinute);
        if (_builtFrom != sources)
            (_builtFrom, _rows) = (sources, new(source, AlarmRows(work, now), IncidentRows(incidents, work, now)));
        return _rows! with { At = now };
    }

    /// <inheritdoc />
    public void Dispose() => _work.Dispose();

    private static string PartiesOf(AlarmGroup group)
    {
        var sources = group.Sources > 1 ? Text.Count(group.Sources, "source", "sources") : group.Lead.Source?.Value;
        return string.Join(" → ", new[] { sources, group.Lead.Target?.Value }.OfType<string>());
    }

    private QueuePart AlarmRows(AlarmWork work, DateTimeOffset now)
    {
        var query = new Alarms.Pages.AlarmQuery();
        var groups = query.Run(_alarms.All, id => work.StateOf(id, now), now).Rows;
        return QueuePart.Of([.. groups.OrderByDescending(group => (group.Lead.Severity, group.Last))], RowOf);

        QueueRow RowOf(AlarmGroup group)
        {
            var page = group.Alarms is [var only] ? $"/alarms/{only.Id}" : query.Expand(group).ToUrl();
            var isOpen = group.Alarms.Any(one => work.StateOf(one.Id, now) == AlarmState.Open);
            var assignees = group.Alarms.Select(one => work.Triage.GetValueOrDefault(one.Id)?.Assignee).OfType<string>();
            return new(
                source, page, group.Lead.Alarm.Title, group.Lead.Severity, group.Alarms.Count,
                isOpen ? AlarmState.Open : AlarmState.Acknowledged, string.Join(", ", assignees.Distinct().Order()), group.Last)
            {
                Parties = PartiesOf(group),
            };
        }
    }

    private QueuePart IncidentRows(IncidentList? incidents, AlarmWork work, DateTimeOffset now)
    {
        var current = (incidents?.All ?? []).Select(incident => IncidentInfo.Of(incident, work, now));
        var open = current.UnionBy(_work.Evicted.Values, one => one.Incident.Id).Where(one => one.NeedsWork);
        return QueuePart.Of([.. open.OrderByDescending(one => (one.Incident.Risk, one.Incident.Last))], RowOf);

        QueueRow RowOf(IncidentInfo info)
        {
            var (incident, state, assignees) = info;
            return new(
                source, $"/incidents/{incident.Id}", incident.Title, incident.Severity, incident.Alarms.Count, state,
                string.Join(", ", assignees), Text.Time(incident.Last))
            {
                Risk = incident.Risk,
            };
        }
    }
}
