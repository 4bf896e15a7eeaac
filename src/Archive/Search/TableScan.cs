using System.Runtime.CompilerServices;
using System.Text;
using Massif.Archive.Blocks;
using Massif.Events;
using Massif.Events.Shaped;

namespace Massif.Archive.Search;

/// <summary>Finds the events that match a question in the shaped columns of one segment or batch after another. Not thread-safe.</summary>
internal sealed class TableScan
{
    private const int CallsPerYield = 64, SmallTableBytes = 2 * BlockBuilder.BytesMax;

    private readonly SearchQuestion _question;
    private readonly ColumnFilter? _filter;
    private RowSet[] _rows = [];
    private byte[] _index = [];
    private int _calls;

    /// <summary>Prepares a scan.</summary>
    /// <param name="question">The question.</param>
    /// <param name="filter">Its condition; null if it has none, or if that must see each event with its place.</param>
    public TableScan(SearchQuestion question, ColumnFilter? filter) =>
        (_question, _filter, Table) = (question, filter, new() { Pace = Pace });

    public ColumnTable Table { get; }

    /// <summary>Gets the selected rows of each shape.</summary>
    public IReadOnlyList<RowSet> Rows => _rows;

    public CancellationToken Cancel { get; set; }

    /// <summary>Gets or sets the events that never match; null for none.</summary>
    public ErasedSet? Erased { get; set; }

    /// <summary>Gets or sets <see cref="Needs.Wanted"/>.</summary>
    public Func<TimeBounds>? Wanted { get; set; }

    /// <summary>Returns memory for the index of the next segment. New memory for each large one would cause full collections.</summary>
    public byte[] RoomForIndex(int length) =>
        _index.Length >= length ? _index : _index = GC.AllocateUninitializedArray<byte>(length + (length / 8));

    /// <summary>Selects the matching rows of the table, and returns whether there are any.</summary>
    /// <param name="places">Its batches; null if the question is about all their positions, and none has erased events.</param>
    public bool Select(List<(PlacedBatch Placed, int Number)>? places)
    {
        _rows = new RowSet[Table.Shapes.Count];
        for (var shape = 0; shape < _rows.Length; shape++)
        {
            var mayPass = _filter is null || Table.MayPass(shape, _filter);
            _rows[shape] = mayPass ? Table.Shapes[shape].Between(_question.Since, _question.Until, _question.Clock) : RowSet.None;
            if (places is null) Narrow(shape); // At once, so that the objects of most shapes die young.
        }

        if (places is not null) RemoveUnasked(places);
        if (Erased is not null) RemoveErased(places!, Erased);
        if (Erased is not null && _question.Expired is { IsEmpty: false } expired) RemoveExpired(places!, expired);
        for (var shape = 0; places is not null && shape < _rows.Length; shape++) Narrow(shape);
        return Array.Exists(_rows, rows => !rows.IsEmpty);
    }

    /// <summary>Emits the selected rows in groups, in any order. Returns whether to continue.</summary>
    public bool Group(FieldSet fields, TakeAlike take, TakeValues? takeValue)
    {
        var step = _question.Result == SearchResult.Times ? _question.Step : 0;
        for (var shape = 0; shape < _rows.Length; shape++)
        {
            if (_rows[shape].IsEmpty) continue;
            Pace();
            if (takeValue is not null && Table.Shapes[shape].TryList(_rows[shape], fields, step, takeValue, _question.Clock)) continue;
            if (!Table.Shapes[shape].Group(_rows[shape], fields, step, take, _question.Clock)) return false;
        }

        return true;
    }

    /// <summary>Emits the selected events of one batch in order. Returns whether to continue.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public bool Read(in PlacedBatch placed, int number, FieldSet? fields, bool isBackwards, TakeEvent take)
    {
        var ((first, end), untested) = (Table.EventsOf(number), _filter is null ? _question.Where : null);
        ReadOnlySpan<long> order = Table.Order[first..end], rows = Table.Rows[first..end];
        var times = Wanted?.Invoke() ?? TimeBounds.All;
        var hasWindow = times != TimeBounds.All;
        for (var (index, step) = isBackwards ? (order.Length - 1, -1) : (0, 1); (uint)index < (uint)order.Length; index += step)
        {
            if (!_rows[order[index]].Has((int)rows[index])) continue;
            if (hasWindow && !Table.Shapes[(int)order[index]].HappenedIn((int)rows[index], times)) continue;
            Pace();
            var view = Table.Shapes[(int)order[index]].Read((int)rows[index], fields) with { Cutoff = placed.Cutoff };
            if (untested?.Holds(view) is not false && !take(view, placed, placed.NumberOf(index))) return false;
            if (Wanted is not null) hasWindow = (times = Wanted()) != TimeBounds.All;
        }

        return true;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void RemoveUnasked(List<(PlacedBatch Placed, int Number)> places)
    {
        var firsts = Array.ConvertAll(ReadChannels(), _question.FirstOf);
        ReadOnlySpan<long> order = Table.Order, rows = Table.Rows;
        foreach (var (placed, number) in places)
        {
            for (var (i, end) = number < 0 ? (0, 0) : Table.EventsOf(number); i < end; i++)
                if (placed.Position < firsts[order[i]] || placed.Position > _question.Last) _rows[order[i]].Remove((int)rows[i]);
        }
    }

    private void RemoveErased(List<(PlacedBatch Placed, int Number)> places, ErasedSet erased)
    {
        foreach (var (placed, number) in places)
        {
            if (number < 0 || !erased.Overlaps(placed.Position, placed.Position)) continue;
            var (first, end) = Table.EventsOf(number);
            for (var i = first; i < end; i++)
                if (erased.Contains(placed.Position, placed.NumberOf(i - first)))
                    _rows[Table.Order[i]].Remove((int)Table.Rows[i]);
        }
    }

    private void RemoveExpired(List<(PlacedBatch Placed, int Number)> places, ExpiredRanges expired)
    {
        var channels = ReadChannels();
        foreach (var (placed, number) in places)
        {
            for (var (i, end) = number < 0 ? (0, 0) : Table.EventsOf(number); i < end; i++)
            {
                var shape = Table.Order[i];
                if (expired.Covers(channels[shape], placed.Position, placed.Position)) _rows[shape].Remove((int)Table.Rows[i]);
            }
        }
    }

    private void Narrow(int shape)
    {
        if (!_rows[shape].IsEmpty) _filter?.Narrow(Table.Shapes[shape], _rows[shape]);
        if (_rows[shape].IsEmpty) Table.Release(shape);
    }

    /// <summary>Returns the channel of each shape; any for one without selected rows.</summary>
    private string[] ReadChannels() =>
        [.. _rows.Select((rows, shape) => rows.IsEmpty ? "" : Encoding.UTF8.GetString(Table.Shapes[shape].Channel))];

    private void Pace()
    {
        Cancel.ThrowIfCancellationRequested(); // A regular expression can take a second for each value.
        if (++_calls % CallsPerYield == 0) _question.Turn?.Yield();
        if (Table.LoadedBytes > SmallTableBytes) _question.Turn?.ReserveMemory();
    }
}
