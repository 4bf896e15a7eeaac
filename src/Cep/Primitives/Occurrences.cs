using Massif.Query;

namespace Massif.Cep;

/// <summary>Operations on events in the order of time.</summary>
internal static class Occurrences
{
    /// <summary>Returns the index of the first event later than a time.</summary>
    public static int IndexAfter(this ReadOnlySpan<Occurrence> items, long time)
    {
        var low = 0;
        var high = items.Length;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (items[middle].Time <= time) low = middle + 1;
            else high = middle;
        }

        return low;
    }

    /// <summary>Returns the latest event of each value, with a count of 1.</summary>
    public static Occurrence[] LatestOfEachValue(this ReadOnlySpan<Occurrence> items)
    {
        var (seen, latest) = (new HashSet<long>(ValueComparer.Instance), new Stack<Occurrence>());
        for (var i = items.Length - 1; i >= 0; i--)
            if (seen.Add(items[i].Value)) latest.Push(items[i] with { Count = 1 });
        return [.. latest];
    }
}

/// <summary>Hashes values so that senders cannot make them collide.</summary>
internal sealed class ValueComparer : IEqualityComparer<long>
{
    public static ValueComparer Instance { get; } = new();

    public bool Equals(long x, long y) => x == y;

    public int GetHashCode(long obj) => KeyHash.Of(obj);
}
