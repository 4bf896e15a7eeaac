using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Massif.Contracts;

/// <summary>Where the work on an alarm stands.</summary>
public enum AlarmState : byte
{
    /// <summary>Nobody has looked at it.</summary>
    [JsonStringEnumMemberName("open")]
    Open,

    /// <summary>Somebody looks at it.</summary>
    [JsonStringEnumMemberName("acknowledged")]
    Acknowledged,

    /// <summary>The work is done.</summary>
    [JsonStringEnumMemberName("closed")]
    Closed,

    /// <summary>It needs no work until a time.</summary>
    [JsonStringEnumMemberName("snoozed")]
    Snoozed,
}

/// <summary>An entry in the history of an alarm.</summary>
/// <param name="Time">Agreed time.</param>
/// <param name="By">Who acted. Absent if the entry records that the attack continued.</param>
/// <param name="Did">What was done, as in "assigned to alice".</param>
/// <param name="Text">The comment.</param>
public sealed record AlarmNote(DateTimeOffset Time, string? By, string Did, string? Text)
{
    /// <summary>Gets <c>did</c> as a code. Absent at feature level 1.</summary>
    public Change? Action { get; init; }

    /// <summary>Gets <c>text</c> as a code. Absent at feature level 1, and for what a user wrote.</summary>
    public Change? Cause { get; init; }

    /// <summary>Returns the form for replicated state, which has no sentence where there is a code.</summary>
    public AlarmNote Stored() => Action is null ? this : this with { Did = "", Text = Cause is null ? Text : null };

    /// <summary>Reverses <see cref="Stored"/>.</summary>
    public AlarmNote Rendered() =>
        Action is null ? this : this with { Did = ReleasedWording.Of(Action), Text = Cause is null ? Text : ReleasedWording.Of(Cause) };
}

/// <summary>The triage state and history of one alarm.</summary>
/// <param name="Alarm">Id of the alarm.</param>
/// <param name="Change">
/// Number of its last change, counted across all alarms. Of two versions, the one with the greater number is later.
/// </param>
public sealed record AlarmCase(string Alarm, long Change)
{
    /// <summary>Most notes; of further ones the oldest are left out.</summary>
    public const int NotesMax = 50;

    /// <summary>Gets whether it is open, acknowledged or closed. A snoozed alarm is open.</summary>
    public AlarmState State { get; init; }

    /// <summary>Gets when the alarm entered this state.</summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>Gets the time until which it stays closed even if the attack continues. Absent if not set.</summary>
    public DateTimeOffset? ClosedUntil { get; init; }

    /// <summary>Gets the verdict of a closed alarm. Absent if none was given, and at feature level 1.</summary>
    public AlarmVerdict? Verdict { get; init; }

    /// <summary>Gets the assigned user. Absent if unassigned.</summary>
    public string? Assignee { get; init; }

    /// <summary>Gets when the snooze ends. Absent if not snoozed.</summary>
    public DateTimeOffset? SnoozedUntil { get; init; }

    /// <summary>Gets the history, oldest first. Only the last 50 entries are retained.</summary>
    public ImmutableArray<AlarmNote> Notes { get; init; } = [];

    /// <summary>Gets the number of older notes that were discarded.</summary>
    public int NotesOmitted { get; init; }

    /// <summary>Returns whether it is not closed, and acknowledged, assigned or commented. An erasure then spares its incident.</summary>
    public bool IsWorkedOn() =>
        State != AlarmState.Closed && (State == AlarmState.Acknowledged || Assignee is not null || Notes.Any(note => note.By is not null));

    /// <summary>Returns the state at a time.</summary>
    public AlarmState StateAt(DateTimeOffset now) =>
        State != AlarmState.Closed && SnoozedUntil > now ? AlarmState.Snoozed : State;

    /// <summary>Returns it with one more note.</summary>
    public AlarmCase With(AlarmNote note) => Notes.Length < NotesMax
        ? this with { Notes = Notes.Add(note) }
        : this with { Notes = Notes.RemoveAt(0).Add(note), NotesOmitted = NotesOmitted + 1 };

    /// <summary>Returns it as JSON; equal ones give equal bytes.</summary>
    public byte[] ToJson() => JsonSerializer.SerializeToUtf8Bytes(this, AlarmWorkJson.Readable.AlarmCase);

    /// <summary>Reads what <see cref="ToJson"/> returned; null if it is something else.</summary>
    public static AlarmCase? FromJson(string json)
    {
        var one = AlarmWorkJson.TryRead(json, AlarmWorkJson.Readable.AlarmCase);
        return one is { Alarm: not null, Notes.IsDefault: false } ? one : null;
    }
}

/// <summary>Suppresses a rule's alarms for a key, or the events that meet a condition, until a given time.</summary>
/// <param name="Number">Its number, from 1; never used again.</param>
/// <param name="Rule">Id of the rule.</param>
/// <param name="Key">The field values that an alarm must match. An address field also accepts a network.</param>
/// <param name="Since">When it began, in agreed time.</param>
/// <param name="Until">Expiry time. The exception stays listed for another 30 days.</param>
/// <param name="By">Who created it.</param>
/// <param name="Reason">Why.</param>
/// <param name="Alarm">Id of the alarm from which it was created. Empty if it has a condition.</param>
public sealed record AlarmException(
    long Number,
    string Rule,
    ImmutableArray<ExceptionField> Key,
    DateTimeOffset Since,
    DateTimeOffset Until,
    string By,
    string Reason,
    string Alarm)
{
    /// <summary>How long it stays in the list after its end, so that people can review it.</summary>
    public static readonly TimeSpan KeptAfterEnd = TimeSpan.FromDays(30);

    /// <summary>Gets whether the alarm's key must contain no other fields.</summary>
    [JsonPropertyName("exact")]
    public bool IsExact { get; init; }

    /// <summary>Gets who ended it early. Absent otherwise.</summary>
    public string? EndedBy { get; init; }

    /// <summary>Gets the condition for events that do not count toward the rule. Absent for an exception by key.</summary>
    public string? Where { get; init; }

    /// <summary>Returns its key or condition in one line.</summary>
    public string Scope() => Where is null ? AlarmAction.KeyText(Key, IsExact) : $"where {Where}";

    /// <summary>Returns whether it holds at a time.</summary>
    public bool HoldsAt(DateTimeOffset now) => now < Until;

    /// <summary>Returns it as JSON; equal ones give equal bytes.</summary>
    public byte[] ToJson() => JsonSerializer.SerializeToUtf8Bytes(this, AlarmWorkJson.Readable.AlarmException);

    /// <summary>Reads what <see cref="ToJson"/> returned; null if it is something else.</summary>
    public static AlarmException? FromJson(string json)
    {
        var one = AlarmWorkJson.TryRead(json, AlarmWorkJson.Readable.AlarmException);
        return one is { Rule: not null, Key.IsDefault: false, By: not null, Reason: not null } ? one : null;
    }
}

/// <summary>Writes and reads cases and exceptions as JSON.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    Converters = [typeof(AlarmStateConverter), typeof(AlarmVerdictConverter)])]
[JsonSerializable(typeof(AlarmCase))]
[JsonSerializable(typeof(AlarmException))]
internal sealed partial class AlarmWorkJson : JsonSerializerContext
{
    /// <summary>Gets the context that does not escape quotes, signs and letters.</summary>
    public static AlarmWorkJson Readable => Relaxed.Context;

    /// <summary>Reads a text; null if it is something else, because a faulty replica may send anything.</summary>
    public static T? TryRead<T>(string json, System.Text.Json.Serialization.Metadata.JsonTypeInfo<T> type)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize(json, type);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Created at its first use, because the order of static fields in a partial class is not defined.</summary>
    private static class Relaxed
    {
        public static readonly AlarmWorkJson Context = new(new JsonSerializerOptions(Default.Options)
        {
            Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        });
    }
}

/// <summary>Writes states as words.</summary>
internal sealed class AlarmStateConverter()
    : JsonStringEnumConverter<AlarmState>(JsonNamingPolicy.SnakeCaseLower, allowIntegerValues: false);
