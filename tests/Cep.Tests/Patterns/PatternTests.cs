using System.Text;
using System.Text.RegularExpressions;
using Massif.Query;

namespace Massif.Cep.Tests;

public sealed class PatternTests
{
    private const long MiB = 1024 * 1024;

    private static readonly string AllChars = new([.. Enumerable.Range(0, char.MaxValue + 1).Select(code => (char)code)]);

    /// <summary>Gets expressions of at most 1,024 characters that each strain one part of the engine, or .NET's.</summary>
    public static TheoryData<string> Hostile =>
    [
        Different(900),
        "(?i)" + string.Concat(Enumerable.Range(0x100, 1_000).Select(code => (char)code)),
        $"(?:{Different(990)}){{10}}",
        $"(?:{string.Join('|', Different(660).Chunk(2).Select(two => new string(two)))}){{15}}",
        ".*a.{300}[cd]|[ef]",
        "(.*a.{30}){30}[cd]",
        "a.{9990}[cd]",
        "(?:a?b?){4990}[cd]",
        "(?:a||){7000}[cd]",
        string.Concat(Enumerable.Repeat("([ab])", 160)) + ".{3000}[cd]",
        "(?i)" + string.Concat(Different(170).Select(one => $@"[\w{one}]")),
        "(?i)" + string.Concat(Different(170).Select(one => $"[ -{one}]")),
        new string('(', 510) + "a" + new string(')', 510),
        new string('(', 340) + "a" + string.Concat(Enumerable.Repeat(")*", 340)),
        new string('(', 100) + @"\b" + string.Concat(Enumerable.Repeat("){99999}", 100)),
    ];

    [Theory]
    [MemberData(nameof(Hostile), DisableDiscoveryEnumeration = true)]
    public void A_hostile_expression_works_within_32_MiB(string expression)
    {
        var text = new string(new Random(1).GetItems<char>("ab", 1_024)) + "c";
        var before = GC.GetAllocatedBytesForCurrentThread();
        var pattern = Compile(expression);
        var isMatch = pattern.IsMatch(text);
        var match = pattern.Match(text);
        var allocated = GC.GetAllocatedBytesForCurrentThread() - before;

        Assert.InRange(allocated, 0, 32 * MiB);
        Assert.InRange(pattern.Bytes, 1, allocated + 4_096);
        Assert.Equal(isMatch, match is not null);
    }

    [Theory]
    [InlineData("a{9999}", true)]
    [InlineData("a{10000}", false)]
    [InlineData("^a{1999}", true)]
    [InlineData("^a{2000}", false)]
    [InlineData("(a|b){9999}", true)]
    [InlineData("(a+){5000}", false)]
    [InlineData("((a{9999}){9999}){2147483646}", false)]
    [InlineData("a{2147483647}", true)]
    [InlineData("(?=a)b", false)]
    [InlineData("(?<!a)b", false)]
    [InlineData("(?>a+)b", false)]
    [InlineData(@"(a)\1", false)]
    [InlineData(@"(?<n>a)\k<n>", false)]
    [InlineData(@"(?<12>a)\12", false)]
    [InlineData(@"(a)\12", true)]
    [InlineData("(a)(?(1)b|c)", false)]
    [InlineData("(?<a>a)(?<b-a>b)", false)]
    [InlineData(@"\Ga", false)]
    [InlineData("a|(?!)", true)]
    [InlineData("(?:(?=a)){0}b", true)]
    public void It_supports_what_dotnet_supports_without_backtracking(string expression, bool isSupported)
    {
        Assert.Equal(isSupported, Record.Exception(() => new Regex(expression, RegexOptions.NonBacktracking)) is null);
        Assert.Equal(isSupported, Pattern.Compile(expression, out _) is not null);
    }

    [Fact]
    public void What_would_exceed_a_limit_is_refused()
    {
        string[] expressions =
        [
            new('a', Pattern.MaxLength + 1),
            Different(9_000),
            new string('(', 4_000) + new string(')', 4_000),
            "[a" + string.Concat(Enumerable.Repeat("-[a", 1_000)) + new string(']', 1_001),
            "(?:a||||||||){9000}",
            string.Concat(Enumerable.Repeat("(a)", 300)) + ".{9000}",
            new string('(', 100) + "a" + string.Concat(Enumerable.Repeat("){4}", 100)),
        ];
        Assert.All(expressions, expression => Assert.Null(Pattern.Compile(expression, out _)));
    }

    [Fact]
    public void An_expression_of_900_different_characters_finds_them()
    {
        var pattern = Compile(Different(900));
        Assert.True(pattern.IsMatch(Encoding.UTF8.GetBytes($"x{Different(900)}y")));
        Assert.False(pattern.IsMatch(Different(899)));
    }

    [Theory]
    [InlineData("a.{300}c", 300, 300)]
    [InlineData("a.{70,200}c", 70, 200)]
    [InlineData("a(?:.|xy){60,130}?c", 60, 130)]
    public void Long_repetitions_have_exact_bounds(string expression, int least, int most)
    {
        var pattern = Compile(expression);
        var matching = Enumerable.Range(0, 400).Where(gap => pattern.IsMatch($"a{new string('b', gap)}c"));
        Assert.Equal(Enumerable.Range(least, most - least + 1), matching);
    }

    /// <summary>The expression has 2^21 states, so its cache is dropped again and again while other threads use it.</summary>
    [Fact]
    public void Results_do_not_depend_on_the_cache_or_on_other_threads()
    {
        var pattern = Compile("a.{20}c");
        Parallel.For(0, 4, seed =>
        {
            var random = new Random(seed);
            for (var round = 0; round < 1_000; round++)
            {
                var text = new string(random.GetItems<char>("ab", 200)) + "c";
                Assert.Equal(text[^22] == 'a', pattern.IsMatch(text));
            }
        });
    }

    [Fact]
    public void The_caches_of_all_patterns_stay_within_their_budget()
    {
        var slots = Enumerable.Range(0, 200).Select(_ => new CacheSlot()).ToList();
        foreach (var slot in slots)
        {
            var cache = new StateCache(slot, symbols: 1_000, words: 1);
            for (var state = 1UL; state < 50; state++) cache.Record(cache.LastIdle, 0, [state, 0]);
            Assert.InRange(slots.Sum(one => (long)(one.Cache?.Table.Length ?? 0) * sizeof(int)), 0, Pattern.CacheBytes);
        }
    }

    [Fact]
    public void Every_character_has_the_cases_that_dotnet_gives_it()
    {
        // Two characters differ in one of 16 bits, so these sets reveal every pair that only one side takes for equal.
        for (var bit = 1; bit <= char.MaxValue; bit *= 2)
        {
            foreach (var value in new[] { 0, bit })
            {
                var set = CharSet.Of([.. AllChars.Where(one => (one & bit) == value).Select(one => new CharRange(one, one + 1))]);
                var ranges = set.Ranges.ToArray().Select(range => $@"\u{range.Start:x4}-\u{range.End - 1:x4}");
                var oracle = new Regex($"(?i)[{string.Concat(ranges)}]+", RegexOptions.CultureInvariant);
                var expected = oracle.Matches(AllChars).Select(run => new CharRange(run.Index, run.Index + run.Length));
                Assert.Equal(expected, LetterCases.WithAllCases(set).Ranges.ToArray());
            }
        }
    }

    [Theory]
    [InlineData(@"\w")]
    [InlineData(@"\S")]
    [InlineData(@"\b.")]
    [InlineData(@"(?i)[^\p{Lu}\d]")]
    [InlineData(@"(?i)\P{IsGreek}")]
    [InlineData(@"(?i)[\p{IsBasicLatin}-[a-f]]")]
    public void A_class_has_the_characters_that_dotnet_gives_it(string expression)
    {
        var pattern = Compile(expression);
        var oracle = new Regex(expression, RegexOptions.NonBacktracking | RegexOptions.CultureInvariant);
        Assert.DoesNotContain(AllChars, one => pattern.IsMatch([one]) != oracle.IsMatch([one]));
    }

    /// <summary>Cores charge these steps, so they must stay as they are at a released level.</summary>
    [Theory]
    [InlineData("abc", 10)]
    [InlineData(@"(?i)\bselect\s.{0,300}\sfrom\b", 18)]
    [InlineData("(get|put|post) /", 14)]
    [InlineData("(.*a.{30}){30}[cd]", 85)]
    public void The_steps_follow_from_the_expression(string expression, int steps) => Assert.Equal(steps, Compile(expression).StepsPerChar);

    private static string Different(int count) => new([.. Enumerable.Range(0, count).Select(index => (char)(0x4e00 + (2 * index)))]);

    private static Pattern Compile(string expression) => Pattern.Compile(expression, out var error) ?? throw new ArgumentException(error);
}
