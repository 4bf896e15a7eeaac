using System.Runtime.CompilerServices;
using System.Text;

namespace Massif.Events.Shaped;

/// <summary>Tests an event.</summary>
public delegate bool EventTest(in EventView view);

/// <summary>Takes events that are equal in the requested fields: one of them, the start of their interval, and their number.</summary>
/// <returns>Whether to continue.</returns>
public delegate bool TakeAlike(in EventView view, long interval, int count);

/// <summary>The events of one shape in a <see cref="ColumnTable"/>. Not thread-safe.</summary>
/// <remarks>Tests and aggregates see each distinct combination of their columns once, as an event that has only those fields.</remarks>
public sealed class ShapeRows
{
    private const int GroupedColumnsMax = 6; // More are hardly ever equal in two rows.
    private const int Samples = 256, ShortBytes = 256;

    private readonly int _header;
    private (FieldSet? Fields, Projection? Projection) _last;
    private Projection? _late;
    private Column? _eventTimes;

    internal ShapeRows(ColumnTable table, Template template, Column[] columns, int count, int header) =>
        (Table, Template, Columns, Count, _header) = (table, template, columns, count, header);

    /// <summary>Gets the number of rows.</summary>
    public int Count { get; }

    /// <summary>Gets the channel of all its events.</summary>
    public ReadOnlySpan<byte> Channel => Template.Channel;

    /// <summary>Gets the names of the labels of all its events. One can be listed twice.</summary>
    public IEnumerable<ArraySegment<byte>> LabelNames =>
        Template.Slots.Skip(Template.Values).Take(Template.Labels).Select(slot => slot.Name);

    /// <summary>Gets the earliest and the latest <see cref="EventView.ArrivalTime"/>.</summary>
    public (long First, long Last) Times => TimesOn(EventClock.Arrival).Bounds;

    /// <summary>Gets bounds of both <see cref="EventView.OwnTime"/> and <see cref="EventView.EventTime"/>, which is never later.</summary>
    public TimeBounds OwnTimes => new(TimesOn(EventClock.Event).Bounds.Min, TimesOn(EventClock.Own).Bounds.Max);

    internal ColumnTable Table { get; }

    internal Template Template { get; }

    internal Column[] Columns { get; }

    /// <summary>Returns the event in a row with some of its fields, or all for null. It is valid until the table is used again.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public EventView Read(int row, FieldSet? fields) => Project(fields).Read(row);

    /// <summary>Returns the rows whose time is from one time up to, but not including, another.</summary>
    public RowSet Between(long since, long until, EventClock clock = EventClock.Arrival)
    {
        // An event that is stamped in the future is in such a range on both clocks, so its arrival need not be read.
        if (clock == EventClock.Event && since <= Columns[Template.ObservedColumn].Bounds.Min && until > TimesOn(EventClock.Own).Bounds.Max)
            clock = EventClock.Own;
        var rows = new RowSet(Count);
        if (since < until) rows.KeepBetween(TimesOn(clock), since, until - 1);
        else rows.Clear();
        return rows;
    }

    /// <summary>Returns whether the <see cref="EventView.EventTime"/> of a row is within bounds.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool HappenedIn(int row, TimeBounds bounds)
    {
        var times = TimesOn(EventClock.Event);
        if (times.Bounds.Max < bounds.First || times.Bounds.Min > bounds.Last) return false;
        return bounds.Has((times.FetchRows is null ? times : times.Load()).NumberAt(row));
    }

    /// <summary>Emits some rows in groups. Equal events can be in several. Returns whether it got to the end.</summary>
    /// <param name="rows">The rows.</param>
    /// <param name="fields">The fields in which the events of a group are equal.</param>
    /// <param name="step">The length of the intervals of time that also divide groups; 0 for none.</param>
    /// <param name="take">Takes the groups.</param>
    /// <param name="clock">The clock of the intervals.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public bool Group(RowSet rows, FieldSet fields, long step, TakeAlike take, EventClock clock = EventClock.Arrival)
    {
        if (rows.IsEmpty) return true;
        var projection = Project(fields);
        var (first, last) = TimesOn(clock).Bounds;
        var interval = IntervalOf(first, step);
        var times = interval == IntervalOf(last, step) ? null : TimesOn(clock).Load();
        if (times is null && projection.Varying is []) return take(projection.Read(0), interval, rows.Count());

        using var scope = Table.Temporary.Enter();
        var list = rows.List(Table.Temporary);
        var classes = Classify(list, projection, times, step, out var range);
        var counts = Table.Temporary.Filled(range, 0);
        Span<long> examples = Table.Temporary.Rent(range);
        for (var i = 0; i < list.Length; i++) (examples[(int)classes[i]], counts[(int)classes[i]]) = (list[i], counts[(int)classes[i]] + 1);
        for (var one = 0; one < counts.Length; one++)
        {
            if (counts[one] == 0) continue;
            if (times is not null) interval = IntervalOf(times.NumberAt((int)examples[one]), step);
            if (!take(projection.Read((int)examples[one]), interval, (int)counts[one])) return false;
        }

        return true;
    }

    /// <summary>Divides some rows, which are at least one, into groups that are equal in some fields.</summary>
    public RowGroups Divide(RowSet rows, FieldSet fields)
    {
        var scope = Table.Temporary.Enter();
        var list = rows.List(Table.Temporary);
        return new(this, scope, list, Table.Temporary.Filled(list.Length, 0), count: 1, fields);
    }

    /// <summary>Returns by how many milliseconds the event in a row is late for a cutoff; 0 if it is in time.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long MillisecondsLate(int row, long cutoff)
    {
        var observed = Columns[Template.ObservedColumn];
        if (cutoff == Lateness.NoCutoff || observed.Bounds.Min >= cutoff) return 0;
        _late ??= new(Template, Columns, FieldSet.Of(EventField.Late), Table.Buffer); // It loads the times.
        return observed.NumberAt(row) >= cutoff ? 0 : Lateness.MillisecondsOf(_late.Read(row) with { Cutoff = cutoff });
    }

    /// <summary>Emits the values of one field straight from its column, if they hardly repeat. False if groups are better.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public bool TryList(RowSet rows, FieldSet field, long step, TakeValues take, EventClock clock = EventClock.Arrival)
    {
        var (first, last) = TimesOn(clock).Bounds;
        var interval = IntervalOf(first, step);
        if (interval != IntervalOf(last, step) || rows.Count() < Samples || ColumnOf(field) is not var (column, isAddress))
            return false;
        using var scope = Table.Temporary.Enter();
        var list = rows.List(Table.Temporary);
        if (Renumber(Classify(list[..Samples], Project(field), null, 0, out _)) < Samples - (Samples / 16)) return false;
        take(new(column, isAddress, list), interval);
        return true;
    }

    internal Column TimesOn(EventClock clock) =>
        clock == EventClock.Event ? _eventTimes ??= DeriveEventTimes() : Columns[Template.ColumnOf(clock)];

    /// <summary>Returns a number that is equal for events of the table exactly if their headers are.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal long HeaderKey(int row, long valuesLength) =>
        (((_header * (EventDraft.ValueBytesMax + 1L)) + valuesLength) << 32) | Columns[Template.ErrorColumn].NumberAt(row);

    /// <summary>Keeps the rows that pass a test which reads only some fields.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal void Keep(RowSet rows, FieldSet fields, EventTest test)
    {
        var projection = Project(fields);
        if (projection.Varying is [])
        {
            Table.Pace?.Invoke();
            if (!test(projection.Read(0))) rows.Clear();
            return;
        }

        using var scope = Table.Temporary.Enter();
        var list = rows.List(Table.Temporary);
        var classes = Classify(list, projection, null, 0, out var range);
        var verdicts = Table.Temporary.Filled(range, -1);
        for (var i = 0; i < list.Length; i++)
        {
            ref var verdict = ref verdicts[(int)classes[i]];
            if (verdict < 0)
            {
                Table.Pace?.Invoke();
                verdict = test(projection.Read((int)list[i])) ? 1 : 0;
            }

            rows.Decide(list[i], verdict);
        }
    }

    /// <summary>Returns the text of a field or label; null if a part of it is binary.</summary>
    internal TextPattern? PatternOf(FieldSpan span)
    {
        var pattern = new TextPattern();
        for (var i = span.Start; i <= span.End; i++)
        {
            var inGap = (i == span.Start ? span.StartDistance : 0)..(i == span.End ? span.EndDistance : ^0);
            if (span.IsInLine) pattern.Append(Template.Gaps[i].AsSpan(inGap));
            if (i == span.End) break;
            if (!span.IsInLine && Template.Slots[i].Kind != SlotKind.Text) return null;
            pattern.Append(Columns[span.IsInLine ? Template.FirstToken + i : Template.Slots[i].Column], SlotKind.Text);
        }

        return pattern;
    }

    private Column DeriveEventTimes()
    {
        var (own, observed) = (TimesOn(EventClock.Own), Columns[Template.ObservedColumn]);
        if (own == observed || EventTimes.Of(own.Bounds.Max, observed.Bounds.Min) == own.Bounds.Max) return own;
        var latest = Math.Min(own.Bounds.Max, EventTimes.ArrivedBy(observed.Bounds.Max).Last);
        return Column.Derived(Count, (Math.Min(own.Bounds.Min, observed.Bounds.Min), latest), () => Combine(own.Load(), observed.Load()));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private ArraySegment<long> Combine(Column own, Column observed)
    {
        var numbers = Table.Kept.Rent(Count);
        Span<long> times = numbers;
        for (var row = 0; row < times.Length; row++) times[row] = EventTimes.Of(own.NumberAt(row), observed.NumberAt(row));
        return numbers;
    }

    private (Column Column, bool IsAddress)? ColumnOf(FieldSet field)
    {
        var found = field switch
        {
            ([< EventField.Channel and var one], []) => Template.Find(one),
            ([], [var label]) => Template.Find(label),
            _ => null,
        };
        if (found is not { } span) return null;
        if (FieldNames.KindOf(span.Field) == FieldKind.Address)
            return Template.Slots[span.Start] is { Kind: SlotKind.Address } slot ? (Columns[slot.Column], true) : null;
        if (PatternOf(span) is not { Text: [], Pieces: [{ Column: var column }] } || column.LengthMax() > ShortBytes) return null;
        foreach (var stem in column.Stems)
            if (!Ascii.IsValid(column.TextOf(stem))) return null;
        return (column, false);
    }

    private static long IntervalOf(long time, long step) => step == 0 ? 0 : time - (((time % step) + step) % step);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal Projection Project(FieldSet? fields)
    {
        if (_last.Projection is null || !ReferenceEquals(_last.Fields, fields))
            _last = (fields, new(Template, Columns, fields, Table.Buffer));
        return _last.Projection;
    }

    /// <summary>Gives each listed row a small number. Rows with the same one are equal in their columns and their interval.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Span<long> Classify(ReadOnlySpan<long> rows, Projection projection, Column? times, long step, out int range)
    {
        var keys = Table.Temporary.Filled(rows.Length, 0);
        for (var (i, start) = (0, 0L); times is not null && i < keys.Length; i++)
        {
            var time = times.NumberAt((int)rows[i]);
            keys[i] = start = time >= start && (ulong)(time - start) < (ulong)step ? start : IntervalOf(time, step);
        }

        range = Refine(keys, times is null ? 1 : Renumber(keys), rows, projection);
        return keys;
    }

    /// <summary>Changes the numbers of listed rows, which are below a size, so that they also differ where columns do.</summary>
    /// <returns>The new size, which is at most the number of rows.</returns>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal int Refine(Span<long> keys, long size, ReadOnlySpan<long> rows, Projection projection)
    {
        if (projection.Varying.Count > GroupedColumnsMax)
        {
            for (var i = 0; i < keys.Length; i++) keys[i] = i;
            return keys.Length;
        }

        foreach (var column in projection.Varying)
        {
            size = Combine(keys, size, rows, column.Codes, (0, column.StemCount - 1));
            size = Combine(keys, size, rows, column.Numbers, column.Bounds);
        }

        return size <= keys.Length ? (int)size : Renumber(keys);
    }

    /// <summary>Appends the values of a column to keys below some size, as one more digit, and returns the new size.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private long Combine(Span<long> keys, long size, ReadOnlySpan<long> rows, ReadOnlySpan<long> values, (long Min, long Max) bounds)
    {
        if (bounds.Min == bounds.Max) return size;
        if (size > 1 << 30) size = Renumber(keys);
        if ((ulong)(bounds.Max - bounds.Min) <= uint.MaxValue)
        {
            for (var i = 0; i < keys.Length; i++) keys[i] += (values[(int)rows[i]] - bounds.Min) * size;
            return size * (bounds.Max - bounds.Min + 1);
        }

        using var scope = Table.Temporary.Enter();
        var distinct = new IntegerSet(Table.Temporary, keys.Length);
        for (var i = 0; i < keys.Length; i++) keys[i] += distinct.Add(values[(int)rows[i]]) * size;
        return size * distinct.Count;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private int Renumber(Span<long> keys)
    {
        using var scope = Table.Temporary.Enter();
        var distinct = new IntegerSet(Table.Temporary, keys.Length);
        foreach (ref var key in keys) key = distinct.Add(key);
        return distinct.Count;
    }
}
