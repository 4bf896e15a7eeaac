using System.Buffers;
using System.Numerics;
using System.Text;

namespace Massif.Query;

/// <summary>A duration in seconds, or a size in bytes.</summary>
internal readonly record struct Quantity(ExactNumber Value, bool IsSize);

/// <summary>Reads numbers with units, such as <c>950ms</c>, <c>1h30m</c> and <c>8.3 MiB</c>.</summary>
internal static class Quantities
{
    private static readonly SearchValues<byte> NumberParts = SearchValues.Create("0123456789."u8);
    private static readonly SearchValues<byte> UnitEnds = SearchValues.Create("0123456789. "u8);
    private static readonly Dictionary<byte[], Quantity>.AlternateLookup<ReadOnlySpan<byte>> Units = ListUnits();

    /// <summary>Returns the quantity that a whole text is; null if it is none.</summary>
    public static Quantity? Read(ReadOnlySpan<byte> text)
    {
        var isNegative = text is [(byte)'-', ..];
        if (isNegative) text = text[1..];
        if (!TryTakePart(ref text, out var total, out var unit)) return null;
        while (!text.IsEmpty)
        {
            // Only a duration has several parts, and their units fall, so that few hexadecimal IDs are taken for one.
            if (text[0] == ' ') text = text[1..];
            if (unit.IsSize || !TryTakePart(ref text, out var part, out var next)) return null;
            if (next.IsSize || next.Value.CompareTo(unit.Value) >= 0) return null;
            total += part;
            unit = next;
        }

        return new(isNegative ? -total : total, unit.IsSize);
    }

    private static bool TryTakePart(ref ReadOnlySpan<byte> text, out ExactNumber value, out Quantity unit)
    {
        value = default;
        unit = default;
        var digits = text.IndexOfAnyExcept(NumberParts);
        if (digits <= 0) return false;
        var rest = text[(text[digits] == ' ' ? digits + 1 : digits)..];
        var name = rest.IndexOfAny(UnitEnds) is >= 0 and var end ? rest[..end] : rest;
        if (!Units.TryGetValue(name, out unit) || ExactNumber.Parse(text[..digits], out var count) != NumberForm.Exact) return false;
        value = count * unit.Value;
        text = rest[name.Length..];
        return true;
    }

    private static Dictionary<byte[], Quantity>.AlternateLookup<ReadOnlySpan<byte>> ListUnits()
    {
        var units = new Dictionary<byte[], Quantity>(new KeyComparer());
        Add("ns", new(1, -9));
        Add("us \u00b5s \u03bcs", new(1, -6)); // The micro sign and the Greek letter look the same.
        Add("ms", new(1, -3));
        Add("s sec secs second seconds", new(1));
        Add("m min mins minute minutes", new(60));
        Add("h hr hrs hour hours", new(3_600));
        Add("d day days", new(86_400));
        Add("w week weeks", new(604_800));
        Add("B byte bytes", new(1), isSize: true);
        foreach (var (index, prefix) in "KMGTP".Index())
        {
            var lower = char.ToLowerInvariant(prefix);
            Add($"{prefix}B {lower}B {lower}b", new(BigInteger.Pow(1_000, index + 1)), isSize: true);
            Add($"{prefix}iB {lower}ib {prefix}i {prefix}", new(BigInteger.Pow(1_024, index + 1)), isSize: true); // As in du -h.
        }

        return units.GetAlternateLookup<ReadOnlySpan<byte>>();

        void Add(string names, ExactNumber value, bool isSize = false)
        {
            foreach (var name in names.Split(' ')) units.Add(Encoding.UTF8.GetBytes(name), new(value, isSize));
        }
    }
}
