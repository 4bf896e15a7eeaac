using Massif.Cep;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Writing;

/// <summary>A rule to which a correlation refers, in Massif's own language.</summary>
/// <param name="Head">Who it is.</param>
/// <param name="Where">Its condition.</param>
/// <param name="Count">How many of its events there must be: more than one if it is a correlation itself.</param>
/// <param name="FieldOf">Returns the name in Massif of a field in its events.</param>
internal sealed record CorrelatedRule(SigmaHead Head, string Where, int Count, Func<string, string> FieldOf);

/// <summary>Writes correlations in Massif's own language.</summary>
internal static class CorrelationWriter
{
    private const string OneForAll = "massif.channel?"; // Events have few channels, so this key hardly divides them.

    /// <summary>Writes a correlation.</summary>
    /// <exception cref="SigmaException">It says something that Massif cannot do.</exception>
    public static RuleDefinition Write(SigmaCorrelation correlation, IReadOnlyList<CorrelatedRule> rules)
    {
        var rule = RuleWriter.Definition(correlation.Head, "", KeyOf(correlation, rules[0])) with
        {
            WindowSeconds = correlation.WindowSeconds,
        };
        if (correlation.Type is "temporal" or "temporal_ordered") return WithSteps(correlation, rules, rule);

        if (rules.Any(one => one.Count > 1)) throw new SigmaException($"a {correlation.Type} over another correlation is not supported");
        if (rules.Any(one => !KeyOf(correlation, one).SequenceEqual(rule.Key)))
            throw new SigmaException("the group-by fields differ between the rules, so their events cannot be counted together");
        if (correlation.Condition.Least is not { } least) throw new SigmaException("the correlation has no condition");
        var where = rules.Count == 1 ? rules[0].Where : string.Join(" or ", rules.Select(one => $"({one.Where})"));
        rule = rule with { Where = where, Threshold = least };
        if (correlation.Type == "event_count") return rule;
        if (correlation.Condition.Field.Length == 0) throw new SigmaException($"a {correlation.Type} needs a field in its condition");
        var field = rules[0].FieldOf(correlation.Condition.Field);
        return correlation.Type switch
        {
            "value_count" => rule with { Distinct = field },
            "value_sum" => rule with { Sum = field },
            "value_avg" => rule with { Average = field },
            "value_percentile" or "value_median" => rule with { Percentile = field, PercentileOf = correlation.Condition.Percentile },
            _ => throw new SigmaException($"unknown correlation type '{correlation.Type}'"),
        };
    }

    private static RuleDefinition WithSteps(SigmaCorrelation correlation, IReadOnlyList<CorrelatedRule> rules, RuleDefinition rule)
    {
        if (correlation.Condition.Least is { } least && least != rules.Count)
            throw new SigmaException("matching only some of the referenced rules is not supported");
        return rule with
        {
            InOrder = correlation.Type == "temporal_ordered",
            Steps =
            [
                .. rules.Select(one => new RuleStep
                {
                    Where = one.Where,
                    Count = one.Count,
                    Key = KeyOf(correlation, one) is var key && key.SequenceEqual(rule.Key) ? [] : key,
                }),
            ],
        };
    }

    private static IReadOnlyList<string> KeyOf(SigmaCorrelation correlation, CorrelatedRule rule)
    {
        if (correlation.Group.Count == 0) return [OneForAll];
        return [.. correlation.Group.Select(name => rule.FieldOf(Aliased(name)))];

        string Aliased(string name) => correlation.Aliases.TryGetValue(name, out var fields)
            ? fields.FirstOrDefault(field => rule.Head.IsCalled(field.Key)).Value
                ?? throw new SigmaException($"the alias '{name}' has no field for the rule '{rule.Head.Title}'")
            : name;
    }
}
