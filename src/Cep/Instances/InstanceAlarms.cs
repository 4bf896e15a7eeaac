using System.Buffers;
using System.Collections.Immutable;
using System.Security.Cryptography;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Creates the alarms of cases. Their titles are replicated state.</summary>
internal static class InstanceAlarms
{
    /// <summary>The goal of a deviation.</summary>
    public const int NoGoal = -1;

    public static AlarmId IdOf(ProcessState process, ProcessInstance one, int goal, ProcessFindingKind kind)
    {
        var (bytes, (origin, place)) = (new ArrayBufferWriter<byte>(), one.Trail[^1]);
        bytes.WriteText(process.Rule.Id);
        bytes.WriteText(origin.Stream.Edge);
        bytes.WriteByte(origin.Stream.Class);
        bytes.WriteUInt64(origin.Stream.Incarnation);
        bytes.WriteUInt64(place);
        bytes.WriteInt64(process.Started); // One aggregated event can span several cases.
        bytes.WriteInt64(one.Count);
        bytes.WriteInt32(goal);
        bytes.WriteByte((byte)kind);
        return AlarmId.Read(SHA256.HashData(bytes.WrittenSpan));
    }

    /// <summary>Returns the first revision of a finding, or the second one of a prediction if <c>cameTrue</c> has a value.</summary>
    public static Alarm Make(ProcessState process, InstanceTable table, ProcessInstance one, Prediction found, long time, bool? cameTrue)
    {
        var (rule, finding) = Describe(process, one, found, one.LastActivity, cameTrue);
        var (isFirst, last, trail) = (cameTrue is null, Math.Max(time, one.Last), one.Trail.ToArray());
        // The second revision lists the event that settled the prediction, unless the first has it already.
        ImmutableArray<EventId> events = isFirst ? [.. trail.Select(link => link.Id).Distinct()]
            : found.Count == one.Count ? []
            : [one.Trail[^1].Id];
        return new(rule, process.KeyNames, one.Key)
        {
            Id = found.Id,
            Revision = isFirst ? 1 : 2,
            Process = finding,
            Stream = one.Trail[^1].Origin.Stream,
            Edges = [.. trail.Select(link => link.Origin.Stream.Edge).Distinct().Order(StringComparer.Ordinal)],
            Channels = one.Channels,
            Replayed = table.Edge.Length > 0 || one.Is(InstanceMarks.Replayed),
            First = one.First,
            Last = last,
            Closes = isFirst && finding.IsPrediction ? one.Last + one.Model.Expires : last,
            Count = one.Count,
            Events = events,
            EventsOmitted = isFirst ? int.CreateSaturating(one.Count - trail.Length) : 0,
        };
    }

    /// <summary>Returns the last revision of a finding that late events have refuted.</summary>
    public static Alarm Refute(ProcessState process, InstanceTable table, ProcessInstance one, in PastFinding past)
    {
        var isPrediction = past.Found.Kind >= ProcessFindingKind.Inevitable;
        var (rule, finding) = Describe(process, one, past.Found, past.Activity, cameTrue: isPrediction ? false : null);
        var current = Make(process, table, one, past.Found, past.Time, cameTrue: false);
        return new(rule, process.KeyNames, one.Key)
        {
            Id = past.Found.Id,
            Revision = isPrediction ? 3 : 2,
            Process = finding,
            Timing = AlarmTiming.Of(past.Time, past.Raised) with { Withdrawal = AlarmWithdrawal.Refuted },
            Stream = current.Stream,
            Edges = current.Edges,
            Channels = current.Channels,
            Replayed = current.Replayed,
            First = Math.Min(one.First, past.Time),
            Last = past.Time,
            Closes = past.Time,
            Count = past.Found.Count,
            Events = [],
            EventsOmitted = 0,
        };
    }

    private static (RuleDefinition Rule, ProcessFinding Finding) Describe(
        ProcessState process, ProcessInstance one, Prediction found, int activity, bool? cameTrue)
    {
        var goal = found.Goal == NoGoal ? null : one.Model.Goals[found.Goal].Goal;
        var finding = new ProcessFinding(
            found.Kind, goal?.Name ?? "", found.Steps, cameTrue == false, cameTrue == true, one.Model.Activities[activity]);
        var rule = process.Rule with
        {
            Version = one.Version.Number,
            Title = $"{process.Rule.Title}: {Describe(finding)}",
            Severity = SeverityOf(found.Kind, goal?.Severity ?? process.Rule.Severity),
        };
        return (rule, finding);
    }

    private static AlarmSeverity SeverityOf(ProcessFindingKind kind, AlarmSeverity ofViolation) => kind switch
    {
        ProcessFindingKind.Possible or ProcessFindingKind.DueSoon => AlarmSeverity.Low,
        ProcessFindingKind.Deviated when ofViolation > AlarmSeverity.Medium => AlarmSeverity.Medium,
        _ => ofViolation,
    };

    private static string Describe(ProcessFinding finding) => finding switch
    {
        { IsWithdrawn: true } => $"warning about \"{finding.Goal}\" withdrawn",
        { CameTrue: true } => $"warning about \"{finding.Goal}\" came true",
        { Kind: ProcessFindingKind.Deviated } => $"unexpected step \"{finding.Activity}\"",
        { Kind: ProcessFindingKind.Violated } => $"\"{finding.Goal}\" violated",
        { Kind: ProcessFindingKind.Inevitable } => $"cannot finish without violating \"{finding.Goal}\"",
        { Kind: ProcessFindingKind.DueSoon } => $"\"{finding.Goal}\" is due soon",
        { Steps: 1 } => $"the next step may violate \"{finding.Goal}\"",
        _ => FormattableString.Invariant($"\"{finding.Goal}\" may be violated in {finding.Steps} steps"),
    };
}
