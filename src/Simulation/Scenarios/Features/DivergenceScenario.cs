using Massif.Cep;

namespace Massif.Simulation;

/// <summary>Gives one core an alarm that the others lack, and checks that it is named and repaired (T20, T21).</summary>
internal sealed class DivergenceScenario(DomainWorld world) : Driver
{
    private bool _isFalsified;

    public static Scenario Definition { get; } = new(
        "Divergence",
        "The state of one core is falsified. The others must raise an alarm, and the core must repair itself.",
        Draw);

    /// <summary>Falsifies the state of a core once, after its first cut.</summary>
    public override void OnTurnEnded(CoreProcess core)
    {
        var host = core.Host!;
        if (_isFalsified || !core.IsByzantine || host.Replica.Order.Core.Applied is not { Height: > 0, Time: var time }) return;
        _isFalsified = true;
        host.Correlation.OnAlarm(Alarm.Of(BuiltInRule.AgentDown, "invented", time));
    }

    /// <summary>Returns what has not happened yet; null if all has.</summary>
    public override string? Missing()
    {
        var (victim, correct) = (world.ByzantineCores.First(), world.CorrectCores.First().Host!);
        var named = correct.Correlation.Store.After(0, int.MaxValue).Alarms.Select(stored => stored.Read())
            .Where(alarm => alarm.RuleId == BuiltInRule.CoreDiverged.Id).Select(alarm => alarm.Key.Single().Value).ToList();
        if (named.Count == 0) return $"no alarm names {victim.Name}";
        Demand.That(named.SequenceEqual([victim.Name]), "OneDivergenceAlarm", $"the alarms name {string.Join(", ", named)}");
        if (victim.Host!.Replica.Order.Digests.HashState(out _) is not { } state || state != correct.Replica.Order.Digests.HashState(out _))
            return $"{victim.Name} has not repaired its state";
        for (var position = 1UL; position <= correct.Feed.Head; position++)
        {
            if (correct.Feed.Find(position, new())?[position].Head is not { } agreed) continue;
            if (victim.Host.Feed.Find(position, new())?[position].Head is not { } served) return $"{victim.Name} lacks entry {position}";
            Demand.That(served == agreed, "NoWrongFeed", $"{victim.Name} serves a wrong entry at {position}");
        }

        return null;
    }

    /// <summary>The diverged core counts as Byzantine, so that no checker is relaxed for the others.</summary>
    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var plan = OutagesScenario.DrawIdle(settings with { Byzantine = 1 }, prng);
        return plan.WithDriver("divergence", (world, _) => new DivergenceScenario(world)) with
        {
            EpochChanges = 0,
            FaultyPeriod = 10 * VirtualTime.Second,
        };
    }
}
