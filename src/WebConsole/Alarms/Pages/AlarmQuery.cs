using Massif.Cep;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;

namespace Massif.WebConsole.Alarms.Pages;

/// <summary>The filters and grouping of the Alarms page, as in its URL. Null selects the default.</summary>
internal sealed record AlarmQuery(
    string? Severity = null,
    string? State = null,
    string? Group = null,
    string? About = null,
    string? Rule = null,
    string? Source = null,
    string? Target = null,
    string? Since = null,
    string? Until = null,
    string? Range = null)
{
    /// <summary>Gets the grouping.</summary>
    public AlarmGrouping Grouping => Group switch
    {
        "rule" => AlarmGrouping.Rule,
        "source" => AlarmGrouping.Source,
        "target" => AlarmGrouping.Target,
        "none" => AlarmGrouping.None,
        _ => AlarmGrouping.RuleAndTarget,
    };

    /// <summary>Returns the URL.</summary>
    public string ToUrl()
    {
        (string Name, string? Value)[] all =
        [
            ("severity", Severity), ("state", State), ("group", Group), ("about", About), ("rule", Rule), ("source", Source),
            ("target", Target), ("since", Since), ("until", Until), ("range", Range),
        ];
        var parts = all.Where(one => !string.IsNullOrEmpty(one.Value)).Select(one => $"{one.Name}={Uri.EscapeDataString(one.Value!)}");
        return $"/alarms?{string.Join('&', parts)}".TrimEnd('?');
    }

    /// <summary>Returns the query that lists the alarms of a row.</summary>
    public AlarmQuery Expand(AlarmGroup row) => this with
    {
        Group = "none",
        Rule = Grouping is AlarmGrouping.Rule or AlarmGrouping.RuleAndTarget ? row.Lead.Alarm.Rule : Rule,
        Source = Grouping is AlarmGrouping.Source ? AlarmGroup.NameOf(row.Lead.Source) : Source,
        Target = Grouping is AlarmGrouping.Target or AlarmGrouping.RuleAndTarget ? AlarmGroup.NameOf(row.Lead.Target) : Target,
    };

    /// <summary>Returns the rows, and how many alarms of each severity pass the other filters.</summary>
    public (IReadOnlyList<AlarmGroup> Rows, Dictionary<string, int> Severities) Run(
        AlarmIndex alarms, Func<string, AlarmState> stateOf, DateTimeOffset now)
    {
        var about = string.IsNullOrWhiteSpace(About) ? null : new AlarmFilter(About) { MatchesTargets = true, FollowsAddresses = true };
        var (since, until) = SearchSpan.ReadOpen(Since, Until, Range, now);
        var found = alarms.Entries().Where(one => (IsInRange(one.Last) || IsInRange(one.Reported))
            && (Rule is null || Rule == one.Rule)
            && (Source is null || Source == AlarmGroup.NameOf(one.Source))
            && (Target is null || Target == AlarmGroup.NameOf(one.Target))
            && (State == "all" || Includes(stateOf(one.Id)))
            && about?.Holds(one.Alarm) != false).ToList();
        AlarmSeverity? wanted = Enum.TryParse<AlarmSeverity>(Severity, ignoreCase: true, out var severity) ? severity : null;
        return (
            AlarmGroup.Of(Severity is null ? found : found.Where(one => one.Severity == wanted), Grouping),
            found.CountBy(one => one.Severity).ToDictionary(count => YamlMap.Word(count.Key), count => count.Value));

        bool IsInRange(DateTimeOffset time) => time >= since && time < until;
    }

    private bool Includes(AlarmState state) => State switch
    {
        "snoozed" => state == AlarmState.Snoozed,
        "closed" => state == AlarmState.Closed,
        _ => state is AlarmState.Open or AlarmState.Acknowledged,
    };
}
