namespace Massif.Get.Ossim;

/// <summary>Characters that fit at one place of an expression. Upper and lower case are the same, as in OSSIM's agent.</summary>
internal sealed class CharacterSet
{
    private static readonly Dictionary<char, CharacterSet> Classes = new()
    {
        ['d'] = new(char.IsDigit),
        ['D'] = new(static one => !char.IsDigit(one)),
        ['s'] = new(IsSpace),
        ['S'] = new(static one => !IsSpace(one)),
        ['w'] = new(IsOfWord),
        ['W'] = new(static one => !IsOfWord(one)),
    };

    private readonly Func<char, bool> _has;
    private readonly bool[] _ascii = new bool[128];

    private CharacterSet(Func<char, bool> has)
    {
        _has = has;
        for (var one = '\0'; one < _ascii.Length; one++) _ascii[one] = has(one);
    }

    /// <summary>Gets what a dot stands for.</summary>
    public static CharacterSet Any { get; } = new(static one => one != '\n');

    /// <summary>Returns what a letter behind a backslash stands for, such as <c>d</c>; null if it is no class.</summary>
    public static CharacterSet? OfClass(char letter) => Classes.GetValueOrDefault(letter);

    /// <summary>Makes the set of what stands in square brackets.</summary>
    public static CharacterSet Of(List<(char First, char Last)> ranges, HashSet<CharacterSet> classes, bool isNegated)
    {
        return new(one => isNegated != (Has(one) || Has(char.ToLowerInvariant(one)) || Has(char.ToUpperInvariant(one))));

        bool Has(char one)
        {
            foreach (var (first, last) in ranges)
                if (one >= first && one <= last) return true;
            foreach (var set in classes)
                if (set.Contains(one)) return true;
            return false;
        }
    }

    /// <summary>Returns whether <c>\w</c> fits a character.</summary>
    public static bool IsOfWord(char one) => char.IsLetter(one) || char.IsNumber(one) || one == '_';

    /// <summary>Returns whether a character fits.</summary>
    public bool Contains(char one) => one < _ascii.Length ? _ascii[one] : _has(one);

    private static bool IsSpace(char one) => char.IsWhiteSpace(one) || one is >= '\x1C' and <= '\x1F';
}
