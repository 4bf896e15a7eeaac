using System.Numerics;

namespace Massif.Analysis.Policies;

/// <summary>An immutable set of integers. Operations are linear in the number of intervals.</summary>
internal sealed class IntervalSet
{
    private readonly List<BigInteger> _bounds; // Ascending: a start, its exclusive end, the next start.

    private IntervalSet(List<BigInteger> bounds) => _bounds = bounds;

    public int Count => _bounds.Count / 2;

    public bool IsEmpty => _bounds.Count == 0;

    public IEnumerable<(BigInteger Start, BigInteger End)> Intervals =>
        Enumerable.Range(0, Count).Select(i => (_bounds[2 * i], _bounds[(2 * i) + 1]));

    /// <summary>Returns the union of half-open intervals.</summary>
    public static IntervalSet Of(params IEnumerable<(BigInteger Start, BigInteger End)> intervals)
    {
        var bounds = new List<BigInteger>();
        foreach (var (start, end) in intervals.Where(one => one.Start < one.End).OrderBy(one => one.Start))
        {
            if (bounds.Count > 0 && start <= bounds[^1]) bounds[^1] = BigInteger.Max(bounds[^1], end);
            else bounds.AddRange(start, end);
        }

        return new(bounds);
    }

    public IntervalSet Intersect(IntervalSet other) => Select(other, isInOther: true);

    public IntervalSet Except(IntervalSet other) => Select(other, isInOther: false);

    /// <summary>Returns a set with one member: the second of the first interval if possible, which avoids network addresses.</summary>
    public IntervalSet Sample()
    {
        var value = BigInteger.Min(_bounds[0] + 1, _bounds[1] - 1);
        return new([value, value + 1]);
    }

    private IntervalSet Select(IntervalSet other, bool isInOther)
    {
        var (result, i, j) = (new List<BigInteger>(), 0, 0);
        while (i < _bounds.Count)
        {
            var order = j < other._bounds.Count ? _bounds[i].CompareTo(other._bounds[j]) : -1;
            var bound = order <= 0 ? _bounds[i++] : other._bounds[j];
            if (order >= 0) j++;
            var isInside = int.IsOddInteger(i) && int.IsOddInteger(j) == isInOther;
            if (isInside != int.IsOddInteger(result.Count)) result.Add(bound);
        }

        return new(result);
    }
}
