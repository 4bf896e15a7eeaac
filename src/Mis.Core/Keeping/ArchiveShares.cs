namespace Massif.Mis.Core.Keeping;

/// <summary>What the archive of a tenant takes of the core's size limit.</summary>
/// <param name="Tenant">The number of the tenant.</param>
/// <param name="Bytes">The size of what it would lose at a limit.</param>
/// <param name="Quota">The most that it may take; null for no quota.</param>
internal readonly record struct ArchiveDemand(ushort Tenant, long Bytes, long? Quota);

/// <summary>Divides the size limit of a core among the archives of its tenants. Not thread-safe.</summary>
/// <remarks>
/// Each has a reserve, into which no other may grow. The rest goes to whoever needs it first, and stays with it. If the others
/// already use the reserve of a new tenant, they give up only as much as that tenant has stored.
/// </remarks>
internal sealed class ArchiveShares
{
    private const long ReserveWithoutQuota = 1024 * 1024 * 1024;

    // Eviction deletes whole files. An archive keeps their room, or another could take a little after each eviction.
    private const long MaxSlack = 128 * 1024 * 1024;

    private readonly Dictionary<ushort, long> _limits = []; // The last one of each.
    private Dictionary<ushort, long> _taken = [];

    /// <summary>Returns the limit of one archive, and records what it takes.</summary>
    /// <param name="tenant">Its tenant.</param>
    /// <param name="budget">The limit of all together.</param>
    /// <param name="all">All archives.</param>
    public long Grant(ushort tenant, long budget, IReadOnlyList<ArchiveDemand> all)
    {
        // An archive may have grown into free room since its last turn, which must not become a new tenant's reserve.
        var hasNewTenant = all.Any(one => !_taken.ContainsKey(one.Tenant));
        _taken = all.ToDictionary(one => one.Tenant, one => hasNewTenant ? TakenUntilNow(one) : _taken[one.Tenant]);

        // A lower limit, more seals, or a tenant that begins to use its reserve can leave less than was taken.
        var available = budget - all.Sum(one => Math.Min(ReserveOf(one), Math.Max(one.Bytes, _taken[one.Tenant])));
        var beyond = all.Sum(BeyondReserve);
        if (beyond > available)
        {
            foreach (var one in all.Where(one => BeyondReserve(one) > 0))
                _taken[one.Tenant] = ReserveOf(one) + (long)((Int128)BeyondReserve(one) * available / beyond);
        }

        var own = all.First(one => one.Tenant == tenant);
        var free = Math.Max(0, budget - all.Sum(one => ReserveOf(one) + BeyondReserve(one)));
        var limit = Math.Min(own.Quota ?? long.MaxValue, ReserveOf(own) + BeyondReserve(own) + free);
        var kept = Math.Min(_taken[tenant], own.Bytes + Math.Min(own.Bytes, MaxSlack));
        _taken[tenant] = Math.Min(Math.Max(kept, own.Bytes), limit);
        return _limits[tenant] = limit;

        // All reserves together take at most half.
        long ReserveOf(ArchiveDemand one) => Math.Min(one.Quota ?? ReserveWithoutQuota, budget / 2 / all.Count);

        long BeyondReserve(ArchiveDemand one) => Math.Max(0, _taken[one.Tenant] - ReserveOf(one));
    }

    private long TakenUntilNow(ArchiveDemand one) =>
        Math.Max(_taken.GetValueOrDefault(one.Tenant), Math.Min(one.Bytes, _limits.GetValueOrDefault(one.Tenant, one.Bytes)));
}
