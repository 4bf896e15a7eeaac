using System.Globalization;

namespace Massif.Query;

/// <summary>Where a <see cref="Pattern"/> has matched, and what its groups have captured.</summary>
public sealed class PatternMatch
{
    private readonly Pattern _pattern;
    private readonly GroupTable _groups;
    private readonly string _text;
    private readonly int[] _bounds; // The start and the end of each group; -1 if it took no part.

    internal PatternMatch(Pattern pattern, GroupTable groups, string text, int[] bounds)
    {
        _pattern = pattern;
        _groups = groups;
        _text = text;
        _bounds = bounds;
    }

    /// <summary>Gets the position of its first character.</summary>
    public int Index => _bounds[0];

    /// <summary>Gets the number of its characters.</summary>
    public int Length => _bounds[1] - _bounds[0];

    /// <summary>Gets the position after the last one that was read to find it, which can be far beyond its end.</summary>
    internal int ReadUntil { get; init; }

    /// <summary>Returns the last capture of a group; null if the group took no part or does not exist.</summary>
    public string? Group(int number) => Group(number.ToString(CultureInfo.InvariantCulture));

    /// <inheritdoc cref="Group(int)"/>
    public string? Group(string name)
    {
        if (_groups.IndexOf(name) is not { } group) return null;
        var start = _bounds[2 * group];
        return start < 0 ? null : _text[start.._bounds[(2 * group) + 1]];
    }

    /// <summary>Returns the following match; null if there is none. Each call may read all the rest of the text.</summary>
    public PatternMatch? Next() => _pattern.Match(_text, Index + Math.Max(1, Length));
}
