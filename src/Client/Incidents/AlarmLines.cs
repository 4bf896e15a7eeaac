using System.Collections.Concurrent;
using System.Text.Json;
using Massif.Cep;
using Massif.Events;
using static System.FormattableString;

namespace Massif.Client;

/// <summary>A log line that raised an alarm. Its text is untrusted.</summary>
/// <param name="Id">The ID of its event.</param>
/// <param name="Time">When it happened, RFC 3339.</param>
/// <param name="Text">The host, the program and the message, shortened.</param>
public sealed record AlarmLine(string Id, string Time, string Text)
{
    private const int TextMax = 500; // Characters. The alarm's page and the proof have the whole event.

    /// <summary>Reads the JSON of an event.</summary>
    public static AlarmLine Parse(string json)
    {
        var fields = JsonElement.Parse(json);
        var program = Read("event.dataset") == ProbeFinding.Dataset ? ProbeFinding.Program : Read("process.name");
        var origin = $"{Read("host.name")} {program}".Trim();
        // The message of an application's JSON is only one of its fields.
        var message = Read("event.original") is ['{', ..] and { Length: <= TextMax } whole ? whole : Read("message");
        var text = $"{origin}{(origin.Length > 0 ? ": " : "")}{message ?? Read("event.original")}";
        if (text.Length > TextMax) text = $"{text[..(char.IsHighSurrogate(text[TextMax - 1]) ? TextMax - 1 : TextMax)]}...";
        return new(Read("event.id") ?? "", FoundTimes.Of(fields).Happened, text);

        string? Read(string name) =>
            fields.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString() : null;
    }
}

/// <summary>A few of the log lines that raised an alarm: the first, and the last two.</summary>
/// <param name="Lines">The lines, oldest first.</param>
/// <param name="Note">Why lines are absent, as a sentence; null if none are.</param>
/// <param name="HasFailed">Whether absent lines may exist, but could not be read.</param>
public sealed record AlarmLines(IReadOnlyList<AlarmLine> Lines, string? Note = null, bool HasFailed = false)
{
    private const int ParallelMax = 4; // Each request makes every core read up to 1,024 events.

    /// <summary>Returns the alarms whose lines are worth reading: one of each rule first, so that a flood hides no other step.</summary>
    public static IEnumerable<string> Choose(IEnumerable<IncidentAlarm> alarms, int most) => alarms
        .GroupBy(alarm => alarm.Rule).SelectMany(same => same.Index())
        .OrderBy(one => one.Index).ThenByDescending(one => one.Item.Severity).Take(most).Select(one => one.Item.Id);

    /// <summary>Returns the lines of some alarms, by their IDs.</summary>
    /// <param name="alarms">The IDs.</param>
    /// <param name="read">Reads an alarm with the reader's rights.</param>
    /// <param name="cancel">Ends the requests.</param>
    public static async Task<IReadOnlyDictionary<string, AlarmLines>> ReadAsync(
        IEnumerable<string> alarms, Func<string, CancellationToken, Task<AlarmDetail>> read, CancellationToken cancel)
    {
        var found = new ConcurrentDictionary<string, AlarmLines>();
        var options = new ParallelOptions { MaxDegreeOfParallelism = ParallelMax, CancellationToken = cancel };
        await Parallel.ForEachAsync(alarms, options, async (id, stop) => found[id] = Of(await read(id, stop)));
        return found;
    }

    /// <summary>Selects the lines of an alarm.</summary>
    public static AlarmLines Of(AlarmDetail detail)
    {
        if (detail is { Alarm: null, Error: AlarmDetail.Absent }) return new([], "The cores no longer retain this alarm or its log lines.");
        if (detail.Alarm is not { } alarm) return new([], $"Its log lines cannot be read: {detail.Error}.", HasFailed: true);
        if (alarm.Rule == BuiltInRule.Manual.Id) return new([], "An analyst opened this case. Its attachments have what was found.");
        if (alarm.Edge.Length == 0) return new([], "The cores raised this alarm without log lines.");
        if (alarm.Events.Count == 0) return new([], "It lists no log lines. They may have been erased.");
        var lines = detail.Events.Take(1).Concat(detail.Events.Skip(1).TakeLast(2)).Select(AlarmLine.Parse).ToList();
        if (detail.Outage is { } outage) return new(lines, outage, HasFailed: true);
        return new(lines, detail.Missing.Count == 0 ? null : Invariant(
            $"Log lines that have expired, or that the cores cannot confirm: {detail.Missing.Count:N0} of {alarm.Events.Count:N0}."));
    }
}
