using System.Globalization;
using System.Text;

namespace Massif.Get.Ossim;

/// <summary>Reads a regular expression as the module <c>re</c> of Python 2 does. A mistake is a <see cref="FormatException"/>.</summary>
/// <param name="text">The expression.</param>
internal sealed class PatternReader(string text)
{
    /// <summary>Most instructions of an expression, and most characters of its text.</summary>
    public const int LengthMax = 10_000;

    private const int DepthMax = 50;
    private const int LettersMin = 3; // A text with fewer letters and digits is in lines of all kinds.

    // Names that OSSIM's agent has for parts of expressions, as in \IPV4. Longer ones come first.
    private static readonly (string Name, PatternCode Code)[] Aliases =
    [
        Alias("SYSLOG_OPTYEAR_DATE", @"\w{3}\s+\d{1,2}\s(?:\d{4}\s)?\d\d:\d\d:\d\d"),
        Alias("SYSLOG_DATE", @"\w{3}\s+\d{1,2}\s\d\d:\d\d:\d\d"),
        Alias("IPV4_IMPR", @"\d{1,3}(?:\.\d{1,3}){3}"),
        Alias("IPV4", @"\d{1,3}(?:\.\d{1,3}){3}"),
        Alias("TIME", @"\d\d:\d\d:\d\d"),
        Alias("PORT", @"\d{1,5}"),
        Alias("MAC", @"[0-9a-f]{1,2}(?:[:-][0-9a-f]{1,2}){5}"),
    ];

    private readonly Dictionary<string, int> _names = new(StringComparer.Ordinal);
    private readonly List<string> _unknownAliases = [];
    private int _at;
    private int _depth;
    private int _groups;
    private int _groupsBefore; // Those of the lines before. A reference counts from the beginning of its own line.
    private int _slots = 2 * (text.Count(one => one == '(') + 1); // Those of loops come behind those of groups.

    private bool IsAtEnd => _at == text.Length;

    /// <summary>Reads the whole expression.</summary>
    public PythonPattern Read()
    {
        Limit(text.Length);
        var (lines, needed, length) = (new List<(Instruction[], int)>(), Array.Empty<string>(), 0);
        do
        {
            if (lines.Count > 0 && ReadCount() is not null)
                throw new FormatException(@"has a quantifier after the line break \n, which must occur exactly once");
            _groupsBefore = _groups;
            var line = ReadChoices();
            Limit(length += line.Code.Length);
            lines.Add(line.Finish());
            needed = PatternCode.Rarer(needed, line.Needed);
        }
        while (Skip(@"\n"));
        if (!IsAtEnd) throw new FormatException("has a ')' without '('");
        return new(lines, needed, _names, _groups, _slots) { UnknownAliases = [.. _unknownAliases.Distinct()] };
    }

    private static (string, PatternCode) Alias(string name, string pattern) => (name, new PatternReader(pattern).ReadChoices());

    private static void Limit(long length)
    {
        if (length > LengthMax) throw new FormatException("is too large");
    }

    private PatternCode ReadChoices()
    {
        var choices = new List<PatternCode>();
        var length = 0;
        do
        {
            choices.Add(ReadSequence());
            Limit(length += choices[^1].Code.Length + 2);
        }
        while (Skip("|"));
        return Enumerable.Reverse(choices).Aggregate(static (rest, first) => PatternCode.Either(new(Operation.Choice, 1), first, rest));
    }

    private PatternCode ReadSequence()
    {
        var (code, width, needed) = (new List<Instruction>(), (int?)0, Array.Empty<string>());
        var literal = new StringBuilder(); // The characters since the last place where something else can stand.
        while (!IsAtEnd && text[_at] is not ('|' or ')') && !(_depth == 0 && text.AsSpan(_at).StartsWith(@"\n")))
        {
            if (ReadCount() is not null) throw new FormatException("has a quantifier with nothing to repeat");
            var part = ReadPart(out var character);
            var count = ReadCount();
            if (count is null or (1, null)) literal.Append(character);
            if (character is null || count is not null) EndLiteral();
            if (count is var (min, max))
            {
                Limit((part.Code.Length + 1L) * (max ?? min));
                part = part.Repeated(min, max, isLazy: Skip("?"), () => _slots++);
            }

            code.AddRange(part.Code);
            Limit(code.Count);
            (width, needed) = (width + part.Width, PatternCode.Rarer(needed, part.Needed));
        }

        EndLiteral();
        return new([.. code], width, needed);

        void EndLiteral()
        {
            if (literal.ToString() is var all && all.Count(char.IsLetterOrDigit) >= LettersMin) needed = PatternCode.Rarer(needed, [all]);
            literal.Clear();
        }
    }

    /// <summary>Reads how often something comes, such as <c>+</c> or <c>{1,3}</c>. Other braces stand for themselves.</summary>
    private (int Min, int? Max)? ReadCount()
    {
        if (Skip("*")) return (0, null);
        if (Skip("+")) return (1, null);
        if (Skip("?")) return (0, 1);
        var end = IsAtEnd || text[_at] != '{' ? -1 : text.IndexOf('}', _at);
        if (end < _at + 2) return null;
        var numbers = text[(_at + 1)..end].Split(',');
        if (numbers.Length > 2 || !numbers.All(number => number.All(char.IsAsciiDigit))) return null;
        _at = end + 1;
        var (min, max) = (NumberOf(numbers[0]) ?? 0, NumberOf(numbers[^1]));
        return max < min ? throw new FormatException("has a quantifier whose maximum is less than its minimum") : (min, max);

        static int? NumberOf(string digits) =>
            digits.Length == 0 ? null : int.TryParse(digits, CultureInfo.InvariantCulture, out var number) ? number : int.MaxValue;
    }

    /// <summary>Reads what a count can follow.</summary>
    /// <param name="character">The character, if it stands for itself.</param>
    private PatternCode ReadPart(out char? character)
    {
        character = null;
        var one = text[_at++];
        switch (one)
        {
            case '(': return ReadGroup();
            case '[': return PatternCode.Of(ReadSet());
            case '.': return PatternCode.Of(CharacterSet.Any);
            case '^' or '$': return new([new(Operation.Place, one == '^' ? 'A' : one)], 0, []);
            case '\\' when ReadSpecial() is { } special: return special;
            default: return PatternCode.Of((character = one == '\\' ? ReadEscaped() : one).Value);
        }
    }

    /// <summary>Reads what follows a backslash, unless it stands for one character.</summary>
    private PatternCode? ReadSpecial()
    {
        NoteUnknownAlias();
        foreach (var (name, code) in Aliases ?? []) // They are null while they are read themselves.
            if (Skip(name)) return code;
        if (ReadClass() is { } set) return PatternCode.Of(set);
        if (IsAtEnd) return null;
        if (text[_at] is 'A' or 'Z' or 'b' or 'B') return new([new(Operation.Place, text[_at++])], 0, []);
        var isOctal = text[_at] == '0' || (_at + 3 <= text.Length && !text.AsSpan(_at, 3).ContainsAnyExceptInRange('0', '7'));
        return isOctal || !char.IsAsciiDigit(text[_at]) ? null : Again(ReadWhile(char.IsAsciiDigit, 2));
    }

    // It is no mistake: Python reads \SRC as \S and two letters, and in (\IPV4|\HOSTNAME) the other choice still fits.
    private void NoteUnknownAlias()
    {
        if (text.AsSpan(_at) is not [>= 'A' and <= 'Z', >= 'A' and <= 'Z', ..]) return;
        var start = _at;
        var name = ReadWhile(static one => char.IsAsciiLetterOrDigit(one) || one == '_', text.Length).TrimEnd('_');
        _at = start;
        if (!Array.Exists(Aliases, alias => alias.Name == name)) _unknownAliases.Add($@"\{name}");
    }

    private CharacterSet? ReadClass()
    {
        var set = IsAtEnd ? null : CharacterSet.OfClass(text[_at]);
        if (set is not null) _at++;
        return set;
    }

    /// <summary>Reads the character that a backslash begins. An unknown letter stands for itself.</summary>
    private char ReadEscaped()
    {
        if (IsAtEnd) throw new FormatException("ends with a backslash");
        if (ReadWhile(static one => one is >= '0' and <= '7', 3) is { Length: > 0 } octal) return (char)(Convert.ToInt32(octal, 8) & 0xFF);
        var letter = text[_at++];
        if (letter != 'x') return "abfnrtv".IndexOf(letter, StringComparison.Ordinal) is >= 0 and var i ? "\a\b\f\n\r\t\v"[i] : letter;
        var digits = ReadWhile(char.IsAsciiHexDigit, 2);
        return digits.Length == 2 ? (char)Convert.ToInt32(digits, 16) : throw new FormatException(@"has a \x without two digits");
    }

    private CharacterSet ReadSet()
    {
        var (ranges, classes, isNegated) = (new List<(char, char)>(), new HashSet<CharacterSet>(), Skip("^"));
        do
        {
            if (ReadMember() is not { } first) continue;
            var isRange = !text.AsSpan(_at).StartsWith("-]") && Skip("-");
            var last = isRange ? ReadMember() : first;
            ranges.Add(last >= first ? (first, last.Value) : throw new FormatException("has an invalid character range"));
        }
        while (!Skip("]"));
        return CharacterSet.Of(ranges, classes, isNegated);

        char? ReadMember()
        {
            if (IsAtEnd) throw new FormatException("has a '[' without ']'");
            if (!Skip(@"\")) return text[_at++];
            if (ReadClass() is not { } set) return ReadEscaped();
            classes.Add(set);
            return null;
        }
    }

    private PatternCode ReadGroup()
    {
        if (Skip("?P=")) return Again(ReadUntil(')'));
        if (Skip("?i)") || Skip("?u)")) return PatternCode.Empty; // The agent sets these flags for all expressions.
        if (Skip("?#"))
        {
            ReadUntil(')');
            return PatternCode.Empty;
        }

        if (++_depth > DepthMax) throw new FormatException("has too deeply nested groups");
        var group = Skip("?:") ? ReadChoices()
            : Skip("?(") ? ReadCondition()
            : Skip("?=") ? ReadLook(Operation.Look, isBack: false)
            : Skip("?!") ? ReadLook(Operation.LookNot, isBack: false)
            : Skip("?<=") ? ReadLook(Operation.Look, isBack: true)
            : Skip("?<!") ? ReadLook(Operation.LookNot, isBack: true)
            : ReadCapture();
        _depth--;
        return Skip(")") ? group : throw new FormatException("has a '(' without ')'");
    }

    private PatternCode ReadCapture()
    {
        var number = ++_groups;
        if (Skip("?P<"))
        {
            var name = ReadUntil('>');
            if (_names.GetValueOrDefault(name) > _groupsBefore) throw new FormatException($"has two groups named '{name}'");
            _names[name] = number;
        }
        else if (Skip("?"))
        {
            throw new FormatException("has an unknown group type");
        }

        var inside = ReadChoices();
        return inside with { Code = [new(Operation.Save, 2 * number), .. inside.Code, new(Operation.Save, (2 * number) + 1)] };
    }

    private PatternCode ReadCondition()
    {
        var test = new Instruction(Operation.IfGroup, SlotOf(ReadUntil(')')));
        return PatternCode.Either(test, ReadSequence(), Skip("|") ? ReadSequence() : PatternCode.Empty);
    }

    private PatternCode ReadLook(Operation look, bool isBack)
    {
        var inside = ReadChoices();
        var back = isBack ? inside.Width ?? throw new FormatException("has a variable-length lookbehind") : 0;
        return new([new(look, back, inside.Code.Length + 2), .. inside.Code, new(Operation.End)], 0, []);
    }

    private PatternCode Again(string group) => new([new(Operation.Again, SlotOf(group))], null, []);

    private int SlotOf(string group)
    {
        var isNumber = int.TryParse(group, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        number = isNumber ? _groupsBefore + Math.Min(number, LengthMax) : _names.GetValueOrDefault(group);
        return number > _groupsBefore && number <= _groups ? 2 * number : throw new FormatException($"refers to unknown group '{group}'");
    }

    private string ReadWhile(Func<char, bool> fits, int max)
    {
        var start = _at;
        while (!IsAtEnd && _at < start + max && fits(text[_at])) _at++;
        return text[start.._at];
    }

    private string ReadUntil(char end)
    {
        var read = ReadWhile(one => one != end, text.Length);
        return Skip($"{end}") ? read : throw new FormatException($"is missing a '{end}'");
    }

    private bool Skip(string expected)
    {
        var isThere = text.AsSpan(_at).StartsWith(expected);
        if (isThere) _at += expected.Length;
        return isThere;
    }
}
