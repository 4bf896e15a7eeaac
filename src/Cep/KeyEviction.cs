using System.Buffers;
using Massif.Query;

namespace Massif.Cep;

/// <summary>What a table can have too much of.</summary>
internal enum TableMeasure : byte
{
    /// <summary>Keys. One with events of several edges counts for each of them.</summary>
    Keys,

    /// <summary>Events.</summary>
    Events,

    /// <summary>Bytes.</summary>
    Bytes,
}

/// <summary>Measures how much of a table each edge uses, and chooses the events to evict. Valid until the table changes.</summary>
/// <remarks>
/// Each edge has an equal share of the table, and what it does not need goes to the others. An edge that has more loses its oldest events,
/// so an attacker at one edge cannot evict the events of another. A quarter of the table is freed at once, because a few sequential passes
/// for many events are cheaper than a heap.
/// </remarks>
internal sealed class KeyEviction
{
    /// <summary>Temporary memory for each event of the table, in bytes.</summary>
    public const int BytesPerEvent = 2 * 16;

    private readonly KeyStore _keys;
    private readonly Rule _rule;
    private readonly TableMeasure _measure;
    private readonly int[] _entries; // By edge: how many events have an amount.

    /// <summary>Measures a table.</summary>
    public KeyEviction(KeyStore keys, Rule rule, StreamEdges edges, TableMeasure measure)
    {
        (_keys, _rule, Edges, _measure) = (keys, rule, edges, measure);
        (Amounts, _entries) = (new long[edges.Count], new int[edges.Count]);
        Visit(new Totals(Amounts, _entries));
    }

    private interface IVisitor
    {
        void Take(int edge, long time, int amount);
    }

    /// <summary>Gets the edges.</summary>
    public StreamEdges Edges { get; }

    /// <summary>Gets how much each edge uses, by the number of the edge.</summary>
    public long[] Amounts { get; }

    /// <summary>Returns, for each edge, the time up to which its events must be evicted so that it stays within its limit.</summary>
    public long[] Cutoffs(ReadOnlySpan<long> limits)
    {
        var (cutoffs, ends, total) = (new long[Edges.Count], new int[Edges.Count], 0);
        for (var edge = 0; edge < ends.Length; edge++)
        {
            (cutoffs[edge], ends[edge]) = (long.MinValue, Amounts[edge] > limits[edge] ? total : -1);
            if (ends[edge] >= 0) total += _entries[edge];
        }

        if (total == 0) return cutoffs;
        var entries = ArrayPool<(long Time, long Amount)>.Shared.Rent(total);
        Visit(new Collector(entries, ends));
        for (var edge = 0; edge < ends.Length; edge++)
            if (ends[edge] >= 0) cutoffs[edge] = Cutoff(entries.AsSpan(ends[edge] - _entries[edge], _entries[edge]), limits[edge]);
        ArrayPool<(long Time, long Amount)>.Shared.Return(entries);
        return cutoffs;
    }

    /// <summary>Returns the latest time at which the amounts from that time on exceed a limit. Overwrites the entries.</summary>
    /// <remarks>A weighted quickselect. The pivots do not affect the result, and senders cannot predict them.</remarks>
    /// <param name="entries">Times with positive amounts, whose sum exceeds the limit.</param>
    /// <param name="limit">At least 0.</param>
    internal static long Cutoff(Span<(long Time, long Amount)> entries, long limit)
    {
        while (true)
        {
            var pivot = entries[(int)((uint)KeyHash.Of(entries.Length) % (uint)entries.Length)].Time;
            long later = 0, equal = 0;
            foreach (var (time, amount) in entries)
            {
                if (time > pivot) later += amount;
                else if (time == pivot) equal += amount;
            }

            var isLater = later > limit;
            if (!isLater && (limit -= later + equal) < 0) return pivot;
            var kept = 0;
            foreach (var entry in entries)
                if (isLater ? entry.Time > pivot : entry.Time < pivot) entries[kept++] = entry;
            entries = entries[..kept];
        }
    }

    /// <summary>Visits each event that has an amount. Its arrival is reduced by <see cref="KeyWindow.ExtraAge"/>.</summary>
    private void Visit<T>(T user)
        where T : struct, IVisitor
    {
        var (keys, edges, counts) = (_keys, Edges, new int[Edges.Count]);
        var arrivals = new long[Edges.Count];
        var ageOfOnly = KeyWindow.ExtraAge(1, isLearning: false, _rule);
        var perEvent = _measure switch { TableMeasure.Keys => 0, TableMeasure.Events => 1, _ => _rule.EventBytes };
        var perKey = _measure switch { TableMeasure.Keys => 1, TableMeasure.Events => 0, _ => KeyTable.KeyBytes };
        var countsNames = _measure == TableMeasure.Bytes;
        for (var key = 0; key < keys.Count; key++)
        {
            var items = keys.ItemsOf(key);
            var isLearning = keys.IsLearning(key);
            var amountOfLast = perEvent + perKey + (countsNames ? keys.NameOf(key).Length : 0);
            if (items.Length == 1 && !isLearning)
            {
                user.Take(edges.Of(items[0]), items[0].Arrival - ageOfOnly, amountOfLast);
                continue;
            }

            foreach (ref readonly var item in items)
            {
                var edge = edges.Of(item);
                arrivals[edge] = counts[edge]++ == 0 ? item.Arrival : Math.Max(arrivals[edge], item.Arrival);
            }

            for (var i = items.Length - 1; i >= 0; i--)
            {
                var edge = edges.Of(items[i]);
                var count = items[i].Arrival == arrivals[edge] ? counts[edge] : 0;
                var amount = count > 0 ? amountOfLast : perEvent; // The key itself counts with the last event of each edge.
                if (amount > 0) user.Take(edge, items[i].Arrival - KeyWindow.ExtraAge(count, isLearning, _rule), amount);
                counts[edge] -= count;
            }
        }
    }

    private readonly struct Totals(long[] amounts, int[] entries) : IVisitor
    {
        public void Take(int edge, long time, int amount)
        {
            amounts[edge] += amount;
            entries[edge]++;
        }
    }

    /// <summary>Appends each event to the range of its edge, unless the end of that range is negative.</summary>
    private readonly struct Collector((long Time, long Amount)[] entries, int[] ends) : IVisitor
    {
        public void Take(int edge, long time, int amount)
        {
            if (ends[edge] >= 0) entries[ends[edge]++] = (time, amount);
        }
    }
}
