using System.Text.Json.Serialization;
using Massif.Cep;
using Massif.Cep.Schedules;
using Massif.Events;
using Massif.RuleFiles;

namespace Massif.Admin;

/// <summary>A part of a condition, and whether it is true for a line.</summary>
public sealed record ExplainedPart(
    [property: JsonPropertyName("text")] string Text,
    [property: JsonPropertyName("true")] bool True,
    [property: JsonPropertyName("parts")] IReadOnlyList<ExplainedPart>? Parts);

/// <summary>A condition of a rule: <c>where</c>, a step, or <c>unless</c>.</summary>
public sealed record ExplainedCondition(
    [property: JsonPropertyName("name")] string Name, [property: JsonPropertyName("tree")] ExplainedPart Tree);

/// <summary>What a rule sees in a line.</summary>
/// <param name="Number">The number of the line, from 1.</param>
/// <param name="Text">The line.</param>
/// <param name="Counts">Whether the rule counts it.</param>
/// <param name="Reason">Why not; null if it does.</param>
/// <param name="Fields">The fields that the rule reads. Null for one that the line does not have.</param>
/// <param name="Conditions">The conditions.</param>
/// <param name="Reaction">What happens without a person when the rule raises an alarm; null for nothing.</param>
public sealed record ExplainedLine(
    [property: JsonPropertyName("line")] int Number,
    [property: JsonPropertyName("text")] string Text,
    [property: JsonPropertyName("counts")] bool Counts,
    [property: JsonPropertyName("reason")] string? Reason,
    [property: JsonPropertyName("fields")] IReadOnlyDictionary<string, string?> Fields,
    [property: JsonPropertyName("conditions")] IReadOnlyList<ExplainedCondition> Conditions,
    [property: JsonPropertyName("reaction")] string? Reaction)
{
    /// <summary>Gets the activity that the line counts as, if the rule is a process.</summary>
    [JsonPropertyName("activity")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Activity { get; init; }
}

/// <summary>Explains a rule line by line.</summary>
internal sealed class RuleExplanation
{
    private readonly BatchBuilder _batch = new();
    private readonly RuleDefinition _rule;
    private readonly RuleSet _rules;
    private readonly ConditionPart? _where;
    private readonly List<Step> _steps = [];
    private readonly string[] _fields;
    private readonly string? _reaction;

    /// <summary>Prepares a valid rule, with the indicator lists of its set.</summary>
    public RuleExplanation(RuleDefinition rule, RuleSet rules)
    {
        if (rule.Schedule is not null) rule = ScheduledFilter.AsRule(rule, TimeProvider.System.GetUtcNow());
        (_rule, _rules) = (rule, rules);
        _where = rule.AlarmsOf.Count == 0 ? Parse(rule.Where) : null;
        _reaction = rule.Reaction is null ? null : RuleChanges.ReactionText(rule.Reaction);
        foreach (var (i, step) in rule.Steps.Index())
            if (rule.AlarmsOfStep(step).Count == 0) _steps.Add(new($"step {i + 1}", Parse(step.Where)!, KeyOf(step)));
        if (rule.Unless is { AlarmsOf: [] } unless) _steps.Add(new("unless", Parse(unless.Where)!, KeyOf(unless)));
        foreach (var name in rule.Process?.ActivityNames() ?? []) _steps.Add(new(name, Parse(rule.Process!.ConditionOf(name))!, rule.Key));
        var conditions = _steps.Select(step => step.Where).Prepend(_where).OfType<ConditionPart>();
        _fields =
        [
            .. conditions.SelectMany(condition => condition.AllFields)
                .Concat(rule.Key.Concat(_steps.SelectMany(step => step.Key)).Select(name => name.TrimEnd('?')))
                .Concat(Measures(rule)).Concat(rule.Process is { } process ? [process.Person] : []).Distinct(),
        ];
    }

    /// <summary>Gets whether the rule has a condition on events, and not only on alarms.</summary>
    public bool ReadsEvents => _where is not null || _steps.Count > 0 || _rule.Schedule is not null;

    private string WhyNot => _rule.Schedule is null ? "where is not true" : "the search does not select it";

    /// <summary>Explains the next line.</summary>
    public ExplainedLine Of(EventDraft draft, int number)
    {
        _batch.Reset();
        _batch.TryAdd(draft);
        if (!BatchReader.TryOpen(_batch.Build(), out var batch, out var reason)) throw new InvalidDataException(reason);
        var view = batch[0];
        var fields = new Dictionary<string, string?>(StringComparer.Ordinal);
        foreach (var name in _fields) fields.Add(name, ConditionPart.ValueOf(view, name));
        var conditions = new List<ExplainedCondition>();
        var isTrue = _where?.Holds(view) ?? true;
        if (_where is not null) conditions.Add(new(_rule.Schedule is null ? "where" : "search", Explain(_where, view)));
        foreach (var step in _steps) conditions.Add(new(step.Name, Explain(step.Where, view)));
        if (_rule.Process is not null)
        {
            var activity = conditions.TakeLast(_steps.Count).FirstOrDefault(one => one.Tree.True)?.Name;
            var cause = !isTrue ? "where is not true" : activity is null ? "no activity matches" : Missing(_rule.Key, fields);
            var line = new ExplainedLine(number, EventText.Decode(view.Raw), false, cause, fields, conditions, null);
            return cause.Length > 0 ? line : line with { Counts = true, Reason = null, Reaction = _reaction, Activity = activity };
        }

        // A rule with steps counts an event of a step; one with "unless" also takes the answer.
        var reasons = new List<string>();
        if (_rule.Steps.Count == 0 && _rule.AlarmsOf.Count == 0) reasons.Add(isTrue ? Missing(_rule.Key, fields) : WhyNot);
        else if (!isTrue) reasons.Add("where is not true");
        foreach (var step in isTrue || _rule is { Unless: not null, Steps: [] } ? _steps : [])
            reasons.Add(step.Where.Holds(view) ? Missing(step.Key, fields) : $"{step.Name} is not true");
        var counts = reasons.Contains("");
        var why = counts ? null : string.Join("; ", reasons.Distinct());
        return new(number, EventText.Decode(view.Raw), counts, why, fields, conditions, counts ? _reaction : null);
    }

    private ConditionPart? Parse(string text) => ConditionPart.TryParse(text, out var condition, _rules) ? condition : null;

    private static IEnumerable<string> Measures(RuleDefinition rule) =>
        new[] { rule.Distinct, rule.Sum, rule.Average, rule.Percentile, rule.FirstSeen }.Where(name => name.Length > 0);

    private static ExplainedPart Explain(ConditionPart part, in EventView view)
    {
        var parts = new List<ExplainedPart>();
        foreach (var one in part.Parts) parts.Add(Explain(one, view));
        return new(part.Text, part.Holds(view), parts.Count == 0 ? null : parts);
    }

    private string Missing(IReadOnlyList<string> key, Dictionary<string, string?> fields) =>
        key.Concat(Measures(_rule)).FirstOrDefault(name => !name.EndsWith('?') && fields[name] is null) is { } missing
            ? $"the line has no {missing}"
            : "";

    private IReadOnlyList<string> KeyOf(RuleStep step) => step.Key.Count > 0 ? step.Key : _rule.Key;

    private sealed record Step(string Name, ConditionPart Where, IReadOnlyList<string> Key);
}
