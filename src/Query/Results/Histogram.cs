using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;
using Massif.Events;

namespace Massif.Query.Results;

/// <summary>Sums events by interval.</summary>
internal sealed class Histogram
{
    private const int CellsMax = 100_000;

    private readonly Dictionary<long, long[]> _intervals = []; // The total, and a count for each value of the split.
    private readonly Dictionary<byte[], int>.AlternateLookup<ReadOnlySpan<byte>> _cells =
        new Dictionary<byte[], int>(new KeyComparer()).GetAlternateLookup<ReadOnlySpan<byte>>();

    private readonly int? _width;
    private readonly Action? _reserveMemory;
    private long[] _current = [];

    /// <summary>Creates an empty histogram.</summary>
    /// <param name="split">The values to count in each interval; null for only the totals.</param>
    /// <param name="reserveMemory">Is called before it grows large.</param>
    public Histogram(List<byte[]>? split, Action? reserveMemory)
    {
        (_width, _reserveMemory) = (split?.Count, reserveMemory);
        for (var rank = 0; rank < _width; rank++) _cells[split![rank]] = rank + 1;
    }

    public long Total => _intervals.Values.Sum(counts => counts[0]);

    /// <exception cref="SearchException">There are too many intervals.</exception>
    public void AddEvents(long time, long count)
    {
        _current = CollectionsMarshal.GetValueRefOrAddDefault(_intervals, time, out _) ??= new long[1 + (_width ?? 0)];
        _current[0] += count;
        if (_intervals.Count > TopValues.ValuesMax) throw TopValues.TooMany();
        if (_width is { } width && _intervals.Count * Math.Max(1, width) > CellsMax) throw TooLarge();
        if (_intervals.Count > TopValues.SmallValuesMax) _reserveMemory?.Invoke();
    }

    public void AddValue(ReadOnlySpan<byte> value, long count)
    {
        if (_cells.TryGetValue(value, out var cell)) _current[cell] += count;
    }

    public void Write(IBufferWriter<byte> part)
    {
        var times = Array.FindAll(Times(), time => _intervals[time][0] > 0);
        part.WriteInt32(times.Length);
        foreach (var time in times)
        {
            part.WriteInt64(time);
            foreach (var count in _intervals[time]) part.WriteVariable((ulong)count);
        }
    }

    public void Merge(ref BinaryFormReader reader)
    {
        for (var left = reader.ReadInt32(); left > 0; left--)
        {
            AddEvents(reader.ReadInt64(), 0);
            for (var cell = 0; cell < _current.Length; cell++) _current[cell] += (long)reader.ReadVariable();
        }
    }

    public void Write(Utf8JsonWriter json, List<TopValue>? split, Func<bool> isFull)
    {
        json.WriteStartArray("times");
        foreach (var time in Times())
        {
            json.WriteStartObject();
            json.WriteString("time", Rfc3339.ToString(time));
            json.WriteNumber("count", _intervals[time][0]);
            if (split is not null)
            {
                json.WriteStartArray("values");
                for (var rank = 0; rank < split.Count; rank++)
                    if (_intervals[time][rank + 1] is > 0 and var count) TopValues.WriteValue(json, split[rank].Text, count);
                json.WriteEndArray();
                if (isFull()) throw TooLarge();
            }

            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private static SearchException TooLarge() => new("the result is too large; use longer intervals or split by fewer values");

    private long[] Times() => [.. _intervals.Keys.Order()];
}
