using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Massif.Archive.Blocks;
using Massif.Query.Results;

namespace Massif.Archive.Search;

/// <summary>Reads and writes what an aggregation counted in one block. The same bytes are cached, and sent by members.</summary>
/// <remarks>
/// Each row has the i64 start of an interval, a number of events and a <see cref="CountList"/> of values. Intervals and values may repeat.
/// </remarks>
internal ref struct Tally(ReadOnlySpan<byte> bytes)
{
    private const int HeadBytes = 16;

    private ReadOnlySpan<byte> _rest = bytes;

    public long Time { get; private set; }

    public int Events { get; private set; }

    public CountList Values { get; private set; }

    public static void Write(ArrayBufferWriter<byte> tally, long time, int events, ReadOnlySpan<byte> values)
    {
        var row = tally.GetSpan(HeadBytes + values.Length);
        BinaryPrimitives.WriteInt64LittleEndian(row, time);
        BinaryPrimitives.WriteInt32LittleEndian(row[8..], events);
        BinaryPrimitives.WriteInt32LittleEndian(row[12..], values.Length);
        values.CopyTo(row[HeadBytes..]);
        tally.Advance(HeadBytes + values.Length);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Too few calls for tiered compilation, but most of the time.
    public void AddTo(Aggregation sums)
    {
        while (MoveNext())
        {
            sums.AddEvents(Time, Events);
            for (var values = Values; values.HasMore;) sums.AddValue(values.ReadValue(out var count), count);
        }

        sums.EndBlock();
    }

    public bool MoveNext()
    {
        if (_rest.IsEmpty) return false;
        (Time, Events) = (BinaryPrimitives.ReadInt64LittleEndian(_rest), BinaryPrimitives.ReadInt32LittleEndian(_rest[8..]));
        var end = HeadBytes + BinaryPrimitives.ReadInt32LittleEndian(_rest[12..]);
        Values = new(_rest[HeadBytes..end]);
        _rest = _rest[end..];
        return true;
    }
}

/// <summary>Builds a <see cref="Tally"/> from single events. Not thread-safe.</summary>
internal sealed class TallyBuilder
{
    private readonly Dictionary<long, int> _events = [];
    private readonly ValueCounts _values = new(); // Each after the start of its interval.
    private readonly ArrayBufferWriter<byte> _scratch = new();

    public void AddEvents(long time, int events) => CollectionsMarshal.GetValueRefOrAddDefault(_events, time, out _) += events;

    public void AddValue(long time, ReadOnlySpan<byte> value, int events)
    {
        var key = _scratch.GetSpan(sizeof(long) + value.Length)[..(sizeof(long) + value.Length)];
        BinaryPrimitives.WriteInt64LittleEndian(key, time);
        value.CopyTo(key[sizeof(long)..]);
        _values.Add(key, events);
    }

    public byte[] Build()
    {
        var tally = new ArrayBufferWriter<byte>();
        foreach (var (time, events) in _events) Tally.Write(tally, time, events, []);
        for (var i = 0; i < _values.Counts.Count; i++)
        {
            CountList.Write(_scratch, _values[i][sizeof(long)..], (int)_values.Counts[i]);
            if (i + 1 < _values.Counts.Count && TimeOf(i + 1) == TimeOf(i)) continue;
            Tally.Write(tally, TimeOf(i), 0, _scratch.WrittenSpan);
            _scratch.ResetWrittenCount();
        }

        return tally.WrittenSpan.ToArray();
    }

    private long TimeOf(int value) => BinaryPrimitives.ReadInt64LittleEndian(_values[value]);
}
