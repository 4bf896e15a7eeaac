using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Outputs.Formats;

/// <summary>One <c>LogRecord</c> of the OpenTelemetry protocol in its JSON encoding, where 64-bit numbers are strings.</summary>
/// <remarks>
/// The id is the attribute <c>log.record.uid</c>: records with equal values are duplicates. The other attributes have the names of
/// <see cref="EcsFormat"/>.
/// </remarks>
internal sealed class OtelFormat : JsonFormat
{
    private static readonly ImmutableArray<EventField> Attributes =
    [
        .. FieldNames.All.Except(
            [EventField.Time, EventField.TimeObserved, EventField.Message, EventField.Original, EventField.Flags, EventField.Attributes]),
    ];

    /// <inheritdoc />
    protected override void Write(Utf8JsonWriter json, in EventView view, EventId id)
    {
        Begin(json, view.Time is null ? null : view.EventTime, view.TimeObserved, view.Severity, view.Text(EventField.Message));
        WriteAttribute(json, "log.record.uid", Descriptions.IdOf(id, stackalloc byte[Descriptions.EventIdBytesMax]));
        foreach (var field in Attributes) WriteField(json, view, field);
        var extra = view.Attributes;
        var keys = default(LabelKeys);
        while (extra.MoveNext())
        {
            var name = "labels." + LabelKeys.Next(extra.Name, ref keys);
            if (extra.IsNumber) WriteAttribute(json, name, extra.Number);
            else WriteAttribute(json, name, extra.Value);
            if (PodLabels.NameOf(extra) is { } ofPod) WriteAttribute(json, ofPod, extra.Value);
        }

        if (OrderMark.Of(view) is { IsEmpty: false } mark) WriteAttribute(json, OrderMark.Name, mark);
        if (EventTags.Any(view)) WriteTags(json, view);
        if (!view.Raw.IsEmpty) WriteAttribute(json, "log.record.original", view.Raw);
        End(json);
    }

    /// <inheritdoc />
    protected override void Write(Utf8JsonWriter json, Alarm alarm)
    {
        var severity = Scales.SyslogOf(alarm.Severity);
        Begin(json, alarm.Last, alarm.Last, severity, Encoding.UTF8.GetBytes(Descriptions.TextOf(alarm)));
        WriteAttribute(json, "log.record.uid", Descriptions.IdOf(alarm));
        WriteAttribute(json, "event.kind", "alert"u8);
        WriteAttribute(json, "rule.id", alarm.RuleId);
        WriteAttribute(json, "rule.version", alarm.RuleVersion);
        WriteAttribute(json, "rule.name", alarm.Title);
        if (alarm.Author.Length > 0) WriteAttribute(json, "rule.author", alarm.Author);
        if (Descriptions.IsWithdrawn(alarm)) WriteAttribute(json, "event.action", Descriptions.WithdrawalOf(alarm));
        WriteAttribute(json, "massif.count", alarm.Count);
        foreach (var (field, value) in alarm.Key) WriteAttribute(json, field, value);
        End(json);
    }

    /// <inheritdoc />
    protected override void Write(Utf8JsonWriter json, PastDecision decision)
    {
        var time = Descriptions.TimeOf(decision);
        Begin(json, time, time, Scales.ChangeSeverity, Encoding.UTF8.GetBytes(Descriptions.TextOf(decision)));
        WriteAttribute(json, "log.record.uid", Descriptions.IdOf(decision));
        WriteAttribute(json, "event.category", "configuration"u8);
        WriteAttribute(json, "event.action", $"{decision.Kind}-changed");
        WriteAttribute(json, "user.name", decision.Operator);
        End(json);
    }

    /// <inheritdoc />
    protected override void Write(Utf8JsonWriter json, NodeFault fault)
    {
        Begin(json, fault.Time, fault.Time, Scales.FaultSeverity, Encoding.UTF8.GetBytes(Descriptions.TextOf(fault)));
        WriteAttribute(json, "log.record.uid", fault.Id);
        WriteAttribute(json, "event.kind", "alert"u8);
        WriteAttribute(json, "event.action", "node-fault"u8);
        WriteAttribute(json, "massif.fault.node", fault.Node);
        WriteAttribute(json, "massif.fault.kind", fault.Kind);
        End(json);
    }

    /// <inheritdoc />
    protected override void Write(Utf8JsonWriter json, OutputGap gap)
    {
        Begin(json, gap.Time, gap.Time, Scales.GapSeverity, Encoding.UTF8.GetBytes(Descriptions.TextOf(gap)));
        WriteAttribute(json, "log.record.uid", gap.Id);
        WriteAttribute(json, "event.action", "output-gap"u8);
        End(json);
    }

    private static void Begin(Utf8JsonWriter json, long? time, long observed, int syslogSeverity, ReadOnlySpan<byte> body)
    {
        json.WriteStartObject();
        if (time >= 0) WriteInteger(json, "timeUnixNano"u8, time.Value); // The protocol has no times before 1970.
        WriteInteger(json, "observedTimeUnixNano"u8, observed);
        json.WriteNumber("severityNumber"u8, SeverityOf(syslogSeverity));
        json.WriteString("severityText"u8, EventWords.OfSeverity(syslogSeverity));
        json.WriteStartObject("body"u8);
        json.WritePropertyName("stringValue"u8);
        EventJson.WriteText(json, body);
        json.WriteEndObject();
        json.WriteStartArray("attributes"u8);
    }

    private static void End(Utf8JsonWriter json)
    {
        json.WriteEndArray();
        json.WriteEndObject();
    }

    // OpenTelemetry, Logs Data Model, appendix B: the example for syslog.
    private static int SeverityOf(int syslog) => syslog switch
    {
        0 => 21,
        1 => 19,
        2 => 18,
        3 => 17,
        4 => 13,
        5 => 10,
        6 => 9,
        _ => 5,
    };

    private static void WriteField(Utf8JsonWriter json, in EventView view, EventField field)
    {
        if (!view.Has(field)) return;
        var name = FieldNames.NameOf(field);
        if (view.TryGetNumber(field, out var number))
        {
            WriteAttribute(json, name, number);
            return;
        }

        Span<byte> text = stackalloc byte[IpAddress.TextLengthMax];
        var isAddress = view.TryGetAddress(field, out var address) & address.TryFormat(text, out var length);
        WriteAttribute(json, name, isAddress ? text[..length] : view.Text(field));
    }

    private static void WriteTags(Utf8JsonWriter json, in EventView view)
    {
        BeginAttribute(json, "tags");
        json.WriteStartObject("arrayValue"u8);
        json.WriteStartArray("values"u8);
        foreach (var tag in EventTags.NamesOf(view))
        {
            json.WriteStartObject();
            json.WriteString("stringValue"u8, tag);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
        EndAttribute(json);
    }

    private static void WriteAttribute(Utf8JsonWriter json, string name, string value)
    {
        BeginAttribute(json, name);
        json.WriteString("stringValue"u8, value);
        EndAttribute(json);
    }

    private static void WriteAttribute(Utf8JsonWriter json, string name, ReadOnlySpan<byte> value)
    {
        BeginAttribute(json, name);
        json.WritePropertyName("stringValue"u8);
        EventJson.WriteText(json, value);
        EndAttribute(json);
    }

    private static void WriteAttribute(Utf8JsonWriter json, string name, long value)
    {
        BeginAttribute(json, name);
        WriteInteger(json, "intValue"u8, value);
        EndAttribute(json);
    }

    private static void BeginAttribute(Utf8JsonWriter json, string name)
    {
        json.WriteStartObject();
        json.WriteString("key"u8, name);
        json.WriteStartObject("value"u8);
    }

    private static void EndAttribute(Utf8JsonWriter json)
    {
        json.WriteEndObject();
        json.WriteEndObject();
    }

    private static void WriteInteger(Utf8JsonWriter json, ReadOnlySpan<byte> name, long value)
    {
        Span<byte> digits = stackalloc byte[20];
        value.TryFormat(digits, out var length, default, CultureInfo.InvariantCulture);
        json.WriteString(name, digits[..length]);
    }
}
