using System.Runtime.InteropServices;

namespace Massif.Query;

/// <summary>The UTF-16 code units from <paramref name="Start"/> up to, but without, <paramref name="End"/>.</summary>
internal readonly record struct CharRange(int Start, int End);

/// <summary>An immutable set of UTF-16 code units.</summary>
internal sealed class CharSet : IEquatable<CharSet>
{
    /// <summary>The number of code units.</summary>
    public const int End = char.MaxValue + 1;

    private readonly CharRange[] _ranges;
    private readonly int _hash;

    private CharSet(CharRange[] ranges)
    {
        var hash = default(HashCode);
        hash.AddBytes(MemoryMarshal.AsBytes(ranges.AsSpan()));
        _ranges = ranges;
        _hash = hash.ToHashCode();
    }

    public static CharSet All { get; } = new([new(0, End)]);

    public static CharSet Newline { get; } = Of('\n');

    /// <summary>Gets its ranges in ascending order. They neither overlap nor touch.</summary>
    public ReadOnlySpan<CharRange> Ranges => _ranges;

    public static CharSet Of(char one) => new([new(one, one + 1)]);

    /// <summary>Returns the union of ranges in any order, and sorts the list.</summary>
    public static CharSet Of(List<CharRange> ranges)
    {
        ranges.Sort(static (left, right) => left.Start - right.Start);
        var merged = new List<CharRange>();
        foreach (var range in ranges)
        {
            if (merged is [.., var last] && range.Start <= last.End) merged[^1] = last with { End = Math.Max(last.End, range.End) };
            else merged.Add(range);
        }

        return new([.. merged]);
    }

    public CharSet Union(CharSet other) => Of([.. _ranges, .. other._ranges]);

    public CharSet Except(CharSet other) => Complement().Union(other).Complement();

    public CharSet Complement()
    {
        var gaps = new List<CharRange>();
        var start = 0;
        foreach (var range in _ranges)
        {
            if (range.Start > start) gaps.Add(new(start, range.Start));
            start = range.End;
        }

        if (start < End) gaps.Add(new(start, End));
        return new([.. gaps]);
    }

    public bool Equals(CharSet? other) => ReferenceEquals(this, other) || (other is not null && Ranges.SequenceEqual(other.Ranges));

    public override bool Equals(object? obj) => Equals(obj as CharSet);

    public override int GetHashCode() => _hash;
}
