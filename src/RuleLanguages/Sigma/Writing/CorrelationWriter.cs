using Massif.Cep;
using Massif.Events;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Writing;

/// <summary>A rule to which a correlation refers, in Massif's own language.</summary>
/// <param name="Title">Its title.</param>
/// <param name="Where">Its condition.</param>
/// <param name="FieldOf">Returns the name in Massif of a field or alias in its events.</param>
internal sealed record CorrelatedRule(string Title, string Where, Func<string, string> FieldOf)
{
    /// <summary>Gets the translation of a rule that is an <c>event_count</c> itself; null for one about single events.</summary>
    public RuleDefinition? Count { get; init; }
}

/// <summary>Writes correlations in Massif's own language.</summary>
internal static class CorrelationWriter
{
    private const string OneForAll = "labels.ungrouped?"; // A rule needs a key, and no parser sets this label.

    /// <summary>Writes a correlation.</summary>
    /// <exception cref="SigmaException">It says something that Massif cannot do.</exception>
    public static RuleDefinition Write(SigmaCorrelation correlation, IReadOnlyList<CorrelatedRule> rules)
    {
        var rule = RuleWriter.Definition(correlation.Head, "", KeyOf(correlation, rules[0].FieldOf)) with
        {
            WindowSeconds = correlation.WindowSeconds,
        };
        if (correlation.Type is "temporal" or "temporal_ordered") return WithSteps(correlation, rules, rule);

        if (rules.Any(one => one.Count is not null))
            throw new SigmaException($"a {correlation.Type} over another correlation is not supported");
        var limit = correlation.Condition ?? throw new SigmaException("the correlation has no condition");
        var where = rules.Count == 1 ? rules[0].Where : string.Join(" or ", rules.Select(one => $"({one.Where})"));
        rule = rule with { Where = where, Key = KeyOf(correlation, name => CommonField(rules, name)), Threshold = limit.LeastWhole };
        if (correlation.Type == "event_count") return rule;
        var field = CommonField(rules, limit.Field);
        if (correlation.Type == "value_count") return rule with { Distinct = field };

        // The numbers of the schema are whole, and so are their sums and percentiles.
        if (correlation.Type == "value_avg" || !FieldNames.TryParse(field, out _))
            rule = rule with { Threshold = limit.IsAbove ? RuleDefinition.ThresholdAbove(limit.Bound) : limit.Bound };
        return correlation.Type switch
        {
            "value_sum" => rule with { Sum = field },
            "value_avg" => rule with { Average = field },
            _ => rule with { Percentile = field, PercentileOf = limit.Percentile },
        };
    }

    /// <summary>Returns the field that a name stands for in the events of all rules that are counted together.</summary>
    public static string CommonField(IEnumerable<CorrelatedRule> rules, string name)
    {
        var fields = rules.Select(rule => rule.FieldOf(name)).Distinct().ToList();
        return fields is [var only] ? only : throw new SigmaException(
            $"'{name}' differs between the rules ({string.Join(", ", fields)}), so their events cannot be counted together");
    }

    private static RuleDefinition WithSteps(SigmaCorrelation correlation, IReadOnlyList<CorrelatedRule> rules, RuleDefinition rule)
    {
        if (correlation.Condition is { } limit && limit.LeastWhole != rules.Count)
            throw new SigmaException($"the condition must ask for all {rules.Count} rules; matching only some of them is not supported");
        if (rules.Count < 2) throw new SigmaException($"a {correlation.Type} needs at least two rules");
        var steps = rules.Select(one => StepOf(correlation, one))
            .Select(step => step.Key.SequenceEqual(rule.Key) ? step with { Key = [] } : step);
        return rule with { InOrder = correlation.Type == "temporal_ordered", Steps = [.. steps] };
    }

    private static RuleStep StepOf(SigmaCorrelation correlation, CorrelatedRule rule)
    {
        var step = new RuleStep { Where = rule.Where, Key = KeyOf(correlation, rule.FieldOf) };
        if (rule.Count is not { } count) return step;
        if (step.Key.Except([OneForAll, .. count.Key]).FirstOrDefault() is { } lacking)
            throw new SigmaException($"'{rule.Title}' does not group by {lacking}, so its matches lack that field; add it to its group-by");
        var key = step.Key.Union(count.Key.Except([OneForAll])).ToList();
        return step with { Key = key, Count = (int)count.Threshold, WindowSeconds = count.WindowSeconds };
    }

    private static IReadOnlyList<string> KeyOf(SigmaCorrelation correlation, Func<string, string> fieldOf) =>
        correlation.Group.Count == 0 ? [OneForAll] : [.. correlation.Group.Select(fieldOf)];
}
