using Xunit.Abstractions;

namespace Massif.Simulation.Tests;

[Trait(Tier.Name, Tier.Deep)]
public sealed class SweepTests(ITestOutputHelper output)
{
    public static IEnumerable<object[]> ScenariosAndSizes =>
        from scenario in Scenario.All
        from replicas in scenario.SweepSizes
        select new object[] { scenario.Name, replicas };

    [Theory]
    [MemberData(nameof(ScenariosAndSizes))]
    public void Every_promise_holds_for_fresh_seeds(string name, int replicas)
    {
        var scenario = Scenario.Find(name)!;
        var share = (double)scenario.SweepWeight / Scenario.All.Sum(one => one.SweepWeight * one.SweepSizes.Count);
        var delivered = 0L;

        var seeds = new SeedSweep($"{name} {replicas}").Run(
            Budget.Simulation * share, seed => Interlocked.Add(ref delivered, Runs.Passing(scenario, replicas, (ulong)seed).Delivered));

        output.WriteLine($"{seeds} seeds, {delivered} deliveries");

        // One seed may deliver nothing, for example if all its edges are Byzantine. Many never do.
        Assert.True(seeds < 20 || delivered > seeds, $"{seeds} seeds have delivered only {delivered} batches.");
    }
}
