using System.Runtime.CompilerServices;
using Massif.Events.Columns;

namespace Massif.Events.Shaped;

/// <summary>Builds one <see cref="Column"/> after another, from texts or from other columns. Not thread-safe.</summary>
internal sealed class ColumnBuilder(Arena arena, IntegerWriter integers)
{
    private readonly PaddedBuffer _stem = new();
    private ArraySegment<long> _codes;
    private int _count, _previous;

    public ByteSet Stems { get; } = new();

    /// <summary>Gets the number of each row. It stays in the arena after the next column has begun.</summary>
    public ArraySegment<long> Numbers { get; private set; }

    public ReadOnlySpan<long> Codes => _codes;

    /// <summary>Starts a column. A constant one is stored alike for any number of rows, so it needs only one.</summary>
    public void Begin(int rows)
    {
        Stems.Clear();
        (_codes, Numbers, _count) = (arena.Rent(rows), arena.Rent(rows), 0);
    }

    /// <summary>Starts a column with one bare stem, and returns its numbers for the caller to fill.</summary>
    public Span<long> Begin(int rows, NotationKind kind)
    {
        Begin(rows);
        Stems.Add([new Notation(kind).Code, 0, 0, 0]);
        return Numbers;
    }

    public void Add(ReadOnlySpan<byte> text, bool isBinary)
    {
        // Trying the previous stem is faster, and keeps an ID hexadecimal that happens to have no letter.
        if (_count == 0 || !Stem.TryMatch(Stems[_previous], text, out var number))
        {
            (_stem.Length, number) = (0, 0);
            if (isBinary) Stem.Write(_stem, text);
            else number = Stem.Split(text, _stem);
            _previous = Stems.Add(_stem.Span);
        }

        (_codes.Array![_codes.Offset + _count], Numbers.Array![Numbers.Offset + _count]) = (_previous, number);
        _count++;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(Column column, int rows)
    {
        Span<long> codes = _codes.AsSpan(_count, rows), numbers = Numbers.AsSpan(_count, rows);
        _count += rows;
        if (column.Numbers.IsEmpty) numbers.Fill(column.Bounds.Min);
        else column.Numbers.CopyTo(numbers);
        if (column.StemCount == 1)
        {
            codes.Fill(Stems.Add(column.StemBytes));
            return;
        }

        using var scope = arena.Enter();
        Span<long> renumbered = arena.Rent(column.StemCount);
        for (var i = 0; i < renumbered.Length; i++) renumbered[i] = Stems.Add(column.BytesOf(column.Stems[i]));
        var own = column.Codes;
        for (var row = 0; row < codes.Length; row++) codes[row] = renumbered[(int)own[row]];
    }

    public void WriteRows(PaddedBuffer bytes)
    {
        if (Stems.Count > 1)
        {
            integers.Write(bytes, _codes, isIndexes: true);
            if (TryWriteWithBases(bytes)) return;
            IntegerWriter.WriteConstant(bytes, 0);
        }

        integers.Write(bytes, Numbers);
    }

    // The number often follows from the stem, as in the version of a browser.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private bool TryWriteWithBases(PaddedBuffer bytes)
    {
        var (min, max) = Integers.BoundsOf(Numbers);
        if (min == max) return false;
        using var scope = arena.Enter();
        Span<long> codes = _codes, numbers = Numbers, bases = arena.Filled(Stems.Count, max), distances = arena.Rent(codes.Length);
        for (var row = 0; row < codes.Length; row++)
            if (numbers[row] < bases[(int)codes[row]]) bases[(int)codes[row]] = numbers[row];
        var (width, used) = (IntegerWriter.WidthOf(max - min), 0L);
        for (var row = 0; row < codes.Length; row++) used |= distances[row] = numbers[row] - bases[(int)codes[row]];
        if ((bases.Length * width) + (codes.Length * IntegerWriter.WidthOf(used)) >= codes.Length * width) return false;
        integers.Write(bytes, bases);
        integers.Write(bytes, distances);
        return true;
    }
}
