using System.Buffers;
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

    /// <summary>Finds the first window that <see cref="Holds"/>, in one pass.</summary>
    /// <param name="items">The events of a key, oldest first.</param>
    /// <param name="window">The length of a window in nanoseconds.</param>
    /// <param name="floor">The first event that a window may have.</param>
    /// <param name="first">The first event at which a window may end.</param>
    /// <param name="start">The index of the alarm's first event.</param>
    /// <param name="end">The index after its last event.</param>
    public abstract bool FindFirst(ReadOnlySpan<Occurrence> items, long window, int floor, int first, out int start, out int end);
}

/// <summary>A window needs a number of events for each step.</summary>
internal abstract class StepTest(ImmutableArray<int> counts) : WindowTest
{
    /// <summary>Gets how many events each step needs.</summary>
    protected ImmutableArray<int> Counts => counts;

    public static StepTest Of(bool inOrder, ImmutableArray<int> counts) => inOrder ? new InSequence(counts) : new InAnyOrder(counts);

    public sealed override bool FindFirst(
        ReadOnlySpan<Occurrence> items, long window, int floor, int first, out int start, out int end)
    {
        var steps = counts.Length + 1; // The last one is "unless".
        Span<long> present = stackalloc long[steps];
        Span<int> latest = stackalloc int[steps];
        latest.Fill(-1);
        var previous = ArrayPool<int>.Shared.Rent((items.Length + 1) * steps);
        var isFound = false;
        for (start = end = floor; !isFound && end < items.Length; end++)
        {
            latest.CopyTo(previous.AsSpan(end * steps));
            for (var step = 0; step < steps; step++)
                if (items[end].IsOfStep(step)) (latest[step], present[step]) = (end, present[step] + items[end].Count);
            for (; items[start].Time <= items[end].Time - window; start++)
            {
                for (var step = 0; step < steps; step++)
                    if (items[start].IsOfStep(step)) present[step] -= items[start].Count;
            }

            isFound = end >= first;
            for (var step = 0; step < counts.Length; step++) isFound &= present[step] >= counts[step];
            isFound = isFound && HasOrder(items[..(end + 1)], start, previous);
        }

        ArrayPool<int>.Shared.Return(previous);
        if (isFound && Holds(items[start..end], out var skipped)) start += skipped;
        return isFound;
    }

    /// <summary>Returns whether a window that has enough events for each step also has them in the right order.</summary>
    /// <param name="items">The events up to the end of the window.</param>
    /// <param name="start">The index of its first event.</param>
    /// <param name="previous">For each event, and for each step and "unless", the index of the latest event before it; -1 for none.</param>
    protected abstract bool HasOrder(ReadOnlySpan<Occurrence> items, int start, ReadOnlySpan<int> previous);
}

/// <summary>The steps happened one after the other.</summary>
/// <remarks>
/// It looks for each step from the end of the window, so it finds the sequence that began last. If that one does not fit into the window,
/// none does. An event that represents several can be more than one step, as these could.
/// </remarks>
internal sealed class InSequence(ImmutableArray<int> counts) : StepTest(counts)
{
    public override bool Holds(ReadOnlySpan<Occurrence> window, out int first) => (first = FindStart(window, 0, previous: [])) >= 0;

    protected override bool HasOrder(ReadOnlySpan<Occurrence> items, int start, ReadOnlySpan<int> previous)
    {
        var unless = previous[(items.Length * (Counts.Length + 1)) - 1];
        return FindStart(items, Math.Max(start, unless + 1), previous) >= 0;
    }

    /// <summary>Returns the first event of the sequence; -1 if there is none. With an index, it skips the events of other steps.</summary>
    private int FindStart(ReadOnlySpan<Occurrence> items, int start, ReadOnlySpan<int> previous)
    {
        var counts = Counts;
        var step = counts.Length - 1;
        if (!items[^1].IsOfStep(step)) return -1;
        long missing = counts[step];
        for (var i = items.Length - 1; i >= start; i = previous.IsEmpty ? i - 1 : previous[(i * (counts.Length + 1)) + step])
        {
            if (i < items.Length - 1 && items[i].IsOfStep(counts.Length)) return -1; // The event matches "unless".
            long left = items[i].Count;
            while (left > 0 && items[i].IsOfStep(step))
            {
                (left, missing) = (left - missing, missing - left);
                if (missing > 0) break;
                if (step == 0) return i;
                missing = counts[--step];
            }
        }

        return -1;
    }
}

/// <summary>All steps happened, in any order.</summary>
internal sealed class InAnyOrder(ImmutableArray<int> counts) : StepTest(counts)
{
    public override bool Holds(ReadOnlySpan<Occurrence> window, out int first)
    {
        var counts = Counts;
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

    protected override bool HasOrder(ReadOnlySpan<Occurrence> items, int start, ReadOnlySpan<int> previous) => true;
}

/// <summary>The scores of the events add up to at least a minimum.</summary>
internal abstract class ScoreTest(int minimum) : WindowTest
{
    public sealed override bool Holds(ReadOnlySpan<Occurrence> window, out int first)
    {
        first = 0;
        var sum = Int128.Zero;
        foreach (ref readonly var item in window) sum += ScoreOf(Amount.Unpack(item.Value));
        return sum >= minimum;
    }

    public sealed override bool FindFirst(
        ReadOnlySpan<Occurrence> items, long window, int floor, int first, out int start, out int end)
    {
        var sum = Int128.Zero;
        for (start = floor, end = floor + 1; end <= items.Length; end++)
        {
            sum += ScoreOf(Amount.Unpack(items[end - 1].Value));
            while (items[start].Time <= items[end - 1].Time - window) sum -= ScoreOf(Amount.Unpack(items[start++].Value));
            if (end > first && sum >= minimum) return true;
        }

        return false;
    }

    /// <summary>Returns the score of an event with a value.</summary>
    protected abstract Int128 ScoreOf(Amount value);
}

/// <summary>The average of the values reaches the threshold.</summary>
internal sealed class AverageReaches(Amount threshold) : ScoreTest(minimum: 0)
{
    private readonly Int128 _threshold = threshold.Units;

    protected override Int128 ScoreOf(Amount value) => value.Units - _threshold;
}

/// <summary>A percentile of the values reaches the threshold, by the nearest rank: fewer than that percentage are below it.</summary>
internal sealed class PercentileReaches(int percent, Amount threshold) : ScoreTest(minimum: 1)
{
    protected override Int128 ScoreOf(Amount value) => value.Reaches(threshold) ? percent : percent - 100;
}
