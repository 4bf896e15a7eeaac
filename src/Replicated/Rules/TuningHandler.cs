using System.Text.Json;
using Massif.Cep;
using Massif.Cep.Level3;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.Replicated.Alarms;
using Massif.Replicated.Decisions;
using Massif.Replicated.Detection;
using static System.FormattableString;

namespace Massif.Replicated.Rules;

/// <summary>Disables and enables rules, and adds and ends exceptions with a condition.</summary>
internal sealed class TuningHandler(
    Correlation correlation, AlarmTriage triage, Func<RuleDefinition, bool> actsWithoutApproval, bool hasEndTimes)
    : DecisionHandler<TuningEdit>(DecisionKind.Tuning, correlation.Switches.Name)
{
    private const int CharactersPerRule = 8_000; // All conditions of a rule can run for each of its matches.
    private const long MinConditionBytes = 1024 * 1024; // Of all compiled exceptions, with the smallest quota.

    private RuleSwitches Switches => correlation.Switches;

    protected override TuningEdit? Parse(string text, ConfigErrors errors)
    {
        var edit = TuningEdit.Parse(text, errors);
        // Cores of the last release reject the key, whatever its value.
        if (edit is null || hasEndTimes || !JsonElement.Parse(text).TryGetProperty("until", out _)) return edit;
        errors.Add(DecisionKind.Tuning, 0, "until", Feature.DecisionNotes.UpgradeMessage());
        return null;
    }

    /// <summary>Disabling is like removing a rule. Everything else, including a new expiry, is like adding or changing it.</summary>
    protected override Permission? Requires(TuningEdit request, SignedText decision)
    {
        var automatic = correlation.Rules.WithSources(actsWithoutApproval);
        var guarded = automatic.Where(rule => request.Do != TuningEdit.Disable || correlation.IsDisabled(rule.Id)).Select(rule => rule.Id)
            .Concat(automatic.SelectMany(rule => rule.CountedRules())) // The absence of their alarms can cause a reaction.
            .Concat(automatic.Where(rule => rule.Schedule?.Into is not null).Select(rule => rule.Id)); // So can an outdated table.
        return guarded.Intersect(request.Rules).Any() ? Row.For("automatic") : null;
    }

    protected override Rejection? Validate(TuningEdit request, DecisionContext context) =>
        Rejection.Invalid(ErrorIn(request, DateTimeOffset.UnixEpoch.AddTicks(context.Time / 100), context.LimitsPatterns));

    protected override IReadOnlyList<Change> Describe(TuningEdit request) => request.Describe();

    protected override void Apply(TuningEdit request, DecisionContext context, PastDecision entry)
    {
        var who = context.Decision.PersonName ?? context.Decision.Operator;
        if (request.Do is TuningEdit.Except or TuningEdit.Unexcept) triage.Apply(request, who, entry.Time);
        else Switches.Set(Switches.After(request, who, entry.Time));
    }

    private string? ErrorIn(TuningEdit edit, DateTimeOffset now, bool limitsPatterns)
    {
        if (edit.Exception is { } number)
        {
            var exists = triage.ConditionsAt(now).Any(one => one.Number == number && one.Rule == edit.Rules[0]);
            return exists ? null : Invariant($"there is no active exception {number} with a condition for {edit.Rules[0]}");
        }

        if (edit.Until is not null && edit.EndFrom(now) - now is var span && (span <= TimeSpan.Zero || span > AlarmAction.ExceptionMax))
            return "until must be within the next 366 days";
        if (limitsPatterns && edit.Where is { } where && ExcessIn(where, now) is { } excess) return excess;
        if (correlation.Rules.TuningError(edit.Rules, edit.Where, correlation.HasFuel, correlation.Dialect) is { } error) return error;
        if (!correlation.HasFuel && CostlyExpressions.ErrorInException(edit.Where) is { } cost) return cost;
        var used = triage.ConditionsAt(now).Where(one => one.Rule == edit.Rules[0]).Sum(one => one.Where!.Length);
        if (used + edit.Where?.Length > CharactersPerRule)
            return Invariant($"the conditions of one rule's exceptions can have {CharactersPerRule} characters in all; end some");
        if (edit.Do == TuningEdit.Except) return triage.LimitError();
        var after = Switches.After(edit, "", now);
        var most = Math.Max(RuleSwitches.MostOf(triage.Tenant), Switches.Current.Switches.Count); // The quota may have been lowered.
        return after.Count > most || after.Sum(one => one.Rules.Count) > TuningEdit.RulesMax
            ? Invariant($"at most {TuningEdit.RulesMax} rules can be disabled, by {most} decisions; remove some rules")
            : null;
    }

    private string? ExcessIn(string where, DateTimeOffset now)
    {
        var used = PatternCost.Sum(triage.ConditionsAt(now).Select(one => correlation.CostOfException(one.Where!)));
        var bytes = Math.Max(MinConditionBytes, triage.Tenant.Scale(PatternCost.OfExceptions.Bytes));
        var budget = new PatternBudget(PatternCost.OfExceptions with { Bytes = bytes }, used);
        var isValid = EventFilter.TryParse(where, out _, out var error, correlation.Dialect, budget);
        return !isValid && budget.IsExceeded ? $"where: {error}" : null;
    }
}
