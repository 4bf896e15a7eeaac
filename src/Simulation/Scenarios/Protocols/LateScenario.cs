using Massif.Cep;
using Massif.Events;

namespace Massif.Simulation;

/// <summary>Sends lines that are up to a day late, in any order. The alarms must be those of the log in the order of time.</summary>
internal sealed class LateScenario(DomainWorld world) : Driver
{
    private const int Threshold = 3, WindowSeconds = 60, CloseSeconds = 90;

    private readonly List<(string Address, long Time)> _failures = [];

    public static Scenario Definition { get; } = new(
        "Late",
        "Lines arrive up to a day late and out of order, while cores crash. The alarms must be those of a backtest.",
        (settings, prng) => ChainsScenario.Draw(settings, prng).WithDriver("late", (world, _) => new LateScenario(world)) with
        {
            Rules = RuleSet.Of(DomainKit.Rules.Rules[0].Definition with
            {
                Threshold = Threshold,
                WindowSeconds = WindowSeconds,
                CloseSeconds = CloseSeconds,
            }),
            ByzantineEdges = 0,
            DrawAge = ages => (1 + (11 * ages.Below(3))) * 3_600 + ages.Below(600),
        });

    public override void Begin() => world.Checker.Lines.Delivered = Note;

    public override string? Missing() =>
        world.CorrectCores.Any(core => core.Host!.Correlation.ChangedAlarms > 0) ? "an alarm waits for its revision" : null;

    public override void CheckEnd()
    {
        var raised = world.CorrectCores.First().Host!.Correlation.Store.ReadLatest()
            .Where(alarm => alarm.RuleId == DomainKit.Rules.Rules[0].Definition.Id && !alarm.Timing.IsWithdrawn)
            .Select(alarm => (alarm.Key[0].Value, alarm.First, alarm.Last, alarm.Count))
            .Order().ToList();
        var expected = _failures.GroupBy(one => one.Address, one => one.Time)
            .SelectMany(times => AlarmsOf(times.Key, [.. times.Order()]))
            .Order().ToList();
        Demand.That(
            raised.SequenceEqual(expected), "DeliveryOrder", $"the alarms are {string.Concat(raised)}, not {string.Concat(expected)}");
    }

    private static IEnumerable<(string Address, long First, long Last, long Count)> AlarmsOf(string address, List<long> times)
    {
        for (var last = Threshold - 1; last < times.Count; last++)
        {
            var first = last - Threshold + 1;
            if (times[last] - times[first] >= WindowSeconds * VirtualTime.Second) continue;
            while (last + 1 < times.Count && times[last + 1] - times[last] <= CloseSeconds * VirtualTime.Second) last++;
            yield return (address, times[first], times[last], last - first + 1);
        }
    }

    private void Note(EventView view)
    {
        // An import counts at the times of its lines, even if the clock of its edge has jumped back behind them.
        var time = (view.Flags & EventFlags.Replayed) == 0 ? view.EventTime : view.WindowTime;
        if (view.Outcome == EventOutcome.Failure && view.TryGetAddress(EventField.SourceAddress, out var address))
            _failures.Add((address.ToString(), time));
    }
}
