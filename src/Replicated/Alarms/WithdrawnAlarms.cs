using Massif.Cep;
using Massif.Contracts;

namespace Massif.Replicated.Alarms;

/// <summary>Applies the withdrawals that late events cause. They reopen no alarm, and no exception holds them back.</summary>
internal static class WithdrawnAlarms
{
    public const string MergedCause = "cause.alarm_merged", RefutedCause = "cause.alarm_refuted";

    /// <summary>Stores and publishes the last revision of a stored alarm, and closes the alarm if that is due.</summary>
    public static void Take(Alarm alarm, AlarmTriage triage, long time, Action<Alarm> publish)
    {
        // A backdated line must not close an alarm that was ever on time.
        var lateSeconds = triage.Store.ReadRevisions(alarm.Id).Min(revision => revision.Timing.LateSeconds);
        alarm = alarm.WithTiming(alarm.Timing with { LateSeconds = lateSeconds });
        if (!triage.Store.Add(alarm)) return;
        publish(alarm);
        if (!alarm.Timing.IsVoid || triage.Find(alarm.Id.ToString()) is { State: AlarmState.Closed }) return;
        triage.Close(alarm.Id, time, alarm.Timing.Withdrawal == AlarmWithdrawal.Merged ? MergedCause : RefutedCause);
        triage.Casework?.OnClosed(alarm.Id, time, "late events have withdrawn its alarm"); // The text is part of the feed.
    }
}
