using System.Text.Json;
using Massif.Events;

namespace Massif.Cli;

/// <summary>Formats an event for a terminal.</summary>
internal static class EventLine
{
    /// <summary>Returns an event as one line: time, edge, host, application, message.</summary>
    /// <param name="json">The event.</param>
    /// <param name="asRulesSeeIt">
    /// True for the time that the rules use: the time of the edge, or for a replayed event the time in the line. False always gives
    /// the time in the line.
    /// </param>
    public static string Of(string json, bool asRulesSeeIt = false)
    {
        using var document = JsonDocument.Parse(json);
        var fields = document.RootElement;
        string Text(string name) =>
            fields.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String
                ? Output.Printable(value.GetString()!)
                : "-";
        var isReplayed = fields.TryGetProperty("tags", out var tags) && tags.ValueKind == JsonValueKind.Array
            && tags.EnumerateArray().Any(tag => tag.ValueEquals("replayed"));
        var time = asRulesSeeIt && !isReplayed ? "event.created" : "@timestamp";
        var origin = $"{Text(time)} {Text("event.id").Split('/')[0]} {Text("host.name")}";
        if (Text("event.dataset") == ProbeFinding.Dataset)
        {
            var trigger = Text("process.name") is not "-" and var program ? $", triggered by {program}" : "";
            return $"{origin} {ProbeFinding.Program}: {Text("message")} (probe {Text("rule.name")}{trigger})";
        }

        var process = Text("log.syslog.procid") is { } id and not "-" ? $"[{id}]" : "";
        return $"{origin} {Text("process.name")}{process}: {Text("message")}";
    }
}
