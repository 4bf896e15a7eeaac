namespace Massif.Mis.Core.Keeping;

/// <summary>What the archive of a tenant takes of the core's size limit.</summary>
/// <param name="Tenant">The number of the tenant.</param>
/// <param name="Bytes">The size of what it would lose at a limit.</param>
/// <param name="Quota">The most that it may take; null for no quota.</param>
internal readonly record struct ArchiveDemand(ushort Tenant, long Bytes, long? Quota);

/// <summary>Divides the size limit of a core among the archives of its tenants. Not thread-safe.</summary>
/// <remarks>
/// Each has a reserve. The rest goes to whoever needs it first, and stays with it. So an archive that grows when nothing is free
/// evicts its own oldest events, and never those of another.
/// </remarks>
internal sealed class ArchiveShares
{
    private const long ReserveWithoutQuota = 1024 * 1024 * 1024;

    // Eviction deletes whole files. An archive keeps their room, or another could take a little after each eviction.
    private const long MaxSlack = 128 * 1024 * 1024;

    private Dictionary<ushort, long> _granted = []; // Beyond the reserve.

    /// <summary>Returns the limit of one archive, and records what it takes.</summary>
    /// <param name="tenant">Its tenant.</param>
    /// <param name="budget">The limit of all together.</param>
    /// <param name="all">All archives.</param>
    public long Grant(ushort tenant, long budget, IReadOnlyList<ArchiveDemand> all)
    {
        var common = budget - all.Sum(ReserveOf);
        _granted = all.ToDictionary(one => one.Tenant, one => _granted.GetValueOrDefault(one.Tenant, Beyond(one, one.Bytes)));

        // A new tenant, a larger quota, a lower limit or more seals leave less than was granted.
        var total = _granted.Values.Sum();
        if (total > common) _granted = _granted.ToDictionary(one => one.Key, one => (long)((Int128)one.Value * common / total));

        var own = all.First(one => one.Tenant == tenant);
        var free = common - _granted.Values.Sum() + _granted[tenant];
        var limit = Math.Min(own.Quota ?? long.MaxValue, ReserveOf(own) + free);
        var kept = Math.Min(_granted[tenant], Beyond(own, own.Bytes + Math.Min(own.Bytes, MaxSlack)));
        _granted[tenant] = Math.Min(Math.Max(kept, Beyond(own, own.Bytes)), Beyond(own, limit));
        return limit;

        // All reserves together take at most half.
        long ReserveOf(ArchiveDemand one) => Math.Min(one.Quota ?? ReserveWithoutQuota, budget / 2 / all.Count);

        long Beyond(ArchiveDemand one, long bytes) => Math.Max(0, bytes - ReserveOf(one));
    }
}
