namespace Massif.Analysis.Policies;

/// <summary>Bounds a computation by counting steps, so that all cores give up at the same point.</summary>
/// <param name="steps">The limit. A step is about one comparison of intervals.</param>
public sealed class WorkBudget(long steps = 4_000_000)
{
    /// <summary>The cost of converting one network or flow.</summary>
    internal const int Conversion = 40;

    private long _left = steps;

    /// <summary>Gets whether the limit was exceeded.</summary>
    public bool IsExhausted => _left < 0;

    /// <summary>Counts steps. Returns false if they exceed the limit.</summary>
    internal bool Spend(long cost) => (_left -= cost) >= 0;
}
