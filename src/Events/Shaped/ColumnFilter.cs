namespace Massif.Events.Shaped;

/// <summary>A condition that runs on the columns of a shape. Immutable.</summary>
/// <remarks>
/// <see cref="Of"/> is right for any test. The other methods state what is known about a test, which lets most shapes answer from bounds,
/// stems or a comparison of vectors instead.
/// </remarks>
public sealed class ColumnFilter
{
    private const int AlternativesMax = 16; // With more, one pass over the distinct values is faster.

    private readonly Action<ShapeRows, RowSet> _narrow;

    private ColumnFilter(FieldSet reads, Action<ShapeRows, RowSet> narrow, OutlineTest? mayPass = null) =>
        (Reads, _narrow, MayPass) = (reads, narrow, mayPass ?? (static (in _) => true));

    internal delegate bool OutlineTest(in ShapeOutline outline);

    /// <summary>Gets the fields that it reads.</summary>
    public FieldSet Reads { get; }

    /// <summary>Gets a test that is false only if no row of a shape passes.</summary>
    internal OutlineTest MayPass { get; }

    /// <summary>Returns the filter for a test that reads only some fields.</summary>
    public static ColumnFilter Of(FieldSet reads, EventTest test) => new(reads, (shape, rows) => shape.Keep(rows, reads, test));

    /// <summary>Returns the filter for a test that reads only the header, without the error of the time.</summary>
    public static ColumnFilter OfHeader(EventTest test) => new(
        FieldSet.None,
        (shape, rows) =>
        {
            if (!test(shape.Template.Header)) rows.Clear();
        },
        (in outline) => test(outline.Header));

    /// <summary>Returns the filter for rows in which any of the <see cref="EventValues"/> passes a test.</summary>
    public static ColumnFilter InAnyValue(ValueNeedles needles, ValueTest test) =>
        new(EventValues.Reads, new AnyValueFilter(needles.Texts.Count > AlternativesMax ? new([], false) : needles, test).Narrow);

    /// <summary>Returns the filter for rows with a label whose name passes a test.</summary>
    public static ColumnFilter OfLabelNames(Func<ReadOnlySpan<byte>, bool> isWanted) => new(
        FieldSet.Of(EventField.Attributes),
        (shape, rows) =>
        {
            if (!shape.LabelNames.Any(name => isWanted(name))) rows.Clear();
        },
        (in outline) => outline.HasLabel(isWanted));

    /// <summary>Returns the filter for rows whose <see cref="EventView.OwnTime"/> is within bounds.</summary>
    public static ColumnFilter OfOwnTime(TimeBounds times) =>
        new(FieldSet.Of(EventField.Time), (shape, rows) => rows.KeepBetween(shape.TimesOn(EventClock.Own), times.First, times.Last));

    /// <summary>Returns the filter for rows whose <see cref="EventView.TimeObserved"/> is within bounds.</summary>
    public static ColumnFilter OfTimeObserved(TimeBounds times) => new(
        FieldSet.Of(EventField.TimeObserved),
        (shape, rows) => rows.KeepBetween(shape.Columns[Template.ObservedColumn], times.First, times.Last));

    /// <summary>Returns the filter for rows that pass all of some.</summary>
    public static ColumnFilter All(ColumnFilter[] parts) => new(
        FieldSet.Union(parts.Select(part => part.Reads)),
        (shape, rows) =>
        {
            foreach (var part in parts) part.Narrow(shape, rows);
        },
        (in outline) => !AnyGives(false, parts, outline));

    /// <summary>Returns the filter for rows that pass any of some.</summary>
    public static ColumnFilter Any(ColumnFilter[] parts) => new(
        FieldSet.Union(parts.Select(part => part.Reads)),
        (shape, rows) => rows.KeepAny(parts, (part, some) => part.Narrow(shape, some)),
        (in outline) => AnyGives(true, parts, outline));

    /// <summary>Returns the filter for the other rows.</summary>
    public ColumnFilter Negate() => new(Reads, (shape, rows) =>
    {
        var passing = rows.Copy();
        Narrow(shape, passing);
        rows.Remove(passing);
    });

    /// <summary>Removes the rows that do not pass.</summary>
    public void Narrow(ShapeRows shape, RowSet rows)
    {
        if (!rows.IsEmpty) _narrow(shape, rows);
    }

    /// <summary>States that an event passes exactly if it has its one field.</summary>
    public ColumnFilter IfPresent() => WithShortcut(1, (_, _, _) => true);

    /// <summary>States that an event passes only if it has its one field.</summary>
    public ColumnFilter OnlyIfPresent() => WithShortcut(1, (_, _, _) => false);

    /// <summary>States that another filter is the same, unless its one label is an array.</summary>
    public ColumnFilter UnlessArray(ColumnFilter other) => WithShortcut(1, (shape, span, rows) =>
    {
        if (shape.PatternOf(span) is not { Text: [], Pieces: [{ Column: var column }] } || MayHaveArrays(column)) return false;
        other.Narrow(shape, rows);
        return true;
    });

    /// <summary>States that an address in its one field passes exactly if it is in one of some ranges.</summary>
    public ColumnFilter InNetworks(IEnumerable<(IpAddress First, IpAddress Last)> networks) => InRanges(IPv4RangesOf(networks));

    /// <summary>States which values of its one label can pass, among those that are only a number or an IPv4 address.</summary>
    /// <param name="numbers">For each number, its digits with a given number of decimal places; null if it has more.</param>
    /// <param name="networks">The ranges of the addresses.</param>
    public ColumnFilter Among(IReadOnlyList<Func<int, long?>> numbers, IReadOnlyList<(IpAddress First, IpAddress Last)> networks)
    {
        var addresses = IPv4RangesOf(networks);
        return WithShortcut(numbers.Count + addresses.Length, (shape, span, rows) =>
        {
            var (kind, _, number) = shape.Template.Slots[span.Start];
            var column = shape.Columns[number];
            if (kind == SlotKind.Number) KeepInRanges(shape, column, RangesAt(0), rows);
            if (kind == SlotKind.Number || column is not { StemCount: <= AlternativesMax, Bounds.Min: >= 0 }) return false;
            rows.KeepAny(Enumerable.Range(0, column.StemCount), (code, some) =>
            {
                var ranges = column.Stems[code] is not { Length: 0, Notation: var notation } ? null : notation.Kind switch
                {
                    NotationKind.Integer => RangesAt(0),
                    NotationKind.Decimal => RangesAt(notation.Width),
                    NotationKind.Address when column.Bounds.Max <= uint.MaxValue => addresses,
                    _ => null,
                };
                if (ranges is not null) KeepInRanges(shape, column, ranges, some);
                if (column.StemCount > 1 && !some.IsEmpty) some.KeepBetween(column.Load().Codes, code, code);
            });
            return false;
        });

        (long, long)[] RangesAt(int places)
        {
            var ranges = new List<(long, long)>();
            foreach (var digitsAt in numbers)
                if (digitsAt(places) is { } digits) ranges.Add((digits, digits));
            return [.. ranges];
        }
    }

    /// <summary>States that an integer in its one field passes exactly if it is in one of some ranges.</summary>
    public ColumnFilter InRanges(params (long Least, long Most)[] ranges) => WithShortcut(ranges.Length, (shape, span, rows) =>
    {
        var (kind, _, number) = shape.Template.Slots[span.Start];
        if (kind is SlotKind.LongAddress or SlotKind.Text) return false;
        KeepInRanges(shape, shape.Columns[number], ranges, rows);
        return true;
    });

    /// <summary>States the range in which a decimal in its one label passes, as digits for a given number of decimal places.</summary>
    public ColumnFilter InRange(Func<int, (long Least, long Most)> rangeAt) => WithShortcut(1, (shape, span, rows) =>
    {
        if (shape.PatternOf(span) is not { Pieces: [{ Column: { StemCount: <= AlternativesMax } column }] }
            || column.Bounds is not ( >= 0, < long.MaxValue)
            || !Array.TrueForAll(column.Stems, stem => stem is { Length: 0, Notation.Kind: NotationKind.Integer or NotationKind.Decimal }))
            return false;
        rows.KeepAny(Enumerable.Range(0, column.StemCount), (code, some) =>
        {
            var (least, most) = rangeAt(column.Stems[code].Notation is { Kind: NotationKind.Decimal, Width: var places } ? places : 0);
            some.KeepBetween(column, least, most);
            if (column.StemCount > 1 && !some.IsEmpty) some.KeepBetween(column.Load().Codes, code, code);
        });
        return true;
    });

    /// <summary>States that a text in its one field passes exactly if it is one of some, unless it is an array.</summary>
    public ColumnFilter EqualTo(IReadOnlyList<byte[]> texts) => WithShortcut(texts.Count, (shape, span, rows) =>
    {
        if (shape.PatternOf(span) is not { Text: [], Pieces: [{ Column: var column }] } || !IsParsable(column)) return false;
        rows.KeepAny(texts, (text, some) => KeepEqual(column, text, some, shape.Table.Temporary));
        return true;
    });

    /// <summary>States that a text in its one field passes only if it contains one of some.</summary>
    /// <param name="needles">The texts; none if nothing is known.</param>
    /// <param name="ignoresCase">Whether upper and lower case of a to z are equal.</param>
    /// <param name="isSufficient">Whether it always passes then.</param>
    public ColumnFilter Containing(IReadOnlyList<byte[]> needles, bool ignoresCase, bool isSufficient)
    {
        if (needles.Count is 0 or > AlternativesMax) return this;
        var finders = needles.Select(needle => new TextFinder(needle, ignoresCase)).ToList();
        return WithShortcut(needles.Count, (shape, span, rows) =>
        {
            if (shape.PatternOf(span) is not { } pattern) return false;
            var isExact = isSufficient;
            rows.KeepAny(finders, (finder, some) => isExact &= finder.Narrow(shape.Table, pattern, some));
            return isExact;
        });
    }

    private static bool AnyGives(bool verdict, ColumnFilter[] parts, in ShapeOutline outline)
    {
        foreach (var part in parts)
            if (part.MayPass(outline) == verdict) return true;
        return false;
    }

    private static (long, long)[] IPv4RangesOf(IEnumerable<(IpAddress First, IpAddress Last)> networks)
    {
        var (ranges, lowest, highest) = (new List<(long, long)>(), IpAddress.FromIPv4(0).Value, IpAddress.FromIPv4(uint.MaxValue).Value);
        foreach (var (first, last) in networks)
        {
            if (first.Value <= highest && last.Value >= lowest)
                ranges.Add(((uint)UInt128.Max(first.Value, lowest), (uint)UInt128.Min(last.Value, highest)));
        }

        return [.. ranges];
    }

    private static void KeepInRanges(ShapeRows shape, Column column, (long Least, long Most)[] ranges, RowSet rows) =>
        rows.KeepAny(ranges, (range, some) =>
        {
            var isAbsent = range.Least == range.Most && column is { IsConstant: false, StemCount: 1 }
                && column.Stems[0].Notation.Kind == NotationKind.Address && !shape.Table.MayHave(AddressFilter.KeyOf(range.Least));
            if (isAbsent) some.Clear();
            else some.KeepBetween(column, range.Least, range.Most);
        });

    private static bool MayHaveArrays(Column column)
    {
        foreach (var stem in column.Stems)
            if (column.TextOf(stem) is [(byte)'[', ..]) return true;
        return false;
    }

    /// <summary>Returns whether a column has no arrays, and only numbers that parsing their text would give.</summary>
    private static bool IsParsable(Column column)
    {
        foreach (var stem in column.Stems)
        {
            if (stem.Notation.Kind is NotationKind.Integer or NotationKind.Decimal
                && column.Bounds is not ( >= 0, < 100_000_000_000_000_000))
                return false;
        }

        return !MayHaveArrays(column);
    }

    private static void KeepEqual(Column column, byte[] text, RowSet rows, Arena arena)
    {
        using var scope = arena.Enter();
        Span<long> wanted = arena.Filled(column.StemCount, 1), shown = arena.Filled(column.StemCount, 0); // No number passes these.
        var (possible, last) = (0, 0);
        for (var code = 0; code < wanted.Length; code++)
        {
            if (!Stem.TryMatch(column.BytesOf(column.Stems[code]), text, out var number)) continue;
            (wanted[code], shown[code], possible, last) = (number, column.Stems[code].Notation.ShownBits, possible + 1, code);
        }

        if (possible == 1 && column.StemCount > 1) rows.KeepBetween(column.Load().Codes, last, last); // It compares vectors.
        if (possible == 0) rows.Clear();
        else if (shown is [-1]) rows.KeepBetween(column, wanted[0], wanted[0]);
        else rows.KeepEqual(column.Load(), wanted, shown, arena);
    }

    /// <summary>Adds a step for a stored field or label, which returns whether it has decided all rows.</summary>
    private ColumnFilter WithShortcut(int alternatives, Func<ShapeRows, FieldSpan, RowSet, bool> tryNarrow)
    {
        if (Reads is not (([< EventField.Channel or EventField.Original], []) or ([], [_]))) return this;
        var label = Reads.Labels is [var only] ? only : null;
        Func<ReadOnlySpan<byte>, bool> isLabel = name => name.SequenceEqual(label);
        return new(
            Reads,
            (shape, rows) =>
            {
                if ((label is null ? shape.Template.Find(Reads.Fields[0]) : shape.Template.Find(label)) is not { } span) rows.Clear();
                else if (alternatives > AlternativesMax || !tryNarrow(shape, span, rows)) Narrow(shape, rows);
            },
            (in outline) => label is null ? outline.Header.Has(Reads.Fields[0]) : outline.HasLabel(isLabel));
    }
}
