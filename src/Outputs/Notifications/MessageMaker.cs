using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Massif.Cep;
using Massif.Configuration;
using Massif.Events;
using Massif.Query;

namespace Massif.Outputs.Notifications;

/// <summary>
/// Writes messages that a person understands who was asleep a minute ago: what, who, where, since when, and what to do first.
/// </summary>
/// <param name="output">Name of the output.</param>
/// <param name="console">Address of the console, with a slash at its end; null if there is none.</param>
internal sealed class MessageMaker(string output, Uri? console)
{
    private const int ListedMax = 20; // Incidents in a summary.
    private const int AlarmsListedMax = 10; // Of one incident.
    private const int DescriptionsListedMax = 5; // Of one incident, those of the most severe alarms.
    private const int EntitiesListedMax = RuleDefinition.KeyFieldsMax; // In one line, so that one alarm's key is whole.
    private const int TitleMax = 300; // Characters; a subject has less.

    /// <summary>Returns the message about an incident.</summary>
    /// <param name="incident">The incident.</param>
    /// <param name="edges">The edges that have seen it.</param>
    /// <param name="news">Why people are told of it.</param>
    /// <param name="closedAt">When somebody closed an alarm of it: what comes after that is another message. 0 if nobody did.</param>
    /// <param name="restAt">When the summary of further incidents comes, nanoseconds since 1970 UTC; null if there is no limit yet.</param>
    /// <param name="further">The keys to which it has spread.</param>
    public Notification Of(
        Incident incident,
        IReadOnlyCollection<string> edges,
        IncidentNews news,
        long closedAt,
        long? restAt,
        IReadOnlyList<AlarmKeyField>? further = null)
    {
        List<string> keys = [.. (further ?? []).Select(SafeText.Of)];
        var text = new StringBuilder();
        var severity = WordOf(incident.Severity);
        text.Append(CultureInfo.InvariantCulture, $"{severity}: {SafeText.Of(incident.Title, TitleMax)}\n");
        if (news == IncidentNews.IsMoreSevere) text.Append("Update: the severity of this incident has increased.\n");
        if (news == IncidentNews.GoesOn) text.Append("Update: this incident was closed, but the attack continues.\n");
        if (news == IncidentNews.HasSpread) text.Append("Update: this incident also involves ").Append(Listed(keys)).Append(".\n");
        if (news == IncidentNews.HasOutage) text.Append("Update: this incident has a new outage.\n");
        text.Append('\n');
        var entities = incident.Entities.Where(KeyParts.IsEntity).ToLookup(entity => IsTarget(entity.Field));
        AddFields(text, "Who", entities[false]);
        AddFields(text, "Where", entities[true]);
        AddFields(text, "Key", KeyParts.DetailsOf(incident.Entities));
        if (edges.Count > 0) Add(text, "Seen by", Listed([.. edges]));
        Add(text, "Since", $"{TimeOf(incident.First)}, last seen {TimeOf(incident.Last)}");
        AddDelay(text, incident);
        Add(text, "Count", $"{Count(incident.Alarms.Count, "alarm")} so far"); // Alarms share events, so their counts do not add up.
        text.Append("\nWhat happened:\n");
        foreach (var alarm in incident.Worst(AlarmsListedMax))
        {
            var title = SafeText.Of(alarm.Title, TitleMax) + (incident.Alarms.Count > 1 ? DetailsOf(alarm) : "");
            var (credit, late) = (SafeText.CreditOf(alarm), TimingWording.SuffixOf(alarm.Timing));
            text.Append(CultureInfo.InvariantCulture, $"  {TimeOf(alarm.First)}  {title}{CountOf(alarm)}{late}{credit}\n");
        }

        if (incident.Alarms.Count > AlarmsListedMax)
            text.Append(CultureInfo.InvariantCulture, $"  and {Count(incident.Alarms.Count - AlarmsListedMax, "more alarm")}\n");
        AddDescriptions(text, incident);
        text.Append(CultureInfo.InvariantCulture, $"\nDetails:   massif incident show {incident.Id}\n");
        if (console is not null) text.Append(CultureInfo.InvariantCulture, $"Console:   {console}incidents/{incident.Id}\n");
        if (restAt is { } time)
        {
            var more = incident.Severity == AlarmSeverity.Critical ? "" : " More severe incidents are still sent immediately.";
            text.Append("\nThe hourly notification limit has been reached. Further incidents like this one will be sent in a summary at ");
            text.Append(CultureInfo.InvariantCulture, $"{TimeOf(time)}.{more}\n");
        }

        var subject = $"{severity}: {SafeText.Of(incident.Title)}{TimingWording.SuffixOf(incident.Delay)}";
        var mark = MarkOf(closedAt) + string.Join('\n', keys);
        if (news == IncidentNews.HasOutage) mark += incident.Alarms.Where(one => BuiltInRule.IsOutage(one.Rule)).MaxBy(one => one.Last)!.Id;
        var message = Make(NotificationKind.Incident, incident.Severity, subject, text, [incident], MissingAlarms.None, mark);
        return message with { IsUpdate = news == IncidentNews.HasSpread };
    }

    /// <summary>Returns the message about what was too much for an hour.</summary>
    /// <param name="incidents">The incidents.</param>
    /// <param name="closedAt">When somebody closed an alarm of them; 0 if nobody did.</param>
    /// <param name="missing">The alarms of which only the number is known.</param>
    /// <param name="missingDue">When these are due: two summaries with the same numbers are different messages.</param>
    public Notification Summary(IReadOnlyList<Incident> incidents, long closedAt, MissingAlarms missing, long missingDue)
    {
        var severity = incidents.Select(incident => incident.Severity).Append(missing.Severity).Max();
        var text = new StringBuilder();
        var what = incidents.All(incident => incident.Delay.IsOver) ? "late incident" : "more incident";
        var subject = incidents.Count > 0
            ? $"{Count(incidents.Count, what)}, highest severity {WordOf(severity)}"
            : missing.Alarms > 0 ? $"{Count(missing.Alarms, "more alarm")}, highest severity {WordOf(severity)}" : "Alarms may be missing";
        text.Append(CultureInfo.InvariantCulture, $"{subject}\n\n");
        foreach (var group in incidents.GroupBy(incident => incident.Severity).OrderByDescending(group => group.Key))
            Add(text, WordOf(group.Key), $"{Count(group.Count(), "incident")}, {Count(group.Sum(one => one.Alarms.Count), "alarm")}");
        incidents = [.. incidents.OrderByDescending(one => one.Severity)];
        if (incidents.Count > 0) text.Append("\nMost severe first:\n");
        foreach (var one in incidents.Take(ListedMax))
        {
            var title = SafeText.Of(one.Title, TitleMax) + TimingWording.SuffixOf(one.Delay);
            text.Append(CultureInfo.InvariantCulture, $"  {WordOf(one.Severity)}: {title}, since {TimeOf(one.First)}\n");
            text.Append(CultureInfo.InvariantCulture, $"    massif incident show {one.Id}\n");
        }

        if (incidents.Count > ListedMax)
            text.Append(CultureInfo.InvariantCulture, $"  and {Count(incidents.Count - ListedMax, "more incident")}\n");
        AddMissing(text, missing);
        text.Append("\nFull list: massif incident ls\n");
        if (console is not null) text.Append(CultureInfo.InvariantCulture, $"Console:   {console}incidents\n");
        return Make(
            NotificationKind.Summary, severity, subject, text, incidents, missing,
            MarkOf(closedAt) + (missing == MissingAlarms.None ? "" : $"{missingDue}"));
    }

    /// <summary>Returns the message that withdraws predictions and late alarms.</summary>
    public Notification Withdrawal(IReadOnlyList<IncidentAlarm> alarms)
    {
        var (what, heading) = alarms.Any(alarm => alarm.Timing.IsWithdrawn)
            ? ("alarm", "Further events have refuted these alarms")
            : ("prediction", "These violations are no longer predicted");
        return OfEnded(NotificationKind.Withdrawal, $"WITHDRAWN: {Count(alarms.Count, what)}", heading, alarms);
    }

    /// <summary>Returns the message that outages have ended.</summary>
    public Notification Recovery(IReadOnlyList<IncidentAlarm> alarms) =>
        OfEnded(NotificationKind.Recovery, $"RESOLVED: {Count(alarms.Count, "outage")}", "These nodes and agents are back", alarms);

    private Notification OfEnded(NotificationKind kind, string subject, string heading, IReadOnlyList<IncidentAlarm> alarms)
    {
        var text = new StringBuilder($"{subject}\n\n{heading}:\n");
        foreach (var alarm in alarms.Take(ListedMax))
        {
            var key = Listed([.. alarm.Key.Select(SafeText.Of)]);
            text.Append(CultureInfo.InvariantCulture, $"  {SafeText.Of(alarm.Title, TitleMax)}: {key}{SafeText.CreditOf(alarm)}\n");
            text.Append(CultureInfo.InvariantCulture, $"    massif alarm show {alarm.Id}\n");
        }

        if (alarms.Count > ListedMax) text.Append(CultureInfo.InvariantCulture, $"  and {Number(alarms.Count - ListedMax)} more\n");
        var mark = string.Join(' ', alarms.Select(alarm => $"{alarm.Id}/{alarm.Last}"));
        return Make(kind, AlarmSeverity.Low, subject, text, [.. Incidents.Join(alarms, Assets.None)], MissingAlarms.None, mark);
    }

    /// <summary>Returns a message that only shows that messages arrive.</summary>
    /// <param name="now">The time, nanoseconds since 1970 UTC.</param>
    public Notification Test(long now)
    {
        var text = new StringBuilder();
        text.Append("This is a test notification. No action is required.\n\n");
        text.Append(CultureInfo.InvariantCulture, $"It was sent at {TimeOf(now)} with: massif output test\n");
        text.Append("Incident notifications will be delivered the same way.\n");
        return Make(NotificationKind.Test, AlarmSeverity.Low, "TEST, no action required", text, [], MissingAlarms.None, $"{now}");
    }

    /// <summary>Returns a message without any text of events. Somebody else's words must not get it refused.</summary>
    public Notification WithoutTexts(Notification message)
    {
        var text = new StringBuilder();
        // The subject of a summary or withdrawal has only numbers.
        var subject = message.Kind != NotificationKind.Incident ? message.Subject : $"{WordOf(message.Severity)}: 1 incident";
        text.Append(CultureInfo.InvariantCulture, $"{subject}\n\n");
        text.Append("The receiver rejected the full notification, possibly because it contained text chosen by an attacker.\n\n");
        foreach (var incident in message.Incidents.Take(ListedMax))
            text.Append(CultureInfo.InvariantCulture, $"  massif incident show {incident.Id}\n");
        AddMissing(text, message.Missing);
        text.Append("\n  massif incident ls\n");
        var bare = message.Incidents.Select(incident => incident with { Title = "", Entities = [], Alarms = [] }).ToList();
        var mark = $"without texts {message.Id}";
        return Make(message.Kind, message.Severity, $"{subject}, details omitted", text, bare, message.Missing, mark) with
        {
            Thread = message.Thread,
        };
    }

    private static void AddDelay(StringBuilder text, Incident incident)
    {
        if (incident.Delay.LateSeconds == 0) return;
        var reported = incident.Alarms.Max(alarm => alarm.Timing.ReportedAt(alarm.Last));
        var reaction = incident.Delay.IsOver ? $" {TimingWording.NoReaction}" : "";
        Add(text, "Late", $"by {TimingWording.DelayOf(incident.Delay)}, reported at {TimeOf(reported)}.{reaction}");
    }

    private static void AddMissing(StringBuilder text, MissingAlarms missing)
    {
        if (missing.Alarms > 0)
        {
            var parts = new[] { (missing.Critical, "critical"), (missing.High, "high"), (missing.Medium, "medium"), (missing.Low, "low") };
            var numbers = string.Join(", ", parts.Where(part => part.Item1 > 0).Select(part => $"{Number(part.Item1)} {part.Item2}"));
            text.Append(CultureInfo.InvariantCulture, $"\n{Count(missing.Alarms, "more alarm")} came too fast or too late to be listed: ");
            text.Append(CultureInfo.InvariantCulture, $"{numbers}\n");
        }

        if (missing.Gaps > 0)
            text.Append("\nSome entries were lost before this gateway could announce them. They may have included alarms.\n");
    }

    /// <summary>Says what to do. Operators have signed these texts, so links and commands in them stay as they are.</summary>
    private static void AddDescriptions(StringBuilder text, Incident incident)
    {
        var rules = incident.Alarms.Where(alarm => alarm.Description is { Length: > 0 }).OrderByDescending(alarm => alarm.Severity)
            .DistinctBy(alarm => alarm.Rule).Take(DescriptionsListedMax).ToList();
        if (rules.Count > 0) text.Append("\nWhat it means and what to do:\n");
        foreach (var rule in rules)
        {
            var description = EventText.Printable(rule.Description!.ReplaceLineEndings(" "));
            text.Append(CultureInfo.InvariantCulture, $"  {SafeText.Of(rule.Title, TitleMax)}: {description}\n");
        }
    }

    private static void AddFields(StringBuilder text, string name, IEnumerable<AlarmKeyField> fields)
    {
        if (fields.Select(SafeText.Of).ToList() is [_, ..] names) Add(text, name, Listed(names));
    }

    /// <summary>Returns what tells an alarm from others about the same entities.</summary>
    private static string DetailsOf(IncidentAlarm alarm) => KeyParts.DetailsOf(alarm.Key).ToList() is [_, ..] details
        ? $" ({SafeText.Of(string.Join(", ", details.Select(IncidentTitle.DetailOf)), TitleMax)})"
        : "";

    private static string Listed(List<string> names)
    {
        var more = names.Count - EntitiesListedMax;
        return string.Join(", ", names.Take(EntitiesListedMax)) + (more > 0 ? $" and {more} more" : "");
    }

    private static bool IsTarget(string field) => field != "destination.user.name"
        && (field.StartsWith("destination.", StringComparison.Ordinal) || field.StartsWith("host.", StringComparison.Ordinal));

    private static void Add(StringBuilder text, string name, string value) =>
        text.Append(CultureInfo.InvariantCulture, $"{name + ":",-11}{value}\n");

    private static string MarkOf(long closedAt) => closedAt == 0 ? "" : $"closed {closedAt} ";

    private static string WordOf(AlarmSeverity severity) => YamlMap.Word(severity).ToUpperInvariant();

    private static string Number(double number) => number.ToString("N0", CultureInfo.InvariantCulture);

    // A rule counts events or values, or adds them up. That is not how often the thing in its title happened.
    private static string CountOf(IncidentAlarm alarm) => alarm.Count == 1 ? "" : $", the rule counted {Number(alarm.Count)}";

    private static string Count(long count, string what) => $"{Number(count)} {what}{(count == 1 ? "" : "s")}";

    private static string TimeOf(long nanoseconds) =>
        DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / 100).ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);

    private Notification Make(
        NotificationKind kind,
        AlarmSeverity severity,
        string subject,
        StringBuilder text,
        IReadOnlyList<Incident> incidents,
        MissingAlarms missing,
        string mark = "")
    {
        // Others know a message by its id and may drop the second one. So it has to change with everything that people must hear of.
        var contents = string.Join('\n', incidents.Select(incident => $"{incident.Id} {incident.Severity}"));
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{output}\n{kind}\n{mark}\n{missing}\n{contents}"));
        var message = new Notification(kind, Convert.ToHexStringLower(hash)[..32], severity, subject, text.ToString().TrimEnd('\n'))
        {
            Incidents = incidents,
            Missing = missing,
            Json = default,
        };
        if (incidents.Count == 1) message = message with { Thread = incidents[0].Id };
        return message with { Json = MessageJson.Of(message, output, console) };
    }
}
