using Massif.Get.Ossim;

namespace Massif.Get.Tests;

/// <summary>The regular expressions of plug-ins. The expected groups are those of the module <c>re</c> of Python 2.7.</summary>
public sealed class PythonPatternTests
{
    [Theory]
    [InlineData(@"(a|ab)(c|bcd)(d*)", "xABCD", "A|BCD|")]
    [InlineData(@"(.*?) (.*) (\d{1,2}?)(\d{,2})", "a b c 1234", "a|b c|1|23")]
    [InlineData(@"(?:(\w),)+(x|)*$", "a,b,", "b|")]
    [InlineData(@"([]a-]+)([^\W\d]+)\b(\q{x}\041\x21)", "]-Aäö q{x}!!", null)]
    [InlineData(@"([]a-]+)([^\W\d]+)\b (\q{x}\041\x21)", "]-Aäö q{x}!!", "]-A|äö|q{x}!!")]
    [InlineData(@"user (((?!LOCAL SERVICE).)*?) at", "user LOCAL SERVICE at, user bob at", "bob|b")]
    [InlineData(@"(?=(\w+))(\w)", " door", "door|d")]
    [InlineData(@"(?=.*x)(b)", "abx", "b")]
    [InlineData(@"(?<=to )(?<!not to )(\w+)", "not to a, to b", "b")]
    [InlineData(@"(?P<ip>[\d.]+);.*?(?P=ip):(\d+)", "1.2;9.9:1 1.2:2", "1.2|2")]
    [InlineData(@"(a|ab)b?.*?x\1$", "abxab", "ab")] // The same choice fails with one text of the group, and fits with another.
    [InlineData(@"^(\()?(?(1)(\d+)\)|(\w+))$", "(12)", "(|12|")]
    [InlineData(@"^(\()?(?(1)(\d+)\)|(\w+))$", "(ab", null)]
    [InlineData(@"^(<)?(\w+)(?(1)>)$", "ab", "|ab")]
    [InlineData(@"(?=(?:a*)*b)(a)", "ab", "a")] // A round that reads nothing ends its loop.
    [InlineData(@"(?=(a))ax|ab", "ab", "")]
    [InlineData(@"(?=(a+))a*b\1", "baaabac", "a")] // A look that fits is not tried in another way.
    [InlineData(@"(\w+) \1", "Ab aB", "Ab")]
    [InlineData(@"(a)?b\1", "b", null)]
    [InlineData(@"^(?:(a+)a*,|\1;)+$", "aa,a;", "a")] // The group comes from the round before.
    [InlineData(@"(a)$", "a\n", "a")]
    [InlineData(@"\B(\w)", "ab", "b")]
    public void The_groups_are_those_of_Python(string regexp, string text, string? groups)
    {
        var (pattern, matcher) = (PythonPattern.Parse(regexp, out _)!, new PatternMatcher(text, 10_000));
        Assert.Equal(groups, matcher.Fits(pattern) ? string.Join('|', Enumerable.Range(1, pattern.Groups).Select(matcher.Group)) : null);
        Assert.False(matcher.IsOverLimit);
    }

    [Theory]
    [InlineData(@"(a\x0a?)\nb", "a\nb", "a")]
    [InlineData(@"a(\s*)\nb", "a \nb", " ")]
    [InlineData(@"a\n(?<=\s)b", "a\nb", null)]
    [InlineData(@"(\s)x\1\nb", "\rx\r\nb", null)]
    [InlineData(@"a\nb*", "a", null)]
    [InlineData(@"(a)\n(b)\1", "a\nbb", "a|b")]
    [InlineData(@"(a*)b\n(a*)b", "ab\nab", "a|a")]
    public void Each_part_of_an_expression_for_several_lines_sees_only_its_line(string regexp, string text, string? groups) =>
        The_groups_are_those_of_Python(regexp, text, groups);

    [Theory]
    [InlineData(@"(a|aa)+b", false)]
    [InlineData(@".*.*.*(a*)*b", false)]
    [InlineData(@"(a|aa)+\1b", true)]
    [InlineData(@"(?=(a|aa)+b)", true)]
    [InlineData(@"(?!(a|aa)+b)", true)] // A look that was given up does not count as one that failed.
    public void Only_looks_and_references_take_more_than_linear_time_and_they_end_at_the_limit(string regexp, bool isOverLimit)
    {
        var matcher = new PatternMatcher(new('a', 1_000), 50_000);
        Assert.False(matcher.Fits(PythonPattern.Parse(regexp, out _)!));
        Assert.Equal(isOverLimit, matcher.IsOverLimit);
    }

    [Theory]
    [InlineData(@"x(?:a?){2000}")] // The memory for the choices is cleared.
    [InlineData(@"^(a{2000})(?:(?=\1)a)*b")] // A long group is compared many times.
    public void An_instruction_with_much_work_counts_as_many_steps(string regexp) => AssertOverLimit(regexp, new('a', 8_000));

    [Fact]
    public void The_groups_that_are_cleared_for_each_line_count_as_steps() =>
        AssertOverLimit($@"x{string.Concat(Enumerable.Repeat("()", 500))}\nx", new('\n', 1_000));

    [Theory]
    [InlineData(@"(a", "has a '(' without ')'")]
    [InlineData(@"a)", "has a ')' without '('")]
    [InlineData(@"[a-", "has a '[' without ']'")]
    [InlineData(@"[z-a]", "has an invalid character range")]
    [InlineData(@"a\", "ends with a backslash")]
    [InlineData(@"(a)\2", "refers to unknown group '2'")]
    [InlineData(@"(?P<a>x)(?P<a>y)", "has two groups named 'a'")]
    [InlineData(@"(?<=a+)b", "has a variable-length lookbehind")]
    [InlineData(@"(?>a)", "has an unknown group type")]
    [InlineData(@"((a{99}){99}){99}", "is too large")]
    [InlineData(@"(?:){99999999999}", "is too large")]
    public void An_error_is_named(string regexp, string error)
    {
        Assert.Null(PythonPattern.Parse(regexp, out var reason));
        Assert.Equal($"its regexp {error}", reason);
    }

    [Fact]
    public void Groups_inside_each_other_do_not_fill_the_stack() => Assert.Null(PythonPattern.Parse(new('(', 9_000), out _));

    private static void AssertOverLimit(string regexp, string text)
    {
        var matcher = new PatternMatcher(text, 100_000);
        Assert.False(matcher.Fits(PythonPattern.Parse(regexp, out _)!));
        Assert.True(matcher.IsOverLimit);
    }
}
