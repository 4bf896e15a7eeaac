using Massif.Query;

namespace Massif.Cep;

/// <summary>Finds who acted, with which account and against what, in the fields of an alarm.</summary>
public static class AlarmRoles
{
    /// <summary>Returns the address or host from which the activity came; null if the fields name none.</summary>
    public static AlarmKeyField? SourceOf(IReadOnlyList<AlarmKeyField> fields) => Find(fields, "source.ip", "source.domain");

    /// <summary>Returns the account that was used; null if the fields name none.</summary>
    public static AlarmKeyField? ActorOf(IReadOnlyList<AlarmKeyField> fields) => Find(fields, "user.name", "source.user.name");

    /// <summary>Returns the account that was used, or else the one that was changed; null if the fields name none.</summary>
    public static AlarmKeyField? UserOf(IReadOnlyList<AlarmKeyField> fields) => ActorOf(fields) ?? Find(fields, "destination.user.name");

    /// <summary>Returns the affected machine; null if the fields name none.</summary>
    public static AlarmKeyField? TargetOf(IReadOnlyList<AlarmKeyField> fields) =>
        Find(fields, "destination.ip", "destination.domain", "host.name");

    /// <summary>Returns the account of the event that raised a critical alarm whose key names a source, but no account.</summary>
    /// <remarks>Such an alarm is a break-in. Lesser ones count attempts, and the account of one attempt would mislead.</remarks>
    public static AlarmKeyField? EnteredAccountOf(
        AlarmSeverity severity, IReadOnlyList<AlarmKeyField> key, IReadOnlyList<AlarmKeyField> related) =>
        severity == AlarmSeverity.Critical && SourceOf(key) is not null && UserOf(key) is null ? ActorOf(related) : null;

    private static AlarmKeyField? Find(IReadOnlyList<AlarmKeyField> fields, params ReadOnlySpan<string> names)
    {
        foreach (var name in names)
        {
            for (var i = 0; i < fields.Count; i++)
                if (fields[i].Field == name) return fields[i];
        }

        return null;
    }
}
