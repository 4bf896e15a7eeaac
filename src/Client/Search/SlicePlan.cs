using Massif.Contracts;
using Massif.Events;

namespace Massif.Client;

/// <summary>A range of positions that f + 1 cores search.</summary>
internal sealed record Slice(ulong First, ulong Last)
{
    /// <summary>Gets the event times that it is limited to.</summary>
    public TimeBounds Times { get; init; } = TimeBounds.All;
}

/// <summary>Where the events of a time range are. It affects only the speed of a search, because slices always cover its scope.</summary>
/// <param name="Events">About how many there are.</param>
/// <param name="Cuts">Descending positions that bound equal shares of them.</param>
internal sealed record SlicePlan(long Events, IReadOnlyList<ulong> Cuts)
{
    /// <summary>The number of shares that cores are asked for. The usual numbers of slices divide it.</summary>
    public const int Shares = 168;

    private const int MaxSlices = 1 << 18;

    public static SlicePlan Unknown { get; } = new(0, []);

    /// <summary>Gets whether the search is cut into slices. Otherwise every core runs all of it.</summary>
    public bool HasCuts => Cuts.Count > 0;

    /// <summary>Gets whether there are enough events to pay for a merge that needs further requests.</summary>
    public bool IsLong { get; init; }

    /// <summary>Gets whether there are enough to pay for the further processes of a SQL statement.</summary>
    public bool IsLongForSql { get; init; }

    /// <summary>Combines the hints of the cores, so that no number exceeds those of all correct ones.</summary>
    public static SlicePlan From(IEnumerable<ArchiveCuts?> claims, ClientOptions options)
    {
        var hints = claims.OfType<ArchiveCuts>().ToList();
        if (hints.Count < options.OneCorrect) return Unknown;
        var events = (long)options.Votes.Highest(hints.Select(hint => (ulong)Math.Max(0, hint.Events)));
        hints.RemoveAll(hint => hint.Positions.Count != Shares + 1);
        if (events < options.SlicedFromEvents || hints.Count < options.OneCorrect) return Unknown;
        var cuts = new ulong[Shares + 1];
        for (var i = 0; i < cuts.Length; i++) cuts[i] = options.Votes.Highest(hints.Select(hint => hint.Positions[i]));
        return new(events, cuts)
        {
            IsLong = events >= options.MergedFromEvents,
            IsLongForSql = events >= options.SlicedSqlFromEvents,
        };
    }

    /// <summary>Returns a number of slices that gives each core the same share.</summary>
    public long CountSlices(ClientOptions options)
    {
        var count = Math.Min((Events / options.MaxSliceEvents) + 1, MaxSlices);
        while (count * options.OneCorrect % options.Replicas.Count != 0) count++;
        return count;
    }

    /// <summary>Cuts positions into slices, newest first.</summary>
    public List<Slice> Cut(ulong first, ulong last, ClientOptions options)
    {
        var count = CountSlices(options);
        var slices = new List<Slice>();
        for (var i = 1; i < count; i++)
        {
            var (share, rest) = Math.DivRem(i * (Cuts.Count - 1L), count);
            var (cut, next) = (Cuts[(int)share], Cuts[(int)share + 1]);
            // A cut between the hints makes two cores read one block, which matters only if there are few.
            if (count >= Cuts.Count && cut > next) cut -= (ulong)((double)(cut - next) * rest / count);
            if (cut < first || cut >= last) continue;
            slices.Add(new(cut + 1, last));
            last = cut;
        }

        slices.Add(new(first, last));
        return slices;
    }
}
