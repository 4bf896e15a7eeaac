using System.Buffers;
using System.Globalization;

namespace Massif.Query.Stages;

/// <summary>The least or greatest value as it was written. Of several kinds of values, only the one that sorts first counts.</summary>
internal sealed class NaturalExtremeState(Collation collation, bool isGreatest) : AggregateState, INumberState
{
    private OrderKind _kind;
    private long _ofKind, _heaviest;

    public override long Weight => 128 + _heaviest;

    public FieldValue Best { get; private set; }

    /// <summary>Gets the number of values of the other kinds.</summary>
    public long LeftOut { get; private set; }

    public override bool Add(in FieldValue value, long time, int repeats)
    {
        // The weight of the state has room for an ordinary number.
        var isOrdinary = value.Type == FieldType.Number && !(value.HasSpelling && value.Text.Length > ExactNumber.DigitsMax);
        if (!isOrdinary) _heaviest = Math.Max(_heaviest, value.Weight);
        Offer(value, repeats);
        return true;
    }

    public void Add(ReadOnlySpan<long> digits, int places)
    {
        var (least, greatest) = BoundsOf(digits);
        var best = (isGreatest ? greatest : least).ToString($"D{places + 1}", CultureInfo.InvariantCulture);
        Offer(FieldValue.InferScalar(places == 0 ? best : best.Insert(best.Length - places, ".")), digits.Length);
    }

    public override void Write(IBufferWriter<byte> destination)
    {
        Best.Write(destination);
        foreach (var number in (ReadOnlySpan<long>)[_ofKind, LeftOut, _heaviest]) destination.WriteInt64(number);
    }

    public override void Merge(ref BinaryFormReader reader)
    {
        var best = FieldValue.Read(ref reader);
        var count = reader.ReadInt64();
        if (!best.IsNull) Offer(best, count);
        LeftOut += reader.ReadInt64();
        _heaviest = Math.Max(_heaviest, reader.ReadInt64());
    }

    private void Offer(FieldValue value, long count)
    {
        value = value.WithOrder();
        var kind = collation.Read(value).Kind;
        if (Best.IsNull || kind < _kind)
        {
            LeftOut += _ofKind;
            _ofKind = count;
            _kind = kind;
            Best = value;
        }
        else if (kind > _kind)
        {
            LeftOut += count;
        }
        else
        {
            _ofKind += count;
            if (collation.Sort(value, Best, isStrict: true, isDescending: isGreatest) < 0) Best = value;
        }
    }
}
