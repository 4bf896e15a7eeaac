using Massif.Query;

namespace Massif.Cep;

/// <summary>Finds the entities by which alarms join.</summary>
/// <remarks>
/// An alarm joins others by the entity that it is about, for example the address that attacks. It also joins by the others in its key, for
/// example the host, but not if chance brought them together: if one address tries all accounts, the next alarm of one of these accounts
/// has nothing to do with it; and if hundreds of addresses try one host, they have nothing to do with each other.
/// </remarks>
internal static class IncidentLinks
{
    /// <summary>
    /// From how many different partners on, in the alarms of one rule within <see cref="Incidents.Near"/>, an entity met them by chance.
    /// </summary>
    public const int PartnersMax = 5;

    /// <summary>Returns the entities by which each alarm joins others, that which it is about first.</summary>
    /// <param name="alarms">The alarms, ordered by their first event.</param>
    /// <param name="table">Reads their keys.</param>
    public static Entity[][] Of(IReadOnlyList<IncidentAlarm> alarms, EntityTable table)
    {
        var links = alarms.Select(alarm => EntitiesOf(alarm, table)).ToArray();
        var crowds = CrowdsOf(alarms, links);
        for (var i = 0; i < links.Length; i++)
        {
            var (alarm, all) = (i, links[i]);
            if (all.Length < 2) continue;
            links[i] = crowds.Contains((alarm, 0))
                ? all[..1]
                : [.. all.Where((_, place) => place == 0 || !crowds.Contains((alarm, place)))];
        }

        return links;
    }

    private static Entity[] EntitiesOf(IncidentAlarm alarm, EntityTable table)
    {
        var found = new List<NamedEntity>(alarm.Key.Count);
        foreach (var field in alarm.Key)
            if (table.Of(field) is { Joins: true } one && !found.Exists(other => other.Entity == one.Entity)) found.Add(one);
        return [.. found.OrderBy(one => one.Role).Select(one => one.Entity)];
    }

    // The alarms, and the places of entities in them, where the entity has one of too many partners.
    private static HashSet<(int Alarm, int Place)> CrowdsOf(IReadOnlyList<IncidentAlarm> alarms, Entity[][] entities)
    {
        var met = new Dictionary<(string Rule, Entity Entity), List<Meeting>>();
        for (var i = 0; i < entities.Length; i++)
        {
            var all = entities[i];
            for (var place = 0; all.Length > 1 && place < all.Length; place++)
            {
                var key = (alarms[i].Rule, all[place]);
                if (!met.TryGetValue(key, out var list)) met.Add(key, list = []);
                var partner = all.Length == 2 ? all[1 - place].Value : string.Join('\n', all.Where(other => other != key.Item2));
                list.Add(new(i, place, partner));
            }
        }

        var crowds = new HashSet<(int, int)>();
        foreach (var list in met.Values)
            if (list.Count > PartnersMax) AddCrowds(crowds, alarms, list);
        return crowds;
    }

    private static void AddCrowds(HashSet<(int Alarm, int Place)> crowds, IReadOnlyList<IncidentAlarm> alarms, List<Meeting> list)
    {
        var near = new Dictionary<string, int>(StringComparer.Ordinal);
        var (from, to) = (0, 0);
        foreach (var (alarm, place, _) in list)
        {
            var time = alarms[alarm].First;
            for (; to < list.Count && alarms[list[to].Alarm].First - Incidents.Near <= time; to++)
                near[list[to].Partner] = near.GetValueOrDefault(list[to].Partner) + 1;
            for (; alarms[list[from].Alarm].First < time - Incidents.Near; from++)
                if (--near[list[from].Partner] == 0) near.Remove(list[from].Partner);
            if (near.Count > PartnersMax) crowds.Add((alarm, place));
        }
    }

    /// <summary>An entity in an alarm with others.</summary>
    private readonly record struct Meeting(int Alarm, int Place, string Partner);
}
