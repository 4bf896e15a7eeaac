using System.Collections.Immutable;

namespace Massif.Cep;

/// <summary>Tests steps of which some have a window of their own. Such a step happens at each event that completes its count.</summary>
/// <remarks>Only that event has to be in the rule's window, so the windows that this test gets are longer by the longest own one.</remarks>
internal sealed class WithOwnWindows : WindowTest
{
    private const long Second = 1_000_000_000;

    private readonly ImmutableArray<RuleStep> _steps;
    private readonly long _window;
    private readonly StepTest _order;

    public WithOwnWindows(RuleDefinition rule)
    {
        (_steps, _window) = ([.. rule.Steps], rule.WindowSeconds * Second);
        _order = StepTest.Of(rule.InOrder, [.. _steps.Select(step => step.WindowSeconds > 0 ? 1 : step.Count)]);
    }

    public override bool Holds(ReadOnlySpan<Occurrence> window, out int first)
    {
        first = 0;
        if (Mark(window) is not var (marked, origins)) return false;
        var start = marked.AsSpan().IndexAfter(window[^1].Time - _window);
        if (!_order.Holds(marked.AsSpan(start), out first)) return false;
        first = origins.Skip(start + first).Min();
        return true;
    }

    public override bool FindFirst(ReadOnlySpan<Occurrence> items, long window, int floor, int first, out int start, out int end)
    {
        start = end = floor;
        if (Mark(items[floor..]) is not var (marked, origins)) return false;
        if (!_order.FindFirst(marked, _window, floor: 0, first - floor, out start, out end)) return false;
        (start, end) = (floor + origins.Take(start..end).Min(), floor + end);
        return true;
    }

    /// <summary>Returns the events without the steps that they leave incomplete, and for each the first event that it relies on.</summary>
    /// <returns>Null if a step has no event.</returns>
    private (Occurrence[] Marked, int[] Origins)? Mark(ReadOnlySpan<Occurrence> items)
    {
        var missing = (1L << _steps.Length) - 1;
        foreach (ref readonly var item in items) missing &= ~item.Value;
        if (missing != 0) return null;
        var (marked, origins, next) = (items.ToArray(), Enumerable.Range(0, items.Length).ToArray(), new int[items.Length]);
        foreach (var (number, step) in _steps.Index().Where(one => one.Item.WindowSeconds > 0))
        {
            // For each group, the fewest latest events that reach the count, as a list through next.
            var groups = new Dictionary<long, (int First, int Last, long Count)>(ValueComparer.Instance);
            for (var i = 0; i < items.Length; i++)
            {
                if (!items[i].IsOfStep(number)) continue;
                var group = items[i].Value >> StepsOfEvent.GroupShift;
                var (first, last, count) = groups.GetValueOrDefault(group, (i, i, 0));
                next[last] = i;
                for (count += items[i].Count; count - items[first].Count >= step.Count; first = next[first]) count -= items[first].Count;
                groups[group] = (first, i, count);
                if (count >= step.Count && items[first].Time > items[i].Time - (step.WindowSeconds * Second))
                    origins[i] = Math.Min(origins[i], first);
                else
                    marked[i] = marked[i] with { Value = marked[i].Value & ~(1L << number) };
            }
        }

        return (marked, origins);
    }
}
