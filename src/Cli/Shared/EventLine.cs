using System.Globalization;
using System.Text.Json;
using Massif.Client;
using Massif.Events;
using Massif.Query.Highlights;

namespace Massif.Cli;

/// <summary>Formats an event for a terminal.</summary>
internal static class EventLine
{
    private const string MatchStart = "\e[1;31m", MatchEnd = "\e[0m"; // Bold and red, as in grep.

    /// <summary>Returns an event as one line: time, edge, host, application, message.</summary>
    /// <param name="json">The event.</param>
    /// <param name="clock">The clock of its time.</param>
    /// <param name="zone">The zone in which to show the time; null for UTC.</param>
    /// <param name="highlighter">What to show in color; null for nothing.</param>
    public static string Of(
        string json, SearchClock clock = SearchClock.Event, TimeZoneInfo? zone = null, Highlighter? highlighter = null)
    {
        using var document = JsonDocument.Parse(json);
        var fields = document.RootElement;
        var highlights = highlighter?.In(ValuesOf(fields)) ?? EventHighlights.None;
        string Marked(string name) =>
            fields.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String
                ? string.Concat(highlights.Split(name, value.GetString()!).Select(Colored))
                : "-";
        string Text(string name) =>
            fields.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String
                ? Output.Printable(value.GetString()!)
                : "-";
        var time = FoundTimes.Of(fields).On(clock) is [_, ..] known ? Output.Printable(known) : "-";
        var origin = $"{InZone(time, zone)} {Text("event.id").Split('/')[0]} {Marked("host.name")}";
        if (fields.TryGetProperty(DomainField.Name, out _)) origin = $"{Text(DomainField.Name)} {origin}";
        if (Text("event.dataset") == ProbeFinding.Dataset)
        {
            var trigger = Text("process.name") is not "-" and var program ? $", triggered by {program}" : "";
            return $"{origin} {ProbeFinding.Program}: {Marked("message")} (probe {Text("rule.name")}{trigger})";
        }

        var process = Text("log.syslog.procid") is { } id and not "-" ? $"[{id}]" : "";
        return $"{origin} {Marked("process.name")}{process}: {Marked("message")}";
    }

    /// <summary>Returns an RFC 3339 time in UTC with the offset of a zone instead; any other text as it is.</summary>
    public static string InZone(string text, TimeZoneInfo? zone)
    {
        if (zone is null || !Rfc3339.TryParse(text, out _)) return text;
        var seconds = "yyyy-MM-ddTHH:mm:ss".Length;
        var local = TimeZoneInfo.ConvertTime(DateTimeOffset.Parse($"{text[..seconds]}Z", CultureInfo.InvariantCulture), zone);
        return string.Create(CultureInfo.InvariantCulture, $"{local:s}{text[seconds..^1]}{local:zzz}");
    }

    private static IEnumerable<(string, string)> ValuesOf(JsonElement fields) =>
        from field in fields.EnumerateObject()
        from value in field.Value.ValueKind == JsonValueKind.Array ? field.Value.EnumerateArray().ToArray() : [field.Value]
        select (field.Name, value.ToString());

    private static string Colored(TextPiece piece) =>
        piece.IsMatch ? $"{MatchStart}{Output.Printable(piece.Text)}{MatchEnd}" : Output.Printable(piece.Text);
}
