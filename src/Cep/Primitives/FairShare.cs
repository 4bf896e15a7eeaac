namespace Massif.Cep;

/// <summary>Divides room among several that want it.</summary>
internal static class FairShare
{
    /// <summary>
    /// Returns how much each may have at most, so that all together have no more than there is. Who wants less than that gets all of it,
    /// and the others share the rest equally.
    /// </summary>
    /// <param name="wanted">How much each wants.</param>
    /// <param name="available">How much there is.</param>
    public static long Of(ReadOnlySpan<long> wanted, long available)
    {
        var sorted = wanted.ToArray();
        Array.Sort(sorted);
        for (var i = 0; i < sorted.Length; i++)
        {
            var share = available / (sorted.Length - i);
            if (sorted[i] > share) return share;
            available -= sorted[i];
        }

        return long.MaxValue;
    }
}
