using Massif.Cep;
using Massif.Query;

namespace Massif.Outputs.Notifications;

/// <summary>Finds the hosts, accounts and other keys to which an announced incident has spread.</summary>
/// <remarks>Minor alarms and further sources are no reason to wake anybody again: a flood consists of them.</remarks>
internal static class FurtherKeys
{
    /// <summary>Returns the keys of the open alarms that are new, without those that the other alarms have.</summary>
    public static List<AlarmKeyField> Of(IEnumerable<KnownAlarm> alarms, Func<KnownAlarm, bool> isNew)
    {
        var severe = alarms.Where(known => known.Alarm.Severity >= AlarmSeverity.High).ToLookup(isNew);
        var named = severe[false].SelectMany(known => known.Alarm.Fields).Select(field => field.Value).ToHashSet();
        var keys = severe[true].Where(known => known.ClosedUntil is null).SelectMany(known => known.Alarm.Fields);
        return [.. keys.Where(field => field.Value.Length > 0 && !IsSource(field) && named.Add(field.Value))];
    }

    private static bool IsSource(AlarmKeyField field) => AlarmRoles.SourceOf([field]) is not null;
}
