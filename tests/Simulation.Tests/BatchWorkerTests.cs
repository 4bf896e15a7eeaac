namespace Massif.Simulation.Tests;

public sealed class BatchWorkerTests
{
    /// <summary>The checkers compare the states and the outputs of cores with and without workers. The trace has all timing.</summary>
    [Theory]
    [InlineData("Lines", 5)]
    [InlineData("Outputs", 3)]
    public void Early_late_and_lost_results_change_nothing(string name, ulong seed)
    {
        var draw = Scenario.Find(name)!.Draw!;
        var helped = DomainWorld.Run(new(seed, 4), draw, lines: null);
        var alone = DomainWorld.Run(new(seed, 4), (settings, prng) => draw(settings, prng) with { HasBatchWorkers = false }, lines: null);

        Assert.Null(helped.Detail);
        Assert.Equal(alone.Hash, helped.Hash);
        Assert.All([Marks.ResultInTime, Marks.ResultLate, Marks.ResultLost], mark => Assert.Contains(mark, helped.Marks!));
    }

    /// <summary>The checkers find lines that are lost, repeated or out of order, and promises that overtake a batch.</summary>
    [Theory]
    [InlineData("Lines")]
    [InlineData("CommandsInEpochs")]
    [Trait(Tier.Name, Tier.Deep)]
    public void Late_and_lost_results_of_an_edges_packers_lose_no_line(string name)
    {
        var draw = Scenario.Find(name)!.Draw!;
        var outcome = DomainWorld.Run(
            new(1, 4), (settings, prng) => draw(settings, prng) with { HasPackers = true }, lines: null);

        Assert.Null(outcome.Detail);
        Assert.All([Marks.PackedBatchLate, Marks.PackedBatchLost], mark => Assert.Contains(mark, outcome.Marks!));
    }
}
