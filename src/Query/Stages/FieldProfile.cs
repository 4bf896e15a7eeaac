using System.Buffers;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json;
using Massif.Events;

namespace Massif.Query.Stages;

/// <summary>Events that have a value.</summary>
/// <param name="Count">Their number; 0 for one that has been counted, and is only sampled.</param>
/// <param name="Draw">The draw of the only one; null if they are only counted.</param>
internal readonly record struct Sighting(long Count, ulong? Draw = null);

/// <summary>The types and values of one field: exact counts while it has few values, and otherwise a sample.</summary>
/// <remarks>The sample has the values with the highest draws. A draw is a hash of the event's place, so all cores agree.</remarks>
/// <param name="breaksTies">
/// Whether the values decide between equal draws, which a label has that occurs twice in an event. Otherwise the order of the events does,
/// as in the whole responses of earlier releases.
/// </param>
internal sealed class FieldProfile(bool breaksTies)
{
    private const int ValuesMax = 500, ValueBytesMax = 128, TopMax = 20;

    private readonly long[] _types = new long[(int)FieldType.Event];
    private readonly PriorityQueue<byte[], ulong> _sample = new();
    private Dictionary<byte[], long>? _counts = new(new KeyComparer());
    private ulong _lowestDraw;

    public static Comparer<byte[]> ByteOrder { get; } = Comparer<byte[]>.Create((one, other) => one.AsSpan().SequenceCompareTo(other));

    public long Events => _types.Sum();

    /// <summary>Gets whether it still has few enough values to count each.</summary>
    public bool CountsValues => _counts is not null;

    /// <summary>Gets the draw below which an item cannot enter the sample. It never decreases.</summary>
    public ulong LowestDraw => _lowestDraw;

    /// <summary>Gets the most items that an added value had. One that is no array is one item.</summary>
    public int MostItems { get; private set; }

    /// <summary>Returns the draw of an item from that of the item before it, or of the event.</summary>
    public static ulong NextDraw(ulong draw) => (draw * 0x9E3779B97F4A7C15) + 1;

    public void Count(FieldType type, long events) => _types[(int)type] += events;

    public void Add(FieldType type, long number, Sighting seen)
    {
        Span<byte> digits = stackalloc byte[20];
        number.TryFormat(digits, out var length, default, CultureInfo.InvariantCulture);
        Add(type, digits[..length], seen);
    }

    public void Add(FieldType type, ReadOnlySpan<byte> value, Sighting seen)
    {
        Count(type, seen.Count);
        if (type != FieldType.Array || !LabelItems.TryOpen(value, out var items)) AddItem(value, index: 0, ref seen);
        else for (var index = 0; items.MoveNext(); index++) AddItem(items.Current, index, ref seen);
    }

    /// <summary>Adds the next item of a value, and advances the draw.</summary>
    public void AddItem(ReadOnlySpan<byte> value, int index, ref Sighting seen)
    {
        MostItems = Math.Max(MostItems, index + 1);
        if (_counts is not null && seen.Count > 0) CountValue(CutText.Of(value, ValueBytesMax), seen.Count);
        if (seen.Draw is not { } previous) return;
        var draw = NextDraw(previous);
        seen = seen with { Draw = draw };
        if (draw >= _lowestDraw) AddToSample(CutText.Of(value, ValueBytesMax), draw);
    }

    /// <summary>Returns its state for <see cref="Merge"/>. That always has the sample, because other slices may add more values.</summary>
    public byte[] ToPart()
    {
        var part = new ArrayBufferWriter<byte>();
        foreach (var count in _types) part.WriteVariable((ulong)count);
        part.WriteFlag(_counts is null);
        var draws = _sample.UnorderedItems.ToLookup(one => one.Element, one => one.Priority, new KeyComparer());
        foreach (var value in (_counts?.Keys ?? draws.Select(group => group.Key)).Order(ByteOrder))
        {
            part.WriteBytes(value);
            part.WriteVariable((ulong)(_counts?[value] ?? 0));
            part.WriteVariable((ulong)draws[value].Count());
            foreach (var draw in draws[value].Order()) part.WriteUInt64(draw);
        }

        return part.WrittenSpan.ToArray();
    }

    public void Merge(ReadOnlySpan<byte> part)
    {
        var reader = new BinaryFormReader(part);
        foreach (ref var count in _types.AsSpan()) count += (long)reader.ReadVariable();
        if (reader.ReadFlag()) _counts = null;
        while (!reader.AtEnd)
        {
            var value = reader.ReadBytes();
            CountValue(value, (long)reader.ReadVariable());
            for (var left = reader.ReadVariable(); left > 0; left--)
                if (reader.ReadUInt64() is var draw && draw >= _lowestDraw) AddToSample(value, draw);
        }
    }

    public void Write(Utf8JsonWriter json, string name, int top)
    {
        json.WriteStartObject();
        json.WriteString("name", name);
        json.WriteNumber("count", Events);
        json.WriteStartArray("types");
        foreach (var (type, _) in _types.Index().Where(one => one.Item > 0).OrderByDescending(one => one.Item))
            json.WriteStringValue(((FieldType)type).ToString().ToLowerInvariant());
        json.WriteEndArray();
        if (_counts is { Count: > 0 }) json.WriteNumber("distinct", _counts.Count);
        if (_counts is null) json.WriteBoolean("sampled", true);
        var counts = (_counts ?? _sample.UnorderedItems.Select(one => KeyValuePair.Create(one.Element, 1L)))
            .AggregateBy(one => EventText.Decode(one.Key), 0L, (sum, one) => sum + one.Value)
            .OrderByDescending(one => one.Value).ThenBy(one => one.Key, StringComparer.Ordinal);
        json.WriteStartArray("top");
        foreach (var (value, count) in counts.Take(Math.Min(top, TopMax)))
        {
            json.WriteStartObject();
            json.WriteString("value", value);
            if (_counts is not null) json.WriteNumber("count", count);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private void CountValue(ReadOnlySpan<byte> value, long count)
    {
        if (_counts is null) return;
        CollectionsMarshal.GetValueRefOrAddDefault(_counts.GetAlternateLookup<ReadOnlySpan<byte>>(), value, out _) += count;
        if (_counts.Count > ValuesMax) _counts = null;
    }

    private void AddToSample(ReadOnlySpan<byte> value, ulong draw)
    {
        _sample.Enqueue(value.ToArray(), draw);
        if (_sample.Count <= ValuesMax) return;
        _sample.TryDequeue(out var dropped, out _lowestDraw);
        if (!breaksTies || !IsTied()) return;

        List<byte[]> tied = [dropped!];
        while (IsTied()) tied.Add(_sample.Dequeue());
        _sample.EnqueueRange(tied.Order(ByteOrder).Skip(1), _lowestDraw);

        bool IsTied() => _sample.TryPeek(out _, out var next) && next == _lowestDraw;
    }
}
