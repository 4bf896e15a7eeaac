using Massif.Get.Definitions;

namespace Massif.Get.Tests.Definitions;

/// <summary>Patterns with parts that a message may lack.</summary>
public sealed class OptionalPartsTests
{
    [Fact]
    public void Each_combination_is_a_pattern_and_the_longest_comes_first() =>
        Assert.Equal(["a<_>bc", "a<_>b", "abc", "ab"], OptionalParts.Expand("a<optional><_></optional>b<optional>c</optional>", out _));

    [Theory]
    [InlineData("a<optional>b", "needs a")]
    [InlineData("a</optional>b", "needs a")]
    [InlineData("<optional>a<optional>b</optional></optional>", "needs a")]
    [InlineData("@@@@@", "at most 4")]
    public void An_error_is_named(string text, string expected)
    {
        Assert.Empty(OptionalParts.Expand(text.Replace("@", "<optional>a</optional>", StringComparison.Ordinal), out var error));
        Assert.Contains(expected, error, StringComparison.Ordinal);
    }
}
