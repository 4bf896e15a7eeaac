using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Vault;

namespace Massif.Simulation;

internal static class KeptAlarmsScenario
{
    /// <summary>The mark of a run in which a record had events that its alarm does not list.</summary>
    public const string KeptUnlisted = nameof(KeptUnlisted);

    public static Scenario Definition { get; } = new(
        "KeptAlarms",
        "A rule keeps long attacks with all their events, while cores crash, forge pieces and restore snapshots.",
        Draw);

    private static RuleSet Rules { get; } = RuleSet.Of(DomainKit.Rules.Rules[0].Definition with { CloseSeconds = 5, Keep = "7y" });

    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var lines = ChainsScenario.Draw(settings, prng) with { Rules = Rules, LinesPerEdge = 200, FaultyPeriod = 4 * VirtualTime.Second };
        var plan = lines.WithEpochs(prng) with { EpochChanges = 1 };
        return plan.WithDriver("evidence", (world, choices) => new EvidenceScenario(world, choices) { OnRuleRecord = Check }) with
        {
            ProgressWithin = 5 * plan.ProgressWithin, // Rule E4 can take a minute.
        };
    }

    /// <summary>A record has, or lists as missing, as many different events of the attacker as its revisions count (E12).</summary>
    private static void Check(DomainWorld world, PlainRecord record)
    {
        var (manifest, events) = (record.Manifest, LinesOf(record, RecordBuilder.EventsFile));
        var revisions = LinesOf(record, RecordBuilder.AlarmsFile)
            .Select(line => ApiJson.TryRead<AlarmRecord>(Encoding.UTF8.GetBytes(line))!).ToList();
        var counted = revisions.Sum(one => one.Events.Count + one.EventsOmitted);
        var kept = manifest.Events + manifest.Missing;
        Demand.That(kept == counted, "RecordIsComplete", $"record {manifest.Id} has {kept} of {counted} events");
        var attacker = $" from {revisions[0].Key["source.ip"]} ";
        var foreign = events.FirstOrDefault(line => !line.Contains(attacker, StringComparison.Ordinal));
        Demand.That(foreign is null, "RecordIsComplete", $"record {manifest.Id} has an event of another alarm: {foreign}");
        if (manifest is { Unlisted: > 0, Missing: 0 }) world.Trace.Mark(KeptUnlisted);
    }

    private static string[] LinesOf(PlainRecord record, string name) =>
        Encoding.UTF8.GetString(record.Files.Single(file => file.Name == name).Content.Span)
            .Split('\n', StringSplitOptions.RemoveEmptyEntries);
}
