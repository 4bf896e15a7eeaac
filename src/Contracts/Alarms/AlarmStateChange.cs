namespace Massif.Contracts;

/// <summary>What a history entry says about the state of an alarm.</summary>
/// <param name="Alarm">Id of the alarm.</param>
/// <param name="IsClosed">Whether it was closed. Otherwise it was acknowledged, reopened or snoozed.</param>
/// <param name="Until">Until when it stays closed even if it fires again; null if it does not.</param>
public readonly record struct AlarmStateChange(string Alarm, bool IsClosed, DateTimeOffset? Until)
{
    /// <summary>Returns the state changes in a history entry.</summary>
    public static IEnumerable<AlarmStateChange> In(PastDecision decision)
    {
        return from change in ChangesIn(decision)
               where change.Code is "alarm.closed" or "alarm.acknowledged" or "alarm.reopened" or "alarm.snoozed"
               let isClosed = change.Code == "alarm.closed"
               select new AlarmStateChange(change["alarm"] ?? "", isClosed, isClosed ? change.TimeOf("until") : null);
    }

    /// <summary>Returns the IDs of the alarms that a history entry acknowledges.</summary>
    public static IEnumerable<string> AcknowledgedIn(PastDecision decision) =>
        ChangesIn(decision).Where(change => change.Code == "alarm.acknowledged").Select(change => change["alarm"] ?? "");

    private static IEnumerable<Change> ChangesIn(PastDecision decision) =>
        decision.Details ?? decision.Changes.Select(Level1AlarmLines.Read).OfType<Change>();
}
