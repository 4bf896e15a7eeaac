namespace Massif.Simulation.Tests;

public sealed class TenantTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [Trait(Tier.Name, Tier.Deep)]
    public void A_tenant_has_the_alarms_and_answers_of_a_run_without_the_others(ulong seed) =>
        Runs.Passing(Scenario.Find("Tenants")!, replicas: 4, seed);
}
