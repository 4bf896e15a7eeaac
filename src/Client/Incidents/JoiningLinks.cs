using Massif.Cep;
using Massif.Query;

namespace Massif.Client;

/// <summary>Selects the links that joined alarms.</summary>
/// <remarks>An alarm also lists links that led nowhere, such as a colleague's login to the attacked host. Those name bystanders.</remarks>
public static class JoiningLinks
{
    /// <summary>Returns the links that lead from an alarm to an entity that only other alarms of its incident name.</summary>
    public static IReadOnlyList<EntityLink> Of(Incident incident)
    {
        var named = KeysOf(incident.Alarms.SelectMany(alarm => alarm.Fields).Distinct());
        var alarms = incident.Alarms.Where(alarm => alarm.Links.Count > 0).Select(alarm => alarm with { Links = Of(alarm, named) });
        return (incident with { Alarms = [.. alarms] }).Links();
    }

    private static List<EntityLink> Of(IncidentAlarm alarm, HashSet<string> named)
    {
        var own = KeysOf(alarm.Fields);
        var holders = alarm.Links.Where(link => !IsLogin(link)).ToList();
        return [.. alarm.Links.Where(link => IsElsewhere(EntityName.OfHost(link.Address)) || LeadsToHolder(link))];

        // A login can come from an address that the other alarm knows only by the name of its holder.
        bool LeadsToHolder(EntityLink link) => IsLogin(link)
            ? holders.Exists(holder => holder.Address == link.Address && LeadsToHolder(holder))
            : IsElsewhere(link.Source == "vpn" ? EntityName.OfUser(link.Name) : EntityName.OfHost(link.Name));

        bool IsElsewhere(EntityName name) => named.Contains(name.Key) && !own.Contains(name.Key);
    }

    private static bool IsLogin(EntityLink link) => link.Source == "login";

    private static HashSet<string> KeysOf(IEnumerable<AlarmKeyField> fields) =>
        [.. fields.Select(field => EntityName.Of(field).Key).Where(key => key.Length > 0)];
}
