using System.Text;
using System.Text.RegularExpressions;

namespace Massif.Cep.Tests;

public sealed class ExpressionNeedleTests
{
    [Theory]
    [InlineData("mimikatz", "mimikatz")]
    [InlineData("(?i)powershell.+-enc", "powershell")]
    [InlineData(@"^c:\\windows\\[a-z]+\.exe$", @"c:\windows\")]
    [InlineData("abc?def", "def")]
    [InlineData("abc+d", "abc")]
    [InlineData("ab{2,3}cdef", "cdef")]
    [InlineData("one|three", "")]
    [InlineData("(one|three)four", "four")]
    [InlineData("[|]five", "five")]
    [InlineData(@"\x41bcd", "")] // The escape is not understood.
    [InlineData("(?x) a b c", "")]
    [InlineData(@"a\|bcd", "bcd")]
    [InlineData("ab*?cde", "cde")]
    [InlineData("ungültiger", "ltiger")]
    [InlineData(@"abcd\€ef", "abcd")]
    public void The_longest_text_outside_of_groups_is_found(string expression, string expected)
    {
        Assert.Equal(expected, Encoding.ASCII.GetString(ExpressionNeedle.Of(expression)));
    }

    [Theory]
    [InlineData("(?i)/(Uploads?|avatars)/.*[.]php", "upload avatars", "/UPLOAD/a.php")]
    [InlineData("(one|two)?(six|ten)+", "six ten", "ten")]
    [InlineData("(one|two){0,1}x", "", "x")]
    [InlineData("(one|two)|x", "", "x")]
    [InlineData("(one|two|)x", "", "x")]
    [InlineData("[(one|two)]", "", "o")]
    [InlineData("(?ix)(one|two) ?x", "", "x")]
    [InlineData("(?i)(kit|two)", "kit two", "\u212Ait")]
    public void Only_a_mandatory_group_of_words_excludes_texts(string expression, string words, string match)
    {
        Assert.Equal(words, string.Join(' ', ExpressionNeedle.AlternativesOf(expression).Select(Encoding.ASCII.GetString)));
        Assert.True(MatchesExpression.Parse(expression, out _)!.Holds(Encoding.UTF8.GetBytes(match)));
    }

    [Fact]
    public void It_stands_in_every_text_that_an_expression_matches()
    {
        var random = new Random(7);
        string[] pieces = ["a", "b", "ab", "a?", "b*", "(a|b)", "[ab]", "b+", "(ab)?", ".", "a{1,2}", "(?:ba)+", "a*?", @"\w", "é", "é+"];
        var matched = 0;
        for (var i = 0; i < 20_000; i++)
        {
            var expression = string.Concat(Enumerable.Range(0, random.Next(1, 6)).Select(_ => pieces[random.Next(pieces.Length)]));
            var text = string.Concat(Enumerable.Range(0, random.Next(0, 9)).Select(_ => "aabbé"[random.Next(5)]));
            if (!Regex.IsMatch(text, expression)) continue;
            matched++;
            Assert.Contains(Encoding.ASCII.GetString(ExpressionNeedle.Of(expression)), text, StringComparison.Ordinal);
        }

        Assert.InRange(matched, 1_000, 20_000);
    }
}
