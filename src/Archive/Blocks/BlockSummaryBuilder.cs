using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Massif.Events;
using Massif.Events.Columns;
using Massif.Storage;

namespace Massif.Archive.Blocks;

/// <summary>Builds the <see cref="BlockSummary"/> of one block after another. Not thread-safe.</summary>
/// <param name="clock">The clock of its groups. A stored summary has the arrival.</param>
internal sealed class BlockSummaryBuilder(EventClock clock = EventClock.Arrival)
{
    private const long Minute = 60_000_000_000;
    private const int GroupsMax = 8_192;
    private const int BytesPerEventMax = 16, SpareBytes = 16 * 1024; // A larger summary is not worth its space.
    private const int OptionalBytesPerEventMax = 2, OptionalSpareBytes = 4 * 1024; // In addition, for each optional column.
    private const int AppBytesMax = 64;

    private readonly SummaryColumnBuilder[] _columns =
        [.. BlockSummary.Fields.Select((one, i) => new SummaryColumnBuilder(one, isOptional: i >= BlockSummary.RequiredFields))];

    private readonly ByteSet _kinds = new();
    private readonly ByteSet _groupKeys = new();
    private readonly List<SummaryGroup> _groups = [];
    private readonly ArrayBufferWriter<byte> _scratch = new(), _summary = new();
    private readonly byte[] _buffer = new byte[256];
    private long _minute;
    private int _group, _events;
    private bool _isAbandoned;

    /// <summary>Leaves the current block without a summary.</summary>
    public void Abandon() => _isAbandoned = true;

    /// <summary>Adds the events of a batch.</summary>
    public void Add(BatchReader batch)
    {
        foreach (var view in batch) Add(view, isLikePrevious: false);
    }

    /// <summary>Adds a valid event.</summary>
    /// <param name="view">The event.</param>
    /// <param name="isLikePrevious">Whether it is known to have the header, program and channel of the previous event.</param>
    public void Add(in EventView view, bool isLikePrevious)
    {
        if (_isAbandoned) return;
        var (time, mask) = (view.TimeOn(clock), view.Mask);
        if (_events++ == 0 || !isLikePrevious || time / Minute != _minute) SelectGroup(view, time);
        ref var group = ref CollectionsMarshal.AsSpan(_groups)[_group];
        group = new(Math.Min(group.FirstTime, time), Math.Max(group.LastTime, time), group.Kind, group.Events + 1);
        foreach (var column in _columns)
            if ((mask & column.Bit) != 0) column.Add(view, _group);
    }

    /// <summary>Returns the summary, valid until the next call, and starts the next one. Empty if the events are too diverse.</summary>
    public ReadOnlySpan<byte> Build()
    {
        _summary.ResetWrittenCount();
        var isUseful = !_isAbandoned && _events > 0 && TryWrite();
        foreach (var column in _columns) column.Clear();
        _kinds.Clear();
        _groupKeys.Clear();
        _groups.Clear();
        (_events, _isAbandoned) = (0, false);
        return isUseful ? _summary.WrittenSpan : [];
    }

    private void SelectGroup(in EventView view, long time)
    {
        var app = view.Stored(EventField.App);
        var isUnknown = view.Has(EventField.App) && (app.Length is 0 or > AppBytesMax || app.Contains(EventKinds.Variable));
        _scratch.ResetWrittenCount();
        _scratch.Write(MemoryMarshal.AsBytes<ulong>([(ulong)view.Flags, view.Mask]));
        CountList.Write(_scratch, _buffer.AsSpan(0, EventKind.WriteWords(view, _buffer)), view.Count > 1 ? 2 : 1);
        CountList.Write(_scratch, isUnknown ? EventKinds.Unknown : app, 1);
        CountList.Write(_scratch, view.Channel, 1);
        var kind = _kinds.Add(_scratch.WrittenSpan);
        _minute = time / Minute;
        _group = _groupKeys.Add(MemoryMarshal.AsBytes<long>([kind, _minute]));
        if (_group == _groups.Count) _groups.Add(new(time, time, kind, 0));
        if (_groups.Count > GroupsMax) Abandon();
    }

    private bool TryWrite()
    {
        _summary.Write(new byte[BlockSummary.HeadBytes]);
        var start = _summary.WrittenCount;
        CountList.Write(_summary, MemoryMarshal.AsBytes(CollectionsMarshal.AsSpan(_groups)), 1);
        for (var kind = 0; kind < _kinds.Count; kind++) CountList.Write(_summary, _kinds[kind], 1);
        for (var part = 0; part <= _columns.Length; part++, start = _summary.WrittenCount)
        {
            if (part > 0) _columns[part - 1].Write(_summary, _groups.Count, _scratch);
            if (part == BlockSummary.RequiredFields && _summary.WrittenCount > SpareBytes + (BytesPerEventMax * _events)) return false;
            var length = _summary.WrittenCount - start;
            if (part > BlockSummary.RequiredFields && (length == 0 || length > OptionalSpareBytes + (OptionalBytesPerEventMax * _events)))
            {
                _summary.ResetWrittenCount(); // This keeps the bytes.
                _summary.Advance(start);
                CountList.Write(_summary, [], 1);
            }

            var bytes = MemoryMarshal.AsMemory(_summary.WrittenMemory).Span;
            MemoryMarshal.AsBytes<int>([start, bytes.Length - start, (int)Crc32C.Of(bytes[start..])])
                .CopyTo(bytes[(sizeof(int) + (BlockSummary.PartHeadBytes * part))..]);
            BinaryPrimitives.WriteInt32LittleEndian(bytes, -bytes.Length);
        }

        return true;
    }
}
