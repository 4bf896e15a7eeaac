namespace Massif.Simulation;

internal static class LinesScenario
{
    public static Scenario Definition { get; } = new(
        "Lines",
        "A whole domain with relays: lines of syslog become events, batches and alarms.",
        (settings, prng) => Workloads.DrawLines(settings, prng).AtAnyLevel(settings.Seed));

}
