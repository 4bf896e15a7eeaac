using System.Collections.Concurrent;

namespace Massif.Simulation.Tests;

public sealed class ColdWorldTests
{
    /// <summary>A fault that never takes effect would pass every check, so the sweep must also have each of them.</summary>
    [Theory]
    [InlineData(4, 60)]
    [InlineData(7, 20)]
    [Trait(Tier.Name, Tier.Deep)]
    public void History_is_kept_under_every_kind_of_fault(int replicas, int seeds)
    {
        var occurred = new ConcurrentBag<ColdOccurrence>();
        var outcome = SeedRunner.Run(seed => ColdWorld.Run(new(seed, replicas), onEnd: Collect), from: 10_000, count: seeds);
        var replay = Worlds.ReplayLine("domain", replicas, outcome.Failure?.Seed ?? 0, Scenario.ColdStore);
        Assert.True(outcome.Failure is null, $"{outcome.Failure?.Property}: {outcome.Failure?.Detail}\nReplay: {replay}");
        Assert.Empty(Enum.GetValues<ColdOccurrence>().Except(occurred));

        void Collect(IReadOnlyDictionary<ColdOccurrence, int> counts)
        {
            foreach (var occurrence in counts.Keys) occurred.Add(occurrence);
        }
    }

    [Fact]
    public void A_seed_gives_the_same_run_again() => Assert.Equal(ColdWorld.Run(new(1, 4)), ColdWorld.Run(new(1, 4), lines: _ => { }));

    /// <summary>Shows that the checks can fail: f + 1 cores that list the same forgeries outvote the others.</summary>
    [Fact]
    public void One_faulty_core_too_many_is_noticed()
    {
        var outcome = SeedRunner.Run(seed => ColdWorld.Run(new(seed, 4) { Byzantine = 2 }), from: 0, count: 20);
        Assert.Equal("NothingForged", outcome.Failure?.Property);
    }
}
