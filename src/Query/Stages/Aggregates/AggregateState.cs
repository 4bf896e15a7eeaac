using System.Buffers;
using System.Numerics;

namespace Massif.Query.Stages;

/// <summary>What an aggregate knows of one group. It depends on the values alone, not on their order or on how they were merged.</summary>
internal abstract class AggregateState
{
    /// <summary>Gets the bytes charged for it. They never decrease, so all cores exceed the limit if one does at any moment.</summary>
    public virtual long Weight => 32;

    /// <summary>Adds a value that is neither null nor an array. Returns false if its type does not suit.</summary>
    public abstract bool Add(in FieldValue value, long time, int repeats);

    public abstract void Write(IBufferWriter<byte> destination);

    /// <summary>Writes bytes that depend on the values alone.</summary>
    public virtual void WriteCanonical(IBufferWriter<byte> destination) => Write(destination);

    /// <summary>Adds what another state of the same kind has written.</summary>
    public abstract void Merge(ref BinaryFormReader reader);

    protected static ExactNumber Times(ExactNumber number, int repeats) => repeats == 1 ? number : number * new ExactNumber(repeats);

    protected static ExactNumber SumOf(ReadOnlySpan<long> digits, int places)
    {
        var (high, low) = (0L, 0L); // Neither half can overflow.
        foreach (var number in digits) (high, low) = (high + (number >> 32), low + (uint)number);
        return new(high == 0 ? low : ((BigInteger)high << 32) + low, -places);
    }

    protected static (long Least, long Greatest) BoundsOf(ReadOnlySpan<long> digits)
    {
        var (least, greatest) = (long.MaxValue, long.MinValue);
        foreach (var number in digits) (least, greatest) = (Math.Min(least, number), Math.Max(greatest, number));
        return (least, greatest);
    }
}

/// <summary>A state that takes the numbers of a column at once, with the same result as their values one by one.</summary>
internal interface INumberState
{
    /// <summary>Adds at least one number. All have the same decimal places, and are given without their point.</summary>
    void Add(ReadOnlySpan<long> digits, int places);
}

internal sealed class CountState : AggregateState, INumberState
{
    public long Count { get; private set; }

    public override bool Add(in FieldValue value, long time, int repeats)
    {
        Count += repeats;
        return true;
    }

    public void Add(ReadOnlySpan<long> digits, int places) => Count += digits.Length;

    public override void Write(IBufferWriter<byte> destination) => destination.WriteInt64(Count);

    public override void Merge(ref BinaryFormReader reader) => Count += reader.ReadInt64();
}

internal sealed class SumState : AggregateState, INumberState
{
    private ExactNumber _sum;
    private long _count;

    public override long Weight => 128;

    public FieldValue Sum => _count == 0 ? default : FieldValue.Of(_sum);

    public FieldValue Average => _count == 0 ? default : FieldValue.Of(_sum / new ExactNumber(_count));

    public override bool Add(in FieldValue value, long time, int repeats)
    {
        if (value.AsNumber(out var number) != NumberForm.Exact) return false;
        _sum += Times(number, repeats);
        _count += repeats;
        return true;
    }

    public void Add(ReadOnlySpan<long> digits, int places)
    {
        _sum += SumOf(digits, places);
        _count += digits.Length;
    }

    public override void Write(IBufferWriter<byte> destination)
    {
        _sum.Write(destination);
        destination.WriteInt64(_count);
    }

    public override void Merge(ref BinaryFormReader reader)
    {
        _sum += ExactNumber.Read(ref reader);
        _count += reader.ReadInt64();
    }
}

/// <summary>The variance of a sample. The sums are exact, so subtracting them loses no digits.</summary>
internal sealed class VarianceState : AggregateState, INumberState
{
    private ExactNumber _sum, _squares;
    private long _count;

    public override long Weight => 256;

    public ExactNumber? Variance => _count < 2
        ? null
        : ((_squares * new ExactNumber(_count)) - (_sum * _sum)) / (new ExactNumber(_count) * new ExactNumber(_count - 1));

    public override bool Add(in FieldValue value, long time, int repeats)
    {
        if (value.AsNumber(out var number) != NumberForm.Exact) return false;
        _sum += Times(number, repeats);
        _squares += Times(number * number, repeats);
        _count += repeats;
        return true;
    }

    public void Add(ReadOnlySpan<long> digits, int places)
    {
        var (high, low) = (UInt128.Zero, UInt128.Zero); // Neither half can overflow.
        foreach (var number in digits)
        {
            high += (ulong)Math.BigMul(number, number, out var rest);
            low += (ulong)rest;
        }

        _sum += SumOf(digits, places);
        _squares += new ExactNumber(((BigInteger)high << 64) + low, -2 * places);
        _count += digits.Length;
    }

    public override void Write(IBufferWriter<byte> destination)
    {
        _sum.Write(destination);
        _squares.Write(destination);
        destination.WriteInt64(_count);
    }

    public override void Merge(ref BinaryFormReader reader)
    {
        _sum += ExactNumber.Read(ref reader);
        _squares += ExactNumber.Read(ref reader);
        _count += reader.ReadInt64();
    }
}

/// <summary>The value with the earliest or latest time.</summary>
internal sealed class ExtremeState(Collation collation, bool isGreatest) : AggregateState
{
    private long _time, _numbers, _others, _heaviest;

    public override long Weight => 128 + _heaviest;

    public FieldValue Best { get; private set; }

    public override bool Add(in FieldValue value, long time, int repeats)
    {
        if (value.Type == FieldType.Number) _numbers += repeats;
        else _others += repeats;
        _heaviest = Math.Max(_heaviest, value.Weight);
        Offer(value, time);
        return true;
    }

    public override void Write(IBufferWriter<byte> destination)
    {
        Best.Write(destination);
        foreach (var number in (ReadOnlySpan<long>)[_time, _numbers, _others, _heaviest]) destination.WriteInt64(number);
    }

    public override void Merge(ref BinaryFormReader reader)
    {
        Offer(FieldValue.Read(ref reader), reader.ReadInt64());
        _numbers += reader.ReadInt64();
        _others += reader.ReadInt64();
        _heaviest = Math.Max(_heaviest, reader.ReadInt64());
    }

    private void Offer(in FieldValue value, long time)
    {
        if (!value.IsNull && (Best.IsNull || IsBetter(value, time))) (Best, _time) = (value, time);
    }

    private bool IsBetter(in FieldValue value, long time)
    {
        if (time != _time) return time > _time == isGreatest;
        if (value.Type == FieldType.Number != (Best.Type == FieldType.Number)) return value.Type == FieldType.Number;
        return collation.Sort(value, Best, isStrict: true) is not 0 and var order && order > 0 == isGreatest;
    }
}

/// <summary>The least distinct values, and one more to show that there are more.</summary>
internal sealed class ValuesState(Collation collation) : AggregateState
{
    public const int ValuesMax = 1_000;

    private const int CharactersMax = 256 * 1024; // So that a row fits in a response.

    private readonly List<FieldValue> _values = [];
    private long _heaviest;

    public override long Weight => 256 + (_values.Count * _heaviest);

    public FieldValue Result(out bool isCut)
    {
        var characters = 0;
        var kept = _values.Take(ValuesMax).TakeWhile(value => (characters += value.Text.Length) <= CharactersMax).ToList();
        isCut = kept.Count < _values.Count;
        return FieldValue.Of(kept);
    }

    public override bool Add(in FieldValue value, long time, int repeats)
    {
        _heaviest = Math.Max(_heaviest, value.Weight);
        var parsed = value.WithOrder();
        if (_values.Count > ValuesMax && collation.Compare(parsed, _values[^1]) >= 0) return true;
        if (_values.BinarySearch(parsed, collation) is < 0 and var at) _values.Insert(~at, parsed);
        if (_values.Count > ValuesMax + 1) _values.RemoveAt(ValuesMax + 1);
        return true;
    }

    public override void Write(IBufferWriter<byte> destination)
    {
        FieldValue.Of(_values).Write(destination);
        destination.WriteInt64(_heaviest);
    }

    public override void Merge(ref BinaryFormReader reader)
    {
        foreach (var value in FieldValue.Read(ref reader).Items) Add(value, 0, 1);
        _heaviest = Math.Max(_heaviest, reader.ReadInt64());
    }
}
