using Massif.Contracts;
using Massif.Simulation.Mqtt;

namespace Massif.Simulation.Tests;

/// <summary>Shows that the checks of causal order can fail. They pass in the scenarios Causal and Commands.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class CausalOrderTests
{
    [Fact]
    public void An_urgent_topic_that_is_ordered_only_in_itself_overtakes_its_causes()
    {
        var outcome = SeedRunner.Run(seed => DomainWorld.Run(new(seed, 4), Draw, lines: null), from: 0, count: 20);
        Assert.Equal(CausalChecker.Property, outcome.Failure?.Property);

        static RunPlan Draw(RunSettings settings, Prng prng) => CausalScenario.Draw(settings, prng, TopicOrder.Topic);
    }

    [Fact]
    public void A_report_before_its_command_is_noticed()
    {
        Assert.Equal(CausalChecker.Property, DomainWorld.Run(new(0, 4), Draw, lines: null).Property);

        static RunPlan Draw(RunSettings settings, Prng prng) => CommandsScenario.AddTo(Workloads.DrawLines(settings, prng), prng)
            .WithDriver("reversed", (world, _) => new CommandCauseChecker(world, () => world.Outputs.Feed.Reverse()));
    }
}
