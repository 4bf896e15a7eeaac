using System.Runtime.CompilerServices;
using Massif.Events.Columns;

namespace Massif.Events.Shaped;

/// <summary>The bytes of a token or slot in one event.</summary>
internal record struct Cell(int At, int Length);

/// <summary>Builds one <see cref="Column"/> after another, from texts or from other columns. Not thread-safe.</summary>
internal sealed class ColumnBuilder(Arena arena, IntegerWriter integers)
{
    private readonly PaddedBuffer _stem = new();
    private readonly (int At, int Length, int Code, long Number)[] _recent = new (int, int, int, long)[64];
    private ArraySegment<long> _codes;
    private ulong _hasRecent; // A bit for each of those that is a text of this column.
    private int _count;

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

    /// <summary>Starts a column with the text that each row has in padded bytes.</summary>
    /// <param name="bytes">The bytes.</param>
    /// <param name="cells">The places of texts.</param>
    /// <param name="rows">The index of each row's cell.</param>
    /// <param name="isBinary">Whether the texts have no numbers.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Begin(byte[] bytes, ReadOnlySpan<Cell> cells, ReadOnlySpan<long> rows, bool isBinary)
    {
        Begin(rows.Length);
        Span<long> codes = _codes.AsSpan(0, rows.Length), numbers = Numbers.AsSpan(0, rows.Length);
        var stem = ReadOnlySpan<byte>.Empty;
        (_count, _hasRecent) = (rows.Length, 0);
        for (var (row, code) = (0, 0); row < rows.Length; codes[row++] = code)
        {
            var (at, length) = cells[(int)rows[row]];
            // Trying the previous stem is faster, and keeps an ID hexadecimal that happens to have no letter.
            if (row > 0 && Stem.TryMatchPadded(stem, bytes.AsSpan(at, length), out numbers[row])) continue;
            (code, numbers[row]) = Split(bytes, at, length, isBinary);
            stem = Stems[code];
        }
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

    private (int Code, long Number) Split(byte[] bytes, int at, int length, bool isBinary)
    {
        // Most columns that change their stem have a few words.
        var start = BitConverter.ToUInt64(bytes.AsSpan(at, sizeof(ulong))) << (64 - (8 * Math.Min(length, sizeof(ulong))));
        var slot = (int)((start * 0x9E37_79B9_7F4A_7C15) >> 58) ^ (length & 63);
        ref var recent = ref _recent[slot];
        if (((_hasRecent >> slot) & 1) != 0 && recent.Length == length
            && PaddedBuffer.EqualsPadded(ref bytes[at], ref bytes[recent.At], length)) return (recent.Code, recent.Number);

        (_stem.Length, _hasRecent) = (0, _hasRecent | (1UL << slot));
        if (isBinary) Stem.Write(_stem, bytes.AsSpan(at, length));
        var number = isBinary ? 0 : Stem.Split(bytes.AsSpan(at, length), _stem);
        recent = (at, length, Stems.Add(_stem.Span), number);
        return (recent.Code, number);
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
