namespace Massif.Simulation.Tests;

public sealed class DomainWorldTests
{
    public static TheoryData<Scenario> Scenarios => [.. Enum.GetValues<Scenario>()];

    /// <summary>The fast tier's sample of the sweeps below.</summary>
    [Theory]
    [MemberData(nameof(Scenarios))]
    public void A_few_seeds_of_each_scenario_pass(Scenario scenario)
    {
        // Some scenarios have much longer runs.
        var seeds = scenario is Scenario.Commands or Scenario.CommandsInEpochs or Scenario.Outages or Scenario.Overload or Scenario.Paths
            or Scenario.Recovery or Scenario.Retention or Scenario.Decade or Scenario.Handover or Scenario.Fleet
            ? 1
            : 3;
        var outcome = SeedRunner.Run(seed => DomainWorld.Run(new(seed, 4, scenario)), from: 10_000, count: seeds);
        Assert.True(outcome.Failure is null, $"{scenario} {outcome.Failure?.Seed}: {outcome.Failure?.Detail}");
    }

    /// <summary>A fixed range; `massif simulate` runs any other.</summary>
    [Theory]
    [InlineData(4, 400)]
    [InlineData(5, 100)]
    [InlineData(7, 60)]
    [InlineData(8, 40)]
    [InlineData(10, 40)]
    [Trait(Tier.Name, Tier.Deep)]
    public void Every_promise_holds_for_every_seed(int replicas, int seeds)
    {
        var outcome = SeedRunner.Run(Worlds.Find("domain", replicas), from: 0, count: seeds);
        var replay = Worlds.ReplayLine("domain", replicas, outcome.Failure?.Seed ?? 0);
        Assert.True(outcome.Failure is null, $"{outcome.Failure?.Detail}\nReplay: {replay}");
        Assert.True(outcome.Delivered > seeds);
    }

    /// <summary>Each scenario by itself: none may be left out because the dice prefer the others.</summary>
    [Theory]
    [InlineData(Scenario.Lines, 4, 60)]
    [InlineData(Scenario.Fleet, 4, 20)]
    [InlineData(Scenario.Random, 7, 40)]
    [InlineData(Scenario.Split, 7, 60)]
    [InlineData(Scenario.Starve, 7, 40)]
    [InlineData(Scenario.Storm, 7, 40)]
    [InlineData(Scenario.Epochs, 4, 60)]
    [InlineData(Scenario.Outputs, 4, 100)]
    [InlineData(Scenario.Outputs, 7, 30)]
    [InlineData(Scenario.OldDecisions, 4, 60)]
    [InlineData(Scenario.StolenEdge, 4, 60)]
    [InlineData(Scenario.GivenUpRestart, 4, 60)]
    [InlineData(Scenario.Pair, 4, 200)]
    [InlineData(Scenario.Outages, 4, 30)]
    [InlineData(Scenario.Outages, 7, 6)]
    [InlineData(Scenario.Overload, 4, 20)]
    [InlineData(Scenario.Overload, 7, 3)]
    [InlineData(Scenario.WrongTime, 7, 3)]
    [InlineData(Scenario.Decade, 6, 4)]
    [InlineData(Scenario.Retention, 4, 20)]
    [InlineData(Scenario.Commands, 4, 12)]
    [InlineData(Scenario.Commands, 7, 3)]
    [InlineData(Scenario.CommandsInEpochs, 4, 8)]
    [InlineData(Scenario.Upgrade, 4, 60)]
    [InlineData(Scenario.Upgrade, 7, 10)]
    [InlineData(Scenario.Timely, 4, 30)]
    [InlineData(Scenario.Timely, 7, 6)]
    [InlineData(Scenario.Processes, 4, 20)]
    [InlineData(Scenario.Recovery, 6, 16)]
    [InlineData(Scenario.Custody, 4, 8)]
    [InlineData(Scenario.Custody, 7, 2)]
    [InlineData(Scenario.Chains, 4, 40)]
    [InlineData(Scenario.Evidence, 4, 6)]
    [InlineData(Scenario.Paths, 4, 80)]
    [InlineData(Scenario.Paths, 7, 10)]
    [InlineData(Scenario.Broker, 4, 30)]
    [InlineData(Scenario.Broker, 7, 3)]
    [InlineData(Scenario.Handover, 4, 30)]
    [Trait(Tier.Name, Tier.Deep)]
    public void Every_promise_holds_in_each_scenario(Scenario scenario, int replicas, int seeds)
    {
        var outcome = SeedRunner.Run(seed => DomainWorld.Run(new(seed, replicas, scenario)), from: 10_000, count: seeds);
        Assert.True(outcome.Failure is null, $"{scenario} {outcome.Failure?.Seed}: {outcome.Failure?.Detail}");
    }

    /// <summary>Seeds that once found a fault which the short ranges above did not.</summary>
    [Theory]
    [InlineData(9065, 4, Scenario.OldDecisions)] // A core forgot how its epoch had ended, and could not start any more.
    [InlineData(1006004, 10, null)] // A core whose epoch had ended and whose disk was slow took one turn after another.
    [InlineData(2000696, 4, null)] // An output left out events that one core still had.
    [InlineData(2010413, 4, null)] // A paused output acknowledged what was not durable yet.
    [InlineData(2001590, 4, null)] // The same, where nothing of the first of them belonged to the output.
    [InlineData(2012127, 4, null)] // An output left out what f + 1 cores still had, behind something that only one of them had.
    [InlineData(2015055, 7, null)]
    [InlineData(5069, 4, Scenario.Commands)] // The snapshots that the simulation itself asked for broke BoundedWriting.
    [InlineData(21062, 4, Scenario.Lines)] // One delayed frame held up a link for minutes after the faults had healed.
    [InlineData(6778, 4, null)] // The checker passed over lines that only the stolen machine had sent.
    [InlineData(10024, 4, Scenario.Broker)] // A delayed takeover of a session undid an acknowledged subscription.
    [InlineData(7310085, 4, Scenario.Broker)] // A start wrote the index of a journal before another log had cut its torn end.
    [InlineData(10004, 4, Scenario.Custody)] // Cuts without batches kept the peers of a new core from making a checkpoint.
    [InlineData(31, 8, null)] // An output left out events that only a core had which was still fetching older ones.
    [Trait(Tier.Name, Tier.Deep)]
    public void A_fault_that_was_found_stays_away(int seed, int replicas, Scenario? scenario) =>
        Assert.Null(DomainWorld.Run(new((ulong)seed, replicas, scenario)).Detail);

    [Theory]
    [InlineData(4)]
    [InlineData(10)]
    [Trait(Tier.Name, Tier.Deep)]
    public void The_same_seeds_give_the_same_trace_on_one_thread_and_on_many(int replicas)
    {
        var run = Worlds.Find("domain", replicas);
        var alone = SeedRunner.Run(run, from: 100, count: 16, workers: 1);
        var together = SeedRunner.Run(run, from: 100, count: 16, workers: 4);
        Assert.Equal(alone, together);
    }

    [Theory]
    [InlineData(Scenario.Lines)]
    [InlineData(Scenario.Random)]
    public void A_trace_that_is_read_is_the_same_trace(Scenario scenario)
    {
        var lines = new List<string>();
        Assert.Equal(DomainWorld.Run(new(5, 4, scenario)), DomainWorld.Run(new(5, 4, scenario), lines.Add));
        Assert.NotEmpty(lines);
    }

    /// <summary>The checkers demand that decisions from before the upgrade stay in effect, and that all states are equal.</summary>
    [Fact]
    public void An_upgrade_migrates_the_applications_to_their_next_version()
    {
        var lines = new List<string>();
        Assert.Null(DomainWorld.Run(new(3, 4, Scenario.Upgrade), lines.Add).Detail);
        var versions = lines.Select(line => line.Split("writes version ")).Where(parts => parts.Length == 2).Select(parts => parts[1][0]);
        Assert.Equal("12", string.Concat(versions.Distinct()));
    }

    [Fact]
    public void Other_seeds_give_other_traces()
    {
        var hashes = Enumerable.Range(0, 20).Select(seed => DomainWorld.Run(new((ulong)seed, 4)).Hash).ToHashSet();
        Assert.Equal(20, hashes.Count);
    }

    /// <summary>Shows that the checks can fail: with f + 1 Byzantine replicas the promises are void, and that is seen.</summary>
    [Theory]
    [InlineData(4)]
    [InlineData(7)]
    public void One_Byzantine_replica_too_many_is_noticed(int replicas)
    {
        var byzantine = ((replicas - 1) / 3) + 1;
        var outcome = SeedRunner.Run(
            seed => DomainWorld.Run(new(seed, replicas, Scenario.Split) { Byzantine = byzantine }), from: 0, count: 200);
        Assert.NotNull(outcome.Failure);
        Assert.Contains(outcome.Failure.Property, (string[])["Agreement", "Progress", "NoLoss", "Invariant"]);
    }

    [Fact]
    public void The_lowest_failing_seed_is_reported_whatever_the_threads_do()
    {
        var outcome = SeedRunner.Run(
            seed => new(seed, seed is 30 or 41 ? "Made up" : null, null, default, 1, 1, 1), from: 0, count: 1_000, workers: 4);
        Assert.Equal(30UL, outcome.Failure!.Seed);
        Assert.Equal(31, outcome.Seeds);
    }

    [Fact]
    public void A_replay_line_names_world_size_and_seed() =>
        Assert.Equal("massif simulate --world domain --replicas 7 --seeds 1 --from 12", Worlds.ReplayLine("domain", 7, 12));
}
