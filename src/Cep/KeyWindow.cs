using Massif.Query;

namespace Massif.Cep;

/// <summary>The state of a key: its events in the order of time.</summary>
/// <remarks>
/// Events almost always arrive in the order of time. The sum over the window of the newest event is stored, so such an event costs a
/// constant number of steps. A late event is inserted at its place, and its window is summed separately.
/// </remarks>
internal struct KeyWindow
{
    private const int LaterWindowsTested = 16;
    private const int MinFilteredItems = 8; // Fewer are compared as fast as a filter is read.

    private Occurrence[] _items;
    private int _length;
    private int _recent; // The first item inside the window of the newest one.
    private Amount _sum; // The sum of the weights from there on.
    private ValueFilter _values; // Built when a value is looked up, and dropped when the array grows or many items change.

    /// <summary>Creates a window with a copy of some events.</summary>
    /// <exception cref="FormatException">The items are not in the order of time.</exception>
    public KeyWindow(long learnsUntil, ReadOnlySpan<Occurrence> items, Rule rule, OccurrencePool pool)
    {
        for (var i = 1; i < items.Length; i++)
        {
            if (items[i].Time < items[i - 1].Time) throw new FormatException("The events of a key are not in order.");
        }

        (LearnsUntil, _items, _length) = (learnsUntil, pool.Rent(items.Length), items.Length);
        items.CopyTo(_items);
        SumRecent(rule);
    }

    /// <summary>Gets the time until which no new value raises an alarm, for rules that look for them.</summary>
    public long LearnsUntil { get; private set; }

    /// <summary>Gets how many events are older than the window of the newest one.</summary>
    public readonly int Outdated => _recent;

    /// <summary>Gets the sum over the window of the newest event.</summary>
    public readonly Amount RecentSum => _sum;

    /// <summary>Gets whether the last <see cref="InsertValue"/> found an earlier event with its value.</summary>
    public bool WasRepeated { get; private set; }

    /// <summary>Gets whether it is too early for alarms about new values. The newest event decides.</summary>
    public readonly bool IsLearning => _length > 0 && _items[_length - 1].Time <= LearnsUntil;

    /// <summary>Gets the events, oldest first; with equal times, in the order of arrival.</summary>
    public readonly ReadOnlySpan<Occurrence> Items => _items.AsSpan(0, _length);

    /// <summary>Adds an event, and returns whether its window (t - w, t] raises an alarm.</summary>
    /// <param name="item">The event.</param>
    /// <param name="rule">The rule.</param>
    /// <param name="pool">Provides the arrays.</param>
    /// <param name="start">Index of the first item of the alarm.</param>
    /// <param name="end">Index after the last item of the alarm.</param>
    public bool Add(in Occurrence item, Rule rule, OccurrencePool pool, out int start, out int end)
    {
        start = 0;
        var inOrder = Place(item, rule, pool, out end);
        if (rule.Test is not null) return FindWindowWith(item.Time, rule.Test, rule.WindowNanoseconds, ref start, ref end);
        if (!inOrder) return FindWindowWith(item.Time, rule, ref start, ref end);
        start = _recent;
        return _sum.Reaches(rule.Threshold);
    }

    /// <summary>The same for a rule that counts different values.</summary>
    /// <remarks>
    /// The latest event of each value is stored for each edge. So no edge can repeat what another one reported, and lose it with its own
    /// flood. Only the latest one of all edges counts.
    /// </remarks>
    public bool AddValue(in Occurrence item, Rule rule, StreamTable streams, OccurrencePool pool, out int start, out int end)
    {
        start = end = 0;
        var isLatest = true;
        for (var i = MayContain(item.Value) ? _length - 1 : -1; i >= 0; i--)
        {
            ref var other = ref _items[i];
            if (other.Value != item.Value) continue;
            var isLater = other.Time > item.Time;
            if (streams.AreOfOneEdge(item, other))
            {
                if (isLater) return false;
                RemoveAt(i, rule);
                break;
            }

            if (isLater)
            {
                isLatest = false;
                continue;
            }

            if (i >= _recent) _sum -= rule.WeightOf(other);
            other = other with { Count = 0 };
        }

        return Add(item with { Count = isLatest ? 1U : 0 }, rule, pool, out start, out end) && isLatest;
    }

    /// <summary>Adds an event, and returns whether its value is new. Only the latest event of each value is stored.</summary>
    /// <param name="item">The event.</param>
    /// <param name="rule">The rule.</param>
    /// <param name="pool">Provides the arrays.</param>
    /// <param name="place">Index of the event, if its value is new.</param>
    public bool AddIfNew(in Occurrence item, Rule rule, OccurrencePool pool, out int place)
    {
        place = 0;
        if (LearnsUntil == EventTime.Never) LearnsUntil = item.Time + rule.LearnNanoseconds; // This is the first event of the key.
        // The newest event decides. Otherwise an edge could teach a value with a time of long ago, when the key still learned.
        var newest = _length > 0 ? Math.Max(item.Time, _items[_length - 1].Time) : item.Time;
        if (!Replace(item, rule, out var before)) return false;
        // A known value stays that of the edge that taught it. Otherwise another edge could repeat it, and lose it with its own flood.
        var isKnown = before is { } known && known.Time > item.Time - rule.WindowNanoseconds;
        Place(isKnown ? before!.Value with { Time = item.Time } : item, rule, pool, out var end);
        place = end - 1;
        return !isKnown && newest > LearnsUntil;
    }

    /// <summary>Adds an event without testing its windows, and returns its index.</summary>
    public int Remember(in Occurrence item, Rule rule, OccurrencePool pool)
    {
        Place(item, rule, pool, out var end);
        return end - 1;
    }

    /// <summary>The same for a rule about values. Only the latest event of each value has a count.</summary>
    public int InsertValue(in Occurrence item, Rule rule, OccurrencePool pool)
    {
        var latest = MayContain(item.Value) ? _length - 1 : -1;
        while (latest >= 0 && _items[latest].Value != item.Value) latest--;
        WasRepeated = latest >= 0;
        if (WasRepeated && _items[latest].Time > item.Time) return Remember(item with { Count = 0 }, rule, pool);
        if (WasRepeated) Set(latest, _items[latest] with { Count = 0 }, rule);
        return Remember(item with { Count = 1 }, rule, pool);
    }

    /// <summary>Lets the key learn from a time on, unless it has begun earlier.</summary>
    public void LearnFrom(long time, Rule rule)
    {
        if (LearnsUntil == EventTime.Never || time + rule.LearnNanoseconds < LearnsUntil) LearnsUntil = time + rule.LearnNanoseconds;
    }

    /// <summary>Marks an event as <see cref="Occurrence.IsOverdue"/>.</summary>
    public readonly void MarkOverdue(int place) =>
        _items[place] = _items[place] with { Value = _items[place].Value | Occurrence.OverdueBit };

    /// <summary>Removes events by their index.</summary>
    public void RemoveRange(int start, int count, Rule rule)
    {
        _items.AsSpan(start + count, _length - start - count).CopyTo(_items.AsSpan(start));
        _length -= count;
        if (rule.Kind == RuleKind.Distinct) CountLatest(_items.AsSpan(0, _length));
        SumRecent(rule);
    }

    /// <summary>Removes the events up to a time.</summary>
    public void Forget(long time, Rule rule, OccurrencePool pool) => Drop(IndexAfter(time), rule, pool);

    /// <summary>Returns by how much an event counts as older when there is no room, in nanoseconds.</summary>
    /// <remarks>
    /// The only event that an edge has in a key counts as older by a window, so who sends one event for each of very many keys does not
    /// push out those with a history. Where a rule looks for new values, a known key may well have a single one, but it takes long to
    /// become known. There, all events of a key that still learns count as older.
    /// </remarks>
    /// <param name="count">How many events the edge has in the key.</param>
    /// <param name="isLearning">Whether the key still learns.</param>
    /// <param name="rule">The rule.</param>
    public static long ExtraAge(int count, bool isLearning, Rule rule)
    {
        var isOnly = count == 1 && (isLearning || rule.Kind != RuleKind.FirstSeen);
        return (isOnly ? rule.WindowNanoseconds : 0) + (isLearning ? rule.WindowNanoseconds : 0);
    }

    /// <summary>Removes the events of each edge that arrived up to a time, with their <see cref="ExtraAge"/>.</summary>
    /// <param name="edges">The edges.</param>
    /// <param name="until">The time for each edge.</param>
    /// <param name="counts">A zero for each edge, before and after the call.</param>
    /// <param name="rule">The rule.</param>
    /// <param name="pool">Provides the arrays.</param>
    public void Forget(StreamEdges edges, ReadOnlySpan<long> until, Span<int> counts, Rule rule, OccurrencePool pool)
    {
        foreach (ref readonly var item in Items)
            if (item.Arrival > until[edges.Of(item)]) counts[edges.Of(item)]++;
        var (first, isLearning) = (_length, IsLearning);
        for (var i = _length - 1; i >= 0; i--)
        {
            var edge = edges.Of(_items[i]);
            if (_items[i].Arrival - ExtraAge(counts[edge], isLearning, rule) <= until[edge]) continue;
            first--;
            (_items[first], _items[i]) = (_items[i], _items[first]); // The first ones are those that go.
        }

        foreach (ref readonly var item in Items) counts[edges.Of(item)] = 0;
        if (first == 0) return;
        if (rule.Kind == RuleKind.Distinct) CountLatest(_items.AsSpan(first, _length - first));
        Drop(first, rule, pool);
    }

    /// <summary>Removes the events that match.</summary>
    public void RemoveAll(Func<Occurrence, bool> matches, Rule rule)
    {
        var kept = 0;
        foreach (ref readonly var item in Items)
            if (!matches(item)) _items[kept++] = item;
        _length = kept;
        if (rule.Kind == RuleKind.Distinct) CountLatest(_items.AsSpan(0, _length));
        SumRecent(rule);
    }

    /// <summary>Removes the oldest events.</summary>
    public void Drop(int count, Rule rule, OccurrencePool pool)
    {
        _length -= count;
        var rest = _items.AsSpan(count, _length);
        if (OccurrencePool.CapacityFor(_length) <= _items.Length / 4)
        {
            var smaller = pool.Rent(_length);
            rest.CopyTo(smaller);
            pool.Return(_items);
            _items = smaller;
        }
        else
        {
            rest.CopyTo(_items);
        }

        SumRecent(rule);
    }

    /// <summary>Removes the events whose value another edge reported later.</summary>
    public void DropRepeated(Rule rule)
    {
        var kept = 0;
        foreach (ref readonly var item in Items)
            if (item.Count > 0) _items[kept++] = item;
        _length = kept;
        SumRecent(rule);
    }

    /// <summary>The same as <see cref="Merge"/>, but only for neighbours of the same edge and the same steps.</summary>
    public void MergeRepeated(Rule rule, StreamTable streams)
    {
        var kept = 0;
        for (var i = 0; i < _length; i++)
        {
            var item = _items[i];
            if (i + 1 < _length && _items[i + 1].Value == item.Value && streams.AreOfOneEdge(item, _items[i + 1]))
                item = _items[++i] with { Count = CountOf(item, _items[i]) };
            _items[kept++] = item;
        }

        _length = kept;
        SumRecent(rule);
    }

    /// <summary>Adds up each two neighbours. Their sum has the time and the place of the later one.</summary>
    public void Merge(Rule rule)
    {
        var pairs = _length / 2;
        for (var pair = 0; pair < pairs; pair++)
        {
            var (one, other) = (_items[2 * pair], _items[(2 * pair) + 1]);
            _items[pair] = other with
            {
                Count = CountOf(one, other),
                Value = (Amount.Unpack(one.Value) + Amount.Unpack(other.Value)).Pack(),
            };
        }

        if (_length % 2 == 1) _items[pairs] = _items[_length - 1];
        _length -= pairs;
        SumRecent(rule);
    }

    /// <summary>Returns the memory to the pool; the key is not used any more.</summary>
    public readonly void Free(OccurrencePool pool) => pool.Return(_items);

    private static uint CountOf(in Occurrence one, in Occurrence other) =>
        (uint)Math.Min((ulong)one.Count + other.Count, uint.MaxValue);

    /// <summary>Removes the earlier event with the same value, and returns it. False if there is a later one.</summary>
    private bool Replace(in Occurrence item, Rule rule, out Occurrence? before)
    {
        before = null;
        if (!MayContain(item.Value)) return true;
        for (var i = _length - 1; i >= 0; i--)
        {
            if (_items[i].Value != item.Value) continue;
            if (_items[i].Time > item.Time) return false;
            before = _items[i];
            RemoveAt(i, rule);
            return true;
        }

        return true;
    }

    /// <summary>Returns false if no event has a value. It is much faster than a search.</summary>
    public bool MayContain(long value)
    {
        if (!_values.IsBuilt && _length >= MinFilteredItems) _values = new(Items, _items.Length);
        return _values.MayContain(value);
    }

    /// <summary>Removes an event whose value has, or is about to get, one that is not older.</summary>
    public void RemoveAt(int place, Rule rule)
    {
        if (place >= _recent) _sum -= rule.WeightOf(_items[place]);
        else _recent--;
        _items.AsSpan(place + 1, _length - place - 1).CopyTo(_items.AsSpan(place));
        _length--;
    }

    /// <summary>Lets the latest event of each value count, after others were removed.</summary>
    private static void CountLatest(Span<Occurrence> items)
    {
        var first = 0;
        while (first < items.Length && items[first].Count > 0) first++;
        if (first == items.Length) return;
        var seen = new HashSet<long>(ValueComparer.Instance);
        for (var i = items.Length - 1; i >= first; i--)
            if (seen.Add(items[i].Value) && items[i].Count == 0) items[i] = items[i] with { Count = 1 };
    }

    private void Set(int place, in Occurrence item, Rule rule)
    {
        if (place >= _recent) _sum += rule.WeightOf(item) - rule.WeightOf(_items[place]);
        _items[place] = item;
    }

    /// <summary>Puts an event at its place, and returns whether it is the last one.</summary>
    private bool Place(in Occurrence item, Rule rule, OccurrencePool pool, out int end)
    {
        MakeRoom(pool);
        _values.Add(item.Value);
        var inOrder = _length == 0 || (item.Time >= _items[_length - 1].Time && !GoesBefore(item, _length - 1, rule));
        end = inOrder ? Append(item, rule) : Insert(item, rule);
        return inOrder;
    }

    // Only answers and tests, such as sequences, depend on the order of events with one time.
    private readonly bool GoesBefore(in Occurrence item, int place, Rule rule) =>
        (rule.Kind == RuleKind.Test && item.WinsTieWith(_items[place]))
        || (rule.Kind == RuleKind.Absence && item.WinsAnswerTieWith(_items[place]));

    private void MakeRoom(OccurrencePool pool)
    {
        if (_length < _items.Length) return;
        var larger = pool.Rent(_length + 1);
        _items.CopyTo(larger, 0);
        pool.Return(_items);
        _items = larger;
        _values = default;
    }

    private int Append(in Occurrence item, Rule rule)
    {
        _items[_length++] = item;
        _sum += rule.WeightOf(item);
        while (_items[_recent].Time <= item.Time - rule.WindowNanoseconds) _sum -= rule.WeightOf(_items[_recent++]);
        return _length;
    }

    private int Insert(in Occurrence item, Rule rule)
    {
        var newest = _items[_length - 1].Time;
        var place = IndexAfter(item.Time);
        while (place > 0 && GoesBefore(item, place - 1, rule)) place--;
        _items.AsSpan(place, _length - place).CopyTo(_items.AsSpan(place + 1));
        _items[place] = item;
        _length++;
        if (item.Time > newest - rule.WindowNanoseconds) _sum += rule.WeightOf(item);
        else _recent++;
        return place + 1;
    }

    /// <summary>
    /// Finds the first window that has a late event in it and raises an alarm: the one that ends at the event itself, or at a later one
    /// that was here before.
    /// </summary>
    private readonly bool FindWindowWith(long time, Rule rule, ref int start, ref int end)
    {
        var window = rule.WindowNanoseconds;
        start = IndexAfter(time - window);
        var sum = default(Amount);
        for (var i = start; i < end; i++) sum += rule.WeightOf(_items[i]);
        while (true)
        {
            if (sum.Reaches(rule.Threshold)) return true;
            if (end == _length || _items[end].Time - window >= time) return false;
            sum += rule.WeightOf(_items[end]);
            var first = _items[end++].Time - window;
            while (_items[start].Time <= first) sum -= rule.WeightOf(_items[start++]);
        }
    }

    /// <summary>
    /// The same for a test. It looks at the window of the event and of a few later ones, because each costs a look at all events.
    /// </summary>
    private readonly bool FindWindowWith(long time, WindowTest test, long window, ref int start, ref int end)
    {
        for (var tested = 0; tested <= LaterWindowsTested; tested++)
        {
            var last = _items[end - 1].Time;
            start = IndexAfter(last - window);
            if (test.Holds(_items.AsSpan(start, end - start), out var first))
            {
                start += first;
                return true;
            }

            if (end == _length || _items[end].Time - window >= time) return false;
            end++;
        }

        return false;
    }

    private void SumRecent(Rule rule)
    {
        _values = default;
        _sum = default;
        _recent = 0;
        if (_length == 0) return;
        _recent = IndexAfter(_items[_length - 1].Time - rule.WindowNanoseconds);
        foreach (ref readonly var item in _items.AsSpan(_recent, _length - _recent)) _sum += rule.WeightOf(item);
    }

    private readonly int IndexAfter(long time) => Items.IndexAfter(time);
}
