using System.Buffers;
using System.Runtime.InteropServices;

namespace Massif.Query.Stages;

/// <summary>Keeps the numbers themselves while they are few, and a <see cref="PercentileState"/> for the case that more follow.</summary>
internal sealed class ExactPercentileState : AggregateState, INumberState
{
    private const int MaxValues = 1_000, ValueBytes = 48;

    private static readonly Comparer<(ExactNumber Number, long Count)> ByNumber =
        Comparer<(ExactNumber Number, long Count)>.Create((one, other) => one.Number.CompareTo(other.Number));

    private readonly PercentileState _histogram = new();
    private List<(ExactNumber Number, long Count)>? _values = []; // Ascending; null once there are too many.

    public override long Weight => _histogram.Weight + ((long)ValueBytes * (_values?.Count ?? MaxValues));

    /// <inheritdoc cref="PercentileState.Result"/>
    public FieldValue Result(ExactNumber percent, out bool isEstimate)
    {
        if (_values is not [_, ..]) return _histogram.Result(percent, out isEstimate);
        isEstimate = false;
        var rank = (long)-(percent * new ExactNumber(-_values.Sum(value => value.Count), -2)).Floor();
        return FieldValue.Of(_values.Find(value => (rank -= value.Count) <= 0).Number);
    }

    public override bool Add(in FieldValue value, long time, int repeats)
    {
        if (_values is not null && value.AsNumber(out var number) == NumberForm.Exact) Count(number, repeats);
        return _histogram.Add(value, time, repeats);
    }

    public void Add(ReadOnlySpan<long> digits, int places)
    {
        var counts = new Dictionary<long, int>();
        for (var i = 0; _values is not null && i < digits.Length; i++)
        {
            CollectionsMarshal.GetValueRefOrAddDefault(counts, digits[i], out _)++;
            if (counts.Count > MaxValues) _values = null;
        }

        if (_values is null) _histogram.Add(digits, places);
        else foreach (var (number, count) in counts) Add(FieldValue.Of(new ExactNumber(number, -places)), 0, count);
    }

    public override void Write(IBufferWriter<byte> destination)
    {
        _histogram.Write(destination);
        destination.WriteFlag(_values is null);
        destination.WriteInt32(_values?.Count ?? 0);
        foreach (var (number, count) in _values ?? [])
        {
            number.Write(destination);
            destination.WriteVariable((ulong)count);
        }
    }

    public override void Merge(ref BinaryFormReader reader)
    {
        _histogram.Merge(ref reader);
        if (reader.ReadFlag()) _values = null;
        for (var left = reader.ReadCount(1); left > 0; left--) Count(ExactNumber.Read(ref reader), (long)reader.ReadVariable());
    }

    private void Count(ExactNumber number, long count)
    {
        if (_values is null) return;
        var at = _values.BinarySearch((number, 0), ByNumber);
        if (at >= 0) _values[at] = (number, _values[at].Count + count);
        else if (_values.Count < MaxValues) _values.Insert(~at, (number, count));
        else _values = null;
    }
}
