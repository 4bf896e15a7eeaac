namespace Massif.Archive.Search;

/// <summary>Suggests where to cut a search.</summary>
public static class SliceCuts
{
    private const int MaxMarks = 8_192;

    /// <summary>Returns the events in extents, and the descending positions that bound shares with about equal numbers of them.</summary>
    /// <param name="extents">The extents, by descending last position.</param>
    /// <param name="shares">The number of shares. There is one position more, or none if there are no extents.</param>
    public static (long Events, ulong[] Cuts) Of(IEnumerable<(ulong First, ulong Last, long Events)> extents, int shares)
    {
        var marks = new List<(ulong Position, long Newer)>();
        var (events, spacing, first) = (0L, 0L, ulong.MaxValue);
        foreach (var extent in extents)
        {
            if (marks.Count == MaxMarks) (marks, spacing) = ([.. marks.Where((_, i) => i % 2 == 0)], 2 * events / MaxMarks);
            if (marks is [] || events - marks[^1].Newer >= spacing) marks.Add((extent.Last, events));
            (events, first) = (events + extent.Events, Math.Min(first, extent.First));
        }

        if (marks is []) return (0, []);
        marks.Add((first - 1, events));
        var cuts = new ulong[shares + 1];
        for (var (share, at) = (0, 0); share <= shares; share++)
        {
            while (at + 1 < marks.Count && marks[at].Newer + marks[at + 1].Newer < 2 * events * share / shares) at++;
            cuts[share] = marks[at].Position;
        }

        return (events, cuts);
    }
}
