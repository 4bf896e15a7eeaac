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
    public void The_groups_are_those_of_Python(string regexp, string text, string? groups)
    {
        var (pattern, matcher) = (PythonPattern.Parse(regexp, out _)!, new PatternMatcher(text, 10_000));
        Assert.Equal(groups, matcher.Fits(pattern) ? string.Join('|', Enumerable.Range(1, pattern.Groups).Select(matcher.Group)) : null);
        Assert.False(matcher.IsOverLimit);
    }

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
    [InlineData(@"(a", "has a '(' without ')'")]
    [InlineData(@"a)", "has a ')' without '('")]
    [InlineData(@"[a-", "has a '[' without ']'")]
    [InlineData(@"[z-a]", "has a wrong range of characters")]
    [InlineData(@"a\", "ends with a backslash")]
    [InlineData(@"(a)\2", "refers to no group with '2'")]
    [InlineData(@"(?P<a>x)(?P<a>y)", "has two groups 'a'")]
    [InlineData(@"(?<=a+)b", "looks back at a text without a fixed length")]
    [InlineData(@"(?>a)", "has an unknown kind of group")]
    [InlineData(@"((a{99}){99}){99}", "is too large")]
    [InlineData(@"(?:){99999999999}", "is too large")]
    public void A_mistake_is_named(string regexp, string mistake)
    {
        Assert.Null(PythonPattern.Parse(regexp, out var reason));
        Assert.Equal($"its regexp {mistake}", reason);
    }

    [Fact]
    public void Groups_inside_each_other_do_not_fill_the_stack() => Assert.Null(PythonPattern.Parse(new('(', 9_000), out _));
}
