namespace Massif.Archive;

/// <summary>A set of positions, stored as runs. Immutable.</summary>
internal sealed class PositionSet
{
    private readonly List<ColdRun> _runs = [];

    /// <summary>Joins runs, which may overlap and come in any order.</summary>
    public PositionSet(IEnumerable<ColdRun> runs)
    {
        foreach (var run in runs.Where(run => run.Last > 0 && run.First <= run.Last).OrderBy(run => run.First))
        {
            var first = Math.Max(run.First, 1);
            if (_runs is [.., var before] && first - 1 <= before.Last) _runs[^1] = before with { Last = Math.Max(before.Last, run.Last) };
            else _runs.Add(run with { First = first });
        }
    }

    public static PositionSet Empty { get; } = new([]);

    /// <summary>Gets its runs in ascending order. No two of them touch.</summary>
    public IReadOnlyList<ColdRun> Runs => _runs;

    /// <summary>Returns the last run that begins up to a position; zeros if there is none.</summary>
    public ColdRun RunUpTo(ulong position)
    {
        var low = 0;
        for (var high = _runs.Count; low < high;)
        {
            var middle = (low + high) / 2;
            if (_runs[middle].First <= position) low = middle + 1;
            else high = middle;
        }

        return low == 0 ? default : _runs[low - 1];
    }

    public bool Contains(ulong first, ulong last) => RunUpTo(first) is { Last: > 0 } run && run.Last >= last;

    /// <summary>Returns the runs between two positions that are not in the set.</summary>
    public IEnumerable<ColdRun> Lacking(ulong first, ulong last)
    {
        var next = first;
        foreach (var run in _runs.Where(run => run.Last >= first && run.First <= last))
        {
            if (run.First > next) yield return new(next, run.First - 1);
            if (run.Last >= last) yield break;
            next = run.Last + 1;
        }

        if (next <= last) yield return new(next, last);
    }
}
