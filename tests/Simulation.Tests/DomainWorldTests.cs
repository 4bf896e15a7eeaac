namespace Massif.Simulation.Tests;

public sealed class DomainWorldTests
{
    public static TheoryData<string> Scenarios => [.. Scenario.All.Select(scenario => scenario.Name)];

    /// <summary>The fast tier's sample of the sweep: a seed with a short plan, because the longest take many times as long.</summary>
    [Theory]
    [MemberData(nameof(Scenarios))]
    public void A_seed_of_each_scenario_passes(string name)
    {
        var scenario = Scenario.Find(name)!;
        var replicas = scenario.SweepSizes[0];
        var shortest = Enumerable.Range(10_000, 32).Select(seed => new RunSettings((ulong)seed, replicas)).MinBy(LengthOf)!;
        Runs.Passing(scenario, replicas, shortest.Seed);

        long LengthOf(RunSettings settings)
        {
            if (scenario.Draw is not { } draw) return 0;
            var plan = DomainWorld.PlanOf(settings, draw);
            return plan.FaultyPeriod * plan.LinesPerEdge * Math.Max(1, plan.CorrectEdges) * (1 + plan.EpochChanges);
        }
    }

    [Fact]
    public void Every_released_scenario_is_found_in_any_letter_case()
    {
        const string Released = "Lines Random Split Starve Storm Epochs Outputs OldDecisions StolenEdge GivenUpRestart Pair Commands "
            + "CommandsInEpochs Upgrade Outages Timely Overload Chains Paths Broker Processes Recovery Evidence Custody Retention "
            + "WrongTime Decade Divergence Handover Fleet ColdStore";
        Assert.All(Released.Split(' '), name => Assert.Equal(name, Scenario.Find(name.ToUpperInvariant())?.Name));
        Assert.Distinct(Scenario.All.Select(scenario => scenario.Name));
    }

    [Fact]
    public void Another_driver_with_its_own_draws_changes_nothing_else()
    {
        static RunPlan Draw(RunSettings settings, Prng prng) => StormScenario.Draw(settings, prng).WithEpochs(prng);

        static RunPlan DrawWithIdler(RunSettings settings, Prng prng)
        {
            prng.Next();
            var plan = Draw(settings, prng);
            return plan with { Drivers = plan.Drivers.Insert(0, new("idler", (world, choices) => new Idler(world, choices))) };
        }

        var without = DomainWorld.Run(new(1, 4), Draw, lines: null);
        var with = DomainWorld.Run(new(1, 4), DrawWithIdler, lines: null);

        Assert.Null(without.Detail);
        Assert.True(with.Events > without.Events);
        Assert.Equal(without.Hash, with.Hash);
    }

    [Theory]
    [InlineData(true, "MadeUp")]
    [InlineData(false, "Crash")]
    public void A_stray_exception_is_not_reported_as_a_violated_property(bool isViolation, string expected)
    {
        Exception error = isViolation ? new PropertyViolationException("MadeUp", "") : new InvalidOperationException();
        Assert.Equal(expected, SeedOutcome.Judge(() => throw error).Property);
    }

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
    [InlineData("Lines")]
    [InlineData("Random")]
    public void A_trace_that_is_read_is_the_same_trace(string name)
    {
        var scenario = Scenario.Find(name)!;
        var lines = new List<string>();
        var unread = scenario.Run(new(5, 4));
        var read = scenario.Run(new(5, 4), lines.Add);
        Assert.Equal(unread with { Marks = read.Marks }, read);
        Assert.NotEmpty(lines);
    }

    /// <summary>The checkers demand that decisions from before the upgrade stay in effect, and that all states are equal.</summary>
    [Fact]
    public void An_upgrade_migrates_the_applications_to_their_next_version()
    {
        var lines = new List<string>();
        Runs.Passing(UpgradeScenario.Definition, 4, seed: 3, lines.Add);
        var versions = lines.Select(line => line.Split("writes version ")).Where(parts => parts.Length == 2).Select(parts => parts[1][0]);
        Assert.Equal("12", string.Concat(versions.Distinct()));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Other_seeds_give_other_traces()
    {
        var hashes = Enumerable.Range(0, 20).Select(seed => Runs.Passing(RandomScenario.Definition, 4, (ulong)seed).Hash).ToHashSet();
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
            seed => SplitScenario.Definition.Run(new(seed, replicas) { Byzantine = byzantine }), from: 0, count: 200);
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

    private sealed class Idler(DomainWorld world, Prng prng) : Driver
    {
        public override void Begin() => Next();

        public override void Next() => world.ScheduleTurn(prng.Between(1, 100 * VirtualTime.Millisecond), this);
    }
}
