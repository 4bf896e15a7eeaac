namespace Massif.Simulation.Tests;

public sealed class ColdWorldTests
{
    /// <summary>A fault that never takes effect would pass every check. The seeds are fixed, so no budget affects the result.</summary>
    [Theory]
    [InlineData(4)]
    [InlineData(7)]
    [Trait(Tier.Name, Tier.Deep)]
    public void History_is_kept_under_every_kind_of_fault(int replicas)
    {
        var missing = Enum.GetNames<ColdOccurrence>().ToHashSet();
        for (var seed = 10_000UL; missing.Count > 0 && seed < 10_200; seed++)
            missing.ExceptWith(Runs.Passing(ColdStoreScenario.Definition, replicas, seed).Marks);
        Assert.Empty(missing);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void A_seed_gives_the_same_run_again() =>
        Assert.Equal(Runs.Passing(ColdStoreScenario.Definition, 4, seed: 1).Hash, ColdWorld.Run(new(1, 4), lines: _ => { }).Hash);

    /// <summary>Shows that the checks can fail: f + 1 cores that list the same forgeries outvote the others.</summary>
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void One_faulty_core_too_many_is_noticed()
    {
        var outcome = SeedRunner.Run(seed => ColdWorld.Run(new(seed, 4) { Byzantine = 2 }), from: 0, count: 20);
        Assert.Equal("NothingForged", outcome.Failure?.Property);
    }
}
