using System.Globalization;

namespace Massif.Query;

/// <summary>Reads the parts of a valid expression that stand for one character: escapes, and classes in brackets.</summary>
internal sealed class CharSetReader(PatternInput input)
{
    // Each subtraction is a level of recursion. A rule's expression is too short to have more.
    private const int MaxSubtractions = 256;

    public static CharSet Literal(char one, bool ignoresCase) => ignoresCase ? LetterCases.WithAllCases(CharSet.Of(one)) : CharSet.Of(one);

    /// <summary>Reads an escape that names a class, such as <c>\d</c>, if one comes next.</summary>
    public CharSet? TakeNamedSet(bool ignoresCase) => input.Rest switch
    {
        ['\\', 'd' or 'D' or 's' or 'S' or 'w' or 'W', ..] => DotNetSyntax.NamedSet(input.Take(2), ignoresCase: false),
        ['\\', 'p' or 'P', ..] => DotNetSyntax.NamedSet(input.Take(input.Rest.IndexOf('}') + 1), ignoresCase),
        _ => null,
    };

    /// <summary>Reads one character, which may be escaped.</summary>
    public char TakeChar()
    {
        if (!input.Skip("\\")) return input.Take();
        if (input.Rest[0] is >= '0' and <= '7') return TakeOctal();
        return input.Take() switch
        {
            'x' => TakeHex(2),
            'u' => TakeHex(4),
            'c' => (char)(char.ToUpperInvariant(input.Take()) - '@'),
            'a' => '\a',
            'b' => '\b',
            'e' => '\e',
            'f' => '\f',
            'n' => '\n',
            'r' => '\r',
            't' => '\t',
            'v' => '\v',
            var itself => itself,
        };
    }

    /// <summary>Reads a class after its opening bracket.</summary>
    /// <exception cref="NotSupportedException">It is nested too deeply.</exception>
    public CharSet TakeClass(bool ignoresCase, int depth = 0)
    {
        if (depth > MaxSubtractions) throw new NotSupportedException();
        var isNegated = input.Skip("^");
        var listed = new List<CharRange>();
        var named = new HashSet<CharSet>();
        CharSet? subtracted = null;
        for (var isFirst = true; isFirst || !input.Skip("]"); isFirst = false)
        {
            if (TakeNamedSet(ignoresCase) is { } set) named.Add(set);
            else if (!isFirst && input.Rest is ['-', '[', ..] && input.Skip("-[")) subtracted = TakeClass(ignoresCase, depth + 1);
            else listed.Add(TakeRange());
        }

        var own = CharSet.Of(listed);
        if (ignoresCase) own = LetterCases.WithAllCases(own);
        foreach (var set in named) own = own.Union(set);
        if (isNegated) own = own.Complement();
        return subtracted is null ? own : own.Except(subtracted);
    }

    private CharRange TakeRange()
    {
        if (input.Skip(@"\-")) return new('-', '-' + 1); // In .NET, an escaped hyphen cannot begin a range.
        var first = TakeChar();
        var isRange = input.Rest is ['-', not (']' or '['), ..] && input.Skip("-");
        var last = isRange ? TakeChar() : first;
        return new(first, last + 1);
    }

    private char TakeHex(int digits) => (char)int.Parse(input.Take(digits), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture);

    private char TakeOctal()
    {
        var code = 0;
        for (var digits = 0; digits < 3 && input.Rest is [>= '0' and <= '7', ..]; digits++) code = (code * 8) + (input.Take() - '0');
        return (char)(code & byte.MaxValue);
    }
}
