using Massif.Contracts;

namespace Massif.Mis.Edge.Fleet;

/// <summary>Keeps the enrollments and retirements of an edge's agents that a recovery or restore has undone (A8).</summary>
/// <remarks>Otherwise an agent leaves the roster only by being retired, and a retired key never returns.</remarks>
internal static class RosterCarryOver
{
    /// <summary>Returns the next view of an edge.</summary>
    /// <param name="known">Its view so far.</param>
    /// <param name="agreed">The newer one that the cores have signed.</param>
    /// <param name="edge">Its ID.</param>
    /// <param name="limits">The limits of its owner.</param>
    public static FleetView Apply(FleetView known, FleetView agreed, string edge, FleetLimits limits)
    {
        if (known.Certificate.Manifest.Tenant != agreed.Certificate.Manifest.Tenant) return agreed;
        var (before, roster) = (known.Roster, agreed.Roster);
        var agreedKeys = roster.Agents.Select(one => one.Key).ToHashSet();
        var stillRetired = before.Retired.Where(one => one.Key is { } key && agreedKeys.Contains(key)).ToList();
        var retiredKeys = roster.Retired.Concat(stillRetired).Select(one => one.Key).ToHashSet();
        var admitted = roster.Agents.RemoveAll(one => retiredKeys.Contains(one.Key));

        // The cores retire an agent that they do not know by its name. A retirement with a key ends only that key.
        var retiredByName = roster.Retired.Except(before.Retired).Where(one => one.Key is null);
        var endedNames = retiredByName.Select(one => one.Name).Concat(admitted.Select(one => one.Name)).ToHashSet();
        var missing = before.Agents.Where(one => one.Edge == edge && !agreedKeys.Contains(one.Key) && !retiredKeys.Contains(one.Key));
        var carried = MayHaveMissedRetirements(before, roster, limits)
            ? []
            : missing.Where(one => !endedNames.Contains(one.Name)).Take(limits.Agents).ToList();
        if (carried.Count + stillRetired.Count == 0) return agreed;

        var agents = admitted.Concat(carried).OrderBy(one => one.Name, StringComparer.Ordinal);
        return agreed with
        {
            Roster = roster with { Agents = [.. agents], Retired = roster.Retired.AddRange(stillRetired) },
            Carried = carried.ConvertAll(one => one.Key),
        };
    }

    /// <summary>The cores forget their oldest retirements, so a full list must reach back to one that the edge has seen.</summary>
    private static bool MayHaveMissedRetirements(FleetRoster before, FleetRoster roster, FleetLimits limits) =>
        roster.Retired.Length >= limits.Retired && !before.Retired.Any(one => one.Time > roster.Retired[0].Time);
}
