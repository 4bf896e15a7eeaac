using Massif.Cep;

namespace Massif.Simulation;

internal static class ChainsScenario
{
    public static Scenario Definition { get; } = new(
        "Chains",
        "As Lines, with rules that count the alarms of other rules. Cores crash and restore snapshots.",
        Draw);

    /// <summary>Gets the usual rule with a count of its alarms, a second link, and a sequence of an alarm and an event.</summary>
    private static RuleSet ChainedRules { get; } = RuleSet.Of(
        Counting("wide", "again") with { Key = ["massif.alarm.severity"], Distinct = "source.ip", Threshold = 2 },
        Counting("again", "ssh-bruteforce") with { Threshold = 2 },
        Counting("continued") with
        {
            Steps = [new() { AlarmsOf = ["ssh-bruteforce"], Where = "" }, new() { Where = "event.outcome == failure", Count = 3 }],
            InOrder = true,
        },
        DomainKit.Rules.Rules[0].Definition);

    /// <summary>Many crashes over a long run, so that they hit cores whose snapshots have counted alarms.</summary>
    public static RunPlan Draw(RunSettings settings, Prng prng) => Workloads.DrawLines(settings, prng) with
    {
        Rules = ChainedRules,
        Faults = FaultKinds.Crash | FaultKinds.PowerCut,
        LinesPerEdge = 100,
        FaultyPeriod = 12 * VirtualTime.Second,
        MeanPause = VirtualTime.Second / 2,
    };

    private static RuleDefinition Counting(string id, params string[] counted) => DomainKit.Rules.Rules[0].Definition with
    {
        Id = id,
        Title = id,
        AlarmsOf = counted,
        Where = "",
        Threshold = 1,
        WindowSeconds = 60,
    };
}
