using System.Buffers;
using System.Collections;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using Massif.Events;

namespace Massif.Query.Results;

/// <summary>Finds the most frequent values for an <see cref="Aggregation"/>. The counts that it reports are always exact.</summary>
/// <param name="limit">How many it reports.</param>
/// <param name="mayEstimate">Whether only the likely top values are counted if there are very many.</param>
/// <param name="isAddress">Whether the values are binary addresses. A part that is merged overrides it.</param>
/// <param name="reserveMemory">Is called before it grows large.</param>
public sealed class TopValues(int limit, bool mayEstimate, bool isAddress = false, Action? reserveMemory = null)
{
    /// <summary>The most distinct values, or intervals, that a search counts.</summary>
    public const int ValuesMax = 1_000_000;

    /// <summary>The most that it counts without a sketch or a reservation of memory.</summary>
    public const int SmallValuesMax = 50_000;

    private const int CharactersMax = 16 * 1024 * 1024; // Of all values together.
    private const int SpareBuckets = 128, BucketsMax = 1_024;

    private ValueCounts _values = new();
    private ValueSketch? _sketch;
    private BitArray? _selected;
    private bool _isAddress = isAddress;
    private long _uncountedMax, _characters;
    private int _measured;

    /// <summary>Gets the values, the most frequent first, once all are counted.</summary>
    internal List<TopValue> Top => field ??= Rank();

    // Sending and merging more takes longer than counting them.
    internal bool OutgrowsPart => _values.Counts.Count > 4 * SmallValuesMax || _values.Bytes > PartialResult.SmallBytes;

    internal static SearchException TooMany() => new(FormattableString.Invariant($"there are more than {ValuesMax} distinct values"));

    internal static void WriteValue(Utf8JsonWriter json, string value, long count)
    {
        json.WriteStartObject();
        json.WriteString("value", value);
        json.WriteNumber("count", count);
        json.WriteEndObject();
    }

    internal TopValues NewEmpty() => new(limit, mayEstimate);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void Add(ReadOnlySpan<byte> value, long count)
    {
        if (_selected is null && _sketch is not null) _sketch.Add(value, count);
        else if (_selected is null || _selected[ValueSketch.BucketOf(value)]) _values.Add(value, count);
    }

    internal void CheckSize()
    {
        if (_values.Counts.Count <= SmallValuesMax && _values.Bytes <= PartialResult.SmallBytes) return;
        if (mayEstimate && _selected is null)
        {
            UseSketch();
            return;
        }

        reserveMemory?.Invoke();
        while (_measured < _values.Counts.Count)
        {
            _characters += TextOf(_measured++).Length;
            if (_characters > CharactersMax)
                throw new SearchException("the distinct values are too long to count; narrow the query or the time range");
            if (_measured > ValuesMax) throw TooMany();
        }
    }

    /// <summary>Returns the buckets of the sketch whose values need a second pass; null if the values are counted.</summary>
    internal List<int>? SelectBuckets() =>
        _selected is null ? _sketch?.Select(Math.Min(limit + SpareBuckets, BucketsMax), out _uncountedMax) : null;

    internal void CountOnly(ref BinaryFormReader buckets)
    {
        _selected = new(ValueSketch.Buckets);
        while (!buckets.AtEnd) _selected[(int)(buckets.ReadVariable() % ValueSketch.Buckets)] = true;
    }

    internal void Write(IBufferWriter<byte> part)
    {
        part.WriteFlag(_isAddress);
        part.WriteFlag(_sketch is not null);
        _sketch?.Write(part);
        foreach (var number in _values.InCanonicalOrder())
        {
            part.WriteBytes(_values[number]);
            part.WriteVariable((ulong)_values.Counts[number]);
        }
    }

    internal void Merge(ref BinaryFormReader reader)
    {
        _isAddress |= reader.ReadFlag(); // The share of a domain without events has no part that sets it.
        if (reader.ReadFlag()) UseSketch().Merge(ref reader);
        while (!reader.AtEnd) Add(reader.ReadBytes(), (long)reader.ReadVariable());
        CheckSize();
    }

    internal void Write(Utf8JsonWriter json)
    {
        json.WriteStartArray("values");
        foreach (var value in Top) WriteValue(json, value.Text, value.Count);
        json.WriteEndArray();
        json.WriteNumber("different", _sketch?.Distinct ?? _values.Counts.Count);
        if (_sketch is not null) json.WriteNumber("uncounted_max", _uncountedMax);
    }

    private ValueSketch UseSketch()
    {
        _sketch ??= new();
        for (var i = 0; i < _values.Counts.Count; i++) _sketch.Add(_values[i], _values.Counts[i]);
        _values = new();
        return _sketch;
    }

    private string TextOf(int number) =>
        _isAddress && IpAddress.TryRead(_values[number], out var address) ? address.ToString() : Encoding.UTF8.GetString(_values[number]);

    private List<TopValue> Rank()
    {
        var counts = _values.Counts;
        var least = ValueCounts.Largest(CollectionsMarshal.AsSpan(counts), limit);
        return
        [
            .. Enumerable.Range(0, counts.Count)
                .Where(i => counts[i] >= least)
                .OrderByDescending(i => counts[i])
                .ThenBy(TextOf, StringComparer.Ordinal)
                .Take(limit)
                .Select(i => new TopValue(_values[i].ToArray(), TextOf(i), counts[i])),
        ];
    }
}

/// <summary>A frequent value, as it is counted and as text.</summary>
internal sealed record TopValue(byte[] Bytes, string Text, long Count);
