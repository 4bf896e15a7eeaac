using System.Buffers.Text;
using System.Text.RegularExpressions;

namespace Massif.Compatibility.Tests.Hostile;

/// <summary>Changes the values in YAML, JSON or a query, and mostly keeps the syntax, so that the result gets past the parser.</summary>
/// <param name="random">The source of all choices.</param>
/// <param name="hugeLength">About how many characters a huge value has.</param>
internal sealed partial class HostileText(Random random, int hugeLength)
{
    private const string Emoji = "\U0001F600";

    private static readonly string[] OddValues =
    [
        "", "null", "true", "[]", "{}", "[null]", "[[]]", "0", "-1", "1", "65536", "2147483647", "2147483648", "4294967295",
        "9223372036854775807", "-9223372036854775808", "18446744073709551615", "1e400", "0.0000000001", "NaN", "0s", "-1s", "106751d",
        "9999999999d", "9999y", "0001-01-01T00:00:00Z", "1969-12-31T23:59:59Z", "2262-04-12T00:00:00Z", "9999-12-31T23:59:59Z",
        "9999-12-31T23:59:59-14:00", "0.0.0.0/0", "::/0", "::ffff:10.0.0.1", "fe80::1%1", "&a [*a]", "!!binary x", "İıſK",
    ];

    private static readonly string[] OddCharacters =
        [@"\ud83d", @"\ude00", @"\u0000", @"\n", @"\ufffd", "\ufffd", "\uffff", "\u0378", "\u2028", "\u0085", "\U0001FAE8", "<'&"];

    /// <summary>Returns where the values of a text are, with the key before each one.</summary>
    public static IEnumerable<(string Key, Range Range)> ValuesOf(string text)
    {
        var key = "";
        foreach (Match token in Token().Matches(text))
        {
            var value = token.Groups["value"];
            if (token.Groups["colon"].Success) key = value.Value;
            else yield return (key, value.Index..(value.Index + value.Length));
        }
    }

    /// <summary>Returns characters that need two UTF-16 units each. Any cut splits one of them, either with or without the shift.</summary>
    public static string Surrogates(int length, bool isShifted) => (isShifted ? "x" : "") + Repeat(Emoji, length);

    public static string Replace(string text, Range range, string value) => text[..range.Start] + value + text[range.End..];

    /// <summary>Returns a text with one change, which may take a value from another text.</summary>
    public string Mutate(string text, string other)
    {
        if (ValuesOf(text).ToList() is not [_, ..] values) return Value(text, other);
        var range = random.Pick(values).Range;
        var lines = text.Split('\n').ToList();
        var line = random.Next(lines.Count);
        switch (random.Next(16))
        {
            case 0: lines.RemoveAt(line); break;
            case 1: lines.Insert(line, lines[line]); break;
            case 2: lines.Insert(line, random.Pick(other.Split('\n'))); break;
            case 3: lines[line] = Repeat(lines[line] + "\n", hugeLength); break;
            default: return Replace(text, range, Value(text[range], other));
        }

        return string.Join('\n', lines);
    }

    /// <summary>Returns a replacement for one value.</summary>
    public string Value(string value, string other) => random.Next(16) switch
    {
        < 4 when value.Length >= 24 && Base64.IsValid(value) =>
            Convert.ToBase64String(random.Damage(Convert.FromBase64String(value), Convert.FromBase64String(value))),
        < 7 => random.Pick(OddValues),
        7 or 8 => value.Insert(random.Next(2) * value.Length, random.Pick(OddCharacters)),
        9 => $"\"{value}{random.Pick(OddCharacters)}\"",
        10 or 11 => (random.Next(2) == 0 ? value : "") + Surrogates(1 << random.Next(1, 13), random.Next(2) == 0),
        12 when ValuesOf(other).ToList() is [_, ..] values => other[random.Pick(values).Range],
        13 => Digits().Replace(value, digits => random.Next(3) == 0 ? $"{random.Extreme()}" : digits.Value),
        _ => Huge(value, random.Next(4) == 0 ? hugeLength : hugeLength / 64),
    };

    private static string Repeat(string part, int length) => string.Concat(Enumerable.Repeat(part, Math.Max(1, length / part.Length)));

    private string Huge(string value, int length) => random.Next(8) switch
    {
        0 => Repeat("[", length / 2) + value + Repeat("]", length / 2),
        1 => Repeat("{\"a\": ", 6 * (length / 7)) + value + Repeat("}", length / 7),
        2 => Repeat("(", length / 2) + value + Repeat(")", length / 2),
        3 => Repeat("not ", length) + value,
        4 => $"{{\"{Repeat("k", 1_000)}\": {{? {Repeat("k", length / 2)} : [{Repeat("1,", length / 2)}1]}}}}",
        5 => Repeat($"{value}, ", length) + value,
        6 => Repeat($"{value} or ", length) + value,
        _ => Repeat($"{value}a", length),
    };

    [GeneratedRegex("""(?:"(?<value>(?:[^"\\\n]|\\.)*)"|(?<value>(?:[^\s\[\]{},:"#]|:(?=\S))+))(?<colon>:)?|#.*""")]
    private static partial Regex Token();

    [GeneratedRegex("[0-9]+")]
    private static partial Regex Digits();
}
