using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Cep;
using Massif.Query;

namespace Massif.Outputs.Notifications;

/// <summary>What a <see cref="Notifier"/> has to know after a restart. Times are nanoseconds since 1970 UTC.</summary>
internal sealed record NotifierState
{
    private const int Version = 1;

    /// <summary>Gets the version of this form.</summary>
    public int Form { get; init; } = Version;

    /// <summary>Gets the alarms, with what people were told of them.</summary>
    public IReadOnlyList<KnownAlarm> Alarms { get; init; } = [];

    /// <summary>Gets the alarms of which only the number is known.</summary>
    public MissingAlarms Missing { get; init; } = MissingAlarms.None;

    /// <summary>Gets when people are told of <see cref="Missing"/>.</summary>
    public long MissingDue { get; init; }

    /// <summary>Gets when the first message of the present hour was sent.</summary>
    public long HourBegan { get; init; }

    /// <summary>Gets the severity of each message of this hour.</summary>
    public IReadOnlyList<AlarmSeverity> Severities { get; init; } = [];

    /// <summary>Reads what <see cref="ToJson"/> returned; null if it is something else.</summary>
    public static NotifierState? FromJson(ReadOnlySpan<byte> json)
    {
        try
        {
            var state = JsonSerializer.Deserialize(json, NotifierJsonContext.Default.NotifierState);
            return state?.Form == Version ? state : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Returns the state as JSON.</summary>
    public byte[] ToJson() => JsonSerializer.SerializeToUtf8Bytes(this, NotifierJsonContext.Default.NotifierState);
}

/// <summary>An alarm, and what people were told of it. Times are nanoseconds since 1970 UTC.</summary>
/// <param name="Alarm">Its last revision.</param>
/// <param name="Seen">When that arrived.</param>
internal sealed record KnownAlarm(IncidentAlarm Alarm, long Seen)
{
    /// <summary>Gets the edges that have seen it.</summary>
    public IReadOnlyList<string> Edges { get; init; } = [];

    /// <summary>When its first revision arrived.</summary>
    public long Arrived { get; init; }

    /// <summary>The alarm's target, which the alarm's own JSON omits.</summary>
    public AlarmKeyField? Target { get; init; }

    /// <summary>Gets when its incident is due for a look; null if it has not changed since the last one.</summary>
    public long? Due { get; init; }

    /// <summary>Gets whether its incident waits for the summary.</summary>
    public bool Waits { get; init; }

    /// <summary>
    /// Gets the severity with which people were told of its incident; null if they were not, or if it opened again since then.
    /// </summary>
    public AlarmSeverity? Told { get; init; }

    /// <summary>When an update names its further keys; null if it has none that people must hear of.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long? UpdateDue { get; init; }

    /// <summary>The earliest time of the next update about its incident.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long QuietUntil { get; init; }

    /// <summary>Gets when somebody closed it for the last time, in agreed time; 0 if nobody did.</summary>
    public long ClosedAt { get; init; }

    /// <summary>Gets the time of the last event that does not open it again; null if it is not closed.</summary>
    public long? ClosedUntil { get; init; }

    /// <summary>Gets whether its withdrawal is still to be announced.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsWithdrawn { get; init; }

    /// <summary>Gets when people are told that its outage has ended; null if they were, or it has not.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long? RecoveryDue { get; init; }

    /// <summary>Gets its <see cref="AlarmEvents"/>; null if an older release has stored it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public IReadOnlyList<string>? Events { get; init; }
}

/// <summary>Writes and reads the state as JSON.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower, UseStringEnumConverter = true)]
[JsonSerializable(typeof(NotifierState))]
internal sealed partial class NotifierJsonContext : JsonSerializerContext;
