using System.Runtime.InteropServices;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Slides a rule's window over events in the order of time. The instance is reused, to avoid allocation.</summary>
internal sealed class WindowScan
{
    private readonly Dictionary<long, int> _repeats = new(ValueComparer.Instance);
    private readonly List<int> _values = []; // For each event, the measure of the different values in its window.

    /// <summary>Returns whether a window that has one of the events raises an alarm.</summary>
    public bool HasWindowWith(Rule rule, ReadOnlySpan<Occurrence> items, int place)
    {
        if (rule.Kind == RuleKind.Distinct)
            return new Amount(PeakWith(rule, items, place, rule.Threshold.Whole - 1)).Reaches(rule.Threshold);
        items = Around(rule, items, ref place);
        return Find(rule, items, floor: 0, place, out _, out _);
    }

    /// <summary>Returns the most different values in a window that has one of the events; it may return 0 for up to a minimum.</summary>
    public long PeakWith(Rule rule, ReadOnlySpan<Occurrence> items, int place, long minimum)
    {
        if (rule.SumOf(items).Whole <= minimum) return 0;
        items = Around(rule, items, ref place);
        CountValues(rule, items);
        return Peak(place, items.Length);
    }

    /// <summary>Counts the different values in the window of each event, for <see cref="Find"/> and <see cref="Peak"/>.</summary>
    public void CountValues(Rule rule, ReadOnlySpan<Occurrence> items)
    {
        _repeats.Clear();
        _values.Clear();
        var (start, sum) = (0, 0L);
        foreach (ref readonly var item in items)
        {
            if (CollectionsMarshal.GetValueRefOrAddDefault(_repeats, item.Value, out _)++ == 0) sum += WeightOf(rule, item);
            for (; items[start].Time <= item.Time - rule.WindowNanoseconds; start++)
                if (--CollectionsMarshal.GetValueRefOrNullRef(_repeats, items[start].Value) == 0) sum -= WeightOf(rule, items[start]);
            _values.Add((int)sum);
        }
    }

    /// <summary>Returns the most different values in the windows of the events from one index up to another.</summary>
    public int Peak(int from, int to)
    {
        var peak = 0;
        for (var i = from; i < to; i++) peak = Math.Max(peak, _values[i]);
        return peak;
    }

    /// <summary>Finds the first window that raises an alarm.</summary>
    /// <param name="rule">The rule.</param>
    /// <param name="items">The events.</param>
    /// <param name="floor">The first event that is not part of an earlier alarm. Different values count regardless of that.</param>
    /// <param name="first">The first event at which the window may end.</param>
    /// <param name="start">The index of the alarm's first event.</param>
    /// <param name="end">The index after its last event.</param>
    public bool Find(Rule rule, ReadOnlySpan<Occurrence> items, int floor, int first, out int start, out int end)
    {
        var window = rule.WindowNanoseconds;
        if (rule.Test is { } test) return test.FindFirst(items, window, floor, first, out start, out end);
        var sum = default(Amount);
        for (start = floor, end = floor + 1; end <= items.Length; end++)
        {
            ref readonly var item = ref items[end - 1];
            if (rule.Kind == RuleKind.Distinct)
            {
                if (end <= first || !new Amount(_values[end - 1]).Reaches(rule.Threshold)) continue;
                start = items.IndexAfter(item.Time - window);
                return true;
            }

            sum += rule.WeightOf(item);
            while (items[start].Time <= item.Time - window) sum -= rule.WeightOf(items[start++]);
            if (end > first && sum.Reaches(rule.Threshold)) return true;
        }

        return false;
    }

    private static long WeightOf(Rule rule, in Occurrence item) => rule.WeightOf(item with { Count = 1 }).Whole;

    private static ReadOnlySpan<Occurrence> Around(Rule rule, ReadOnlySpan<Occurrence> items, scoped ref int place)
    {
        var time = items[place].Time;
        var start = items.IndexAfter(time - rule.WindowNanoseconds);
        place -= start;
        return items[start..items.IndexAfter(time + rule.WindowNanoseconds - 1)];
    }
}
