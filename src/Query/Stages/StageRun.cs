using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using Massif.Events;
using Massif.Events.Shaped;

namespace Massif.Query.Stages;

/// <summary>Runs stages on events. This is all that a scan knows of them.</summary>
/// <remarks>
/// The events may come in any order, and may be divided among several runs that are then merged: the result has the same bytes, and so has
/// the error at a limit. One thread at a time uses a run.
/// </remarks>
public sealed class StageRun
{
    /// <summary>The most bytes that the stages keep at a time.</summary>
    public const long BytesMax = 256 * 1024 * 1024;

    private const long PageBytesMax = 32 * 1024 * 1024;

    private static readonly JsonWriterOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly StageScope _scope;
    private readonly StagePhase[] _phases;
    private readonly StageRow _row;
    private readonly Action<long> _pace;
    private readonly ArrayBufferWriter<byte> _json = new();
    private readonly long _bytesMax;
    private readonly (long Count, ulong Rank)[] _newestOmissions;
    private readonly ulong _lastRank = ulong.MaxValue;
    private readonly bool _isByTime, _keepsEvents;
    private readonly (Subsearch Subsearch, StageRun Run)[] _inner; // Those that read events.
    private readonly Dictionary<Subsearch, SubsearchRows> _innerRows = [];
    private readonly List<FieldValue[]> _keptOfEvent = [];
    private RowCollector _collector;
    private ColumnAggregator? _columns;
    private int _phase, _step;

    /// <summary>Prepares a run.</summary>
    /// <param name="plan">The stages.</param>
    /// <param name="limit">The most rows of the page.</param>
    /// <param name="from">The cursor of the page; null for the first.</param>
    /// <param name="pace">Is called often, with the bytes in use. It may block, or throw to end the run.</param>
    /// <param name="bytesMax">The most bytes that the stages keep at a time.</param>
    /// <exception cref="StageException">The cursor is invalid.</exception>
    public StageRun(StagePlan plan, int limit, string? from, Action<long> pace, long bytesMax = BytesMax)
        : this(plan.Scope, PageOf(plan.Scope, limit, from, bytesMax), plan.ReturnsEvents, pace, bytesMax)
    {
        if (plan.IsStreaming && from is not null)
            _lastRank = RankOf(_scope.Order.RowOf(from, _scope.Slots)[StageRow.PositionSlot].Integer);
    }

    // Subsearches have a fixed half of the memory, so that reaching a limit does not depend on the order of the events.
    private StageRun(StageScope scope, StagePhase last, bool keepsEvents, Action<long> pace, long bytesMax)
    {
        (_scope, _pace, _isByTime, _keepsEvents) = (scope, pace, scope.Context.IsByEventTime, keepsEvents);
        _bytesMax = scope.Subsearches is [] ? bytesMax : bytesMax / 2;
        _phases = [.. scope.Phases, last with { Sources = [.. scope.Sources] }];
        _collector = _phases[0].Create(_bytesMax);
        _inner = [.. scope.Subsearches.Where(one => one.ReadsEvents).Select(one => (one, RunOf(one, _ => _pace(Bytes))))];
        _row = new(scope.Slots, scope.Omissions.Count) { Pace = () => _pace(Bytes), Fork = () => Pass(_step + 1), RowsOf = RowsOf };
        _newestOmissions = new (long, ulong)[NewestRows is null ? 0 : scope.Omissions.Count];
    }

    /// <summary>Gets about the bytes that it keeps.</summary>
    public long Bytes
    {
        get
        {
            var bytes = _collector.Weight;
            foreach (var (_, run) in _inner) bytes += run.Bytes;
            return bytes;
        }
    }

    /// <summary>Gets the fields that it reads of an event; null for all.</summary>
    public FieldSet? Reads => _keepsEvents ? null
        : FieldSet.Union(_scope.Inputs.Select(input => input.Fields ?? FieldSet.None)
            .Concat(_inner.Select(one => one.Run.Reads!))
            .Append(_scope.Filter?.OnColumns().Reads ?? FieldSet.None)
            .Append(_isByTime ? EventInputs.Times : FieldSet.None));

    /// <summary>Gets whether the places of events do not matter to it, so that it can take equal ones at once.</summary>
    public bool TakesRepeats => _collector is GroupedRows && _inner is [] && _scope.Inputs.TrueForAll(input => input.Fields is not null);

    /// <summary>Gets whether it has less to do if the newest events come first.</summary>
    public bool PrefersNewestFirst => _phases[0].Order?.BeginsDescending == true;

    /// <summary>Gets the position of the feed after which events cannot change the result.</summary>
    public ulong LastPosition => _isByTime ? ulong.MaxValue : _lastRank;

    /// <summary>Gets the position before which further events cannot change the result.</summary>
    public ulong FirstPosition => _isByTime ? 0 : FirstRank;

    /// <summary>Gets whether it keeps only the first rows in the order of event times.</summary>
    public bool KeepsLatestRows => _isByTime && KeepsNewestRows;

    /// <summary>Gets the event times with which further events can change the result.</summary>
    public TimeBounds WantedTimes => _isByTime ? new(FollowingTime ?? long.MinValue, (long)_lastRank ^ long.MinValue) : TimeBounds.All;

    /// <summary>Gets whether its groups so far have a <c>dc</c>.</summary>
    public bool CountsDistinct => DistinctStates.Any();

    /// <inheritdoc cref="StageRow.Omitted"/>
    internal IReadOnlyList<long> Omitted => _row.Omitted;

    internal bool KeepsNewestRows => NewestRows is not null;

    /// <summary>Gets whether abridged parts have left out hashes that an exact <c>dc</c> may need.</summary>
    internal bool IsUndecided => DistinctStates.Any(state => state.IsUndecided);

    /// <summary>Gets the event time of the latest row that it does not keep; null if it keeps all, or has another order.</summary>
    internal long? FollowingTime => _isByTime ? NewestRows?.Following?[StageRow.PositionSlot].Integer : null;

    /// <summary>Gets that of the earliest row that it keeps; null if it has none, or another order.</summary>
    internal long? EarliestTime => _isByTime ? NewestRows?.Sorted.LastOrDefault()?[StageRow.PositionSlot].Integer : null;

    private ulong FirstRank => NewestRows?.Following is { } row ? RankOf(row[StageRow.PositionSlot].Integer) : 0;

    private IEnumerable<DistinctState> DistinctStates => (_collector as GroupedRows)?.DistinctStates ?? [];

    // A subsearch needs all events, however few the main query keeps.
    private FirstRows? NewestRows =>
        _inner is [] && _scope.Depth == 0 && _phases[0].Order is { IsNewestFirst: true } ? _collector as FirstRows : null;

    /// <summary>Takes the rows of a shape that match the filter, if it <see cref="TakesRepeats"/>.</summary>
    /// <exception cref="StageException">A stage exceeds the memory limit.</exception>
    public void Add(ShapeRows shape, RowSet rows)
    {
        if (rows.IsEmpty) return;
        _row.Slots[StageRow.PositionSlot] = _row.Slots[StageRow.IndexSlot] = FieldValue.OfTime(0);
        _columns ??= new(_scope, (GroupedRows)_collector, _row, () => Pass(firstStep: 0));
        _columns.Add(shape, rows);
        if (_collector.IsOverfull) throw TooLarge(_phase, _collector);
    }

    /// <summary>Takes an event that matches the filter.</summary>
    /// <exception cref="StageException">A stage exceeds the memory limit.</exception>
    public void Add(in EventView view, FeedPlace place, in EventId id)
    {
        foreach (var (_, run) in _inner) run.Add(view, place, id);
        if (!_scope.ReadsEvents || _scope.Filter?.Holds(view) == false) return;
        var slots = _row.Slots;
        var (major, minor) = _isByTime
            ? (view.EventTime, ((long)place.Position * BatchBuilder.EventsMax) + place.Index)
            : ((long)place.Position, place.Index);
        slots[StageRow.PositionSlot] = FieldValue.OfTime(major); // Times are the values that compare fastest.
        slots[StageRow.IndexSlot] = FieldValue.OfTime(minor);
        if (_keepsEvents) slots[StageRow.EventSlot] = FieldValue.OfEvent(SizeOf(view), null);
        foreach (var (slot, read, _) in _scope.Inputs) slots[slot] = read(view, id);
        if (_scope.Trace is { } trace) slots[trace.EventSlot] = FieldValue.Of(trace.OriginOf(view, new(place, id)));
        _keptOfEvent.Clear();
        Pass(firstStep: 0);
        for (var i = 0; i < _newestOmissions.Length; i++)
            if (_newestOmissions[i].Count != _row.Omitted[i]) NoteOmission(i, RankOf(major));
        if (_keptOfEvent is []) return;
        _json.ResetWrittenCount();
        using (var json = new Utf8JsonWriter(_json, Readable)) EventJson.Write(json, view, id);
        var whole = FieldValue.OfEvent(slots[StageRow.EventSlot].Integer, _json.WrittenSpan.ToArray());
        foreach (var kept in _keptOfEvent) kept[StageRow.EventSlot] = whole;
    }

    /// <summary>Returns what it has made of its events, for <see cref="Merge"/>.</summary>
    /// <param name="isCanonical">Whether the bytes must depend on the events alone, because they are compared. That takes longer.</param>
    public byte[] ToPart(bool isCanonical = false)
    {
        // Runs skip different events before this rank, and Write then ignores the counts.
        var first = isCanonical ? FirstRank : 0;
        var part = new ArrayBufferWriter<byte>();
        foreach (var (_, run) in _inner) part.WriteBytes(run.ToPart(isCanonical));
        part.WriteInt32(_row.Omitted.Length);
        foreach (var count in _row.Omitted) part.WriteVariable(first > 0 ? 0 : (ulong)count);
        foreach (var (_, rank) in _newestOmissions) part.WriteVariable(rank < first ? 0 : rank);
        _collector.Write(part, isCanonical);
        return part.WrittenSpan.ToArray();
    }

    /// <summary>Returns whether its groups are too large to send. That never ends, whatever the order of the events.</summary>
    /// <param name="mayAbridge">Whether it will be asked to <see cref="Abridge"/> first.</param>
    public bool OutgrowsPart(bool mayAbridge) => Array.Exists(_inner, one => one.Run.OutgrowsPart(mayAbridge: false))
        || (_collector is not FirstRows && _collector.Weight > PageBytesMax
            && (!mayAbridge || _collector.Weight - DistinctStates.Sum(state => state.AbridgeableWeight) > PageBytesMax));

    /// <summary>Abridges the large sets of <c>dc</c> if all sets together exceed a length. No events may follow.</summary>
    public void Abridge(long maxBytes)
    {
        if (DistinctStates.Sum(state => state.HashBytes) <= maxBytes) return;
        foreach (var state in DistinctStates) state.AbridgeIfLarge();
    }

    /// <summary>Adds the part of a run with the same arguments and other events.</summary>
    /// <param name="part">The part.</param>
    /// <param name="domain">The domain of its events, if the run merges those of several.</param>
    /// <exception cref="StageException">A stage exceeds the memory limit.</exception>
    public void Merge(ReadOnlySpan<byte> part, DomainMark? domain = null)
    {
        var reader = new BinaryFormReader(part);
        _collector.MergedDomain = domain;
        foreach (var (_, run) in _inner) run.Merge(reader.ReadBytes(), domain);
        foreach (ref var count in _row.Omitted.AsSpan(0, reader.ReadInt32())) count += (long)reader.ReadVariable();
        for (var i = 0; i < _newestOmissions.Length; i++) NoteOmission(i, reader.ReadVariable());
        _collector.Merge(ref reader);
        if (_collector.IsOverfull) throw TooLarge(_phase, _collector);
        _pace(Bytes);
    }

    /// <summary>Runs the remaining stages, and writes the members of the response. It can be called once.</summary>
    /// <exception cref="StageException">A stage exceeds the memory limit.</exception>
    public void Write(Utf8JsonWriter json, Func<bool> isFull)
    {
        // Cores skip different events outside of these ranks, so they agree only on whether anything was left out within them.
        for (var i = 0; i < _newestOmissions.Length && (FirstRank > 0 || _lastRank < ulong.MaxValue); i++)
            _row.Omitted[i] = _newestOmissions[i].Rank >= Math.Max(FirstRank, 1) ? StageRow.Uncounted : 0;
        new StageResult(_scope, _row) { Subsearches = InnerResults() }.Write(json, Finish(), isFull);
    }

    /// <summary>Runs the remaining stages, and returns the page. It can be called once.</summary>
    /// <exception cref="StageException">A stage exceeds the memory limit.</exception>
    internal FirstRows Finish() => (FirstRows)RunPhases();

    private static StagePhase PageOf(StageScope scope, int limit, string? from, long bytesMax)
    {
        var first = from is null ? null : scope.Order.RowOf(from, scope.Slots);
        return new([.. scope.Steps], Page, "the page", scope.Order);

        FirstRows Page(long _) => new(scope.Order, limit) { From = first, WeightMax = Math.Min(bytesMax, PageBytesMax) };
    }

    private StageRun RunOf(Subsearch subsearch, Action<long> pace)
    {
        var scope = subsearch.Scope;
        var last = new StagePhase([.. scope.Steps], weight => new HeldRows(scope.Order) { WeightMax = weight }, subsearch.Title, null);
        return new(scope, last, _keepsEvents && subsearch.ShowsEvents && scope.HasEvents, pace, _bytesMax / _scope.Subsearches.Count);
    }

    private SubsearchRows RowsOf(int number)
    {
        var subsearch = _scope.Subsearches[number];
        return _innerRows.GetValueOrDefault(subsearch)
            ?? (subsearch.FixedRows ??= RunOf(subsearch, bytes => _pace(Bytes + bytes)).FinishAs(subsearch));
    }

    private SubsearchRows FinishAs(Subsearch subsearch)
    {
        var rows = ((HeldRows)RunPhases()).Sorted();
        return _scope.Truncations.Order().FirstOrDefault(reason => _row.Omitted[reason] != 0, -1) is >= 0 and var cut
            ? throw new StageException($"{subsearch.Title} is incomplete. {_scope.Omissions[cut]}: some")
            : new(rows);
    }

    private IEnumerable<StageResult> InnerResults() =>
        _inner.SelectMany(one => one.Run.InnerResults().Prepend(new(one.Run._scope, one.Run._row)));

    private RowCollector RunPhases()
    {
        foreach (var (subsearch, run) in _inner) _innerRows[subsearch] = run.FinishAs(subsearch);
        while (++_phase < _phases.Length)
        {
            var source = _collector;
            _collector = _phases[_phase].Create(Math.Max(_bytesMax - source.Weight, _bytesMax / 8));
            if (!source.Drain(_row, () => Pass(firstStep: 0))) throw TooLarge(_phase - 1, source);
            foreach (var (step, emit) in _phases[_phase].Sources) emit(_row, () => Pass(step));
        }

        return _collector;
    }

    // The JSON is made only for rows that are kept, but limits must not depend on which were kept for a while.
    private static long SizeOf(in EventView view) =>
        1_024 + ((view.Raw.Length + view.Values.Length) * (view.Raw.ContainsAnyExceptInRange((byte)' ', (byte)'~') ? 8L : 2L));

    /// <summary>Returns a position or an event time as an unsigned number in the same order.</summary>
    private ulong RankOf(long major) => (ulong)(_isByTime ? major ^ long.MinValue : major);

    private void NoteOmission(int reason, ulong rank) =>
        _newestOmissions[reason] = (_row.Omitted[reason], Math.Max(_newestOmissions[reason].Rank, rank));

    private void Pass(int firstStep)
    {
        _pace(Bytes);
        var steps = _phases[_phase].Steps;
        var forkingStep = _step;
        _step = firstStep;
        while (_step < steps.Length && steps[_step](_row)) _step++;
        var hasPassed = _step == steps.Length;
        _step = forkingStep;
        if (!hasPassed) return;
        if (_collector.Add(_row) is { } kept && _phase == 0 && _keepsEvents) _keptOfEvent.Add(kept);
        if (_collector.IsOverfull) throw TooLarge(_phase, _collector);
    }

    private StageException TooLarge(int phase, RowCollector collector) =>
        new($"{_phases[phase].Title} exceeds {(_scope is { Depth: 0, Subsearches: [] } ? "" : "its share of ")}" +
            $"the memory limit of 256 MiB, which holds {collector.Advice}");
}
