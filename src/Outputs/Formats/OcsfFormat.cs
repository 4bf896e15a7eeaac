using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Outputs.Formats;

/// <summary>JSON of the Open Cybersecurity Schema Framework, version 1.8.0. The id is <c>metadata.uid</c>.</summary>
/// <remarks>
/// Logins and ended sessions are of the class Authentication, alarms of Detection Finding, changes of Entity Management, all else of Base
/// Event. Fields that a class does not have are in <c>unmapped</c>, with the names of <see cref="EcsFormat"/>.
/// </remarks>
internal sealed class OcsfFormat : JsonFormat
{
    private const int BaseEvent = 0;
    private const int Authentication = 3002;
    private const int EntityManagement = 3004;
    private const int DetectionFinding = 2004;
    private const int Logon = 1; // Of the class Authentication.
    private const int Logoff = 2;
    private const int Create = 1; // Of the class Detection Finding.
    private const int Update = 2;
    private const int Close = 3;
    private const int Other = 99; // Of most lists of numbers in the schema.

    private static readonly ImmutableArray<EventField> UnmappedAlways =
    [
        .. FieldNames.All.Except(
        [
            EventField.Time, EventField.TimeObserved, EventField.TimestampText, EventField.Outcome, EventField.Action, EventField.Count,
            EventField.TimeFirst, EventField.TimeLast, EventField.Message, EventField.Original,
        ]),
    ];

    private static readonly ImmutableArray<EventField> UnmappedOfLogins =
    [
        .. UnmappedAlways.Except(
        [
            EventField.UserName, EventField.App, EventField.Host, EventField.SourceAddress, EventField.SourcePort, EventField.SourceHost,
        ]),
    ];

    /// <inheritdoc />
    protected override void Write(Utf8JsonWriter json, in EventView view, EventId id)
    {
        var isFinding = ProbeFinding.Is(view);
        var activity = isFinding ? Other : ActivityOf(view.Action); // A probe may name its finding "login".
        var isLogin = activity is Logon or Logoff;
        Begin(json, isLogin ? Authentication : BaseEvent, activity, view.EventTime, view.Severity);
        if (activity == Other) json.WriteString("activity_name"u8, view.Text(EventField.Action));
        if (view.Outcome != EventOutcome.None) json.WriteNumber("status_id"u8, StatusOf(view.Outcome));
        WriteText(json, "message"u8, view, EventField.Message);
        BeginMetadata(json, Descriptions.IdOf(id, stackalloc byte[Descriptions.EventIdBytesMax]));
        if (isFinding) json.WriteString("log_provider"u8, ProbeFinding.ProgramUtf8);
        WriteTime(json, "logged_time"u8, view.TimeObserved);
        WriteText(json, "original_time"u8, view, EventField.TimestampText);
        json.WriteEndObject();
        if (view.Count > 1) WriteCount(json, view);
        if (isLogin) WriteLogin(json, view);
        if (!view.Raw.IsEmpty) WriteText(json, "raw_data"u8, view, EventField.Original);
        json.WriteStartObject("unmapped"u8);
        foreach (var field in isLogin ? UnmappedOfLogins : UnmappedAlways) EventJson.WriteField(json, view, field);
        if (OrderMark.Of(view) is { IsEmpty: false } mark) json.WriteString(OrderMark.Name, mark);
        json.WriteEndObject();
        json.WriteEndObject();
    }

    /// <inheritdoc />
    protected override void Write(Utf8JsonWriter json, Alarm alarm)
    {
        var activity = Descriptions.IsWithdrawn(alarm) ? Close : alarm.Revision == 1 ? Create : Update;
        Begin(json, DetectionFinding, activity, alarm.Last, Scales.SyslogOf(alarm.Severity));
        if (activity == Create) json.WriteNumber("status_id"u8, 1); // New. An update must not reset the receiver's triage status.
        if (activity == Close)
        {
            json.WriteNumber("status_id"u8, 4); // Resolved.
            json.WriteString("status_detail"u8, Descriptions.WithdrawalOf(alarm));
        }

        json.WriteBoolean("is_alert"u8, activity != Close);
        json.WriteString("message"u8, Descriptions.TextOf(alarm));
        BeginMetadata(json, Encoding.UTF8.GetBytes(Descriptions.IdOf(alarm)));
        json.WriteEndObject();
        json.WriteNumber("count"u8, alarm.Count);
        WriteTime(json, "start_time"u8, alarm.First);
        WriteTime(json, "end_time"u8, alarm.Last);
        WriteFinding(json, alarm);
        json.WriteStartObject("unmapped"u8);
        foreach (var (field, value) in alarm.Key) json.WriteString(field, value);
        json.WriteEndObject();
        json.WriteEndObject();
    }

    /// <inheritdoc />
    protected override void Write(Utf8JsonWriter json, PastDecision decision)
    {
        Begin(json, EntityManagement, activity: 3, Descriptions.TimeOf(decision), Scales.ChangeSeverity);
        json.WriteString("message"u8, Descriptions.TextOf(decision));
        BeginMetadata(json, Encoding.UTF8.GetBytes(Descriptions.IdOf(decision)));
        json.WriteEndObject();
        json.WriteStartObject("actor"u8);
        WriteNamed(json, "user"u8, decision.Operator);
        json.WriteEndObject();
        json.WriteStartObject("entity"u8);
        json.WriteString("name"u8, decision.Kind);
        json.WriteNumber("type_id"u8, Other);
        json.WriteString("type"u8, "Configuration"u8);
        json.WriteEndObject();
        json.WriteEndObject();
    }

    /// <inheritdoc />
    protected override void Write(Utf8JsonWriter json, NodeFault fault)
    {
        Begin(json, DetectionFinding, Create, fault.Time, Scales.FaultSeverity);
        json.WriteNumber("status_id"u8, 1); // New.
        json.WriteBoolean("is_alert"u8, true);
        json.WriteString("message"u8, Descriptions.TextOf(fault));
        BeginMetadata(json, Encoding.UTF8.GetBytes(fault.Id));
        json.WriteEndObject();
        json.WriteStartObject("finding_info"u8);
        json.WriteString("uid"u8, fault.Id);
        json.WriteString("title"u8, fault.Kind);
        json.WriteEndObject();
        json.WriteEndObject();
    }

    /// <inheritdoc />
    protected override void Write(Utf8JsonWriter json, OutputGap gap)
    {
        Begin(json, BaseEvent, Other, gap.Time, Scales.GapSeverity);
        json.WriteString("activity_name"u8, "output-gap"u8);
        json.WriteString("message"u8, Descriptions.TextOf(gap));
        BeginMetadata(json, Encoding.UTF8.GetBytes(gap.Id));
        json.WriteEndObject();
        json.WriteEndObject();
    }

    private static void Begin(Utf8JsonWriter json, int type, int activity, long time, int syslogSeverity)
    {
        json.WriteStartObject();
        json.WriteNumber("category_uid"u8, type / 1000);
        json.WriteNumber("class_uid"u8, type);
        json.WriteNumber("activity_id"u8, activity);
        json.WriteNumber("type_uid"u8, (type * 100) + activity);
        json.WriteNumber("severity_id"u8, SeverityOf(syslogSeverity));
        WriteTime(json, "time"u8, time);
    }

    private static void BeginMetadata(Utf8JsonWriter json, ReadOnlySpan<byte> id)
    {
        json.WriteStartObject("metadata"u8);
        json.WriteString("uid"u8, id);
        json.WriteString("version"u8, "1.8.0"u8);
        json.WriteStartObject("product"u8);
        json.WriteString("name"u8, Scales.Product);
        json.WriteString("vendor_name"u8, Scales.Product);
        json.WriteString("version"u8, Scales.Version);
        json.WriteEndObject();
    }

    private static void WriteCount(Utf8JsonWriter json, in EventView view)
    {
        json.WriteNumber("count"u8, view.Count);
        if (view.TimeFirst is { } first) WriteTime(json, "start_time"u8, first);
        if (view.TimeLast is { } last) WriteTime(json, "end_time"u8, last);
    }

    // The class requires a user and a service or destination. An empty name is a name: attackers try it.
    private static void WriteLogin(Utf8JsonWriter json, in EventView view)
    {
        json.WriteStartObject("user"u8);
        json.WritePropertyName("name"u8);
        EventJson.WriteText(json, view.Text(EventField.UserName));
        json.WriteEndObject();
        json.WriteStartObject("service"u8);
        json.WritePropertyName("name"u8);
        EventJson.WriteText(json, view.Text(EventField.App));
        json.WriteEndObject();
        if (view.Has(EventField.Host))
        {
            json.WriteStartObject("dst_endpoint"u8);
            WriteText(json, "hostname"u8, view, EventField.Host);
            json.WriteEndObject();
        }

        var hasAddress = view.TryGetAddress(EventField.SourceAddress, out var address);
        if (!hasAddress && !view.Has(EventField.SourceHost)) return;
        json.WriteStartObject("src_endpoint"u8);
        if (hasAddress) json.WriteString("ip"u8, address.ToString());
        if (view.TryGetNumber(EventField.SourcePort, out var port)) json.WriteNumber("port"u8, port);
        WriteText(json, "hostname"u8, view, EventField.SourceHost);
        json.WriteEndObject();
    }

    private static void WriteFinding(Utf8JsonWriter json, Alarm alarm)
    {
        json.WriteStartObject("finding_info"u8);
        json.WriteString("uid"u8, Descriptions.FindingOf(alarm));
        json.WriteString("title"u8, alarm.Title);
        json.WriteStartObject("analytic"u8);
        json.WriteString("uid"u8, alarm.RuleId);
        json.WriteString("name"u8, alarm.Title);
        json.WriteNumber("type_id"u8, 1); // Rule.
        json.WriteString("version"u8, alarm.RuleVersion.ToString(System.Globalization.CultureInfo.InvariantCulture));
        json.WriteEndObject();
        json.WriteStartArray("related_events"u8);
        foreach (var id in alarm.Events)
        {
            json.WriteStartObject();
            json.WriteString("uid"u8, id.ToString());
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteNumber("related_events_count"u8, alarm.Events.Length + alarm.EventsOmitted);
        json.WriteEndObject();
    }

    private static void WriteNamed(Utf8JsonWriter json, ReadOnlySpan<byte> key, string name)
    {
        json.WriteStartObject(key);
        json.WriteString("name"u8, name);
        json.WriteEndObject();
    }

    private static void WriteText(Utf8JsonWriter json, ReadOnlySpan<byte> key, in EventView view, EventField field)
    {
        if (!view.Has(field)) return;
        json.WritePropertyName(key);
        EventJson.WriteText(json, view.Text(field));
    }

    private static void WriteTime(Utf8JsonWriter json, ReadOnlySpan<byte> key, long nanoseconds) =>
        json.WriteNumber(key, Scales.Milliseconds(nanoseconds));

    private static int ActivityOf(ReadOnlySpan<byte> action)
    {
        if (action.IsEmpty) return 0;
        if (action.SequenceEqual(EventActions.Login.Utf8)) return Logon;
        return action.SequenceEqual(EventActions.SessionClosed.Utf8) ? Logoff : Other;
    }

    private static int StatusOf(EventOutcome outcome) => outcome switch
    {
        EventOutcome.Success => 1,
        EventOutcome.Failure => 2,
        _ => 0,
    };

    private static int SeverityOf(int syslog) => syslog switch
    {
        0 => 6, // Fatal.
        1 or 2 => 5,
        3 => 4,
        4 => 3,
        5 => 2,
        _ => 1, // Informational.
    };
}
