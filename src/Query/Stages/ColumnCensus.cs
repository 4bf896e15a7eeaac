using System.Runtime.CompilerServices;
using Massif.Events;
using Massif.Events.Shaped;

namespace Massif.Query.Stages;

/// <summary>Adds shaped columns to a <see cref="FieldCensus"/>, with the same result as their events one by one. Not thread-safe.</summary>
/// <remarks>
/// It counts the distinct values of each column, and reads no column of a field that has too many. Then it goes through the draws of the
/// events in their order, and restores only the few events that can enter a sample.
/// </remarks>
/// <param name="census">The census.</param>
/// <param name="afterGrowth">Is called whenever the census may have grown.</param>
public sealed class ColumnCensus(FieldCensus census, Action afterGrowth)
{
    private const int RowsMin = 16; // To prepare each column of a shape costs more than to restore fewer events.

    private ColumnTable _table = new();
    private SampledShape?[] _shapes = [];
    private ulong[] _draws = [];

    private delegate void TakeEqual(in EventView view, Sighting seen);

    /// <summary>Counts some rows of each shape of a table. Each of its batches must then be given to <see cref="Sample"/>.</summary>
    public void Count(ColumnTable table, IReadOnlyList<RowSet> rows)
    {
        _table = table;
        _shapes = [.. rows.Select((selected, shape) => selected.IsEmpty ? null : new SampledShape(table.Shapes[shape], selected))];
        foreach (var shape in _shapes.OfType<SampledShape>().Where(shape => shape.IsCounted))
        {
            if (!census.IsSecondPass) CountFields(shape);
            CountLabels(shape);
            shape.UpdateBounds();
        }
    }

    /// <summary>Samples the rows of one batch, and adds their late marks, which depend on it.</summary>
    /// <param name="batch">Its number in the table.</param>
    /// <param name="position">Its position in the feed.</param>
    /// <param name="cutoff">The cutoff by which its events are late.</param>
    /// <param name="indexes">The index of each event in the batch as agreed on; empty if they are consecutive.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Sample(int batch, ulong position, long cutoff, ReadOnlySpan<ushort> indexes)
    {
        Pace();
        var (first, end) = _table.EventsOf(batch);
        ReadOnlySpan<long> order = _table.Order[first..end], rows = _table.Rows[first..end];
        var draws = DrawsOf(position, order.Length, indexes);
        for (var i = 0; i < order.Length; i++)
        {
            var (shape, row) = (_shapes[order[i]], (int)rows[i]);
            if (shape is null || !shape.Selected.Has(row)) continue;
            var draw = draws[i];
            if (shape.Rows.MillisecondsLate(row, cutoff) is > 0 and var late) census.AddLate(late, new(Count: 1, draw));
            if (shape.IsCounted && !shape.MayEnterSample(draw)) continue;

            census.Add(shape.Rows.Read(row, fields: null), new Sighting(Count: shape.IsCounted ? 0 : 1, draw));
            shape.UpdateBounds();
            Pace();
        }
    }

    // The other fields are the same in the whole shape, or are times, whose values are not listed.
    private static bool HasColumn(EventField field) =>
        FieldNames.KindOf(field) != FieldKind.Time && field is < EventField.Channel or EventField.Original or EventField.TimeError;

    private ReadOnlySpan<ulong> DrawsOf(ulong position, int events, ReadOnlySpan<ushort> indexes)
    {
        if (_draws.Length < events) _draws = new ulong[events];
        var draws = _draws.AsSpan(0, events);
        for (var i = 0; i < draws.Length; i++) draws[i] = indexes.IsEmpty ? (ulong)i : indexes[i];
        StableHash.BeginPair(position).EndPairs(draws);
        return draws;
    }

    private void CountFields(SampledShape shape)
    {
        census.CountEvents(shape.Events);
        foreach (var field in FieldCensus.Fields)
        {
            var header = shape.Rows.Read(row: 0, FieldSet.None);
            if (!FieldCensus.Has(header, field)) continue;
            var profile = census.ProfileOf(field);
            shape.Profiles.Add(profile);
            if (!HasColumn(field)) census.AddField(header, field, new(shape.Events));
            else if (!profile.CountsValues) profile.Count(FieldCensus.TypeOf(field), shape.Events);
            else ForEachValue(shape, FieldSet.Of(field), (in view, seen) => census.AddField(view, field, seen));
        }
    }

    private void CountLabels(SampledShape shape)
    {
        var header = shape.Rows.Read(row: 0, FieldSet.None);
        var (hasMethod, hasInvalidUser) = (header.Has(EventField.Method), header.Has(EventField.InvalidUser));
        if (hasMethod) CountLabel(shape, FieldCensus.MethodLabel, FieldSet.Of(EventField.Method), census.AddMethod);
        if (hasInvalidUser) CountLabel(shape, FieldCensus.InvalidUserLabel, FieldSet.Of(EventField.InvalidUser), census.AddInvalidUser);
        foreach (var name in shape.Rows.LabelNames.Select(name => name.ToArray()).Distinct(new KeyComparer()))
            if (!TryCountTypes(shape, name)) CountLabel(shape, name, new([], [name]), census.AddAttributes);
    }

    /// <summary>Counts only the types of a label that has too many values. False if it needs events.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private bool TryCountTypes(SampledShape shape, byte[] name)
    {
        if (census.ProfileOf(name) is not { CountsValues: false } profile) return false;
        var label = new FieldSet([], [name]);
        var isRepeated = shape.Rows.LabelNames.Count(other => other.AsSpan().SequenceEqual(name)) > 1;
        if (isRepeated || FieldColumn.Of(shape.Rows, label) is not { } column) return false;
        shape.Profiles.Add(profile);
        if (!column.IsText)
        {
            profile.Count(FieldType.Number, shape.Events);
            return true;
        }

        using var values = shape.Rows.Divide(shape.Selected, label);
        for (var group = 0; group < values.Count; group++)
        {
            if (values.SizeOf(group) == 0) continue;
            var text = column.Read(values.RowOf(group));
            profile.Add(FieldValue.TypeOf(text), text, new(values.SizeOf(group)));
        }

        Pace();
        return true;
    }

    private void CountLabel(SampledShape shape, ReadOnlySpan<byte> name, FieldSet fields, TakeEqual take)
    {
        ForEachValue(shape, fields, take);
        if (census.ProfileOf(name) is { } profile) shape.Profiles.Add(profile);
    }

    private void ForEachValue(SampledShape shape, FieldSet fields, TakeEqual take)
    {
        shape.Rows.Group(shape.Selected, fields, step: 0, (in view, _, count) =>
        {
            take(view, new(count));
            return true;
        });
        Pace();
    }

    private void Pace()
    {
        afterGrowth();
        _table.Pace?.Invoke();
    }

    /// <summary>A shape, with what the draw of one of its events needs to enter the sample of any field.</summary>
    private sealed class SampledShape(ShapeRows rows, RowSet selected)
    {
        private ulong _lowestDraw;
        private int _items;

        public ShapeRows Rows => rows;

        public RowSet Selected => selected;

        public int Events { get; } = selected.Count();

        /// <summary>Gets whether its columns are counted. Otherwise each of its events is restored.</summary>
        public bool IsCounted => Events >= RowsMin;

        /// <summary>Gets the profiles of its fields and labels.</summary>
        public List<FieldProfile> Profiles { get; } = [];

        /// <summary>Reads the bounds of the profiles again. Earlier ones only let more events pass.</summary>
        public void UpdateBounds()
        {
            _lowestDraw = ulong.MaxValue;
            foreach (var profile in Profiles)
            {
                if (profile.MostItems > 0) _lowestDraw = Math.Min(_lowestDraw, profile.LowestDraw);
                _items = Math.Max(_items, profile.MostItems);
            }
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public bool MayEnterSample(ulong draw)
        {
            for (var item = 0; item < _items; item++)
                if ((draw = FieldProfile.NextDraw(draw)) >= _lowestDraw) return true;
            return false;
        }
    }
}
