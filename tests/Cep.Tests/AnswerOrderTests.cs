using Massif.Events;

namespace Massif.Cep.Tests;

/// <summary>Within one second, the arrival at the edges decides whether an <c>unless</c> event is an answer.</summary>
public sealed class AnswerOrderTests
{
    private const long Second = 1_000_000_000, Then = 1_000_000, Now = Then + 9;
    private const string Failure = "event.outcome == failure", Success = "event.outcome == success";

    private static readonly RuleDefinition Plain = TestBatches.Rule(threshold: 1) with { Where = Failure };

    // The events of the log are in the order in which they reached their edges: f waits, s answers, and S answers a second later.
    [Theory]
    [InlineData("sf", 1)]
    [InlineData("fs", 0)]
    [InlineData("fsf", 1)]
    [InlineData("sfs", 0)]
    [InlineData("sfS", 0)]
    [InlineData("ssfs", 0)]
    [InlineData("fsff", 2)]
    public void An_answer_ends_only_the_waits_that_reached_an_edge_before_it(string log, int unanswered)
    {
        var rules = RuleSet.Of(Plain with { Unless = new() { Where = Success } });
        foreach (var order in OrdersOf([.. Enumerable.Range(0, log.Length)])) Assert.Equal(unanswered, Unanswered(rules, log, order));
    }

    [Theory]
    [InlineData("sf", 1)]
    [InlineData("fs", 0)]
    public void A_counted_alarm_has_the_place_of_its_event(string log, int unanswered)
    {
        RuleDefinition failed = Plain with { Id = "failed" }, succeeded = Plain with { Id = "succeeded", Where = Success };
        RuleSet[] sets =
        [
            RuleSet.Of(failed, Plain with { AlarmsOf = [failed.Id], Where = "", Unless = new() { Where = Success } }),
            RuleSet.Of(succeeded, Plain with { Unless = new() { AlarmsOf = [succeeded.Id], Where = "" } }),
        ];
        foreach (var rules in sets)
            foreach (var order in OrdersOf([0, 1])) Assert.Equal(unanswered, Unanswered(rules, log, order));
    }

    [Theory]
    [InlineData("sf", 0)]
    [InlineData("fs", 2)]
    public void So_it_has_in_a_sequence(string log, int eventsOfAlarm)
    {
        var failed = Plain with { Id = "failed" };
        var steps = Plain with { Where = "", InOrder = true };
        steps = steps with { Steps = [new() { AlarmsOf = [failed.Id], Where = "" }, new() { Where = Success }] };
        foreach (var order in OrdersOf([0, 1])) Assert.Equal(eventsOfAlarm, Unanswered(RuleSet.Of(failed, steps), log, order));
    }

    private static IEnumerable<int[]> OrdersOf(int[] places) => places.Length == 1
        ? [places]
        : places.SelectMany(first => OrdersOf([.. places.Where(place => place != first)]).Select(rest => (int[])[first, .. rest]));

    /// <summary>Delivers a log in an order, with a restart after each event, and returns how many events had no answer.</summary>
    private static long Unanswered(RuleSet rules, string log, int[] order)
    {
        var (engine, made) = (new CorrelationEngine(rules) { LatestTime = Now * Second }, new Collector());
        foreach (var place in order)
        {
            var outcome = log[place] == 'f' ? EventOutcome.Failure : EventOutcome.Success;
            var one = new TestEvent(log[place] == 'S' ? Then + 1 : Then) { ArrivedAt = Then + 1 + place, Outcome = outcome };
            engine.OnBatch(new($"edge-{outcome}", 0, (uint)place + 1), 1, TestBatches.Of(one), made);
            var snapshot = TestBatches.SnapshotOf(engine);
            engine = new(rules) { LatestTime = engine.LatestTime };
            engine.Restore(snapshot);
        }

        engine.LatestTime += 3_600 * Second;
        engine.OnTime(made);
        engine.Finish(made);
        return made.Alarms.LastOrDefault(alarm => alarm.RuleId == Plain.Id)?.Count ?? 0;
    }
}
