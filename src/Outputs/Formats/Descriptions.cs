using System.Globalization;
using System.Text.Unicode;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Outputs.Formats;

/// <summary>What all formats say in the same way about alarms, changes and gaps: ids, times and one readable sentence.</summary>
internal static class Descriptions
{
    /// <summary>Longest text form of an event's id in bytes: a name of 40, three numbers of at most 20, three slashes.</summary>
    public const int EventIdBytesMax = 103;

    /// <summary>Returns the action of a revision that <see cref="IsWithdrawn"/>.</summary>
    public static string WithdrawalOf(Alarm alarm) => alarm.Timing.IsVoid ? "alarm-withdrawn" : "prediction-withdrawn";

    /// <summary>Returns whether this revision withdraws a prediction, or closes an alarm because of late events.</summary>
    public static bool IsWithdrawn(Alarm alarm) => alarm.Process is { IsWithdrawn: true } || alarm.Timing.IsVoid;

    /// <summary>Returns the title with the indicator lists that matched, marked if the alarm is withdrawn.</summary>
    public static string TitleOf(Alarm alarm) => (IsWithdrawn(alarm) ? $"Withdrawn: {alarm.Title}" : alarm.Title) + ListsOf(alarm);

    /// <summary>Returns the end of a title that names the indicator lists.</summary>
    public static string ListsOf(Alarm alarm) => alarm.Lists.IsEmpty ? "" : $" (listed in {string.Join(", ", alarm.Lists)})";

    /// <summary>Writes the text form of an event's id into <paramref name="buffer"/> and returns it, without allocating.</summary>
    public static ReadOnlySpan<byte> IdOf(EventId id, Span<byte> buffer)
    {
        Utf8.TryWrite(buffer, CultureInfo.InvariantCulture, $"{id.Edge}/{id.Incarnation}/{id.Seq}/{id.Index}", out var length);
        return buffer[..length];
    }

    /// <summary>Returns the identity of an alarm as a record.</summary>
    public static string IdOf(Alarm alarm) => alarm.Revision == 1 ? FindingOf(alarm) : $"{FindingOf(alarm)}/{alarm.Revision}";

    /// <summary>Returns the identity that all revisions of an alarm share.</summary>
    public static string FindingOf(Alarm alarm) => $"alarm/{alarm.Id}";

    /// <summary>Returns the identity of a decision as a record.</summary>
    public static string IdOf(PastDecision decision) => string.Create(CultureInfo.InvariantCulture, $"change/{decision.Number}");

    /// <summary>Returns the agreed time of a decision, nanoseconds since 1970 UTC.</summary>
    public static long TimeOf(PastDecision decision) => (decision.Time.UtcTicks - DateTimeOffset.UnixEpoch.Ticks) * 100;

    /// <summary>Returns what an alarm is about: its title, the key of its rule, and how many events.</summary>
    public static string TextOf(Alarm alarm)
    {
        var key = string.Concat(alarm.Key.Select(field => $", {field.Field} {field.Value}"));
        var (first, last) = (Rfc3339.ToString(alarm.First), Rfc3339.ToString(alarm.Last));
        var author = CreditOf(alarm.Author);
        if (alarm.Edges.IsEmpty) return $"{TitleOf(alarm)}{key}, at {last}{author}"; // No event caused it.
        return string.Create(CultureInfo.InvariantCulture, $"{TitleOf(alarm)}{key}, {alarm.Count} events from {first} to {last}{author}");
    }

    /// <summary>Returns the end of a line that names the author of a rule, as the license of Sigma rules requires.</summary>
    public static string CreditOf(string? author) => author is { Length: > 0 } ? $" (rule by {author})" : "";

    /// <summary>Returns what an operator changed.</summary>
    public static string TextOf(PastDecision decision) => string.Join("; ", decision.Changes);

    /// <summary>Returns what a node did, and who says so.</summary>
    public static string TextOf(NodeFault fault)
    {
        var what = fault.Kind switch
        {
            "source_equivocation" => "sent two different batches under one number",
            "echo_equivocation" or "ready_equivocation" => "sent two votes that contradict each other",
            "wrong_payload" => "sent another batch than the one that was agreed on",
            "wrong_state" => "offered one state and sent another",
            "wrong_digests" => "named other batches than those that were agreed on",
            _ => $"is faulty ({fault.Kind})",
        };
        var cores = string.Join(", ", fault.ReportedBy);
        return fault.IsProved
            ? $"{fault.Node} {what}; proved by {cores}"
            : $"{fault.Node} {what}, says {cores}; one of them is faulty";
    }

    /// <summary>Returns what is missing.</summary>
    public static string TextOf(OutputGap gap) => string.Create(
        CultureInfo.InvariantCulture, $"entries {gap.From} to {gap.To} of this output are missing: no core has them any more");
}
