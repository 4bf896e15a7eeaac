using Massif.Archive.Blocks;

namespace Massif.Archive;

/// <summary>Positions after a backup at which no object has the events of a channel.</summary>
/// <param name="Channel">The channel; empty for those that share files.</param>
/// <param name="First">The first position.</param>
/// <param name="Last">The last position.</param>
/// <param name="Before">The object that ends before it; null if it begins at the backup.</param>
/// <param name="After">The object that begins after it; null if the channel has no later one.</param>
public sealed record ColdHole(string Channel, ulong First, ulong Last, ColdObject? Before, ColdObject? After);

/// <summary>What a restore adopts beyond its backup. It is a pure function of the objects that the cores have vouched for.</summary>
/// <param name="BackupPosition">The last position of the backup's state.</param>
/// <param name="Objects">The objects, newest first. Those of one channel do not overlap, and each ends after the backup.</param>
public sealed record RestorePlan(ulong BackupPosition, IReadOnlyList<ColdObject> Objects)
{
    /// <summary>Gets the last position of the objects that all tenants adopt; 0 without tenants.</summary>
    public ulong LastOfTenants { get; init; }

    /// <summary>Gets the position after which the feed continues, so that it uses no position of these objects again.</summary>
    public ulong LastPosition => Objects.Select(entry => entry.Last).Append(BackupPosition).Append(LastOfTenants).Max();

    /// <summary>Chooses among the vouched objects of the backup's timeline.</summary>
    public static RestorePlan Of(ulong backupPosition, IEnumerable<ColdObject> vouched) =>
        new(backupPosition, WithoutOverlaps(vouched.Where(entry => entry.Last > backupPosition)));

    /// <summary>Returns objects that do not overlap within a channel, newest first. Cores that had gaps cut theirs differently.</summary>
    public static List<ColdObject> WithoutOverlaps(IEnumerable<ColdObject> entries)
    {
        var chosen = new List<ColdObject>();
        var firstOf = new Dictionary<string, ulong>();
        var newestFirst = entries.OrderByDescending(entry => entry.Last).ThenBy(entry => entry.First)
            .ThenBy(entry => entry.Events) // An object with erased events stays in the store while it is locked.
            .ThenBy(entry => entry.Name, StringComparer.Ordinal);
        foreach (var entry in newestFirst)
        {
            if (entry.Last >= firstOf.GetValueOrDefault(entry.Channel, ulong.MaxValue)) continue;
            chosen.Add(entry);
            firstOf[entry.Channel] = entry.First;
        }

        return chosen;
    }

    /// <summary>Returns the holes up to <see cref="LastPosition"/>.</summary>
    /// <param name="channels">Channels that the cores store apart. Those that the objects name are added.</param>
    public IReadOnlyList<ColdHole> Holes(IEnumerable<string> channels)
    {
        var named = Objects.SelectMany(entry => entry.ListExcept().Append(entry.Channel));
        return [.. channels.Concat(named).Append(ChannelSplitter.Others).Distinct().Order(StringComparer.Ordinal).SelectMany(HolesOf)];
    }

    /// <summary>Returns whether an object that was not chosen has positions that the chosen ones lack.</summary>
    public bool Lacks(ColdObject entry) =>
        entry.Last > LastPosition || HolesOf(entry.Channel).Any(hole => hole.First <= entry.Last && entry.First <= hole.Last);

    private IEnumerable<ColdHole> HolesOf(string channel)
    {
        var next = BackupPosition + 1;
        var before = default(ColdObject);
        foreach (var entry in Objects.Where(entry => ObjectEvents.ChannelsOf(entry).Has(channel)).OrderBy(entry => entry.First))
        {
            if (entry.First > next) yield return new(channel, next, entry.First - 1, before, entry);
            if (entry.Last < next) continue;
            next = entry.Last + 1;
            before = entry;
        }

        if (next <= LastPosition) yield return new(channel, next, LastPosition, before, null);
    }
}
