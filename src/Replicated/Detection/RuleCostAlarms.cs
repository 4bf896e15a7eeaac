using Massif.Cep;
using Massif.Events;
using Massif.Replicated.Alarms;
using Massif.Telemetry;

namespace Massif.Replicated.Detection;

/// <summary>Counts the events that rules could not decide, and raises <see cref="BuiltInRule.RuleCost"/> for them.</summary>
/// <remarks>It has no state: an alarm's ID follows from the rule, the edge and the hour, and the store knows whether it has that.</remarks>
internal sealed class RuleCostAlarms(AlarmStore store, Counters counters, ICorrelationOutput output)
{
    private const long Hour = 3_600 * 1_000_000_000L;

    // One crafted event can leave thousands of rules undecided, whose alarms would push all others out of the store.
    private const int MaxRulesPerBatch = 3;

    private readonly Counters.Counter _undecided = counters.Of("massif_rule_events_undecided_total");

    /// <summary>Reports the costliest undecided rules of a batch at an agreed time, in nanoseconds since 1970 UTC.</summary>
    public void Raise(BatchMatches matches, RuleSet rules, SourceStream stream, ulong seq, long time)
    {
        if (matches.Undecided.Count > 0) Raise(matches.Undecided, rules, stream, seq, time);
    }

    private void Raise(IReadOnlyCollection<UndecidedRule> undecided, RuleSet rules, SourceStream stream, ulong seq, long time)
    {
        _undecided.Add(undecided.Sum(one => (long)one.Events));
        var costliest = undecided.OrderByDescending(one => rules.Rules[one.Rule].StepsPerByte).ThenBy(one => one.Rule);
        foreach (var (rule, index, _) in costliest.Take(MaxRulesPerBatch))
        {
            var cause = new EventId(stream.Edge, stream.Incarnation, seq, index);
            var alarm = Alarm.OncePer(BuiltInRule.RuleCost, rules.Rules[rule].Definition.Id, time, cause, stream, Hour);
            if (!store.Has(alarm.Id)) output.OnAlarm(alarm);
        }
    }
}
