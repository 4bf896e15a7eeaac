using Massif.Cep;
using Massif.Contracts;
using Massif.Reb.Kernel;

namespace Massif.Replicated.Alarms;

/// <summary>Brings the stored alarms back from a wrong agreed time (T18). The ledger keeps the dates with which they were raised.</summary>
internal static class FutureAlarms
{
    /// <summary>Dates them to the reset, so that they age from there, and closes those that only asked for it.</summary>
    public static void Reset(AlarmTriage triage, AgreedIncidents? incidents, TimeReset reset)
    {
        var future = triage.Store.ListIds().FindAll(id => triage.Store.LatestOf(id)!.Last > reset.To);
        foreach (var id in future)
        {
            if (triage.Store.LatestOf(id) is not { } alarm) continue; // Listing an alarm again can evict another.
            triage.Store.Relist(alarm.DatedBackTo(reset.To));
            incidents?.ForgetEntities(id); // They would otherwise join the alarms of that future day.
            var isUntouched = triage.Find(id.ToString()) is null or { State: AlarmState.Open, Assignee: null };
            if (alarm.RuleId == BuiltInRule.WrongTime.Id && isUntouched) Close(triage, id, reset.To);
        }
    }

    private static void Close(AlarmTriage triage, AlarmId alarm, long time)
    {
        triage.Close(alarm, time, "cause.time_reset");
        triage.Casework?.OnClosed(alarm, time, "agreed time was reset"); // The text is part of the feed.
    }
}
