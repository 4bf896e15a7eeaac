using System.Text.Json.Serialization;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>A decision of the kind <see cref="DecisionKind.Contexts"/>. Starting a proposed context approves it.</summary>
/// <param name="Context">The name of the context.</param>
/// <param name="Start">True to start it, false to end it. An analyst can only start one, which then awaits approval.</param>
/// <param name="Subject">An asset, address or account; null to start it for its whole role or view, or to end it for all subjects.</param>
/// <param name="Seconds">How long it lasts; null for the duration in the policy.</param>
/// <param name="Reason">Why, for the history.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)] // Otherwise a misspelled "subject" would mean the whole role.
public sealed record ContextSwitch(string Context, bool Start, string? Subject = null, long? Seconds = null, string? Reason = null)
{
    /// <summary>Reads a decision. Returns null after adding an error.</summary>
    public static ContextSwitch? Parse(string text, ConfigErrors errors)
    {
        var request = DecisionJson.TryRead<ContextSwitch>(text, errors);
        var error = request is null ? "must be JSON with context, start and optionally subject, seconds and reason" : request.Check();
        if (error is null) return request;
        errors.Add(DecisionKind.Contexts, 0, "", error);
        return null;
    }

    /// <summary>Returns why a value is out of range; null if none is.</summary>
    public string? Check()
    {
        if (Seconds < CommandRequest.LengthMin.TotalSeconds || Seconds > CommandRequest.LengthMax.TotalSeconds)
            return "the duration must be 10s to 366d";
        return new[] { Context, Subject ?? "", Reason ?? "" }.Any(one => one.Length > CommandRequest.TextMax || one.Any(char.IsControl))
            ? "the context, subject and reason must each have at most 250 characters, without control characters"
            : null;
    }

    /// <summary>Returns the entry for the history.</summary>
    public Change Describe() => Change.Of(
        Start ? "context.started" : "context.ended", ("context", Context), ("subject", Subject), ("seconds", Seconds), ("reason", Reason));

    /// <summary>Returns the text of the decision.</summary>
    public override string ToString() => ApiJson.Write(this) + "\n";
}
