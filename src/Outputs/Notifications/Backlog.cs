using Massif.Cep;

namespace Massif.Outputs.Notifications;

/// <summary>Collects the alarms of attacks that are over, so that a backlog of logs is one message.</summary>
internal static class Backlog
{
    private const long Hour = 3_600_000_000_000;

    /// <summary>Returns until when such alarms wait for further ones, in nanoseconds since 1970 UTC; 0 if none waits.</summary>
    public static long HeldUntil(IEnumerable<KnownAlarm> alarms, NotificationSettings settings)
    {
        var over = alarms.Where(known => known.Alarm.Timing.IsOver).ToList();
        var waiting = over.FindAll(known => known is { Told: null, Due: not null });
        if (waiting.Count == 0) return 0;
        var floodWait = settings.FloodWait.Ticks * 100;

        // A backlog that goes on after a message has pauses, so the next message needs a longer one.
        var goesOn = over.Max(known => known.QuietUntil) > waiting.Min(known => known.Arrived);
        var pauseEnd = waiting.Max(known => known.Arrived) + (goesOn ? floodWait : settings.Wait.Ticks * 100);
        return Math.Min(pauseEnd, waiting.Min(known => known.Arrived + (known.Alarm.Severity < AlarmSeverity.Critical ? Hour : floodWait)));
    }
}
