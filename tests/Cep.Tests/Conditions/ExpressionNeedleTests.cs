using System.Text;
using System.Text.RegularExpressions;
using Massif.Query;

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
    [InlineData("(?i)mimikatz", "mimi")]
    [InlineData("session-[0-9]+", "session-")]
    [InlineData(@"[^\]]abc", "abc")]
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
        Assert.True(TestOf(expression).Holds(Encoding.UTF8.GetBytes(match)));
    }

    /// <summary>Level 1 must miss what release 0.1.0 misses.</summary>
    [Theory]
    [InlineData("(?x) r o o t", "root", true)]
    [InlineData("(?ix) r o o t", "ROOT", false)]
    [InlineData("(?X) r o o t", "root", false)]
    [InlineData("(r(?#()oot)|((?#))admin", "root", true)]
    [InlineData("[a-z-[aeiou]]oot", "root", false)]
    [InlineData(@"[^\]]oot", "root", false)]
    [InlineData(@"[\](one|two)]", "o", true)]
    [InlineData("a{b|c}root", "a{b", false)]
    [InlineData("(?i)mimikatz", "MIMIKATZ", true)]
    [InlineData("(?i)mimikatz", "mimi\u212Aatz", false)]
    public void A_rule_finds_what_its_expression_matches(string expression, string user, bool isFoundAtLevel1)
    {
        var rules = RuleSet.Of(TestBatches.Rule(threshold: 1) with { Where = $"user.name matches {Token.Quote(expression)}" });
        bool Finds(RuleSet set)
        {
            var engine = new CorrelationEngine(set);
            engine.OnBatch(TestBatches.Edge, 1, TestBatches.Of(new TestEvent(1) { User = user }), new TestEngine(TestBatches.Rule()));
            return engine.Counters.Alarms == 1;
        }

        Assert.Equal((true, isFoundAtLevel1), (Finds(rules), Finds(Level1.Level1Needles.ApplyTo(rules))));
    }

    /// <summary>The long s (U+017F) and the dotted and dotless i do not, so needles can keep s and i.</summary>
    [Fact]
    public void Only_the_Kelvin_sign_matches_an_ASCII_character_when_case_is_ignored()
    {
        var test = TestOf("(?i)[ -~]");
        var others = Enumerable.Range(0x80, 0x10000 - 0x80).Where(code => test.Holds(Encoding.UTF8.GetBytes([(char)code])));
        Assert.Equal([0x212A], others);
    }

    [Fact]
    public void Unusual_syntax_hides_no_match()
    {
        var random = new Random(7);
        string[] pieces =
        [
            "a", "bk", "abc", " ", "#", "\n", "(", ")", "[", "[^", "]", "-[", "[:a:]", @"\", @"\]", @"\c", "{", "}", "{1}", ",", "|", "?",
            "*", "+", "(?i)", "(?ix)", "(?x:", "(?#", "(abc|bca)",
        ];
        var matched = 0;
        for (var i = 0; i < 20_000; i++)
        {
            var expression = string.Concat(random.GetItems(pieces, random.Next(2, 8)));
            var (needle, words) = (ExpressionNeedle.Of(expression), ExpressionNeedle.AlternativesOf(expression));
            if ((needle.Length == 0 && words.Length == 0) || TryParse(expression) is not { } regex) continue;
            for (var tries = 0; tries < 30; tries++)
            {
                var text = string.Concat(expression.Where(_ => random.Next(3) > 0).Select(one => one == 'k' && tries < 9 ? '\u212A' : one));
                if (!regex.IsMatch(text)) continue;
                matched++;
                bool Has(byte[] part) => text.Contains(Encoding.ASCII.GetString(part), StringComparison.Ordinal);
                Assert.True(Has(needle) && (words.Length == 0 || words.Any(Has)), $"'{expression}' matches '{text}'");
            }
        }

        Assert.InRange(matched, 1_000, int.MaxValue);

        static Regex? TryParse(string expression)
        {
            try
            {
                return new(expression, RegexOptions.CultureInvariant);
            }
            catch (ArgumentException)
            {
                return null;
            }
        }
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

    private static MatchesExpression TestOf(string expression) =>
        MatchesExpression.Parse(new(TokenKind.Quoted, expression, 1), PatternBudget.Unlimited(), Dialect.Typed);
}
