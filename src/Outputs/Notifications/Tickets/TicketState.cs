using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using Massif.Cep;

namespace Massif.Outputs.Notifications.Tickets;

/// <summary>The stored state of a ticket output.</summary>
/// <param name="Target">The system and project to which the keys belong.</param>
/// <param name="Tickets">The tickets by incident ID.</param>
/// <param name="Applied">Digests of the latest incident changes, because a block is delivered again after a crash.</param>
/// <param name="Opened">The tickets that count against the hourly limit.</param>
internal sealed record TicketState(string Target, Dictionary<string, Ticket> Tickets, List<string> Applied, List<TicketOpening> Opened)
{
    /// <summary>What was given up, until it is among the output's rejected records.</summary>
    public List<TicketRejection> Rejected { get; set; } = [];

    /// <summary>The <see cref="AlarmEvents"/> of each alarm, unless an older release has stored it.</summary>
    public Dictionary<string, IReadOnlyList<string>> Events { get; set; } = [];
}

/// <summary>A comment that was given up; without text, an update of the title or state.</summary>
internal sealed record TicketRejection(string Incident, TicketComment Comment, string Reason);

internal sealed record TicketOpening(DateTimeOffset Time, AlarmSeverity Severity, bool IsOver = false);

/// <summary>A comment, with a reference by which it is recognized in the ticket.</summary>
internal sealed record TicketComment(string Text, string Reference)
{
    public static TicketComment None { get; } = new("", "update");

    /// <summary>For a note, the mark by which an erasure names it.</summary>
    public string? Quotes { get; init; }

    public static TicketComment Of(string text, string cause) => new(text, $"massif-{DigestOf(cause)[..16]}");

    public static string DigestOf(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..32];
}

/// <summary>An incident, and how much of it its ticket shows.</summary>
internal sealed class Ticket(string incident)
{
    private const int StepsMax = 50;

    public string Incident => incident;

    public List<IncidentAlarm> Alarms { get; set; } = [];

    /// <summary>The comments that are still to be sent.</summary>
    public List<TicketComment> Comments { get; set; } = [];

    public string? MergedInto { get; set; }

    /// <summary>The state of the incident; null if unknown.</summary>
    public bool? IsClosed { get; set; }

    /// <summary>The agreed time of the latest record, and of the last merge, in nanoseconds since 1970.</summary>
    public long Seen { get; set; }

    /// <inheritdoc cref="Seen"/>
    public long MergedAt { get; set; }

    /// <summary>The agreed time of the record that last closed it, in nanoseconds since 1970.</summary>
    public long ClosedAt { get; set; }

    public TicketKey? Key { get; set; }

    /// <summary>The <see cref="StepOf"/> of each alarm that it shows.</summary>
    public List<string> ShownSteps { get; set; } = [];

    /// <summary>Null if the ticket was found rather than created, so that it may show more than this gateway knows.</summary>
    public AlarmSeverity? ShownSeverity { get; set; }

    public int ShownAlarms { get; set; } = 1;

    [JsonIgnore]
    public bool HasGrown => Alarms.Count >= 10 * ShownAlarms;

    public bool? ShownClosed { get; set; }

    public bool NeedsDuplicateCheck { get; set; }

    public bool WasReplaced { get; set; }

    /// <summary>When it needs attention, measured from the start of the output; null if it is up to date.</summary>
    public TimeSpan? Due { get; set; }

    /// <summary>From when an empty search result proves that there is no ticket, measured like <see cref="Due"/>.</summary>
    public TimeSpan SettledAt { get; set; }

    /// <summary>Whether this run or an earlier one may have created it.</summary>
    [JsonIgnore]
    public bool MayExist => SettledAt > TimeSpan.Zero;

    /// <summary>When its first alarm arrived, measured like <see cref="Due"/>.</summary>
    [JsonIgnore]
    public TimeSpan Arrived { get; set; }

    [JsonIgnore]
    public (string? Message, int Attempts, int Rejections) Failure { get; set; }

    [JsonIgnore]
    public AlarmSeverity Severity => Alarms.Count == 0 ? AlarmSeverity.Low : Alarms.Max(alarm => alarm.Severity);

    /// <summary>Whether its attack was over when the alarms arrived. A backlog of such tickets must not delay the others.</summary>
    [JsonIgnore]
    public bool IsOver => Alarms.Count > 0 && Alarms.TrueForAll(alarm => alarm.Timing.IsOver);

    /// <summary>Whether the ticket system lacks the ticket, or something in it.</summary>
    [JsonIgnore]
    public bool HasUnsent => Key is null
        ? Alarms.Count > 0
        : Comments.Count > 0 || Alarms.Exists(Lacks) || (IsClosed is not null && IsClosed != ShownClosed);

    [JsonIgnore]
    public bool ListsTargets => ShownSteps.Count < StepsMax;

    /// <summary>Returns what an alarm shares with those that need no further comment: its rule and, if it is severe, its target.</summary>
    public string StepOf(IncidentAlarm alarm)
    {
        var step = TargetedStepOf(alarm);
        return ListsTargets || ShownSteps.Contains(step) ? step : alarm.Rule;
    }

    /// <summary>Returns the step of an alarm in a ticket that <see cref="ListsTargets"/>.</summary>
    public static string TargetedStepOf(IncidentAlarm alarm) =>
        $"{alarm.Rule} {(alarm.Severity >= AlarmSeverity.High ? AlarmRoles.TargetOf(alarm.Fields)?.Value : null)}";

    public bool Lacks(IncidentAlarm alarm) => !ShownSteps.Contains(StepOf(alarm));
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(TicketState))]
internal sealed partial class TicketJsonContext : JsonSerializerContext;
