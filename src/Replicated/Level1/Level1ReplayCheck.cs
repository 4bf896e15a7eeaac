using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Alarms;
using Massif.Replicated.Commands;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Level1;

/// <summary>The replay checks of release 0.1.0, which has one per kind and stores their state in the applications.</summary>
internal sealed class Level1ReplayCheck(AlarmTriage triage, CommandBook commands) : IReplayCheck
{
    private static readonly TimeSpan AlarmsAge = TimeSpan.FromDays(1);
    private static readonly TimeSpan CommandsAge = TimeSpan.FromMinutes(10);

    public bool WasApplied(SignedText decision, DecisionHandler? handler) =>
        handler?.Current == (decision.Text, decision.Time.ToUnixTimeSeconds());

    public Rejection? Check(DecisionContext context, DecisionHandler? handler)
    {
        var decision = context.Decision;
        return decision.Kind switch
        {
            DecisionKind.Alarms when decision.Time.ToUnixTimeSeconds() <= triage.Level1Signed.GetValueOrDefault(decision.Operator) =>
                new(RejectionCodes.Superseded, $"\"{decision.Operator}\" did something with alarms at the same time or later; do it again"),
            DecisionKind.Alarms => ReceiptLog.CheckAge(context, AlarmsAge),
            DecisionKind.Commands => ReceiptLog.CheckAge(context, CommandsAge)
                ?? (commands.Level1Seen.ContainsKey(KeyOf(decision)) ? new(RejectionCodes.Duplicate, "it was ordered already") : null),
            _ => context.CheckNewer(handler?.Current?.Version ?? 0) ?? ReceiptLog.CheckAge(context, null),
        };
    }

    public void Record(DecisionContext context, PastDecision? entry, Rejection? rejection)
    {
        if (entry is null) return;
        if (entry.Kind == DecisionKind.Alarms) Add(triage.Level1Signed, entry.Operator, entry, AlarmsAge);
        if (entry.Kind == DecisionKind.Commands) Add(commands.Level1Seen, KeyOf(context.Decision), entry, 2 * CommandsAge);
    }

    private static void Add(SortedDictionary<string, long> times, string key, PastDecision entry, TimeSpan kept)
    {
        var oldest = (entry.Time - kept).ToUnixTimeSeconds();
        foreach (var (old, _) in times.Where(one => one.Value < oldest).ToList()) times.Remove(old);
        times[key] = entry.DecidedAt.ToUnixTimeSeconds();
    }

    private static string KeyOf(SignedText decision) => decision.Digest.ToString()[..32];
}
