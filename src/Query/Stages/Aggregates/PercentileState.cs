using System.Buffers;
using System.Runtime.InteropServices;

namespace Massif.Query.Stages;

/// <summary>A histogram of numbers rounded to three significant digits. If there are many, neighbors with high digits are joined.</summary>
internal sealed class PercentileState : AggregateState
{
    public const string Error = "within 0.8% of the exact value";

    private const int Decade = 1_000, LeastMagnitude = -ExactNumber.MagnitudeMax * 4, FineMax = 512, CountBits = 41;
    private const long CountMask = (1L << CountBits) - 1;

    private List<long> _buckets = []; // Ascending. Each has a key that sorts like its number, and a count.
    private ExactNumber _least, _greatest;
    private long _count;
    private bool _isRounded, _isCoarse;

    public override long Weight => 256 + (12L * Math.Max(_buckets.Count, _isCoarse ? FineMax : 0));

    /// <summary>Returns the least number that at least this percentage of the numbers do not exceed.</summary>
    public FieldValue Result(ExactNumber percent, out bool isEstimate)
    {
        isEstimate = false;
        if (_count == 0) return default;
        var rank = (long)-(percent * new ExactNumber(-_count, -2)).Floor();
        if (rank <= 1 || rank == _count) return FieldValue.Of(rank <= 1 ? _least : _greatest);
        isEstimate = _isRounded || _isCoarse;
        var key = (int)(_buckets.Find(bucket => (rank -= bucket & CountMask) <= 0) >> CountBits);
        var number = new ExactNumber(key % Decade, Math.Abs(key / Decade) + LeastMagnitude - 2);
        return FieldValue.Of(number.CompareTo(_least) < 0 ? _least : number.CompareTo(_greatest) > 0 ? _greatest : number);
    }

    public override bool Add(in FieldValue value, long time, int repeats)
    {
        if (value.AsNumber(out var number) != NumberForm.Exact) return false;
        var magnitude = number.Magnitude;
        var scaled = new ExactNumber(number.Mantissa, number.Exponent + 2 - magnitude);
        var digits = (int)scaled.Round(0).Floor();
        _isRounded = _isRounded || scaled.CompareTo(new(digits)) != 0;
        Widen(number, number);
        Count(digits, magnitude, repeats);
        return true;
    }

    /// <inheritdoc cref="INumberState.Add"/>
    /// <remarks>It has no such interface, because counting the distinct values first is faster if they are few.</remarks>
    public void Add(ReadOnlySpan<long> digits, int places)
    {
        var (least, greatest) = BoundsOf(digits);
        Widen(new(least, -places), new(greatest, -places));
        foreach (var number in digits)
        {
            var (size, unit, magnitude) = (number < 0 ? 0 - (ulong)number : (ulong)number, 1UL, 2 - places);
            for (; size is > 0 and < Decade / 10; magnitude--) size *= 10;
            for (var rest = size; rest >= Decade; rest /= 10) (unit, magnitude) = (unit * 10, magnitude + 1);
            var rounded = (size + (unit / 2)) / unit;
            _isRounded |= rounded * unit != size;
            Count(Math.Sign(number) * (int)rounded, magnitude, 1);
        }
    }

    public override void Write(IBufferWriter<byte> destination)
    {
        destination.WriteInt32(_buckets.Count);
        if (_count == 0) return;
        _least.Write(destination);
        _greatest.Write(destination);
        destination.WriteFlag(_isRounded);
        destination.WriteFlag(_isCoarse);
        foreach (var bucket in _buckets) destination.WriteInt64(bucket);
    }

    public override void Merge(ref BinaryFormReader reader)
    {
        var left = reader.ReadCount(sizeof(long));
        if (left == 0) return;
        Widen(ExactNumber.Read(ref reader), ExactNumber.Read(ref reader));
        _isRounded |= reader.ReadFlag();
        if (reader.ReadFlag() && !_isCoarse) Coarsen();
        for (; left > 0; left--) Count(reader.ReadInt64());
    }

    private void Widen(ExactNumber least, ExactNumber greatest)
    {
        if (_count == 0 || least.CompareTo(_least) < 0) _least = least;
        if (_count == 0 || greatest.CompareTo(_greatest) > 0) _greatest = greatest;
    }

    /// <summary>Counts a number that was rounded to three digits.</summary>
    private void Count(int digits, int magnitude, int repeats)
    {
        if (Math.Abs(digits) == Decade) (digits, magnitude) = (digits / 10, magnitude + 1);
        Count(((long)(digits + (Math.Sign(digits) * (magnitude - LeastMagnitude) * Decade)) << CountBits) + repeats);
    }

    private void Count(long bucket)
    {
        var (key, count) = (bucket >> CountBits, bucket & CountMask);
        if (_isCoarse && Math.Abs(key % Decade) is >= 200 and var digits) // To the middle of three, or of seven from 503.
            key += Math.Sign(key) * (digits < 503 ? 1 - ((digits - 200) % 3) : 3 - ((digits - 503) % 7));
        var at = ~CollectionsMarshal.AsSpan(_buckets).BinarySearch(key << CountBits); // No bucket has a count of 0.
        if (at < _buckets.Count && _buckets[at] >> CountBits == key) _buckets[at] += count;
        else _buckets.Insert(at, (key << CountBits) + count);
        _count += count;
        if (!_isCoarse && _buckets.Count > FineMax) Coarsen();
    }

    private void Coarsen()
    {
        var fine = _buckets;
        (_buckets, _count, _isCoarse) = ([], 0, true);
        fine.ForEach(Count);
    }
}
