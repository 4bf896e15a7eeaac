using Massif.Analysis.Rori;
using Massif.Configuration;

namespace Massif.Analysis.Tests;

public sealed class RoriTests
{
    private static readonly Countermeasure Block = new("block", 0.8m, 0.6m, 800, null);
    private static readonly RoriModel Reference =
        new(80_000, 60_000, [new("shutdown", 1, 0.95m, 45_000, null), Block, new("limit", 0.5m, 0.9m, 1_500, null)]);

    [Fact]
    public void The_reference_results_hold()
    {
        Assert.Equal(
            [("block", 61.84m), ("limit", 56.10m), ("shutdown", 29.52m)],
            RoriRanking.Rank(Reference).Select(one => (one.Countermeasure.Name, Math.Round(one.Rori, 2))));
        var pair = RoriRanking.RankPairs(Reference)[0];
        Assert.Equal(("block", "limit", 80.42m), (pair.First.Name, pair.Second.Name, Math.Round(pair.Rori, 2)));
    }

    [Fact]
    public void Robustness_names_the_changes_that_flip_the_choice()
    {
        var result = new RoriRobustness(Reference);
        Assert.Equal(
            [("block", 0.4m), ("block", 0.3m), ("limit", 1m), ("limit", 1m), ("shutdown", 22_500m)],
            result.Flips.Where(one => one.Best != "block").Select(one => (one.Of!, one.To)));
        Assert.Empty(new RoriRobustness(Reference with { Countermeasures = [Block] }).Flips);
        var marginal = new RoriRobustness(new(2_000, 100, [Block]));
        Assert.Equal("If ALE is 1,000 instead of 2,000, none pays off.", marginal.Describe(marginal.FlipsOf("block")[0]));
    }

    [Theory]
    [InlineData("0", "effectiveness: 80%, coverage: .5, cost: 0.000_001", null)]
    [InlineData("0", "effectiveness: 1, coverage: 1, cost: 0", "divides by")]
    [InlineData("1", "effectiveness: 80, coverage: 1, cost: 0", "0 to 1")]
    [InlineData("60,000", "effectiveness: 1, coverage: 1, cost: 0", "aiv")]
    [InlineData("1", "effectiveness: 1, coverage: 1, cost: -1", "cost")]
    [InlineData("1", "effectiveness: 1, coverage: 1, cost: 1}, {name: a, effectiveness: 1, coverage: 1, cost: 2", "twice")]
    public void Invalid_input_is_named_and_never_breaks_the_ranking(string aiv, string fields, string? error)
    {
        var errors = new ConfigErrors();
        var root = YamlDocument.Parse("file", $"ale: 1e15\naiv: {aiv}\ncountermeasures: [{{name: a, {fields}}}]", errors)!;
        Assert.NotEmpty(new RoriRobustness(RoriReader.Read(root)).Summary);
        if (error is null) Assert.Empty(errors.Items);
        else Assert.Contains(error, Assert.Single(errors.Items).ToString(), StringComparison.Ordinal);
    }
}
