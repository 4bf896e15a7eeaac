using System.Text;

namespace Massif.Cep.Tests;

/// <summary>Makes expressions and texts from few characters, so that they often match.</summary>
internal sealed class RandomExpressions(int seed)
{
    /// <summary>Matches the empty text everywhere. .NET cannot see that, so it does not optimize across it.</summary>
    private const string Barrier = @"(?!\b\B)";

    private static readonly string[] Atoms =
    [
        "a", "a", "b", "b", "ab", "k", "K", "A", "1", " ", "-", "é", "É", "\u212a", ".", @"\.", @"\n", @"\w", @"\W", @"\d", @"\s", @"\S",
        "[ab]", "[^a]", "[a-k]", @"[^\W\d]", "[a-z-[b]]", @"[\s\S]", @"\p{Lu}", @"\P{Ll}", @"\x61", @"\u00e9",
    ];

    private static readonly string[] Anchors = ["^", "$", @"\b", @"\B", @"\A", @"\z", @"\Z"];
    private static readonly string[] Openings = ["(", "(", "(?:", "(?<x>", "(?'y'", "(?<3>", "(?i:", "(?s:", "(?m:", "(?n:", "(?-i:"];
    private static readonly string[] Quantifiers = ["*", "+", "?", "{2}", "{0,2}", "{1,3}", "{2,}", "{0}", "{1}"];

    private static readonly string[] Tokens =
    [
        "a", "b", "A", "k", "z", "0", "1", "2", "7", "9", "x", "c", "u", "p", "P", "n", "d", "w", "é", " ", "\n", "\v", "#", ",", ":",
        "-", "-", "[", "[", "]", "]", "[^", "-[", "(", "(", ")", ")", "(?", "(?:", "(?#", "(?x)", "(?i)", "(?<", ">", "<", "'", "{", "}",
        "{1", "{1,2}", "\\", "\\", "\\", "|", "*", "+", "?", ".", "^", "$", "{Lu}", "{IsGreek}", "[:alpha:]", "61", "0041",
    ];

    private readonly Random _random = new(seed);

    /// <summary>Gets whether the last expression repeats a part that can be empty. Engines differ in what such a round captures.</summary>
    public bool RepeatsEmpty { get; private set; }

    /// <summary>Gets an equivalent of the last expression that .NET cannot optimize.</summary>
    public string Unoptimized { get; private set; } = "";

    public string Valid()
    {
        RepeatsEmpty = false;
        Unoptimized = Pick("", "", "", "(?i)", "(?m)", "(?s)") + Choice(depth: 0).Text;
        return Unoptimized.Replace(Barrier, "", StringComparison.Ordinal);
    }

    /// <summary>Returns pieces of syntax in any order.</summary>
    public string Jumbled() => string.Concat(_random.GetItems(Tokens, _random.Next(1, 9)));

    public string Text(string from = "aaabbkKA1 -.\néÉ\u212a\u200d") => new(_random.GetItems<char>(from, _random.Next(Pick(5, 12, 60))));

    private T Pick<T>(params T[] items) => items[_random.Next(items.Length)];

    private (string Text, bool CanBeEmpty) Choice(int depth)
    {
        var alternatives = Enumerable.Range(0, Pick(1, 1, 1, 2, 3)).Select(_ => Sequence(depth)).ToList();
        return (string.Join('|', alternatives.Select(one => one.Text)), alternatives.Exists(one => one.CanBeEmpty));
    }

    private (string Text, bool CanBeEmpty) Sequence(int depth)
    {
        var text = new StringBuilder(Barrier);
        var canBeEmpty = true;
        for (var parts = Pick(0, 1, 1, 2, 2, 2, 3, 3, 4); parts > 0; parts--)
        {
            var part = Quantified(Atom(depth));
            text.Append(part.Text).Append(Barrier);
            canBeEmpty &= part.CanBeEmpty;
        }

        return (text.ToString(), canBeEmpty);
    }

    private (string Text, bool CanBeEmpty) Atom(int depth)
    {
        var kind = _random.Next(10);
        if (kind == 0) return (Pick(Anchors), true);
        if (kind > 2 || depth == 3) return (Pick(Atoms), false);
        var body = Choice(depth + 1);
        return ($"{Pick(Openings)}{body.Text})", body.CanBeEmpty);
    }

    private (string Text, bool CanBeEmpty) Quantified((string Text, bool CanBeEmpty) atom)
    {
        if (_random.Next(3) > 0) return atom;
        var quantifier = Pick(Quantifiers);
        RepeatsEmpty |= atom.CanBeEmpty;
        return (atom.Text + quantifier + Pick("", "", "?"), atom.CanBeEmpty || quantifier is "*" or "?" or ['{', '0', ..]);
    }
}
