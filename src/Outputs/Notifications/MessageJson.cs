using System.Buffers;
using System.Text.Json;
using Massif.Cep;
using Massif.Configuration;
using Massif.Events;

namespace Massif.Outputs.Notifications;

/// <summary>Messages as JSON. Texts of events are in it as they are, so a program must not take them for commands or HTML.</summary>
internal static class MessageJson
{
    private const int IncidentsMax = 100;
    private const int AlarmsMax = 20; // Of one incident.

    /// <summary>Returns a message as one object in one line.</summary>
    public static ReadOnlyMemory<byte> Of(Notification message, string output, Uri? console)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes))
        {
            json.WriteStartObject();
            json.WriteString("kind", YamlMap.Word(message.Kind));
            json.WriteString("id", message.Id);
            json.WriteString("output", output);
            json.WriteString("severity", YamlMap.Word(message.Severity));
            json.WriteString("subject", message.Subject);
            json.WriteString("text", message.Text);
            json.WriteStartArray("incidents");
            foreach (var incident in message.Incidents.Take(IncidentsMax)) Write(json, incident, console);
            json.WriteEndArray();
            json.WriteNumber("incidents_omitted", Math.Max(0, message.Incidents.Count - IncidentsMax));
            json.WriteNumber("alarms_omitted", message.Missing.Alarms);
            json.WriteBoolean("gap", message.Missing.Gaps > 0);
            json.WriteEndObject();
        }

        return bytes.WrittenMemory;
    }

    private static void Write(Utf8JsonWriter json, Incident incident, Uri? console)
    {
        json.WriteStartObject();
        json.WriteString("id", incident.Id);
        if (console is not null) json.WriteString("url", $"{console}incidents/{incident.Id}");
        json.WriteString("title", incident.Title);
        json.WriteString("severity", YamlMap.Word(incident.Severity));
        json.WriteStartArray("entities");
        foreach (var (field, value) in incident.Entities)
        {
            json.WriteStartObject();
            json.WriteString("field", field);
            json.WriteString("value", value);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteString("first", Rfc3339.ToString(incident.First));
        json.WriteString("last", Rfc3339.ToString(incident.Last));
        json.WriteNumber("count", incident.Count);
        json.WriteStartArray("alarms");
        foreach (var alarm in incident.Worst(AlarmsMax)) Write(json, alarm);
        json.WriteEndArray();
        json.WriteNumber("alarms_omitted", Math.Max(0, incident.Alarms.Count - AlarmsMax));
        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, IncidentAlarm alarm)
    {
        json.WriteStartObject();
        json.WriteString("id", alarm.Id);
        json.WriteString("rule", alarm.Rule);
        json.WriteString("title", alarm.Title);
        if (alarm.Description is { Length: > 0 } description) json.WriteString("description", description);
        if (alarm.Author is { } author) json.WriteString("author", author);
        json.WriteString("severity", YamlMap.Word(alarm.Severity));
        json.WriteStartObject("key");
        foreach (var (field, value) in alarm.Key.DistinctBy(one => one.Field)) json.WriteString(field, value);
        json.WriteEndObject();
        json.WriteString("first", Rfc3339.ToString(alarm.First));
        json.WriteString("last", Rfc3339.ToString(alarm.Last));
        if (alarm.Timing.LateSeconds > 0) json.WriteNumber("late_seconds", alarm.Timing.LateSeconds);
        json.WriteNumber("count", alarm.Count);
        json.WriteEndObject();
    }
}
