using System.Text.Json;
using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using static System.FormattableString;

namespace Massif.Mis.Core.Audit.Reports;

/// <summary>Replays the alarms of a period and their triage from the ledger, which also has those that the cores have evicted.</summary>
/// <param name="scope">The report.</param>
/// <param name="incidents">The current incident of each stored alarm. The ledger does not record automatic merges.</param>
internal sealed class AlarmHandling(ReportScope scope, IReadOnlyDictionary<string, string> incidents)
{
    private const int MaxAlarms = 100_000; // Each takes up to 1 KiB.

    private readonly Dictionary<string, Handled> _alarms = new(StringComparer.Ordinal);
    private bool _isCut;

    public AuditTable Outages { get; } = new("outages", "Alarms about Massif's own nodes, agents and rules", "time alarm about");

    /// <summary>Takes a revision of an alarm.</summary>
    public void Add(JsonElement alarm, DateTimeOffset time)
    {
        var id = TextOf("id");
        if (!_alarms.TryGetValue(id, out var known))
        {
            // An exception or a quota can have held back the first revisions.
            var isNew = alarm.GetProperty("revision").GetInt32() == 1 || alarm.GetProperty("first").GetDateTimeOffset() >= scope.Since;
            if (!isNew || !scope.Contains(time)) return;
            var about = string.Join(' ', FieldsOf(alarm, "key").Concat(FieldsOf(alarm, "related")));
            if (BuiltInRule.All.Any(rule => rule.Id == TextOf("rule"))) Outages.Add(time, TextOf("title"), about);
            _isCut |= _alarms.Count == MaxAlarms;
            if (_isCut) return;
            var severity = Enum.Parse<AlarmSeverity>(TextOf("severity"), ignoreCase: true);
            _alarms[id] = known = new(id, AuditTable.Shorten($"{TextOf("title")}: {about}"), severity, time);
            known.IsAboutWrongTime = TextOf("rule") == BuiltInRule.WrongTime.Id;
        }

        if (alarm.TryGetProperty("incident", out var incident)) known.Incident = incident.ToString();
        known.IsWithdrawn = alarm.TryGetProperty("process", out var finding) && finding.GetProperty("withdrawn").GetBoolean();
        if (alarm.GetProperty("last").GetDateTimeOffset() > (known.StaysClosedUntil ?? known.Closed?.Time)) known.Reopen(AlarmState.Open);

        string TextOf(string name) => alarm.GetProperty(name).ToString();
    }

    /// <summary>Takes a reset of agreed time, which closes the alarms that only asked for it, as <c>FutureAlarms</c> does.</summary>
    public void AddTimeReset(DateTimeOffset time)
    {
        foreach (var alarm in _alarms.Values.Where(one => one is { IsAboutWrongTime: true, State: AlarmState.Open, IsAssigned: false }))
            (alarm.State, alarm.Closed) = (AlarmState.Closed, new(time, "(reset of the time)"));
    }

    /// <summary>Takes a decision, as <c>AlarmTriage</c> does.</summary>
    public void Add(AlarmAction action, string who, DateTimeOffset time)
    {
        foreach (var alarm in action.Alarms.Select(id => _alarms.GetValueOrDefault(id)).OfType<Handled>())
        {
            switch (action.Verb)
            {
                case AlarmVerb.Acknowledge:
                    alarm.Reopen(AlarmState.Acknowledged);
                    alarm.Acknowledged ??= new(time, who);
                    alarm.IsAssigned = true;
                    break;
                case AlarmVerb.Assign:
                    alarm.IsAssigned = action.To is not null;
                    break;
                case AlarmVerb.Close or AlarmVerb.Except:
                    alarm.Closed ??= new(time, who);
                    (alarm.State, alarm.Verdict) = (AlarmState.Closed, action.Verdict ?? alarm.Verdict);
                    alarm.StaysClosedUntil = action.Verb == AlarmVerb.Close ? action.Until : null;
                    break;
                case AlarmVerb.Reopen or AlarmVerb.Snooze:
                    alarm.Reopen(AlarmState.Open);
                    break;
            }
        }
    }

    public IReadOnlyList<AuditTable> ToTables()
    {
        var totals = new AuditTable("severities", "Incidents by severity", "severity incidents open acknowledged closed "
            + "median_seconds_to_acknowledge longest_seconds_to_acknowledge median_seconds_to_close longest_seconds_to_close");
        var verdicts = new AuditTable("verdicts", "Verdicts of closed incidents", "verdict incidents");
        var list = new AuditTable(
            "incidents", "Incidents, those still open first",
            "id title severity alarms raised state seconds_to_acknowledge acknowledged_by seconds_to_close closed_by verdict",
            maxBytes: 800_000)
        {
            IsExcerpt = true,
        };
        var all = _alarms.Values.Where(alarm => !alarm.IsWithdrawn).GroupBy(IncidentOf, (id, alarms) => new Case(id, [.. alarms]))
            .OrderBy(one => one.State).ThenByDescending(one => one.Worst.Severity).ThenBy(one => one.Raised).ToList();
        foreach (var alike in all.GroupBy(one => one.Worst.Severity).OrderByDescending(alike => alike.Key))
        {
            var (acknowledging, closing) = (Spread(alike.Select(one => one.ToAcknowledge)), Spread(alike.Select(one => one.ToClose)));
            totals.Add(
                YamlMap.Word(alike.Key), alike.Count(), Count(AlarmState.Open), Count(AlarmState.Acknowledged), Count(AlarmState.Closed),
                acknowledging.Median, acknowledging.Longest, closing.Median, closing.Longest);

            int Count(AlarmState state) => alike.Count(one => one.State == state);
        }

        foreach (var (verdict, count) in all.Where(one => one.State == AlarmState.Closed).CountBy(one => one.Verdicts))
            verdicts.Add(verdict.Length > 0 ? verdict : "(none given)", count);
        foreach (var one in all)
        {
            list.Add(
                one.Id, one.Title, YamlMap.Word(one.Worst.Severity), one.Alarms.Count, one.Raised, YamlMap.Word(one.State),
                one.ToAcknowledge, one.Acknowledged?.By, one.ToClose, one.Closed?.By, one.Verdicts);
        }

        AuditTable[] tables = [totals, verdicts, list];
        foreach (var table in tables) table.IsCut |= _isCut;
        return tables;
    }

    private static IEnumerable<string> FieldsOf(JsonElement alarm, string name) =>
        alarm.TryGetProperty(name, out var fields) ? fields.EnumerateObject().Select(field => $"{field.Name}={field.Value}") : [];

    private static (TimeSpan? Median, TimeSpan? Longest) Spread(IEnumerable<TimeSpan?> spans) =>
        spans.OfType<TimeSpan>().Order().ToList() is [.., var longest] sorted ? (sorted[sorted.Count / 2], longest) : (null, null);

    private string IncidentOf(Handled alarm) =>
        incidents.GetValueOrDefault(alarm.Id) ?? incidents.GetValueOrDefault(alarm.Incident) ?? alarm.Incident;

    private sealed record Step(DateTimeOffset Time, string By);

    private sealed class Handled(string id, string title, AlarmSeverity severity, DateTimeOffset raised)
    {
        public string Id { get; } = id;

        public string Title => title;

        public AlarmSeverity Severity => severity;

        public DateTimeOffset Raised => raised;

        public string Incident { get; set; } = id;

        public bool IsWithdrawn { get; set; }

        public bool IsAboutWrongTime { get; set; }

        public bool IsAssigned { get; set; }

        public AlarmState State { get; set; }

        public Step? Acknowledged { get; set; }

        public Step? Closed { get; set; }

        public DateTimeOffset? StaysClosedUntil { get; set; }

        public AlarmVerdict? Verdict { get; set; }

        public void Reopen(AlarmState state) => (State, Closed, StaysClosedUntil, Verdict) = (state, null, null, null);
    }

    private sealed record Case(string Id, List<Handled> Alarms)
    {
        public Handled Worst { get; } = Alarms.MaxBy(alarm => alarm.Severity)!;

        /// <summary>Gets a title that does not blame the subject of one alarm for all of them.</summary>
        public string Title => Alarms.Count == 1 ? Worst.Title : Invariant($"{Alarms.Count} alarms, among them {Worst.Title}");

        public DateTimeOffset Raised { get; } = Alarms.Min(alarm => alarm.Raised);

        /// <summary>Gets the least advanced state of its alarms.</summary>
        public AlarmState State { get; } = Alarms.Min(alarm => alarm.State);

        public Step? Acknowledged => Alarms.Select(alarm => alarm.Acknowledged).OfType<Step>().MinBy(step => step.Time);

        public Step? Closed => State == AlarmState.Closed ? Alarms.Select(alarm => alarm.Closed!).MaxBy(step => step.Time) : null;

        public TimeSpan? ToAcknowledge => Acknowledged?.Time - Raised;

        public TimeSpan? ToClose => Closed?.Time - Raised;

        public string Verdicts =>
            string.Join(
                ", ", Alarms.Select(alarm => alarm.Verdict).OfType<AlarmVerdict>().Distinct().Order().Select(VerdictWording.NameOf));
    }
}
