using System.Collections.Immutable;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Decides whether the events of a window raise an alarm, where a sum is not enough.</summary>
internal abstract class WindowTest
{
    /// <summary>Returns whether there is an alarm whose last event is the last one of the window.</summary>
    /// <param name="window">The events of a key, oldest first; at least one.</param>
    /// <param name="first">Index of the first event that belongs to the alarm.</param>
    public abstract bool Holds(ReadOnlySpan<Occurrence> window, out int first);
}

/// <summary>The steps happened one after the other.</summary>
/// <remarks>
/// It looks for each step from the end of the window, so it finds the sequence that began last. If that one does not fit into the window,
/// none does. An event that represents several can be more than one step, as these could.
/// </remarks>
internal sealed class InSequence(ImmutableArray<int> counts) : WindowTest
{
    public override bool Holds(ReadOnlySpan<Occurrence> window, out int first)
    {
        first = 0;
        var step = counts.Length - 1;
        if (!window[^1].IsOfStep(step)) return false;
        long missing = counts[step];
        for (var i = window.Length - 1; i >= 0; i--)
        {
            if (i < window.Length - 1 && window[i].IsOfStep(counts.Length)) return false; // The event matches "unless".
            long left = window[i].Count;
            while (left > 0 && window[i].IsOfStep(step))
            {
                (left, missing) = (left - missing, missing - left);
                if (missing > 0) break;
                if (step == 0)
                {
                    first = i;
                    return true;
                }

                missing = counts[--step];
            }
        }

        return false;
    }
}

/// <summary>All steps happened, in any order.</summary>
internal sealed class InAnyOrder(ImmutableArray<int> counts) : WindowTest
{
    public override bool Holds(ReadOnlySpan<Occurrence> window, out int first)
    {
        Span<long> missing = stackalloc long[RuleDefinition.StepsMax];
        for (var step = 0; step < counts.Length; step++) missing[step] = counts[step];
        var left = counts.Length;
        for (first = window.Length - 1; first >= 0; first--)
        {
            for (var step = 0; step < counts.Length; step++)
            {
                if (missing[step] <= 0 || !window[first].IsOfStep(step) || (missing[step] -= window[first].Count) > 0) continue;
                if (--left == 0) return true;
            }
        }

        return false;
    }
}

/// <summary>The average of the values reaches the threshold.</summary>
internal sealed class AverageReaches(Amount threshold) : WindowTest
{
    public override bool Holds(ReadOnlySpan<Occurrence> window, out int first)
    {
        first = 0;
        var sum = default(Amount);
        foreach (ref readonly var item in window) sum += Amount.Unpack(item.Value);
        return sum.Units >= threshold.Units * window.Length;
    }
}

/// <summary>A percentile of the values reaches the threshold, by the nearest rank.</summary>
internal sealed class PercentileReaches(int percent, Amount threshold) : WindowTest
{
    public override bool Holds(ReadOnlySpan<Occurrence> window, out int first)
    {
        first = 0;
        var below = 0;
        foreach (ref readonly var item in window)
            if (!Amount.Unpack(item.Value).Reaches(threshold)) below++;
        var rank = ((percent * window.Length) + 99) / 100; // From 1.
        return below < rank;
    }
}
