using System.Buffers;
using System.Runtime.CompilerServices;
using System.Text.Json;

namespace Massif.Query.Results;

/// <summary>Counts events in total, by value, by interval, or by both.</summary>
/// <remarks>
/// It takes up to three passes over the events: all values or their sketch, the values that the sketch selects, and the intervals.
/// </remarks>
/// <param name="values">Counts by value; null not to.</param>
/// <param name="hasIntervals">Whether to count by interval.</param>
/// <param name="reserveMemory">Is called before the intervals grow large.</param>
public sealed class Aggregation(TopValues? values, bool hasIntervals, Action? reserveMemory = null) : PartialResult
{
    private Histogram? _histogram = values is null ? new(null, reserveMemory) : null;
    private byte[] _pass = [];

    /// <inheritdoc />
    public override ReadOnlySpan<byte> FirstPass => _pass;

    /// <summary>Gets whether it has too many values for a part. That never ends, and is the same for any order of the events.</summary>
    public bool OutgrowsPart => values is { OutgrowsPart: true };

    private bool IsShare { get; init; }

    /// <summary>Counts events in the interval that starts at a time.</summary>
    public void AddEvents(long time, long count) => _histogram?.AddEvents(time, count);

    /// <summary>Counts a value in the interval of the last <see cref="AddEvents"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void AddValue(ReadOnlySpan<byte> value, long count)
    {
        if (_histogram is null) values!.Add(value, count);
        else _histogram.AddValue(value, count);
    }

    /// <summary>Applies the limits after the values of a block.</summary>
    /// <exception cref="SearchException">There are too many values.</exception>
    public void EndBlock()
    {
        if (_histogram is null) values!.CheckSize();
    }

    /// <inheritdoc />
    public override byte[]? NextPass()
    {
        if (_histogram is not null || IsShare) return null;
        var (pass, buckets) = (new ArrayBufferWriter<byte>(), values!.SelectBuckets());
        if (buckets is null && !hasIntervals) return null;
        pass.WriteFlag(buckets is not null);
        if (buckets is not null) buckets.ForEach(bucket => pass.WriteVariable((ulong)bucket));
        else values.Top.ForEach(value => pass.WriteBytes(value.Bytes));
        BeginPass(pass.WrittenSpan);
        return _pass = pass.WrittenSpan.ToArray();
    }

    /// <inheritdoc />
    public override PartialResult ShareOf(DomainMark domain)
    {
        var share = new Aggregation(values?.NewEmpty(), hasIntervals) { IsShare = true, _pass = _pass };
        if (_pass is not []) share.BeginPass(_pass);
        return share;
    }

    /// <inheritdoc />
    public override void Add(PartialResult share, DomainMark domain) => Merge(((Aggregation)share).ToPart());

    /// <summary>Begins the pass that <see cref="NextPass"/> returned.</summary>
    /// <exception cref="FormatException">It is invalid.</exception>
    public void BeginPass(ReadOnlySpan<byte> pass)
    {
        var reader = new BinaryFormReader(pass);
        if (values is null) throw new FormatException("The search has only one pass.");
        if (reader.ReadFlag())
        {
            values.CountOnly(ref reader);
            return;
        }

        var split = new List<byte[]>();
        while (!reader.AtEnd) split.Add(reader.ReadBytes().ToArray());
        _histogram = new(split, reserveMemory);
    }

    /// <summary>Returns what the current pass has counted, for <see cref="Merge"/> in the same pass.</summary>
    public byte[] ToPart()
    {
        var part = new ArrayBufferWriter<byte>();
        if (_histogram is null) values!.Write(part);
        else _histogram.Write(part);
        return part.WrittenSpan.ToArray();
    }

    /// <inheritdoc />
    public override void Merge(ReadOnlySpan<byte> part)
    {
        var reader = new BinaryFormReader(part);
        if (_histogram is null) values!.Merge(ref reader);
        else _histogram.Merge(ref reader);
    }

    /// <inheritdoc />
    public override void Write(Utf8JsonWriter json, Func<bool> isFull)
    {
        values?.Write(json);
        if (hasIntervals) _histogram!.Write(json, values?.Top, isFull);
        else if (values is null) json.WriteNumber("count", _histogram!.Total);
    }
}
