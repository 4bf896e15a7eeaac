using System.Buffers.Binary;
using System.Text.Json;
using Massif.Events;

namespace Massif.Query.Results;

/// <summary>Keeps the first events in the order of a field, and one more to show that there are others. Not thread-safe.</summary>
/// <remarks>Ties are ordered by place, so the result does not depend on the order in which events are added.</remarks>
public sealed class SortedEvents : PartialResult
{
    private readonly int _limit;
    private readonly bool _isDescending;
    private readonly Action? _reserveMemory;
    private readonly PriorityQueue<FoundEvent, FoundEvent> _lastFirst;
    private long _bytes;

    /// <summary>Creates an empty result.</summary>
    public SortedEvents(int limit, bool isDescending, Action? reserveMemory = null)
    {
        (_limit, _isDescending, _reserveMemory) = (limit, isDescending, reserveMemory);
        _lastFirst = new(Comparer<FoundEvent>.Create((one, other) => Compare(other.SortKey, other.Place, one)));
    }

    /// <summary>Gets whether the keys come from <see cref="KeyOf"/>. The result then has the cursor of its next page.</summary>
    public bool IsByTime { get; init; }

    /// <inheritdoc />
    public override TimeBounds WantedTimes => !IsByTime || !IsFull ? TimeBounds.All
        : _isDescending ? new(TimeOf(_lastFirst.Peek()), long.MaxValue) : new(long.MinValue, TimeOf(_lastFirst.Peek()));

    /// <inheritdoc />
    public override long? PreviewSince => IsByTime && _isDescending && _lastFirst.TryPeek(out var last, out _) ? TimeOf(last) : null;

    private bool IsFull => _lastFirst.Count > _limit || _bytes > MaxPageBytes;

    /// <summary>Writes the sort key of an event time into a buffer, and returns it.</summary>
    public static ReadOnlySpan<byte> KeyOf(long time, Span<byte> buffer)
    {
        BinaryPrimitives.WriteInt64BigEndian(buffer, time ^ long.MinValue);
        return buffer[..sizeof(long)];
    }

    /// <summary>Returns whether an event would be kept, which saves formatting the others.</summary>
    public bool Accepts(ReadOnlySpan<byte> key, FeedPlace place) => !IsFull || Compare(key, place, _lastFirst.Peek()) < 0;

    /// <summary>Adds an event, and drops those that no longer fit.</summary>
    public void Add(FoundEvent found)
    {
        _lastFirst.Enqueue(found, found);
        _bytes += found.Json.Length;
        while (_lastFirst.Count - 1 > _limit || _bytes - _lastFirst.Peek().Json.Length > MaxPageBytes)
            _bytes -= _lastFirst.Dequeue().Json.Length;
        if (_bytes > SmallBytes) _reserveMemory?.Invoke();
    }

    /// <summary>Returns the events in order.</summary>
    public List<FoundEvent> ToList() => [.. _lastFirst.UnorderedItems.Select(one => one.Element).OrderDescending(_lastFirst.Comparer)];

    /// <inheritdoc />
    public override void Merge(ReadOnlySpan<byte> part) => FoundEvent.Read(part, Add);

    /// <inheritdoc />
    public override PartialResult ShareOf(DomainMark domain) => new SortedEvents(_limit, _isDescending);

    /// <inheritdoc />
    public override void Add(PartialResult share, DomainMark domain)
    {
        foreach (var (place, json, key) in ((SortedEvents)share).ToList()) Add(new(domain.Move(place), domain.AddTo(json), key));
    }

    /// <inheritdoc />
    public override void Write(Utf8JsonWriter json, Func<bool> isFull)
    {
        var (events, written) = (ToList(), 0);
        json.WriteStartArray("events");
        while (written < events.Count - (IsFull ? 1 : 0) && !isFull())
            json.WriteRawValue(events[written++].Json, skipInputValidation: true);
        json.WriteEndArray();
        if (!IsByTime) json.WriteBoolean("more", written < events.Count);
        else if (written < events.Count) json.WriteString("next", $"{new TimeCursor(TimeOf(events[written]), events[written].Place)}");
    }

    private static long TimeOf(FoundEvent found) => BinaryPrimitives.ReadInt64BigEndian(found.SortKey) ^ long.MinValue;

    private int Compare(ReadOnlySpan<byte> key, FeedPlace place, FoundEvent other)
    {
        if (key.IsEmpty != (other.SortKey.Length == 0)) return key.IsEmpty ? 1 : -1;
        var order = key.SequenceCompareTo(other.SortKey);
        if (order == 0) order = place.CompareTo(other.Place);
        return _isDescending ? -order : order;
    }
}
