using System.Buffers;
using System.Text.Json;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Outputs.Formats;

/// <summary>
/// JSON with the names of the Elastic Common Schema: one flat object with dotted names. Events are as in <c>massif tail --json</c>,
/// plus the fields of <see cref="EcsGeo"/>.
/// </summary>
internal sealed class EcsFormat : JsonFormat
{
    private readonly EventJsonWriter _events = new();
    private readonly ArrayBufferWriter<byte> _more = new();

    /// <inheritdoc />
    public override void Write(IBufferWriter<byte> destination, in EventView view, EventId id)
    {
        _more.ResetWrittenCount();
        EcsGeo.Write(_more, view);
        if (OrderMark.Of(view) is { IsEmpty: false } mark)
        {
            _more.Write(",\"massif.order\":\""u8);
            _more.Write(mark);
            _more.Write("\""u8);
        }

        _events.Write(destination, view, id, _more.WrittenSpan);
    }

    /// <inheritdoc />
    protected override void Write(Utf8JsonWriter json, in EventView view, EventId id) => EventJson.Write(json, view, id);

    /// <inheritdoc />
    protected override void Write(Utf8JsonWriter json, Alarm alarm)
    {
        Begin(json, "alert", Descriptions.IdOf(alarm), alarm.Last);
        json.WriteString("rule.id", alarm.RuleId);
        json.WriteString("rule.name", alarm.Title);
        if (alarm.Author.Length > 0) WriteList(json, "rule.author", [alarm.Author]);
        json.WriteString("message", Descriptions.TitleOf(alarm));
        if (Descriptions.IsWithdrawn(alarm)) json.WriteString("event.action", Descriptions.WithdrawalOf(alarm));
        json.WriteNumber("event.severity", EcsAlarm.SeverityOf(alarm));
        foreach (var (field, value) in EcsAlarm.EntitiesOf(alarm)) json.WriteString(field, value);
        if (EcsAlarm.TechniquesOf(alarm) is [_, ..] techniques)
        {
            json.WriteString("threat.framework", EcsAlarm.Framework);
            WriteList(json, "threat.technique.id", techniques);
            if (EcsAlarm.SubtechniquesOf(alarm) is [_, ..] parts) WriteList(json, "threat.technique.subtechnique.id", parts);
        }

        if (alarm.Incident is { } incident) json.WriteString("massif.incident.id", incident.ToString());
        json.WritePropertyName("massif.alarm");
        AlarmJson.Write(json, alarm);
        json.WriteEndObject();
    }

    /// <inheritdoc />
    protected override void Write(Utf8JsonWriter json, PastDecision decision)
    {
        Begin(json, "event", Descriptions.IdOf(decision), Descriptions.TimeOf(decision));
        json.WriteString("event.category", "configuration");
        json.WriteString("event.action", $"{decision.Kind}-changed");
        json.WriteString("user.name", decision.Operator);
        json.WriteString("message", Descriptions.TextOf(decision));
        json.WriteEndObject();
    }

    /// <inheritdoc />
    protected override void Write(Utf8JsonWriter json, NodeFault fault)
    {
        Begin(json, "alert", fault.Id, fault.Time);
        json.WriteString("event.action", "node-fault");
        json.WriteString("message", Descriptions.TextOf(fault));
        json.WriteString("massif.fault.node", fault.Node);
        json.WriteString("massif.fault.kind", fault.Kind);
        WriteList(json, "massif.fault.reported_by", fault.ReportedBy);
        json.WriteBoolean("massif.fault.proved", fault.IsProved);
        json.WriteEndObject();
    }

    /// <inheritdoc />
    protected override void Write(Utf8JsonWriter json, OutputGap gap)
    {
        Begin(json, "event", gap.Id, gap.Time);
        json.WriteString("event.action", "output-gap");
        json.WriteString("message", Descriptions.TextOf(gap));
        json.WriteEndObject();
    }

    private static void WriteList(Utf8JsonWriter json, string name, IEnumerable<string> values)
    {
        json.WriteStartArray(name);
        foreach (var value in values) json.WriteStringValue(value);
        json.WriteEndArray();
    }

    private static void Begin(Utf8JsonWriter json, string kind, string id, long time)
    {
        Span<byte> text = stackalloc byte[Rfc3339.Length];
        Rfc3339.Format(time, text);
        json.WriteStartObject();
        json.WriteString("event.id", id);
        json.WriteString("@timestamp", text);
        json.WriteString("event.kind", kind);
    }
}
