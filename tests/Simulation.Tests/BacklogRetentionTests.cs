namespace Massif.Simulation.Tests;

/// <summary>The gateway is down while the edges send twice what a journal holds (F15).</summary>
public sealed class BacklogRetentionTests
{
    [Theory]
    [InlineData(true, null)]
    [InlineData(false, "NoGap")]
    [Trait(Tier.Name, Tier.Deep)]
    public void Only_a_limit_that_somebody_has_set_causes_a_gap(bool keepsBacklog, string? violated)
    {
        var outcome = DomainWorld.Run(new(5, 4), Draw, lines: null);
        Assert.True(outcome.Property == violated, $"{outcome.Property}: {outcome.Detail}");

        RunPlan Draw(RunSettings settings, Prng prng) => GapsScenario.Definition.Draw!(settings, prng)
            .WithDriver("no gaps", (world, _) => new WithoutGaps(world)) with
        {
            KeepsBacklog = keepsBacklog,
        };
    }

    private sealed class WithoutGaps(DomainWorld world) : Driver
    {
        public override void Begin() => world.Outputs.AllowsGaps = false;
    }
}
