using System.Runtime.CompilerServices;
using Massif.Events.Columns;

namespace Massif.Events.Shaped;

/// <summary>A value for each row of a shape: one of the column's stems, and a number. Not thread-safe.</summary>
/// <remarks>
/// This one model covers constants, dictionaries, integers, decimals, addresses and IDs, so any two columns can be concatenated. With
/// several stems, the rows are three arrays: each row's stem, a base for each stem, and each row's distance from that base. With one
/// stem, they are the array of numbers.
/// </remarks>
internal sealed class Column(int rows, int stemCount)
{
    private Stem[]? _stems;
    private ArraySegment<long> _codes, _numbers;
    private int _lengthMax;

    public int StemCount => stemCount;

    /// <summary>Gets or sets the bounds of the numbers.</summary>
    public (long Min, long Max) Bounds { get; set; }

    public bool IsConstant => stemCount == 1 && Bounds.Min == Bounds.Max;

    /// <summary>Gets or sets the stored stems.</summary>
    public ArraySegment<byte> StemBytes { get; set; }

    /// <summary>Gets or sets the loader of the stems from another part of a segment; null if they are here.</summary>
    public Func<ArraySegment<byte>>? FetchStems { get; set; }

    /// <summary>Gets or sets the most dots in a value, so that a search for an address need not fetch the stems.</summary>
    public int DotsMax { get; set; } = int.MaxValue;

    /// <summary>Gets or sets the loader of the rows from there.</summary>
    public Action<Column>? FetchRows { get; set; }

    public Stem[] Stems => _stems ??= ReadStems();

    /// <summary>Gets the stem of each row after <see cref="Load"/>; empty if there is only one.</summary>
    public ReadOnlySpan<long> Codes => _codes;

    /// <summary>Gets the number of each row after <see cref="Load"/>; perhaps empty if the bounds are equal.</summary>
    public ReadOnlySpan<long> Numbers => _numbers;

    /// <summary>Reads a column of a batch: a varint count and a varint length of the stems, and those.</summary>
    public static Column Read(ref ByteReader texts, ref ByteReader numbers, int rows, Integers integers, Arena arena)
    {
        var column = new Column(rows, texts.Count(rows)) { StemBytes = texts.Take(texts.Count()) };
        ByteReader.Require(column.StemCount > 0);
        column.ReadRows(ref numbers, integers, arena);
        return column;
    }

    /// <summary>Returns a column that has only numbers, which are computed when it is loaded.</summary>
    public static Column Derived(int rows, (long Min, long Max) bounds, Func<ArraySegment<long>> compute) =>
        new(rows, stemCount: 1) { _stems = [], Bounds = bounds, FetchRows = column => column._numbers = compute() };

    public Column Load()
    {
        _stems ??= ReadStems();
        FetchRows?.Invoke(this);
        FetchRows = null;
        return this;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int CodeAt(int row) => _codes.Array is { } codes ? (int)codes[_codes.Offset + row] : 0;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long NumberAt(int row) => _numbers.Array is { } numbers ? numbers[_numbers.Offset + row] : Bounds.Min;

    public ReadOnlySpan<byte> BytesOf(in Stem stem) => StemBytes.Array.AsSpan(stem.At - Stem.HeadBytes, Stem.HeadBytes + stem.Length);

    /// <summary>Returns the prefix and the suffix of a stem as one text.</summary>
    public ReadOnlySpan<byte> TextOf(in Stem stem) => StemBytes.Array.AsSpan(stem.At, stem.Length);

    /// <summary>Returns an upper bound on the length of a row's text.</summary>
    public int LengthMax()
    {
        if (_lengthMax > 0) return _lengthMax;
        foreach (var stem in Stems) _lengthMax = Math.Max(_lengthMax, stem.Length + Notation.LengthMax);
        return _lengthMax;
    }

    /// <summary>Writes the text of a loaded row and returns its length. There must be room for its stem and for padding.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int Write(int row, ref byte text)
    {
        ref readonly var stem = ref _stems![CodeAt(row)];
        ref var prefix = ref StemBytes.Array![stem.At];
        PaddedBuffer.CopyPadded(ref prefix, ref text, stem.PrefixLength);
        var length = stem.PrefixLength + stem.Notation.Write(NumberAt(row), ref Unsafe.Add(ref text, stem.PrefixLength));
        if (stem.SuffixLength > 0)
            PaddedBuffer.CopyPadded(ref Unsafe.Add(ref prefix, stem.PrefixLength), ref Unsafe.Add(ref text, length), stem.SuffixLength);
        return length + stem.SuffixLength;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void ReadRows(ref ByteReader reader, Integers integers, Arena arena)
    {
        var (bases, common) = (default(ArraySegment<long>), 0L);
        if (stemCount > 1)
        {
            integers.ReadIndexes(ref reader, _codes = arena.Rent(rows), stemCount);
            if (!Integers.TryReadConstant(ref reader, out common)) integers.Read(ref reader, bases = arena.Rent(stemCount));
        }

        ByteReader.Require(common == 0);
        if (bases.Count == 0 && Integers.TryReadConstant(ref reader, out common))
        {
            Bounds = (common, common);
            return;
        }

        Span<long> numbers = _numbers = arena.Rent(rows), codes = bases.Count > 0 ? _codes : default, baseOf = bases;
        integers.Read(ref reader, numbers);
        for (var row = 0; row < codes.Length; row++) numbers[row] += baseOf[(int)codes[row]];
        Bounds = Integers.BoundsOf(numbers);
    }

    private Stem[] ReadStems()
    {
        var (reader, stems) = (new ByteReader(StemBytes = FetchStems?.Invoke() ?? StemBytes), new Stem[stemCount]);
        foreach (ref var stem in stems.AsSpan()) stem = Stem.Read(ref reader);
        ByteReader.Require(reader.Left == 0);
        return stems;
    }
}
