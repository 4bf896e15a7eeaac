namespace Massif.Analysis.Inventory;

/// <summary>Selects the EPSS scores that are worth a place in the ledger. Thousands move a little every day.</summary>
internal static class ScoreChanges
{
    // Attack paths give all scores up to 0.001 the same weight.
    private const int Negligible = RatingList.Scale / 1_000;
    private const double Tolerance = 0.1;

    /// <summary>Returns the scores that are new, have moved by more than a tenth, or have changed at all and rate a finding.</summary>
    /// <remarks>It compares with the stored score, so small daily steps add up until they count.</remarks>
    public static Dictionary<long, int> Between(RatingList stored, RatingList published, IEnumerable<Vulnerability> found)
    {
        var inUse = found.SelectMany(flaw => flaw.OtherCves.Split(' ').Append(flaw.Id)).Select(id => RatingList.NumberOf(id)).ToHashSet();
        return published.Values.Where(score => Matters(score.Key, score.Value)).ToDictionary();

        bool Matters(long cve, int value)
        {
            if (!stored.Values.TryGetValue(cve, out var old)) return true;
            if (inUse.Contains(cve)) return value != old;
            return Math.Max(old, value) > Negligible && Math.Abs(value - old) > Tolerance * value;
        }
    }
}
