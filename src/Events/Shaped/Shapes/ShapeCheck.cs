using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using Massif.Events.Columns;
using static Massif.Events.Shaped.ByteReader;

namespace Massif.Events.Shaped;

/// <summary>Proves from the lengths of its columns that all events of a shape are valid, without restoring them.</summary>
/// <remarks>With the checks of <see cref="Template"/>, it covers all of <see cref="EventFormat.ValidateFields"/>.</remarks>
internal static class ShapeCheck
{
    // The three lengths of a row are summed in one integer. No valid batch comes near these widths.
    private const int Bits = 20, FieldsBits = 23, Mask = (1 << Bits) - 1;

    /// <summary>Returns the bytes that the events have in a batch besides their headers, and sets the length of their values.</summary>
    /// <exception cref="FormatException">An event is invalid.</exception>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static long Measure(Template template, Column[] columns, Span<long> values, Arena arena)
    {
        var uses = new Lengths[columns.Length];
        var (common, most) = (CountUses(template, columns, uses), default(Lengths));
        values.Clear();
        for (var i = 0; i < columns.Length; i++)
        {
            var (column, stems, use) = (columns[i], columns[i].Stems, uses[i]);
            if (column.IsConstant) common.Add(use, stems[0].Length + stems[0].Notation.LengthOf(column.Bounds.Min));
            if (column.IsConstant || use == default) continue;
            most.Add(use, column.LengthMax());
            AddLengths(column, use.Values | (use.Line << Bits) | (use.Fields << (2 * Bits)), values, arena);
        }

        Require(most.Values <= Mask && most.Line <= Mask && most.Fields >> FieldsBits == 0);
        var total = (long)values.Length * (BatchLayout.ColumnBytes + (ColumnFormat.EntryBytes * template.Fields.Length));
        foreach (ref var row in values)
        {
            var (line, fields) = (common.Line + ((row >> Bits) & Mask), common.Fields + (row >> (2 * Bits)));
            var area = line + (row = common.Values + (row & Mask));
            Require(area < ushort.MaxValue && row <= EventDraft.ValueBytesMax && fields <= EventFormat.FieldBytesMax((int)area));
            total += area;
        }

        return total;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void AddLengths(Column column, long weight, Span<long> sums, Arena arena)
    {
        ReadOnlySpan<long> codes = column.Codes, numbers = column.Numbers;
        var (stems, (min, max)) = (column.Stems, column.Bounds);
        if (stems is [{ Notation.Kind: not NotationKind.Address } only] && min >= 0)
        {
            var length = only.Notation.LengthOf(min);
            AddFrom(0, numbers, weight * (only.Length + length), sums);
            for (var power = 10UL; power <= (ulong)max; power *= 10)
                if (only.Notation.LengthOf((long)power) > length) AddFrom((long)power, numbers, weight, sums);
        }
        else if (min == max)
        {
            using var scope = arena.Enter();
            Span<long> lengths = arena.Rent(stems.Length);
            for (var code = 0; code < lengths.Length; code++)
                lengths[code] = weight * (stems[code].Length + stems[code].Notation.LengthOf(min));
            for (var row = 0; row < sums.Length; row++) sums[row] += lengths[(int)codes[row]];
        }
        else
        {
            for (var row = 0; row < sums.Length; row++)
            {
                ref readonly var stem = ref stems[row < codes.Length ? codes[row] : 0];
                sums[row] += weight * (stem.Length + stem.Notation.LengthOf(numbers[row]));
            }
        }
    }

    /// <summary>Adds to the sums of the rows whose number is at least some value.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void AddFrom(long least, ReadOnlySpan<long> numbers, long amount, Span<long> sums)
    {
        var fours = MemoryMarshal.Cast<long, Vector256<long>>(numbers);
        var sumsOfFours = MemoryMarshal.Cast<long, Vector256<long>>(sums)[..fours.Length];
        for (var i = 0; i < fours.Length; i++)
            sumsOfFours[i] += Vector256.GreaterThanOrEqual(fours[i], Vector256.Create(least)) & Vector256.Create(amount);
        for (var row = 4 * fours.Length; row < sums.Length; row++) sums[row] += numbers[row] >= least ? amount : 0;
    }

    /// <summary>Counts how often the text of each column occurs, and returns the lengths of everything else.</summary>
    private static Lengths CountUses(Template template, Column[] columns, Lengths[] uses)
    {
        var common = default(Lengths);
        Require(columns[Template.ErrorColumn].Bounds is ( >= 0, <= uint.MaxValue));
        for (var slot = 0; slot < template.Slots.Length; slot++)
        {
            var (kind, column) = (template.Slots[slot].Kind, columns[template.Slots[slot].Column]);
            if (kind is SlotKind.Address or SlotKind.Entry) Require(column.Bounds is ( >= 0, <= uint.MaxValue));
            if (kind == SlotKind.LongAddress) Require(Array.TrueForAll(column.Stems, stem => stem is { Length: 16, Notation.Code: 0 }));
            AddSlot(slot, new(1, 0, 0));
        }

        AddLine(template.Find(EventField.Original)!.Value, new(0, 1, 0));
        foreach (var span in template.Fields)
        {
            if (span.IsInLine) AddLine(span, new(0, 0, 1));
            for (var slot = span.Start; !span.IsInLine && slot < span.End; slot++) AddSlot(slot, new(0, 0, 1));
        }

        return common;

        void AddSlot(int slot, Lengths use)
        {
            var (kind, name, column) = template.Slots[slot];
            if (kind == SlotKind.Entry) return;
            if (kind is SlotKind.Text or SlotKind.LongAddress) uses[column].Add(use, 1);
            common.Add(use, name.Count + (slot < template.Values ? 0 : AttributeReader.HeadLength));
            common.Add(use, kind == SlotKind.Number ? sizeof(long) : kind == SlotKind.Address ? sizeof(uint) : 0);
        }

        void AddLine(FieldSpan span, Lengths use)
        {
            common.Add(use, span.EndDistance - span.StartDistance);
            for (var token = span.Start; token < span.End; token++)
            {
                common.Add(use, template.Gaps[token].Count);
                uses[Template.FirstToken + token].Add(use, 1);
            }
        }
    }

    private record struct Lengths(long Values, long Line, long Fields)
    {
        public void Add(Lengths other, int times) =>
            (Values, Line, Fields) = (Values + (other.Values * times), Line + (other.Line * times), Fields + (other.Fields * times));
    }
}
