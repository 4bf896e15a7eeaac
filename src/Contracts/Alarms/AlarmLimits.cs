namespace Massif.Contracts;

/// <summary>Limits of stored alarms that clients must know.</summary>
public static class AlarmLimits
{
    /// <summary>Most revisions of one alarm. Above it the second one is dropped, because the first says what caused the alarm.</summary>
    public const int MaxRevisions = 64;
}
