using Massif.Query;

namespace Massif.Cep;

/// <summary>State of one rule, with one window per key. Below feature level 5, each edge has another one for replayed events.</summary>
/// <remarks>
/// Keys are ordered by their first event, so the state depends only on the events. Alarms remain exact for events that are at least w later
/// than those that a full table has removed.
/// </remarks>
internal sealed class KeyTable
{
    /// <summary>What a key and an event count toward <see cref="Bytes"/>. Eviction depends on them, so they are fixed.</summary>
    public const int KeyBytes = 128, EventBytes = 40;

    /// <summary>No time: no key waits for anything.</summary>
    public const long Never = long.MaxValue;

    private readonly Rule _rule;
    private readonly TableTotal _total;
    private readonly CorrelationLimits _limits;
    private readonly OccurrencePool _pool;
    private readonly int _perKey;
    private readonly KeyStore _keys;
    private long _counted; // Of Bytes, in the total.
    private KeyCases? _cases;

    /// <summary>Makes an empty table.</summary>
    /// <param name="rule">Its rule.</param>
    /// <param name="limits">Its limits.</param>
    /// <param name="pool">The arrays of all tables.</param>
    /// <param name="total">What all tables share.</param>
    /// <param name="edge">The edge whose replayed events are in it; null for live events.</param>
    public KeyTable(Rule rule, CorrelationLimits limits, OccurrencePool pool, TableTotal total, string? edge = null)
    {
        (_rule, _limits, _pool, _total, Edge) = (rule, limits, pool, total, edge);
        _perKey = rule.OccurrencesPerKey(limits);
        _keys = new(rule, pool, limits.Keys);
    }

    /// <summary>
    /// Returns the most memory of one table in bytes. Its arrays double in size, and the array of a window can be up to four times as
    /// long as its contents.
    /// </summary>
    public static long BytesMax(Rule rule, CorrelationLimits limits)
    {
        const int Doubled = 2, WindowSpare = 4, OccurrenceBytes = Occurrence.Bytes, ArrayHead = 24;
        var names = Doubled * (long)limits.Keys * rule.KeyBytesMax;
        var keys = Doubled * (long)limits.Keys * KeyStore.BytesPerKey;
        var windows = limits.Keys * (ArrayHead + ((long)OccurrencePool.LengthMin * OccurrenceBytes));
        var perOccurrence = OccurrenceBytes + (ArrayHead / OccurrencePool.LengthMin / WindowSpare);
        var occurrences = (WindowSpare + 1) * (long)limits.Occurrences * perOccurrence;
        return names + keys + windows + occurrences + (KeyEviction.BytesPerEvent * (long)limits.Occurrences);
    }

    /// <summary>Returns the most memory of all tables in bytes. No array is more than four times as long as its contents.</summary>
    public static long BytesMaxInAll(int tables, CorrelationLimits limits)
    {
        const int Spare = 4, EmptyTableBytes = 4 * 1024;
        return (Spare * limits.BytesInAll) + ((long)tables * EmptyTableBytes);
    }

    /// <summary>Gets the rule.</summary>
    public Rule Rule => _rule;

    /// <summary>Gets the edge whose replayed events are in it; null for live events.</summary>
    public string? Edge { get; }

    /// <summary>Gets the streams of the events.</summary>
    public StreamTable Streams => _total.Streams;

    /// <summary>Gets the number of keys.</summary>
    public int KeyCount => _keys.Count;

    /// <summary>Gets the number of events over all keys.</summary>
    public int OccurrenceCount { get; private set; }

    /// <summary>Gets the bytes of all keys and events, by which tables are compared.</summary>
    public long Bytes => ((long)KeyBytes * _keys.Count) + _keys.NameBytes + ((long)_rule.EventBytes * OccurrenceCount);

    /// <summary>Gets the next full second at which a key may have waited long enough, for <see cref="FindOverdue"/>.</summary>
    public long NextDue { get; private set; } = Never;

    /// <summary>Gets how many keys were removed because the table was full.</summary>
    public long ForgottenKeys { get; private set; }

    /// <summary>Gets how many events were removed because the table or their key was full.</summary>
    public long ForgottenOccurrences { get; private set; }

    /// <summary>Adds an event to a key, and returns whether <paramref name="window"/> raises an alarm.</summary>
    /// <param name="name">The key, in the form of <see cref="KeyReader"/>.</param>
    /// <param name="hash">Its <see cref="KeyHash"/>.</param>
    /// <param name="item">The event.</param>
    /// <param name="key">The number of the key, for <see cref="Clear"/>; valid until the next call.</param>
    /// <param name="window">The events of the alarm, oldest first; valid until <see cref="Clear"/>.</param>
    public bool Add(ReadOnlySpan<byte> name, int hash, in Occurrence item, out int key, out ReadOnlySpan<Occurrence> window)
    {
        key = Reserve(name, hash);
        bool reached;
        int start = 0, end = 1;
        if (_rule.Kind != RuleKind.FirstSeen && _keys.TrySetOnly(key, _rule.Kind == RuleKind.Distinct ? item with { Count = 1 } : item))
        {
            var only = _keys.ItemsOf(key);
            reached = _rule.Test?.Holds(only, out start) ?? _rule.WeightOf(only[0]).Reaches(_rule.Threshold);
            OccurrenceCount++;
        }
        else
        {
            reached = AddToWindow(ref _keys.WindowOf(key), item, out start, out end);
        }

        CountBytes();
        window = reached ? _keys.ItemsOf(key)[start..end] : [];
        return reached;
    }

    /// <summary>Adds an event that waits for an answer.</summary>
    public void AddWaiting(ReadOnlySpan<byte> name, int hash, in Occurrence item)
    {
        var key = Reserve(name, hash);
        if (IsFull(key)) MakeRoom(key);
        Insert(key, item);
    }

    /// <inheritdoc cref="KeyStore.Find" />
    public int Find(ReadOnlySpan<byte> name, int hash) => _keys.Find(name, hash);

    /// <summary>Returns the key that differs from a new one only in the letter case of its names; -1 for none, or a known key.</summary>
    public int FindOtherCase(ReadOnlySpan<byte> name, int hash) =>
        _keys.Find(name, hash) >= 0 ? -1 : (_cases ??= new(_keys, _rule.NameParts)).Find(name);

    /// <summary>Returns the number of a key, which may be new, after making room in the table for one event.</summary>
    public int Reserve(ReadOnlySpan<byte> name, int hash)
    {
        if (OccurrenceCount >= _limits.Occurrences) MakeRoom(TableMeasure.Events);
        return FindOrAdd(name, hash);
    }

    /// <summary>Returns whether a key has as many events as it may have.</summary>
    public bool IsFull(int key) => _keys.ItemsOf(key).Length >= _perKey;

    /// <summary>Frees a quarter of a key that is full.</summary>
    public void MakeRoom(int key)
    {
        var before = _keys.ItemsOf(key).Length;
        MakeRoom(ref _keys.WindowOf(key));
        Recount(key, before);
    }

    /// <summary>Adds an event to a key that has room, without testing its windows. Returns its index.</summary>
    public int Insert(int key, in Occurrence item)
    {
        var (kind, place) = (_rule.Kind, 0);
        if (kind == RuleKind.FirstSeen || !_keys.TrySetOnly(key, kind == RuleKind.Distinct ? item with { Count = 1 } : item))
        {
            ref var window = ref _keys.WindowOf(key);
            place = kind is RuleKind.Distinct or RuleKind.FirstSeen
                ? window.InsertValue(item, _rule, _pool)
                : window.Remember(item, _rule, _pool);
        }

        if (kind == RuleKind.Absence && item.IsWaiting) NextDue = Math.Min(NextDue, DueOf(item));
        OccurrenceCount++;
        CountBytes();
        return place;
    }

    /// <summary>Removes events of a key by their index.</summary>
    public void RemoveRange(int key, int start, int count)
    {
        if (count <= 0) return;
        _keys.WindowOf(key).RemoveRange(start, count, _rule);
        OccurrenceCount -= count;
        CountBytes();
    }

    /// <summary>Removes an event of a key that has a later one with the same value.</summary>
    public void RemoveRepeated(int key, int place)
    {
        _keys.WindowOf(key).RemoveAt(place, _rule);
        OccurrenceCount--;
        CountBytes();
    }

    /// <summary>Removes the events of a key that match. It asks for them oldest first.</summary>
    public void RemoveWhere(int key, Func<Occurrence, bool> matches)
    {
        var before = _keys.ItemsOf(key).Length;
        _keys.WindowOf(key).RemoveAll(matches, _rule);
        Recount(key, before);
    }

    /// <summary>The same for lack of room, which is counted.</summary>
    public void ForgetWhere(int key, Func<Occurrence, bool> matches)
    {
        var before = OccurrenceCount;
        RemoveWhere(key, matches);
        ForgottenOccurrences += before - OccurrenceCount;
    }

    /// <summary>Returns the window of a key, for operations that neither add nor remove events.</summary>
    public ref KeyWindow WindowOf(int key) => ref _keys.WindowOf(key);

    /// <summary>Returns when the first event of a key has waited long enough; <see cref="Never"/> if none waits.</summary>
    public long FirstDueOf(int key)
    {
        var due = Never;
        foreach (ref readonly var item in _keys.ItemsOf(key))
        {
            if (item.Time >= due) break;
            if (item.IsWaiting) due = Math.Min(due, DueOf(item));
        }

        return due;
    }

    /// <summary>Returns the full second at which an event has waited long enough. Keys are looked through once a second at most.</summary>
    public long DueOf(in Occurrence waiting)
    {
        const long Second = 1_000_000_000;
        var begin = Math.Max(waiting.Time, waiting.Arrival - CorrelationLimits.AnswerDelayNanoseconds); // Its answer may be as late.
        return ((begin + _rule.WindowNanoseconds) / Second * Second) + Second;
    }

    /// <summary>Updates <see cref="NextDue"/> after events have stopped waiting.</summary>
    public void FindNextDue()
    {
        NextDue = Never;
        for (var key = 0; key < _keys.Count; key++) NextDue = Math.Min(NextDue, FirstDueOf(key));
    }

    /// <summary>Takes an answer: the events of the key up to its time wait no longer.</summary>
    public void Answer(ReadOnlySpan<byte> name, int hash, long time)
    {
        var key = _keys.Find(name, hash);
        if (key >= 0) ForgetOf(key, time);
        CountBytes();
    }

    /// <summary>Finds the next key with an event that waited for the whole window, from a number on.</summary>
    /// <param name="now">The time up to which all events were taken.</param>
    /// <param name="key">The first key to look at, and the one that was found.</param>
    /// <param name="window">The events of the alarm.</param>
    public bool FindOverdue(long now, ref int key, out ReadOnlySpan<Occurrence> window)
    {
        for (; key < _keys.Count; key++)
        {
            // All replicas must find a key at the same time. NextDue may differ between them, so it decides nothing.
            var items = _keys.ItemsOf(key);
            if (items is not [var first, ..] || DueOf(first) > now) continue;
            var last = first.Time + _rule.WindowNanoseconds;
            var count = 1;
            while (count < items.Length && items[count].Time < last) count++;
            window = items[..count];
            return true;
        }

        CountBytes();
        window = [];
        FindNextDue();
        return false;
    }

    /// <summary>Returns the events of a key that are after those of an alarm. There are some if a late event raised it.</summary>
    public ReadOnlySpan<Occurrence> After(int key, ReadOnlySpan<Occurrence> window)
    {
        var items = _keys.ItemsOf(key);
        return items.Overlaps(window, out var start) ? items[(start + window.Length)..] : [];
    }

    /// <summary>Removes the events of a key that belong to an alarm. Where only one event for each value is stored, they stay.</summary>
    /// <param name="key">The number of the key.</param>
    /// <param name="last">The time of the last event of the alarm.</param>
    public void Clear(int key, long last)
    {
        if (_rule.Kind is RuleKind.Distinct or RuleKind.FirstSeen) return;
        ForgetOf(key, _rule.Kind == RuleKind.Absence ? last : long.MaxValue);
        CountBytes();
    }

    /// <summary>Removes the events after a time. A value that was seen first stays known.</summary>
    public void ForgetAfter(long time)
    {
        for (var key = 0; key < _keys.Count; key++)
        {
            if (_keys.ItemsOf(key) is not [.., var last] || last.Time <= time) continue;
            ref var window = ref _keys.WindowOf(key);
            Occurrence[] kept =
            [
                .. window.Items.ToArray().Where(item => item.Time <= time || _rule.Kind == RuleKind.FirstSeen)
                    .Select(item => item with { Time = Math.Min(item.Time, time) }),
            ];
            OccurrenceCount += kept.Length - window.Items.Length;
            var learnsUntil = window.Items[0].Time > time && window.LearnsUntil > time
                ? window.LearnsUntil - (window.Items[0].Time - time)
                : window.LearnsUntil;
            window.Free(_pool);
            window = new(learnsUntil, kept, _rule, _pool);
        }

        CountBytes();
    }

    /// <summary>Removes erased events, and all keys without events. An alarm leaves its key in the table.</summary>
    public void Erase(Func<Occurrence, bool> isErased, StreamEdges edges)
    {
        for (var key = 0; key < _keys.Count; key++)
        {
            var hasErased = false;
            foreach (ref readonly var item in _keys.ItemsOf(key)) hasErased |= isErased(item);
            if (hasErased) _keys.WindowOf(key).RemoveAll(isErased, _rule);
        }

        OccurrenceCount = _keys.Evict(edges, [.. Enumerable.Repeat(long.MinValue, edges.Count)]);
        _cases = null;
        CountBytes();
    }

    /// <summary>Returns the name of a key; keys are numbered in the order of their first event.</summary>
    public ReadOnlySpan<byte> NameOf(int key) => _keys.NameOf(key);

    /// <inheritdoc cref="KeyStore.ItemsOf" />
    public ReadOnlySpan<Occurrence> ItemsOf(int key) => _keys.ItemsOf(key);

    /// <inheritdoc cref="KeyStore.LearnsUntil" />
    public long LearnsUntil(int key) => _keys.LearnsUntil(key);

    /// <inheritdoc cref="KeyStore.SlotOf" />
    public uint SlotOf(int hash) => _keys.SlotOf(hash);

    /// <summary>Measures how much of the table each edge uses.</summary>
    public KeyEviction Measure(StreamEdges edges, TableMeasure measure) => new(_keys, _rule, edges, measure);

    /// <summary>Removes the oldest events of each edge that exceeds its limit, and keys without events.</summary>
    /// <param name="usage">The result of <see cref="Measure"/>.</param>
    /// <param name="limits">The limit of each edge.</param>
    public void Evict(KeyEviction usage, ReadOnlySpan<long> limits)
    {
        var (keys, occurrences) = (_keys.Count, OccurrenceCount);
        OccurrenceCount = _keys.Evict(usage.Edges, usage.Cutoffs(limits));
        if (_keys.Count < keys) _cases = null;
        ForgottenKeys += keys - _keys.Count;
        _total.ForgottenKeys += keys - _keys.Count;
        ForgottenOccurrences += occurrences - OccurrenceCount;
        CountBytes();
    }

    /// <summary>Marks the numbers of all streams with events in this table.</summary>
    public void MarkStreams(bool[] used)
    {
        for (var i = 0; i < _keys.Count; i++)
        {
            foreach (ref readonly var item in _keys.ItemsOf(i)) used[item.Stream] = true;
        }
    }

    /// <summary>Adds a key from a snapshot after the existing keys.</summary>
    /// <exception cref="FormatException">The key already exists, or its events are not in order.</exception>
    public void Restore(ReadOnlySpan<byte> name, long learnsUntil, ReadOnlySpan<Occurrence> items)
    {
        var hash = KeyHash.Of(name);
        if (_keys.Find(name, hash) >= 0) throw new FormatException("A key occurs twice in a table.");
        var key = FindOrAdd(name, hash);
        _keys.Restore(key, learnsUntil, items);
        OccurrenceCount += items.Length;
        if (_rule.Kind == RuleKind.Absence) NextDue = Math.Min(NextDue, FirstDueOf(key));
        CountBytes();
    }

    private void CountBytes()
    {
        _total.Bytes += Bytes - _counted;
        _counted = Bytes;
    }

    private void Recount(int key, int before)
    {
        OccurrenceCount += _keys.ItemsOf(key).Length - before;
        CountBytes();
    }

    private int FindOrAdd(ReadOnlySpan<byte> name, int hash)
    {
        if (_keys.Find(name, hash) is >= 0 and var known) return known;
        if (_keys.Count >= _limits.Keys) MakeRoom(TableMeasure.Keys);
        return _keys.Add(name, hash);
    }

    private bool AddToWindow(ref KeyWindow state, in Occurrence item, out int start, out int end)
    {
        var before = state.Items.Length;
        if (before >= _perKey) MakeRoom(ref state);
        bool reached;
        if (_rule.Kind == RuleKind.FirstSeen)
        {
            reached = state.AddIfNew(item, _rule, _pool, out start);
            end = start + 1;
        }
        else if (_rule.Kind == RuleKind.Distinct)
        {
            reached = state.AddValue(item, _rule, _total.Streams, _pool, out start, out end);
        }
        else
        {
            reached = state.Add(item, _rule, _pool, out start, out end);
        }

        OccurrenceCount += state.Items.Length - before;
        return reached;
    }

    private void ForgetOf(int key, long time)
    {
        var before = _keys.ItemsOf(key).Length;
        _keys.Forget(key, time);
        OccurrenceCount += _keys.ItemsOf(key).Length - before;
    }

    /// <summary>Frees a quarter of the table.</summary>
    private void MakeRoom(TableMeasure measure)
    {
        var usage = Measure(new(_total.Streams), measure);
        var count = measure == TableMeasure.Keys ? _keys.Count : OccurrenceCount;
        var limits = new long[usage.Edges.Count];
        Array.Fill(limits, FairShare.Of(usage.Amounts, count - (count / 4) - 1));
        Evict(usage, limits);
    }

    /// <summary>Makes room in a key that has as many events as it may have.</summary>
    /// <remarks>
    /// Amounts are added up, so no sum is too small. Otherwise, what is older than the window goes first. If that is too little, events of
    /// the same steps are added up, so that nobody pushes out a step by repeating another. Of a value that several edges reported, only the
    /// latest event stays, so that there is room for enough different ones.
    /// </remarks>
    private void MakeRoom(ref KeyWindow window)
    {
        if (_rule.Definition.Sum.Length > 0 && _rule.Kind != RuleKind.Distinct) // Risk is a sum over distinct rules.
        {
            window.Merge(_rule);
            return;
        }

        var (before, quarter) = (window.Items.Length, window.Items.Length / 4);
        if (window.Outdated < quarter)
        {
            if (_rule.Definition.Steps.Count > 0) window.MergeRepeated(_rule, _total.Streams);
            if (_rule.Kind is RuleKind.Distinct or RuleKind.FirstSeen) window.DropRepeated(_rule);
        }

        var oldest = window.Items.Length - (before - quarter);
        if (oldest <= 0) return;
        window.Drop(oldest, _rule, _pool);
        ForgottenOccurrences += oldest;
    }
}

/// <summary>What the tables of an engine share.</summary>
/// <param name="streams">The streams of the events in them.</param>
internal sealed class TableTotal(StreamTable streams)
{
    /// <summary>Gets the streams of the events in them.</summary>
    public StreamTable Streams => streams;

    /// <summary>Gets or sets the sum of <see cref="KeyTable.Bytes"/>.</summary>
    public long Bytes { get; set; }

    /// <summary>Gets or sets how many keys were removed because there was no room.</summary>
    public long ForgottenKeys { get; set; }
}
