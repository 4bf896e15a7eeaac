using Massif.Query;
using Massif.Query.Stages;

namespace Massif.Cep.Schedules;

/// <summary>Shows the part of a scheduled search before its stages as an ordinary rule, for tools that reason about conditions.</summary>
public static class ScheduledFilter
{
    /// <summary>Returns a valid scheduled rule with its filter in <c>where</c>, and only those key columns that are fields.</summary>
    /// <param name="rule">The rule.</param>
    /// <param name="now">What relative times refer to. Without it, a filter that has one selects all events.</param>
    public static RuleDefinition AsRule(RuleDefinition rule, DateTimeOffset? now)
    {
        var moment = now is { } time ? SearchMoment.At(time).Now : null;
        return rule with
        {
            Where = ConditionOf(rule.Schedule!, moment) ?? "",
            Key = [.. rule.Key.Where(name => ConditionField.TryParse(name.TrimEnd('?'), Dialect.Decoded, out _))],
        };
    }

    /// <summary>Returns the names in the key of a valid scheduled rule that are no column or field, and so are read as labels.</summary>
    public static IReadOnlyList<string> KeyLabelsOf(RuleDefinition rule) =>
        new ScheduledQuery(rule, new(ScheduleCompiler.AnyTime) { IsExact = true }, tracesAfter: null).KeyLabels;

    /// <summary>Returns the filter in the rule language; null if there is none, or if it needs a time.</summary>
    internal static string? ConditionOf(RuleSchedule schedule, long? now)
    {
        var typed = StageSyntax.IndexOfStages(schedule.Search) is >= 0 and var pipe ? schedule.Search[..pipe] : schedule.Search;
        if (string.IsNullOrWhiteSpace(typed)) return null;
        return UserSearch.TryRead(typed, out var condition, out _, moment: new(now, ZoneOffsets.Utc)) ? condition : null;
    }
}
