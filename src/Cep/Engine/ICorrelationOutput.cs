using Massif.Events;

namespace Massif.Cep;

/// <summary>Receives the alarms in the order in which they are raised.</summary>
public interface ICorrelationOutput
{
    /// <summary>Receives one alarm. After a restart, replayed batches raise the same alarm again.</summary>
    void OnAlarm(Alarm alarm);

    /// <summary>Receives the index in the current batch of one of the first events that continue an alarm.</summary>
    void OnContinued(AlarmId alarm, int index)
    {
    }

    /// <summary>Receives an event that the next revision of an alarm will count but not list, if its rule has <c>keep</c>.</summary>
    void OnUnlisted(AlarmId alarm, in EventId id)
    {
    }

    /// <summary>Returns whether an exception suppresses a new alarm, so that other rules do not count it. Equal at all replicas.</summary>
    bool IsSuppressed(Alarm alarm) => false;

    /// <summary>Returns whether nobody sees an alarm any more, so that it should absorb no other. Equal at all replicas.</summary>
    bool IsClosed(AlarmId alarm) => false;

    /// <summary>Returns whether a rule is disabled, so that it counts no alarms. Equal at all replicas.</summary>
    bool IsDisabled(string rule) => false;
}
