using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text;

namespace Massif.Events;

/// <summary>
/// Many batches in one piece, with the parts side by side that are alike: they pack a quarter better than one after another. Not
/// thread-safe.
/// </summary>
/// <remarks>
/// Events with the same header and the same first field are a group. Numbers are little-endian:
/// <code>
/// i32 number of batches, events, headers and groups, and the length of all batches in bytes
/// each header
/// u16 for each group: its header
/// u16 for each batch: how many events it has
/// u16 for each event: its group
/// the trusted times of the events
/// of each group, one event after another: u16 the low half of the length of the raw line; the times in the lines; fields; raw lines
/// </code>
/// Of times there are first the lowest bytes of the differences to the time before, then the next ones, and so on.
/// </remarks>
public sealed class ArrangedBatches
{
    private const int HeadBytes = 5 * 4;
    private const int GroupsEnough = 4 * 1024; // More come from many different headers, and then grouping does not help.

    private readonly ArrayBufferWriter<byte> _bytes = new();
    private readonly List<EventPart> _events = [];
    private readonly List<ushort> _counts = [];
    private readonly Dictionary<string, ushort> _headers = new(StringComparer.Ordinal);
    private readonly ArrayBufferWriter<byte> _headerBytes = new();
    private readonly Dictionary<ulong, ushort> _groups = []; // By header and first field.
    private readonly List<ushort> _headerOfGroup = [];

    /// <summary>Gets the length of the batches in bytes.</summary>
    public int Length => _bytes.WrittenCount;

    /// <summary>
    /// Adds a copy of a batch. False if it could not be restored byte for byte: a faulty edge may have made it in another way.
    /// </summary>
    /// <param name="bytes">The bytes of the batch.</param>
    /// <param name="batch">The same, opened with <see cref="BatchReader.TryOpen"/>.</param>
    public bool TryAdd(ReadOnlySpan<byte> bytes, BatchReader batch)
    {
        Span<ushort> headers = stackalloc ushort[batch.HeaderCount];
        if (_headerOfGroup.Count >= GroupsEnough || !TryNumber(batch, headers)) return false;
        var before = _events.Count;
        var fieldsAt = _bytes.WrittenCount + new BatchLayout(batch.Count, batch.HeaderCount).FieldsAt;
        var rawAt = _bytes.WrittenCount + BinaryPrimitives.ReadInt32LittleEndian(bytes[EventFormat.BatchTextsAt..]);
        var met = 0;
        for (var events = batch.GetEnumerator(); events.MoveNext();)
        {
            var view = events.Current;
            var number = events.HeaderNumber;
            if (number > met) break;
            if (number == met) met++;
            var (fields, raw) = (view.FieldBytes.Length, view.Raw.Length);
            _events.Add(new(GroupOf(headers[number], view.FieldBytes), fieldsAt, fields, rawAt, raw, view.TimeObserved, view.TimeStored));
            (fieldsAt, rawAt) = (fieldsAt + fields, rawAt + raw);
        }

        if (met != batch.HeaderCount || _events.Count != before + batch.Count)
        {
            CollectionsMarshal.SetCount(_events, before);
            return false;
        }

        _bytes.Write(bytes);
        _counts.Add((ushort)batch.Count);
        return true;
    }

    /// <summary>Writes all, and begins again.</summary>
    public void Write(IBufferWriter<byte> destination)
    {
        var events = CollectionsMarshal.AsSpan(_events);
        var groups = new ushort[events.Length];
        for (var i = 0; i < groups.Length; i++) groups[i] = events[i].Group;
        var order = OrderOf(groups, _headerOfGroup.Count);
        foreach (var number in (ReadOnlySpan<int>)[_counts.Count, events.Length, _headers.Count, _headerOfGroup.Count, Length])
        {
            BinaryPrimitives.WriteInt32LittleEndian(destination.GetSpan(4), number);
            destination.Advance(4);
        }

        destination.Write(_headerBytes.WrittenSpan);
        destination.Write(MemoryMarshal.AsBytes(CollectionsMarshal.AsSpan(_headerOfGroup)));
        destination.Write(MemoryMarshal.AsBytes(CollectionsMarshal.AsSpan(_counts)));
        destination.Write(MemoryMarshal.AsBytes(groups.AsSpan()));
        var (observed, times, rawLengths) = (new long[events.Length], new long[events.Length], new ushort[events.Length]);
        for (var i = 0; i < order.Length; i++)
        {
            ref readonly var one = ref events[order[i]];
            (observed[i], times[i], rawLengths[i]) = (events[i].TimeObserved, one.Time, (ushort)one.RawLength);
        }

        TimeColumn.Write(observed, destination);
        destination.Write(MemoryMarshal.AsBytes(rawLengths.AsSpan()));
        TimeColumn.Write(times, destination);
        WriteParts(events, order, destination);
        Clear();
    }

    /// <summary>Returns the batches that <see cref="Write"/> wrote, in the order in which they were added.</summary>
    public static IReadOnlyList<ReadOnlyMemory<byte>> Read(ReadOnlySpan<byte> arranged)
    {
        var (batches, events, headers) = (Int(arranged), Int(arranged[4..]), Int(arranged[8..]));
        var (groups, length) = (Int(arranged[12..]), Int(arranged[16..]));
        var rest = arranged[HeadBytes..];
        var headerBytes = Take(ref rest, headers * EventFormat.HeaderLength);
        var headerOfGroup = MemoryMarshal.Cast<byte, ushort>(Take(ref rest, 2 * groups));
        var counts = MemoryMarshal.Cast<byte, ushort>(Take(ref rest, 2 * batches));
        var groupOf = MemoryMarshal.Cast<byte, ushort>(Take(ref rest, 2 * events));
        var observed = TimeColumn.Read(Take(ref rest, 8 * events));
        var rawLengths = MemoryMarshal.Cast<byte, ushort>(Take(ref rest, 2 * events));
        var times = TimeColumn.Read(Take(ref rest, 8 * events));
        var parts = new EventPart[events];
        var (fieldsAt, order) = (0, OrderOf(groupOf, groups));
        for (var i = 0; i < order.Length; i++)
        {
            var header = headerBytes.Slice(headerOfGroup[groupOf[order[i]]] * EventFormat.HeaderLength, EventFormat.HeaderLength);
            var raw = (BinaryPrimitives.ReadUInt16LittleEndian(header[EventFormat.RawLengthHighAt..]) << 16) | rawLengths[i];
            var fields = EventFormat.FieldsLength(header);
            parts[order[i]] = new(headerOfGroup[groupOf[order[i]]], fieldsAt, fields, 0, raw, observed[order[i]], times[i]);
            fieldsAt += fields;
        }

        var rawAt = fieldsAt; // Raw lines are behind all fields.
        foreach (var i in order)
        {
            parts[i] = parts[i] with { RawAt = rawAt };
            rawAt += parts[i].RawLength;
        }

        var (restored, all, at, first) = (new List<ReadOnlyMemory<byte>>(batches), new byte[length], 0, 0);
        var restorer = new BatchRestorer(headerBytes, rest);
        foreach (var count in counts)
        {
            var written = restorer.Write(parts.AsSpan(first, count), all.AsSpan(at));
            restored.Add(all.AsMemory(at, written));
            (at, first) = (at + written, first + count);
        }

        return restored;
    }

    /// <summary>Returns the numbers of the events, ordered by their groups.</summary>
    private static int[] OrderOf(ReadOnlySpan<ushort> groupOf, int groups)
    {
        var (next, order) = (new int[groups + 1], new int[groupOf.Length]);
        foreach (var group in groupOf) next[group + 1]++;
        for (var i = 0; i < groups; i++) next[i + 1] += next[i];
        for (var i = 0; i < order.Length; i++) order[next[groupOf[i]]++] = i;
        return order;
    }

    private static int Int(ReadOnlySpan<byte> bytes) => BinaryPrimitives.ReadInt32LittleEndian(bytes);

    private static ReadOnlySpan<byte> Take(ref ReadOnlySpan<byte> rest, int length)
    {
        var taken = rest[..length];
        rest = rest[length..];
        return taken;
    }

    private void WriteParts(ReadOnlySpan<EventPart> events, int[] order, IBufferWriter<byte> destination)
    {
        var (fieldBytes, rawBytes) = (0, 0);
        foreach (var i in order) (fieldBytes, rawBytes) = (fieldBytes + events[i].FieldsLength, rawBytes + events[i].RawLength);
        var bytes = _bytes.WrittenSpan;
        var parts = destination.GetSpan(fieldBytes + rawBytes);
        var (fieldsAt, rawAt) = (0, fieldBytes);
        foreach (var i in order)
        {
            ref readonly var one = ref events[i];
            bytes.Slice(one.FieldsAt, one.FieldsLength).CopyTo(parts[fieldsAt..]);
            bytes.Slice(one.RawAt, one.RawLength).CopyTo(parts[rawAt..]);
            (fieldsAt, rawAt) = (fieldsAt + one.FieldsLength, rawAt + one.RawLength);
        }

        destination.Advance(fieldBytes + rawBytes);
    }

    /// <summary>Finds the number of each header of a batch. False if two are equal.</summary>
    private bool TryNumber(BatchReader batch, Span<ushort> numbers)
    {
        for (var i = 0; i < numbers.Length; i++)
        {
            var bytes = batch.Header(i).HeaderBytes;
            var text = Encoding.Latin1.GetString(bytes);
            if (!_headers.TryGetValue(text, out numbers[i]))
            {
                if (_headers.Count == ushort.MaxValue) return false;
                _headers.Add(text, numbers[i] = (ushort)_headers.Count);
                _headerBytes.Write(bytes);
            }

            if (numbers[..i].Contains(numbers[i])) return false;
        }

        return true;
    }

    private ushort GroupOf(ushort header, ReadOnlySpan<byte> fields)
    {
        var key = ((ulong)header << 32) | (fields.Length < 4 ? 0 : BinaryPrimitives.ReadUInt32LittleEndian(fields));
        if (_groups.TryGetValue(key, out var group)) return group;
        _groups.Add(key, group = (ushort)_groups.Count);
        _headerOfGroup.Add(header);
        return group;
    }

    private void Clear()
    {
        _bytes.ResetWrittenCount();
        _headerBytes.ResetWrittenCount();
        _events.Clear();
        _counts.Clear();
        _headers.Clear();
        _groups.Clear();
        _headerOfGroup.Clear();
    }
}

/// <summary>Where the parts of an event are.</summary>
/// <param name="Group">Its group; when batches are restored, its header.</param>
/// <param name="FieldsAt">Where its fields begin.</param>
/// <param name="FieldsLength">Length of its fields.</param>
/// <param name="RawAt">Where its raw line begins.</param>
/// <param name="RawLength">Length of its raw line.</param>
/// <param name="TimeObserved">The trusted time.</param>
/// <param name="Time">The time in the line.</param>
internal readonly record struct EventPart(
    ushort Group, int FieldsAt, int FieldsLength, int RawAt, int RawLength, long TimeObserved, long Time);

/// <summary>Writes batches again as a <see cref="BatchBuilder"/> did.</summary>
/// <param name="headers">All headers.</param>
/// <param name="bytes">The bytes to which the parts of events point.</param>
internal readonly ref struct BatchRestorer(ReadOnlySpan<byte> headers, ReadOnlySpan<byte> bytes)
{
    private readonly ReadOnlySpan<byte> _headers = headers;
    private readonly ReadOnlySpan<byte> _bytes = bytes;
    private readonly ushort[] _numbers = new ushort[headers.Length / EventFormat.HeaderLength]; // Of a header in the batch, from 1.
    private readonly List<ushort> _used = [];

    /// <summary>Writes a batch, and returns its length.</summary>
    public int Write(ReadOnlySpan<EventPart> events, Span<byte> batch)
    {
        foreach (ref readonly var one in events)
        {
            if (_numbers[one.Group] != 0) continue;
            _used.Add(one.Group);
            _numbers[one.Group] = (ushort)_used.Count;
        }

        var layout = new BatchLayout(events.Length, _used.Count);
        var textsAt = layout.FieldsAt;
        foreach (ref readonly var one in events) textsAt += one.FieldsLength;
        var (fieldsAt, end) = (layout.FieldsAt, textsAt);
        for (var i = 0; i < events.Length; i++)
        {
            ref readonly var one = ref events[i];
            BinaryPrimitives.WriteUInt16LittleEndian(batch[(layout.HeaderNumbersAt + (2 * i))..], (ushort)(_numbers[one.Group] - 1));
            BinaryPrimitives.WriteUInt16LittleEndian(batch[(layout.RawLengthsAt + (2 * i))..], (ushort)one.RawLength);
            BinaryPrimitives.WriteInt64LittleEndian(batch[(layout.TimesObservedAt + (8 * i))..], one.TimeObserved);
            BinaryPrimitives.WriteInt64LittleEndian(batch[(layout.TimesAt + (8 * i))..], one.Time);
            _bytes.Slice(one.FieldsAt, one.FieldsLength).CopyTo(batch[fieldsAt..]);
            _bytes.Slice(one.RawAt, one.RawLength).CopyTo(batch[end..]);
            (fieldsAt, end) = (fieldsAt + one.FieldsLength, end + one.RawLength);
        }

        batch[..EventFormat.BatchHead].Clear();
        batch[0] = EventFormat.Version;
        BinaryPrimitives.WriteUInt16LittleEndian(batch[EventFormat.BatchCountAt..], (ushort)events.Length);
        BinaryPrimitives.WriteInt32LittleEndian(batch[EventFormat.BatchLengthAt..], end);
        BinaryPrimitives.WriteUInt16LittleEndian(batch[EventFormat.BatchHeadersAt..], (ushort)_used.Count);
        BinaryPrimitives.WriteInt32LittleEndian(batch[EventFormat.BatchTextsAt..], textsAt);
        var headerAt = EventFormat.BatchHead;
        foreach (var header in _used)
        {
            _headers.Slice(header * EventFormat.HeaderLength, EventFormat.HeaderLength).CopyTo(batch[headerAt..]);
            headerAt += EventFormat.HeaderLength;
            _numbers[header] = 0;
        }

        _used.Clear();
        return end;
    }
}

/// <summary>Times as the differences between them, with the lowest bytes of all first.</summary>
internal static class TimeColumn
{
    public static void Write(ReadOnlySpan<long> times, IBufferWriter<byte> destination)
    {
        var bytes = destination.GetSpan(8 * times.Length);
        var before = 0L;
        for (var i = 0; i < times.Length; i++)
        {
            var difference = times[i] - before;
            before = times[i];
            for (var at = i; at < 8 * times.Length; at += times.Length, difference >>= 8) bytes[at] = (byte)difference;
        }

        destination.Advance(8 * times.Length);
    }

    public static long[] Read(ReadOnlySpan<byte> bytes)
    {
        var (times, before) = (new long[bytes.Length / 8], 0L);
        for (var i = 0; i < times.Length; i++)
        {
            var difference = 0UL;
            for (var at = i + (7 * times.Length); at >= 0; at -= times.Length) difference = (difference << 8) | bytes[at];
            times[i] = before += (long)difference;
        }

        return times;
    }
}
