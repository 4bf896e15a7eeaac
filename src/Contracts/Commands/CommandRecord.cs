using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Configuration;
using Massif.Reb.Protocol;

namespace Massif.Contracts;

/// <summary>Where a command stands, over all its edges or at one of them.</summary>
public enum CommandStage : byte
{
    /// <summary>It waits until a second person approves it.</summary>
    [JsonStringEnumMemberName("proposed")]
    Proposed,

    /// <summary>It has no effect; it shows what a rule would have done.</summary>
    [JsonStringEnumMemberName("simulated")]
    Simulated,

    /// <summary>It is on its way.</summary>
    [JsonStringEnumMemberName("sent")]
    Sent,

    /// <summary>It is in force.</summary>
    [JsonStringEnumMemberName("active")]
    Active,

    /// <summary>It is not in force. The edge tries again.</summary>
    [JsonStringEnumMemberName("failed")]
    Failed,

    /// <summary>The own limits of the edge forbid it.</summary>
    [JsonStringEnumMemberName("refused")]
    Refused,

    /// <summary>Its time is over.</summary>
    [JsonStringEnumMemberName("expired")]
    Expired,

    /// <summary>It was ended before its time.</summary>
    [JsonStringEnumMemberName("undone")]
    Undone,

    /// <summary>It was a query that was answered, or a collection that has run.</summary>
    [JsonStringEnumMemberName("answered")]
    Answered,
}

/// <summary>A command at one edge.</summary>
/// <param name="Id">Id of the edge.</param>
/// <param name="State">Its state on this edge.</param>
/// <param name="Detail">The cause of that state.</param>
/// <param name="Since">When it entered that state.</param>
public sealed record CommandPlace(string Id, CommandStage State, string? Detail, DateTimeOffset Since)
{
    /// <summary>The detail of a command whose time was over before the edge said anything: it may never have got there.</summary>
    public const string NeverConfirmed = ReleasedCauses.NeverConfirmed;

    /// <summary>Gets <c>detail</c> as a code. Absent at feature level 1, and for what an edge reported.</summary>
    public Change? Cause { get; init; }

    /// <summary>Gets the ID of the command that it replaces on this edge. Present until the edge responds.</summary>
    public string? Replaces { get; init; }

    /// <summary>Gets whether the command has ended, but the edge has not said yet that it has no effect any more.</summary>
    [JsonIgnore]
    public bool IsNotLifted => State is CommandStage.Undone or CommandStage.Expired or CommandStage.Refused
        && Detail?.StartsWith(CommandFollower.NotLifted, StringComparison.Ordinal) == true;
}

/// <summary>An entry in the history of a command.</summary>
/// <param name="Time">Agreed time.</param>
/// <param name="Did">What happened, as in "approved".</param>
/// <param name="By">The user, operator, rule or edge that acted. Absent for an expiry.</param>
/// <param name="Text">A reason or a detail.</param>
public sealed record CommandStep(DateTimeOffset Time, string Did, string? By, string? Text)
{
    /// <summary>Gets <c>text</c> as a code. Absent at feature level 1, and for what a user or an edge wrote.</summary>
    public Change? Cause { get; init; }
}

/// <summary>A command to edges with its state and history.</summary>
/// <param name="Id">Its id: 16 hex digits.</param>
/// <param name="Change">Number of its last change, counted across all commands.</param>
/// <param name="Action">What it does: deny, allow, set, query, detail, collect, restrict or suspend.</param>
/// <param name="Target">An address range, a flow, or the name of an account, setting, query, detail or collection.</param>
/// <param name="State">Its state across all edges.</param>
/// <param name="By">Who issued it, or <c>rule NAME</c>.</param>
/// <param name="From">When it was issued.</param>
/// <param name="Until">When it ends, in agreed time.</param>
public sealed record CommandRecord(
    string Id,
    long Change,
    CommandVerb Action,
    string Target,
    CommandStage State,
    string By,
    DateTimeOffset From,
    DateTimeOffset Until)
{
    /// <summary>Most steps; with further ones the oldest reports of edges are left out.</summary>
    public const int StepsMax = 40;

    /// <summary>Gets its state on each edge.</summary>
    public ImmutableArray<CommandPlace> Edges { get; init; } = [];

    /// <summary>Gets whether it applies to all edges, including those added later.</summary>
    public bool IsForAll { get; init; }

    /// <summary>Gets how long it stays in effect after approval, in seconds.</summary>
    public long Seconds { get; init; }

    /// <summary>Gets the value of a setting.</summary>
    public string? Value { get; init; }

    /// <summary>Gets the agent that a detail or collection is for, or <c>*</c> for all. Absent if it is for the edges.</summary>
    public string? Agent { get; init; }

    /// <summary>Gets why it was issued.</summary>
    public string? Reason { get; init; }

    /// <summary>Gets <c>reason</c> as a code. Absent at feature level 1, and for what a user wrote.</summary>
    public Change? Cause { get; init; }

    /// <summary>Gets the ID of the alarm that triggered it.</summary>
    public string? Alarm { get; init; }

    /// <summary>Gets the context of the response policy that issued it.</summary>
    public string? Context { get; init; }

    /// <summary>Gets whether a rule or a response policy issued it.</summary>
    [JsonIgnore]
    public bool IsAutomatic => Alarm is not null || Context is not null;

    /// <summary>Gets the history, oldest first.</summary>
    public ImmutableArray<CommandStep> Steps { get; init; } = [];

    /// <summary>Gets whether it can still take effect, or does.</summary>
    [JsonIgnore]
    public bool IsOpen => State is CommandStage.Proposed or CommandStage.Sent or CommandStage.Active or CommandStage.Failed;

    /// <summary>Gets whether its time was over before any edge had it in force, as far as the cores know.</summary>
    [JsonIgnore]
    public bool IsNeverConfirmed => State == CommandStage.Expired
        && Edges.All(place => place.State != CommandStage.Expired || place.Detail == CommandPlace.NeverConfirmed);

    /// <summary>Returns whether it is of interest at a time: it can take effect, or shows what a rule would do now.</summary>
    public bool IsPresentAt(DateTimeOffset now) => IsOpen || (State == CommandStage.Simulated && Until > now) || IsNotLiftedAt(now);

    /// <summary>Returns whether it has ended, but may still take effect at some edge.</summary>
    /// <remarks>An edge that is away ends it at its time. One whose enforcer fails says so after each attempt, at least hourly.</remarks>
    public bool IsNotLiftedAt(DateTimeOffset now) => !IsOpen && Edges.Any(place =>
        place.IsNotLifted && (Until > now || (place.Detail != CommandFollower.NotLifted && now - place.Since < TimeSpan.FromDays(1))));

    /// <summary>Returns whether an agreed time that was ahead has ended it, although it still has time left at the right time.</summary>
    public bool WasEndedEarly(DateTimeOffset now) => !IsOpen && From <= now && Until > now
        && Edges.Any(place => place.State == CommandStage.Expired && place.Since > now);

    /// <summary>Returns the line that reports such an end.</summary>
    public Change DescribeEarlyEnd() => Contracts.Change.Of(
        "command.ended_early", ("command", Id), ("action", YamlMap.Word(Action)), ("target", Target), ("until", Until),
        ("context", Context));

    /// <summary>Returns it with one more step.</summary>
    public CommandRecord With(CommandStep step)
    {
        if (Steps.Length < StepsMax) return this with { Steps = Steps.Add(step) };
        // An edge can report as often as it likes. That must not push out what people did.
        var ofEdge = Steps.ToList().FindIndex(1, one => Edges.Any(place => place.Id == one.By));
        return this with { Steps = Steps.RemoveAt(Math.Max(1, ofEdge)).Add(step) };
    }

    /// <summary>Returns the form for replicated state, which has no sentence where there is a code.</summary>
    public CommandRecord Stored() => Map((text, cause) => (cause is null ? text : null, cause));

    /// <summary>Reverses <see cref="Stored"/>.</summary>
    public CommandRecord Rendered() => Map((text, cause) => (cause is null ? text : text ?? ReleasedWording.Of(cause), cause));

    /// <summary>Returns the form of feature level 1, which has sentences only.</summary>
    public CommandRecord WithoutCodes() => Rendered().Map((text, _) => (text, null));

    /// <summary>Returns it as JSON; equal ones give equal bytes.</summary>
    public byte[] ToJson() => JsonSerializer.SerializeToUtf8Bytes(this, CommandJson.Readable.CommandRecord);

    /// <summary>Reads what <see cref="ToJson"/> returned; null if it is something else.</summary>
    public static CommandRecord? FromJson(string json)
    {
        try
        {
            var one = JsonSerializer.Deserialize(json, CommandJson.Readable.CommandRecord);
            return one is { Id: not null, Target: not null, By: not null, Edges.IsDefault: false, Steps.IsDefault: false } ? one : null;
        }
        catch (JsonException)
        {
            return null; // A faulty replica may send anything.
        }
    }

    private CommandRecord Map(Func<string?, Change?, (string? Text, Change? Cause)> map)
    {
        CommandPlace OfPlace(CommandPlace place, (string? Text, Change? Cause) to) => place with { Detail = to.Text, Cause = to.Cause };
        CommandStep OfStep(CommandStep step, (string? Text, Change? Cause) to) => step with { Text = to.Text, Cause = to.Cause };
        var (reason, cause) = map(Reason, Cause);
        return this with
        {
            Reason = reason,
            Cause = cause,
            Edges = [.. Edges.Select(place => place.Cause is null ? place : OfPlace(place, map(place.Detail, place.Cause)))],
            Steps = [.. Steps.Select(step => step.Cause is null ? step : OfStep(step, map(step.Text, step.Cause)))],
        };
    }
}

/// <summary>Writes and reads commands as JSON.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    Converters = [typeof(CommandStageConverter), typeof(CommandVerbConverter)])]
[JsonSerializable(typeof(CommandRecord))]
internal sealed partial class CommandJson : JsonSerializerContext
{
    /// <summary>Gets the context that does not escape quotes, signs and letters.</summary>
    public static CommandJson Readable => Relaxed.Context;

    /// <summary>Created at its first use, because the order of static fields in a partial class is not defined.</summary>
    private static class Relaxed
    {
        public static readonly CommandJson Context = new(new JsonSerializerOptions(Default.Options)
        {
            Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        });
    }
}

/// <summary>Writes stages as words.</summary>
internal sealed class CommandStageConverter()
    : JsonStringEnumConverter<CommandStage>(JsonNamingPolicy.SnakeCaseLower, allowIntegerValues: false);

/// <summary>Writes deeds as words.</summary>
internal sealed class CommandVerbConverter()
    : JsonStringEnumConverter<CommandVerb>(JsonNamingPolicy.SnakeCaseLower, allowIntegerValues: false);
