using System.Text;
using System.Text.Json;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Parsers.Syslog;
using Massif.Get.Recognition;
using Massif.Get.Records;

namespace Massif.Get.Exports;

/// <summary>Finds the original line, the time, the host and the program in the records that other log systems export.</summary>
/// <param name="times">Reads the times.</param>
public sealed class ExportedRecords(ExportTimes times)
{
    private static readonly MessageFacts Nothing = new();

    // Splunk's bookkeeping, and what it derives from the time.
    private static readonly string[] SplunkPrefixes = ["_", "date_", "punct", "timestartpos", "timeendpos"];

    private readonly EventDraft _draft = new();

    /// <summary>Gets the usual names of the time, best first.</summary>
    public static IReadOnlyList<string> TimeNames { get; } =
        ["_time", "@timestamp", "timestamp", "time", "datetime", "event_time", "eventtime", "timegenerated", "timecreated", "date"];

    /// <summary>Gets the name of the time; null for the first of <see cref="TimeNames"/> that a record has.</summary>
    public string? TimeName { get; init; }

    /// <summary>Gets whether Wazuh's records are archived lines even if a rule matched them. Otherwise those are alerts.</summary>
    public bool IsWazuhArchive { get; init; }

    /// <summary>Gets whether the records are rows of a table, whose times are local unless they name a zone.</summary>
    public bool IsTable { get; init; }

    /// <summary>Returns the line of a record, with its other fields as facts. Its time replaces that of the line.</summary>
    /// <exception cref="FormatException">It has no valid time.</exception>
    public SentRecord Read(JsonElement record)
    {
        if (record.ValueKind != JsonValueKind.Object) throw new FormatException("it is not a JSON object");
        var product = ExportFormat.OfNames(name => record.TryGetProperty(name, out _));
        var isSplunk = record.TryGetProperty("_raw"u8, out _);
        var time = times.Read(TimeIn(record), isUtc: !IsTable && !isSplunk);
        var read = isSplunk ? OfSplunk(record)
            : product == ExportFormat.Wazuh ? OfWazuh(record)
            : record.TryGetProperty("short_message"u8, out _) ? GelfMessage.Read(JsonParts.TextOf(record).ToArray())
            : product is null ? OfShipper(record)
            : OfGraylog(record);
        var facts = read.Facts ?? new() { MayHaveHeader = true };
        return read with { Facts = facts with { Time = time, IsTimeLocal = false, TimeCounts = true } };
    }

    private static SentRecord OfSplunk(JsonElement record)
    {
        var fields = new RecordFields(Nothing);
        fields.TrySet(Fact.Host, JsonParts.TextAt(record, "host"));
        foreach (var field in record.EnumerateObject())
        {
            var name = Encoding.UTF8.GetString(JsonParts.NameOf(field));
            if (name == "host" || SplunkPrefixes.Any(prefix => name.StartsWith(prefix, StringComparison.Ordinal))) continue;
            fields.AddLabel(JsonParts.NameOf(field), JsonParts.TextOf(field.Value));
        }

        var line = new SentRecord(JsonParts.TextAt(record, "_raw").ToArray(), fields.Facts);
        return fields.IsFull ? line.Within(JsonParts.TextOf(record).ToArray()) : line;
    }

    private static ReadOnlyMemory<byte> LineOf(in SentRecord record) =>
        record.Facts is { Text.IsEmpty: false } facts ? facts.Text : record.Message;

    private static SentRecord WithLine(in SentRecord record, ReadOnlyMemory<byte> line, MessageFacts facts) =>
        facts.Text.IsEmpty ? new(line, facts) : new(record.Message, facts with { Text = line });

    private ReadOnlySpan<byte> TimeIn(JsonElement record)
    {
        foreach (var name in TimeName is null ? TimeNames : [TimeName])
        {
            if (JsonParts.TextAt(record, name) is { IsEmpty: false } text) return text;
        }

        throw new FormatException(TimeName is null
            ? "it has no time, such as @timestamp, timestamp or _time. Name the field with --time-field"
            : $"it has no value for {TimeName}");
    }

    private SentRecord OfWazuh(JsonElement record)
    {
        var isAlert = !IsWazuhArchive && record.TryGetProperty("rule"u8, out _);
        return (isAlert ? null : WazuhArchive.Read(record)) ?? new(JsonParts.TextOf(record).ToArray(), null);
    }

    /// <summary>Graylog calls the host <c>source</c>, and leaves it and the program in the text of an RFC 3164 message.</summary>
    private SentRecord OfGraylog(JsonElement record)
    {
        var given = new RecordFields(Nothing);
        given.TrySet(Fact.Host, JsonParts.TextAt(record, "source"));
        given.TrySet(Fact.App, JsonParts.TextAt(record, "application_name"));
        given.TrySet(Fact.ProcId, JsonParts.TextAt(record, "process_id"));
        var read = JsonRecord.Read(record, given.Facts);
        var facts = read.Facts!;
        facts = facts with { Labels = [.. facts.Labels.Where(label => !IsGraylogs(label.Name.Span))] };
        var line = LineOf(read);
        var hasHost = !facts.Host.IsEmpty && line.Span.StartsWith([.. facts.Host.Span, (byte)' ']);
        var rest = hasHost ? line[(facts.Host.Length + 1)..] : line;
        var tag = SyslogTag.Read(rest.Span);
        var name = rest[..tag.NameLength];
        var isTag = tag.HasColon && (facts.App.IsEmpty ? hasHost || tag.ProcIdLength > 0 : facts.App.Span.SequenceEqual(name.Span));
        if (!isTag) return WithHeaderAllowed(read with { Facts = facts });
        var processId = tag.ProcIdLength > 0 ? rest.Slice(tag.NameLength + 1, tag.ProcIdLength) : facts.ProcId;
        facts = facts with { App = name, ProcId = processId, MayHaveHeader = false, IsShipped = true };
        return WithLine(read, rest[tag.Length..], facts);

        static bool IsGraylogs(ReadOnlySpan<byte> name) =>
            name.SequenceEqual("source"u8) || name.SequenceEqual("application_name"u8) || name.SequenceEqual("process_id"u8)
            || name.StartsWith("gl2_accounted"u8) || name.StartsWith("gl2_processing"u8) || name.StartsWith("gl2_receive"u8);
    }

    /// <summary>Ingest pipelines shorten or remove the message, and can keep the line in <c>event.original</c>.</summary>
    private SentRecord OfShipper(JsonElement record)
    {
        var original = WindowsRecord.IsEvent(record) ? [] : JsonParts.TextAt(record, "event.original");
        if (original.IsEmpty) return WithHeaderAllowed(JsonRecord.Read(record, Nothing));
        var fields = JsonRecord.FieldsBeside(record, JsonParts.ValueAt(record, "event.original"), Nothing);
        var read = new SentRecord(original.ToArray(), fields.Facts);
        return WithHeaderAllowed(fields.IsFull ? read.Within(JsonParts.TextOf(record).ToArray()) : read);
    }

    /// <summary>Logstash and ingest pipelines copy the program from a header that stays in the line.</summary>
    private SentRecord WithHeaderAllowed(SentRecord record)
    {
        if (record.Facts is not { App.IsEmpty: false } facts || LineOf(record).Span.IndexOf(facts.App.Span) < 0) return record;
        EventTranslator.Standard.Translate(LineOf(record).Span, default, _draft);
        if (_draft.Parser == EventParser.Raw || !_draft.Text(EventField.App).SequenceEqual(facts.App.Span)) return record;
        return record with { Facts = facts with { App = default, ProcId = default, MayHaveHeader = true, IsShipped = false } };
    }
}
