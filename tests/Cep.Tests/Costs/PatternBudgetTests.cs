using Massif.Query;

namespace Massif.Cep.Tests;

/// <summary>What the conditions of one request may cost together.</summary>
public sealed class PatternBudgetTests
{
    // A table of 900 characters by 9,900 positions, which is the most that a condition's expression can have.
    private static readonly string Largest = $"{string.Concat(Enumerable.Range(0, 900).Select(i => (char)(0x4E00 + (2 * i))))}.{{9000}}";

    [Fact]
    public void A_query_has_limits_for_memory_and_steps()
    {
        static string? ErrorIn(string test, int times) =>
            EventFilter.TryParseSearch(string.Join(" or ", Enumerable.Repeat(test, times)), out _, out var error) ? null : error;
        Assert.Null(ErrorIn($"message matches \"{Largest}\"", 1));
        Assert.Contains("16 MiB", ErrorIn($"message matches \"{Largest}\"", 64), StringComparison.Ordinal);
        Assert.Null(ErrorIn(CostlyPattern.InLine(200), 64));
        Assert.Contains("steps per byte", ErrorIn(CostlyPattern.InLine(6_000), 4), StringComparison.Ordinal);
        Assert.Contains("steps per byte", ErrorIn($"message like \"*{new string('?', 20_000)}*\"", 1), StringComparison.Ordinal);
        Assert.Null(ErrorIn($"message like \"*{new string('a', 20_000)}*\"", 1));
    }

    [Theory]
    [InlineData("message matches \".{9000}\" or ")]
    [InlineData("message like (a,a,a,a,a) or ")]
    [InlineData("(((((((((((((((((((((((((((((")]
    public void Compiling_ends_at_the_limit_of_all_rules(string part)
    {
        const long Limit = 1024 * 1024;
        var where = string.Concat(Enumerable.Repeat(part, 800)) + "exists message";
        List<RuleDefinition> rules = [.. Enumerable.Range(0, 2_000).Select(i => TestBatches.Rule() with { Id = $"r{i}", Where = where })];
        var before = GC.GetAllocatedBytesForCurrentThread();
        Assert.False(RuleSet.TryCreate(rules, out _, out var errors, budget: new(new(Limit, long.MaxValue))));
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 32 * Limit);
        Assert.Contains("1 MiB", errors[^1].Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("event.action == login", true)]
    [InlineData("event.action matches \"l.*[gx]in\" or event.action like \"*o?t*\"", false)]
    public void Tests_of_the_header_have_a_limit_in_all_rules_together(string where, bool isAccepted)
    {
        List<RuleDefinition> rules = [.. Enumerable.Range(0, 5_000).Select(i => TestBatches.Rule() with { Id = $"r{i}", Where = where })];
        Assert.True(RuleSet.TryCreate(rules[..100], out _, out _, budget: new(PatternCost.OfRules)));
        Assert.Equal(isAccepted, RuleSet.TryCreate(rules, out _, out var errors, budget: new(PatternCost.OfRules)));
        Assert.All(errors, error => Assert.Contains("steps per byte", error.Message, StringComparison.Ordinal));
    }

    [Fact]
    public void Only_the_conditions_of_rules_on_alarms_count_their_steps()
    {
        var ofEvents = TestBatches.Rule() with { Id = "events", Where = CostlyPattern.InLine(6_000) };
        var where = $"rule.name matches \"{CostlyPattern.Of(6_000)}\"";
        var ofAlarms = TestBatches.Rule() with { Id = "alarms", AlarmsOf = ["events"], Where = where };
        Assert.True(RuleSet.TryCreate([ofEvents], out _, out _, budget: new(PatternCost.OfRules)));
        Assert.False(RuleSet.TryCreate([ofEvents, ofAlarms], out _, out var errors, budget: new(PatternCost.OfRules)));
        Assert.Contains("steps per byte", Assert.Single(errors).Message, StringComparison.Ordinal);
    }
}
