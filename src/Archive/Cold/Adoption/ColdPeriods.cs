namespace Massif.Archive;

/// <summary>Consecutive objects of one channel.</summary>
/// <param name="Domain">The hash of the domain's name.</param>
/// <param name="Channel">The channel; empty for those that share files.</param>
/// <param name="Origin">The origin of the ledger that their signatures name; null if they have none.</param>
/// <param name="IsVouched">Whether f + 1 cores have signed them.</param>
/// <param name="First">The first position.</param>
/// <param name="Last">The last position.</param>
/// <param name="Since">The earliest time of an event.</param>
/// <param name="Until">The latest time of an event.</param>
/// <param name="Objects">The number of objects.</param>
/// <param name="Events">The number of their events.</param>
public sealed record ColdPeriod(
    string Domain, string Channel, string? Origin, bool IsVouched, ulong First, ulong Last, DateTimeOffset Since, DateTimeOffset Until,
    long Objects, long Events)
{
    /// <summary>Returns the period of one object.</summary>
    public static ColdPeriod Of(ColdObject entry, string? origin, bool isVouched)
    {
        var since = ColdObject.TimeOf(entry.Events > 0 ? entry.FirstTime : entry.Ordered);
        var until = ColdObject.TimeOf(entry.Events > 0 ? entry.LastTime : entry.Ordered);
        return new(
            FoundObject.DomainTagOf(entry.Name), entry.Channel, origin, isVouched, entry.First, entry.Last, since, until, 1, entry.Events);
    }

    /// <summary>Gets whether it is known where its objects join. Without a signature, those of one channel seem to have holes.</summary>
    internal bool HasKnownStart => Channel.Length == 0 || Origin is not null;
}

/// <summary>Sums up the objects of a store as periods, and finds the holes between them.</summary>
public sealed class ColdPeriods
{
    // A period ends at a hole or a restore. Only crafted objects can make this many.
    private const int MaxPeriods = 10_000;

    private readonly List<ColdPeriod> _periods = [];
    private readonly Dictionary<(string Domain, string Channel, string? Origin, bool IsVouched), int> _latest = [];

    /// <summary>Gets the periods by domain, channel and position.</summary>
    public IEnumerable<ColdPeriod> All => _periods.OrderBy(period => period.Domain, StringComparer.Ordinal)
        .ThenBy(period => period.Channel, StringComparer.Ordinal).ThenBy(period => period.First);

    /// <summary>Gets the number of objects that were left out, because there are too many periods.</summary>
    public long Omitted { get; private set; }

    /// <summary>Adds an object. They must come oldest first.</summary>
    public void Add(ColdPeriod next)
    {
        var key = (next.Domain, next.Channel, next.Origin, next.IsVouched);
        if (_latest.TryGetValue(key, out var index) && Joins(_periods[index], next))
        {
            _periods[index] = Join(_periods[index], next);
        }
        else if (_periods.Count < MaxPeriods)
        {
            _latest[key] = _periods.Count;
            _periods.Add(next);
        }
        else
        {
            Omitted++;
        }
    }

    /// <summary>Returns the positions between periods that no object has, as periods without objects.</summary>
    public IEnumerable<ColdPeriod> FindHoles()
    {
        foreach (var channel in All.GroupBy(period => (period.Domain, period.Channel)))
        {
            var before = channel.First();
            foreach (var after in channel)
            {
                if (after.First > before.Last + 1 && after.HasKnownStart)
                {
                    yield return new(
                        after.Domain, after.Channel, null, false, before.Last + 1, after.First - 1, before.Until, after.Since, 0, 0);
                }

                if (after.Last > before.Last) before = after;
            }
        }
    }

    private static bool Joins(ColdPeriod period, ColdPeriod next) =>
        next.Last >= period.First && (next.First <= period.Last + 1 || !next.HasKnownStart);

    // The same events can be in two objects, after a change of the key or if cores have cut them differently.
    private static ColdPeriod Join(ColdPeriod period, ColdPeriod next) => period with
    {
        First = Math.Min(period.First, next.First),
        Last = Math.Max(period.Last, next.Last),
        Since = period.Since < next.Since ? period.Since : next.Since,
        Until = period.Until > next.Until ? period.Until : next.Until,
        Objects = period.Objects + 1,
        Events = period.Events + (next.First >= period.First && next.Last <= period.Last ? 0 : next.Events),
    };
}
