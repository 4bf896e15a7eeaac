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
