using System.Runtime.CompilerServices;

namespace Massif.Events.Shaped;

/// <summary>Takes the numbers of a group that have the same decimal places, each without its point.</summary>
public delegate void TakeNumbers(int group, ReadOnlySpan<long> digits, int places);

/// <summary>Reads a loaded column as integers and decimals, where their text is the usual one for their digits and places.</summary>
internal readonly struct PlainNumbers
{
    private const int Other = -1;

    private readonly Column _column;
    private readonly SlotKind _kind;
    private readonly (int Places, int Sign)[] _stems = [];

    public PlainNumbers(Column column, SlotKind kind)
    {
        (_column, _kind) = (column, kind);
        if (kind != SlotKind.Text) return;
        _stems = new (int, int)[column.StemCount];
        MaxPlaces = Other;
        for (var code = 0; code < _stems.Length; code++)
        {
            var stem = column.Stems[code];
            var isNegative = stem.SuffixLength == 0 && column.TextOf(stem) is [(byte)'-'];
            var places = stem.Length > 0 && !isNegative ? Other : stem.Notation switch
            {
                { Kind: NotationKind.Integer, Width: 1 } => 0,
                { Kind: NotationKind.Decimal, Width: var width } => width,
                _ => Other,
            };
            _stems[code] = (places, isNegative ? -1 : 1);
            MaxPlaces = Math.Max(MaxPlaces, places);
        }
    }

    /// <summary>Gets the most decimal places; negative if no row has such a number.</summary>
    public int MaxPlaces { get; }

    /// <summary>Returns the decimal places of a row; negative for any other value, such as <c>007</c> or <c>-0</c>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int Read(int row, out long digits)
    {
        digits = _column.NumberAt(row);
        if (_kind != SlotKind.Text)
        {
            if (_kind == SlotKind.Entry) digits = (uint)digits;
            return 0;
        }

        var (places, sign) = _stems[_column.CodeAt(row)];
        if (digits < 0 || (digits == 0 && sign < 0)) return Other;
        digits *= sign;
        return places;
    }
}
