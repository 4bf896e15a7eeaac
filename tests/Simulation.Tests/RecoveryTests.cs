namespace Massif.Simulation.Tests;

[Trait(Tier.Name, Tier.Deep)]
public sealed class RecoveryTests
{
    /// <summary>The intruder wins when a gateway writes an item that was never ordered.</summary>
    [Theory]
    [InlineData(RecoveryAttack.MobileIntruder, null)]
    [InlineData(RecoveryAttack.NoRenewal, "OnlyAgreed")]
    [InlineData(RecoveryAttack.FastIntruder, "OnlyAgreed")]
    public void An_intruder_wins_only_by_outrunning_the_renewals(RecoveryAttack attack, string? broken)
    {
        var outcome = DomainWorld.Run(new(1, 6), (settings, prng) => RecoveryScenario.Draw(settings, prng, attack), lines: null);
        Assert.Equal(broken, outcome.Property);
    }
}
