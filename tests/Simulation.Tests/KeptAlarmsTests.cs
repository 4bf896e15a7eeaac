namespace Massif.Simulation.Tests;

public sealed class KeptAlarmsTests
{
    /// <summary>If no revision omitted events, the check of complete records could not fail.</summary>
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Records_get_events_that_their_alarms_do_not_list() => Assert.Contains(
        Enumerable.Range(0, 20),
        seed => Runs.Passing(KeptAlarmsScenario.Definition, 4, (ulong)seed).Marks.Contains(KeptAlarmsScenario.KeptUnlisted));
}
