using System.Text.Json;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Alarms as JSON with ECS names; equal alarms give equal text at every replica.</summary>
public static class AlarmJson
{
    /// <summary>Writes one alarm as an object, with the links of the channels that <paramref name="showsLinksOf"/> accepts.</summary>
    public static void Write(Utf8JsonWriter writer, Alarm alarm, Func<string, bool>? showsLinksOf = null)
    {
        writer.WriteStartObject();
        writer.WriteString("id", alarm.Id.ToString());
        writer.WriteNumber("revision", alarm.Revision);
        writer.WriteString("rule", alarm.RuleId);
        writer.WriteNumber("version", alarm.RuleVersion);
        writer.WriteString("title", alarm.Title);
        if (alarm.Author.Length > 0) writer.WriteString("author", alarm.Author);
        writer.WriteString("severity", WordOf(alarm.Severity));
        writer.WriteString("edge", alarm.Stream.Edge);
        writer.WriteString("class", alarm.Stream.Class == 0 ? "bulk"u8 : "urgent"u8);
        WriteTexts(writer, "edges", alarm.Edges);
        WriteTexts(writer, "channels", alarm.Channels);
        writer.WriteBoolean("replayed", alarm.Replayed);
        if (alarm.Timing.LateSeconds > 0) writer.WriteNumber("late_seconds", alarm.Timing.LateSeconds);
        if (TimingWording.WordOf(alarm.Timing.Withdrawal) is { } withdrawal) writer.WriteString("withdrawn", withdrawal);
        WriteFields(writer, "key", alarm.Key);
        WriteTime(writer, "first", alarm.First);
        WriteTime(writer, "last", alarm.Last);
        WriteTime(writer, "closes", alarm.Closes);
        writer.WriteNumber("count", alarm.Count);
        WriteTexts(writer, "events", alarm.Events.Select(id => id.ToString()));
        writer.WriteNumber("events_omitted", alarm.EventsOmitted);
        if (alarm.Target is { } target)
        {
            writer.WriteStartObject("target");
            writer.WriteString("field", target.Field);
            writer.WriteString("value", target.Value);
            writer.WriteEndObject();
        }

        if (alarm.Process is { } finding) Write(writer, finding);
        if (!alarm.Lists.IsEmpty) WriteTexts(writer, "lists", alarm.Lists);
        if (alarm.Incident is { } incident) writer.WriteString("incident", incident.ToString());
        if (alarm.Moves > 0) writer.WriteNumber("moves", alarm.Moves);
        if (!alarm.Related.IsEmpty) WriteFields(writer, "related", alarm.Related);
        if (alarm.Links.Where(link => showsLinksOf?.Invoke(link.Channel) == true).ToList() is [_, ..] links) WriteLinks(writer, links);
        writer.WriteEndObject();
    }

    /// <summary>Writes a finding as the property <c>process</c>.</summary>
    public static void Write(Utf8JsonWriter writer, ProcessFinding finding)
    {
        writer.WriteStartObject("process");
        writer.WriteString("kind", finding.Word);
        writer.WriteString("goal", finding.Goal);
        writer.WriteString("activity", finding.Activity);
        writer.WriteNumber("steps", finding.Steps);
        writer.WriteBoolean("withdrawn", finding.IsWithdrawn);
        writer.WriteBoolean("came_true", finding.CameTrue);
        writer.WriteEndObject();
    }

    internal static string WordOf(AlarmSeverity severity) => severity switch
    {
        AlarmSeverity.Low => "low",
        AlarmSeverity.Medium => "medium",
        AlarmSeverity.High => "high",
        _ => "critical",
    };

    private static void WriteFields(Utf8JsonWriter writer, string name, IEnumerable<AlarmKeyField> fields)
    {
        writer.WriteStartObject(name);
        foreach (var (field, value) in fields) writer.WriteString(field, value);
        writer.WriteEndObject();
    }

    private static void WriteLinks(Utf8JsonWriter writer, List<EntityLink> links)
    {
        writer.WriteStartArray("links");
        foreach (var link in links)
        {
            writer.WriteStartObject();
            writer.WriteString("name", link.Name);
            writer.WriteString("address", link.Address);
            writer.WriteString("source", link.Source);
            if (link.Channel.Length > 0)
            {
                writer.WriteString("channel", link.Channel);
                WriteTime(writer, "first", link.First);
                WriteTime(writer, "last", link.Last);
            }

            writer.WriteEndObject();
        }

        writer.WriteEndArray();
    }

    private static void WriteTexts(Utf8JsonWriter writer, string name, IEnumerable<string> texts)
    {
        writer.WriteStartArray(name);
        foreach (var text in texts) writer.WriteStringValue(text);
        writer.WriteEndArray();
    }

    private static void WriteTime(Utf8JsonWriter writer, string name, long nanoseconds)
    {
        Span<byte> text = stackalloc byte[Rfc3339.Length];
        Rfc3339.Format(nanoseconds, text);
        writer.WriteString(name, text);
    }
}
