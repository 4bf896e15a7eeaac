using System.Text;
using System.Text.RegularExpressions;
using Massif.Query;

namespace Massif.Cep.Tests;

public sealed class LikePatternTests
{
    [Theory]
    [InlineData("", "", true)]
    [InlineData("", "a", false)]
    [InlineData("*", "", true)]
    [InlineData("*", "anything", true)]
    [InlineData("a*", "ABC", true)]
    [InlineData("*c", "abc", true)]
    [InlineData("*b*", "abc", true)]
    [InlineData("a*c", "ac", true)]
    [InlineData("a*a", "a", false)]
    [InlineData("ab*ba", "aba", false)]
    [InlineData("*a*b*c*", "xxaxxbxxcxx", true)]
    [InlineData("*a*b*c*", "xxbxxaxxcxx", false)]
    [InlineData("*ab", "abab", true)]
    [InlineData("a?c", "abc", true)]
    [InlineData("a?c", "ac", false)]
    [InlineData("a?c", "a\u00e9c", true)]
    [InlineData("*?c", "\u20acc", true)]
    [InlineData("??", "\u00e9\u00e9", true)]
    [InlineData("a\\*c", "a*c", true)]
    [InlineData("a\\*c", "abc", false)]
    [InlineData("a\\*", "a*", true)]
    [InlineData("a\\*", "ab", false)]
    [InlineData("a\\\\*", "a\\b", true)]
    [InlineData("C:\\Temp\\x", "c:\\temp\\X", true)]
    public void A_pattern_matches_or_not(string pattern, string text, bool expected)
    {
        var read = LikePattern.Parse(pattern, Dialect.Typed);
        var bytes = Encoding.UTF8.GetBytes(text);
        Assert.Equal(expected, read.Matches(bytes));
        if (expected) Assert.Contains(Encoding.UTF8.GetString(read.Needle), text, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>The index must find the same as trying each pattern.</summary>
    [Fact]
    public void Many_patterns_at_once_find_what_each_of_them_finds()
    {
        var random = new Random(7);
        string Text(int most) => string.Concat(Enumerable.Range(0, random.Next(most)).Select(_ => "abAB*"[random.Next(4)]));
        for (var round = 0; round < 2_000; round++)
        {
            var patterns = Enumerable.Range(0, 6).Select(_ => new Token(TokenKind.Quoted, $"*{Text(7)}*{Text(3)}", 1)).ToList();
            var text = Encoding.UTF8.GetBytes(Text(12));
            var expected = patterns.Exists(pattern => LikePattern.Parse(pattern.Text, Dialect.Typed).Matches(text));
            Assert.Equal(expected, new IsLike(patterns, PatternBudget.Unlimited(), Dialect.Typed).Holds(text));
        }
    }

    [Fact]
    public void It_matches_what_the_same_regular_expression_does_within_its_stated_steps()
    {
        var random = new Random(8);
        string Text(string letters, int most) => new(random.GetItems<char>(letters, random.Next(most)));
        for (var round = 0; round < 5_000; round++)
        {
            var written = Text("aaab**?", 10);
            var text = Text("aaAb", 40);
            var expression = written.Replace("*", ".*", StringComparison.Ordinal).Replace('?', '.');
            var pattern = LikePattern.Parse(written, Dialect.Typed);
            Assert.Equal(Regex.IsMatch(text, $"(?i)^{expression}$"), pattern.Matches(Encoding.UTF8.GetBytes(text), out var steps));
            Assert.InRange(steps, 0, pattern.Steps(text.Length));
        }
    }
}
