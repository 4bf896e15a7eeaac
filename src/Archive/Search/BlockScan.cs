using System.Buffers;
using System.Collections;
using System.Collections.Concurrent;
using System.Text;
using Massif.Archive.Blocks;
using Massif.Events;
using Massif.Events.Shaped;

namespace Massif.Archive.Search;

/// <summary>Takes an event that a search has found. Returns whether the search goes on in this block.</summary>
internal delegate bool TakeEvent(in EventView view, in PlacedBatch batch, int index);

/// <summary>Takes a kind of events that all match. Returns whether that is enough to know.</summary>
internal delegate bool TakeKind(in EventKind kind);

/// <summary>Takes the matching rows of each shape of a table. Returns whether the search goes on in this block.</summary>
internal delegate bool TakeTable(ColumnTable table, IReadOnlyList<RowSet> rows);

/// <summary>Takes a batch of the last table, with its number there.</summary>
internal delegate void TakeBatch(in PlacedBatch batch, int number);

/// <summary>What a search needs of the events that it finds. Shaped columns provide no more than that.</summary>
/// <param name="Fields">The fields; null for all.</param>
/// <param name="TakeAlike">Takes groups of equal events instead of single ones; null if their places matter.</param>
internal readonly record struct Needs(FieldSet? Fields, TakeAlike? TakeAlike = null)
{
    /// <summary>Gets a callback for the values of the only field in place of groups.</summary>
    public TakeValues? TakeValues { get; init; }

    /// <summary>Gets a callback for shaped columns as they are, in place of groups and single events.</summary>
    public TakeTable? TakeTable { get; init; }

    /// <summary>Gets a callback for the batches of each such table, in their order among the events that come singly.</summary>
    public TakeBatch? TakeBatch { get; init; }

    /// <summary>Gets a callback for the event times that can still change the result. Other events may be left out.</summary>
    public Func<TimeBounds>? Wanted { get; init; }

    /// <summary>Gets whether the rows of shaped columns are taken without their order.</summary>
    public bool TakesRowsAtOnce => TakeTable is not null || (Fields is not null && TakeAlike is not null);

    /// <summary>Gets the fields that <see cref="EventView.TimeOn"/> reads.</summary>
    public static FieldSet Times { get; } = FieldSet.Of(EventField.Time, EventField.TimeObserved);
}

/// <summary>Finds the events of blocks that match a question.</summary>
internal sealed class BlockScan
{
    private const int EventsPerYield = 64;

    private readonly SearchQuestion _question;
    private readonly Chance? _chance;
    private readonly ConcurrentStack<ChunkFilter> _filters = []; // Idle ones, with their buffers.
    private readonly ConcurrentStack<TableScan> _tables = [];
    private readonly ColumnFilter? _onColumns;
    private readonly (byte[] Name, ulong First)[] _channels; // Those with a first position of their own.
    private readonly ulong _earliest; // The first of all first positions.
    private readonly ulong _latest; // From here on, events of all channels are looked at.
    private readonly TimeBounds _ownTimes;
    private readonly bool _isBackwards; // Only events have an order, and batches are slower to read from the end.

    /// <summary>Prepares a search.</summary>
    /// <param name="blocks">All blocks of the archive, in the order of the feed.</param>
    /// <param name="question">The question.</param>
    public BlockScan(IEnumerable<ArchiveBlock> blocks, SearchQuestion question)
    {
        _question = question;
        _chance = question.Where?.Translate(new ChanceMaker());
        _onColumns = question.Where?.OnColumns();
        Kinds = question.Where?.Translate(new KindTestMaker());
        if (question.Result == SearchResult.Values && question.Field.Places is null)
            Kinds = KindTestMaker.Requiring(question.Field.Id, Kinds);
        _channels = [.. question.Channels.Select(one => (Encoding.UTF8.GetBytes(one.Key), one.Value))];
        var firsts = question.Channels.Values.Append(question.First).ToList();
        (_earliest, _latest) = (firsts.Min(), firsts.Max());
        _ownTimes = question.OwnTimes;
        var wanted = blocks.Where(block => MayHave(block.Head) && _ownTimes.Overlaps(block.KnownOwnTimes));
        if (question.Clock == EventClock.Event) wanted = wanted.Where(block => question.EventRange.Overlaps(block.KnownEventTimes));
        _isBackwards = question is { NewestFirst: true, Result: SearchResult.Events };
        Blocks = _isBackwards ? [.. wanted.OrderByDescending(block => block.Head.Last)] : [.. wanted];
    }

    /// <summary>Gets the blocks that may have such events, in the order of the question.</summary>
    public IReadOnlyList<ArchiveBlock> Blocks { get; }

    /// <summary>Gets the condition as a test of kinds; null if all match.</summary>
    public KindTest? Kinds { get; }

    /// <summary>Returns the first <see cref="Blocks"/>, until none of the rest can have an event time that is still wanted.</summary>
    public IEnumerable<ArchiveBlock> While(Func<TimeBounds> wanted)
    {
        var rest = new TimeBounds[Blocks.Count + 1];
        rest[^1] = TimeBounds.None;
        for (var i = Blocks.Count - 1; i >= 0; i--) rest[i] = rest[i + 1].Union(Blocks[i].KnownEventTimes);
        return Blocks.TakeWhile((_, i) => rest[i].Overlaps(wanted()));
    }

    /// <summary>Returns whether all events of a block are within the positions and times of the question.</summary>
    /// <param name="head">Its head, after <see cref="SearchQuestion.OnClock"/>.</param>
    public bool Covers(BlockHead head) => head.First >= _latest && IsWhole(head);

    /// <summary>
    /// Hands on the kinds of events in a block that match. False if they do not show that, or <paramref name="take"/> returns it.
    /// </summary>
    /// <exception cref="IOException">The disk cannot be read, or the index is damaged.</exception>
    public bool TakeKinds(ArchiveBlock block, TakeKind take)
    {
        if (!IsWhole(_question.OnClock(block).Head) || block.ReadIndex() is not { } index || !HasOnlyAsked(block.Head, index)) return false;
        if (_chance?.In(index) is false) return true;
        return TakeKinds(index.ReadKinds(withMessages: false), take) ?? TakeKinds(index.ReadKinds(withMessages: true), take) ?? false;
    }

    /// <summary>Hands on the kinds that match. Null if one of them does not show whether it does.</summary>
    private bool? TakeKinds(EventKinds? kinds, TakeKind take)
    {
        if (kinds is null) return null;
        var matches = new List<bool>();
        foreach (var kind in kinds)
        {
            if ((Kinds is null ? true : Kinds.Holds(kind, kinds)) is not { } holds) return null;
            matches.Add(holds);
        }

        var number = 0;
        foreach (var kind in kinds)
            if (matches[number++] && !take(kind)) return false;
        return true;
    }

    /// <summary>Reads a block, and hands on the events that match in the order of the question.</summary>
    /// <param name="block">The block.</param>
    /// <param name="take">Takes the events.</param>
    /// <param name="cancel">Ends the search.</param>
    /// <param name="takeKind">May take whole kinds of matching events instead, where the block shows them.</param>
    /// <param name="needs">What is needed of the events.</param>
    /// <exception cref="IOException">The disk cannot be read, or the block is damaged.</exception>
    public void Read(ArchiveBlock block, TakeEvent take, CancellationToken cancel, TakeKind? takeKind = null, Needs needs = default)
    {
        if (_ownTimes != TimeBounds.All && !_ownTimes.Overlaps(block.ReadOwnTimes())) return;
        var times = _question.EventRange.Intersect(needs.Wanted?.Invoke() ?? TimeBounds.All);
        if (times != TimeBounds.All && !(times.Overlaps(block.KnownEventTimes) && times.Overlaps(block.ReadEventTimes()))) return;
        var wanted = needs.Wanted;

        // The late mark depends on the batch, which a shape does not know.
        var testsLate = _onColumns?.Reads.Has(EventField.Late) is true;
        if (testsLate || needs.Fields?.Has(EventField.Late) is true)
            needs = new(needs.Fields is null ? null : FieldSet.Union(needs.Fields, Needs.Times, _onColumns?.Reads ?? FieldSet.None));
        if (!_tables.TryPop(out var table)) table = new(_question, testsLate ? null : _onColumns);
        (table.Cancel, table.Wanted) = (cancel, wanted);
        table.Erased = block.Erased;
        if (block.Erased is { } erased) take = Skipping(erased, take);
        if (block.IsSegment) ReadSegment(block, table, take, needs);
        else ReadOther(block, table, take, takeKind, needs);
        _tables.Push(table);
    }

    private static TakeEvent Skipping(ErasedSet erased, TakeEvent take) =>
        (in view, in batch, index) => erased.Contains(batch.Position, index) || take(view, batch, index);

    private void ReadSegment(ArchiveBlock block, TableScan table, TakeEvent take, Needs needs)
    {
        var segment = block.OpenSegment(table.RoomForIndex);
        segment.OpenIn(table.Table);
        var isWhole = block.Head.First >= _latest && block.Head.Last <= _question.Last && block.Erased is null;
        var places = isWhole ? null : segment.ReadPlaces();
        var hasRows = table.Select(places);
        if (hasRows && needs.TakesRowsAtOnce)
        {
            if (!TakeAtOnce(table, needs)) return;
            hasRows = needs.TakeBatch is not null;
        }

        if (!hasRows && table.Table.Events == block.Head.Events) return;
        (places, var unpacker) = (places ?? segment.ReadPlaces(), new BatchUnpacker());
        if (_isBackwards) places.Reverse();
        foreach (var (placed, number) in places)
        {
            var goesOn = number < 0 ? !IsAsked(placed) || ReadBatch(placed, unpacker, take, table.Cancel)
                : !hasRows || TakeInOrder(placed, number, table, take, needs);
            if (!goesOn) return;
        }
    }

    private bool ReadShaped(in PlacedBatch placed, TableScan table, TakeEvent take, Needs needs)
    {
        if (!table.Table.TryLoad(placed.Batch.Bytes.Span, placed.Batch.UnpackedLength)) return true;
        if (!table.Select(placed.Position >= _latest && table.Erased is null ? null : [(placed, 0)])) return true;
        return (!needs.TakesRowsAtOnce || TakeAtOnce(table, needs)) && TakeInOrder(placed, 0, table, take, needs);
    }

    private static bool TakeAtOnce(TableScan table, Needs needs) =>
        needs.TakeTable?.Invoke(table.Table, table.Rows) ?? table.Group(needs.Fields!, needs.TakeAlike!, needs.TakeValues);

    private bool TakeInOrder(in PlacedBatch placed, int number, TableScan table, TakeEvent take, Needs needs)
    {
        if (!needs.TakesRowsAtOnce) return table.Read(placed, number, needs.Fields, _isBackwards, take);
        needs.TakeBatch?.Invoke(placed, number);
        return true;
    }

    private void ReadOther(ArchiveBlock block, TableScan table, TakeEvent take, TakeKind? takeKind, Needs needs)
    {
        var cancel = table.Cancel;
        if (HasNoMatchingKind(block)) return;
        var hasColumns = block.Head.Version == BlockHead.ColumnVersion;
        var index = hasColumns || _chance is not null || block.Head.First < _latest ? block.ReadIndex() : null;
        if (index is not null && (_chance?.In(index) is false || HasNothingAsked(block.Head, index))) return;
        if (index is ColumnIndex columns)
        {
            var isWhole = IsWhole(_question.OnClock(block).Head) && HasOnlyAsked(block.Head, index);
            ReadColumns(block, columns, take, isWhole ? takeKind : null, cancel);
            return;
        }

        var (batches, unpacker) = (block.ReadBatches(), new BatchUnpacker());
        if (_isBackwards) batches.Reverse();
        foreach (var placed in batches)
        {
            cancel.ThrowIfCancellationRequested();
            var isShaped = PackedBatch.IsShaped(placed.Batch.Bytes.Span, placed.Batch.UnpackedLength);
            if (IsAsked(placed) && !(isShaped ? ReadShaped(placed, table, take, needs) : ReadBatch(placed, unpacker, take, cancel))) return;
        }
    }

    private bool HasNoMatchingKind(ArchiveBlock block)
    {
        if (Kinds is null || block.ReadSummary() is not { } summary) return false;
        for (var kinds = summary.Kinds; kinds.HasMore;)
            if (Kinds.Holds(BlockSummary.ReadKind(kinds.ReadValue(out _)), summary) is not false) return false;
        return true;
    }

    private void ReadColumns(ArchiveBlock block, ColumnIndex index, TakeEvent take, TakeKind? takeKind, CancellationToken cancel)
    {
        if (!_filters.TryPop(out var filter)) filter = new(Kinds, _chance);
        var buffer = ArrayPool<byte>.Shared.Rent(block.ContentLength);
        try
        {
            var batches = new ColumnBody(block.ReadBody(buffer), block.Head.UnpackedLength).Batches;
            if (_isBackwards) batches.Reverse();
            var (unpacker, selected, rows) = (new BatchUnpacker(), default(ColumnChunk), default(BitArray));
            foreach (var (placed, chunk, number) in batches)
            {
                cancel.ThrowIfCancellationRequested();
                _question.Turn?.Yield();
                if (!IsAsked(placed)) continue;
                if (chunk is not null && !ReferenceEquals(chunk, selected))
                    (selected, rows) = (chunk, filter.Select(chunk, index, takeKind));
                var goesOn = chunk is null
                    ? ReadBatch(placed, unpacker, take, cancel)
                    : rows is null || ReadRows(placed, number, filter, rows, take, cancel);
                if (!goesOn) return;
            }
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
            _filters.Push(filter);
        }
    }

    private bool ReadRows(in PlacedBatch placed, int number, ChunkFilter filter, BitArray wanted, TakeEvent take, CancellationToken cancel)
    {
        var (first, count) = filter.Reader.EventsOf(number);
        var rows = filter.Reader.Rows.Slice(first, count);
        var (index, step) = _isBackwards ? (count - 1, -1) : (0, 1);
        for (; (uint)index < (uint)rows.Length; index += step)
        {
            YieldAt(index, cancel);
            if (!wanted[rows[index]] || !filter.Reader.TryRead(filter.Reader.ShapeOf(first + index), rows[index], out var view)) continue;
            view = view with { Cutoff = placed.Cutoff };
            if (Matches(placed, view) && !take(view, placed, placed.NumberOf(index))) return false;
        }

        return true;
    }

    private bool ReadBatch(in PlacedBatch placed, BatchUnpacker unpacker, TakeEvent take, CancellationToken cancel)
    {
        var bytes = unpacker.Unpack(placed.Batch.Bytes.Span, placed.Batch.UnpackedLength);
        if (_chance?.In(bytes) is false || !BatchReader.TryOpen(bytes, out var batch, out _)) return true;
        return _isBackwards ? ReadBackwards(placed, batch, take, cancel) : ReadForwards(placed, batch, take, cancel);
    }

    private bool IsAsked(in PlacedBatch placed) => placed.Position >= _earliest && placed.Position <= _question.Last;

    /// <summary>Returns whether the question is about the positions and times of all events of a block, but for their channels.</summary>
    private bool IsWhole(BlockHead head) => head.First >= _earliest && head.Last <= _question.Last
        && head.FirstTime >= _question.Since && head.LastTime < _question.Until;

    private bool HasOnlyAsked(BlockHead head, IBlockIndex index) =>
        head.First >= _latest || index.Channels?.All(channel => head.First >= _question.FirstOf(channel)) == true;

    private bool HasNothingAsked(BlockHead head, IBlockIndex index) =>
        index.Channels?.All(channel => head.Last < _question.FirstOf(channel)) == true;

    private bool MayHave(BlockHead head) => head.Events > 0 && head.Last >= _earliest && head.First <= _question.Last
        && _question.ArrivalTimes.Overlaps(head.Times);

    private bool ReadForwards(in PlacedBatch placed, BatchReader batch, TakeEvent take, CancellationToken cancel)
    {
        var index = 0;
        foreach (var stored in batch)
        {
            var view = stored with { Cutoff = placed.Cutoff };
            if (Matches(placed, view) && !take(view, placed, placed.NumberOf(index))) return false;
            YieldAt(index++, cancel);
        }

        return true;
    }

    // A batch can only be read forwards.
    private bool ReadBackwards(in PlacedBatch placed, BatchReader batch, TakeEvent take, CancellationToken cancel)
    {
        var found = new List<int>();
        var index = 0;
        foreach (var stored in batch)
        {
            var view = stored with { Cutoff = placed.Cutoff };
            if (Matches(placed, view)) found.Add(index);
            YieldAt(index++, cancel);
        }

        for (var i = found.Count - 1; i >= 0; i--)
            if (!take(batch[found[i]] with { Cutoff = placed.Cutoff }, placed, placed.NumberOf(found[i]))) return false;
        return true;
    }

    private void YieldAt(int index, CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested(); // A regular expression can take a second for each event.
        if (index % EventsPerYield == 0) _question.Turn?.Yield();
    }

    private bool Matches(in PlacedBatch placed, in EventView view) =>
        view.TimeOn(_question.Clock) is var time && time >= _question.Since && time < _question.Until
        && IsAsked(placed.Position, view) && _question.Where?.Holds(view) is not false;

    private bool IsAsked(ulong position, in EventView view)
    {
        if (position <= _question.Expired?.Last
            && _question.Expired.Covers(Encoding.UTF8.GetString(view.Channel), position, position))
            return false;
        if (position >= _latest) return true;
        foreach (var (name, first) in _channels)
            if (view.Channel.SequenceEqual(name)) return position >= first;
        return position >= _question.First;
    }
}
