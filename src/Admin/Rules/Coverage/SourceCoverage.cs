using Massif.Cep;
using Massif.Cep.Schedules;
using Massif.Events;

namespace Massif.Admin;

/// <summary>What recently arrived.</summary>
/// <param name="Kinds">The kinds of events.</param>
internal sealed record RecentEvents(IReadOnlyList<EventKind> Kinds)
{
    /// <summary>Gets the values of <c>process.name</c>.</summary>
    public IReadOnlyList<string> Programs { get; init; } = [];

    /// <summary>Gets the names of the indicator lists that have entries and have not expired.</summary>
    public IReadOnlyList<string> Lists { get; init; } = [];

    /// <summary>Gets the names of the tables.</summary>
    public IReadOnlyList<string> Tables { get; init; } = [];

    /// <summary>Gets the settings to check. Without them, every event of a log that sends is expected.</summary>
    public IReadOnlyList<LogSetting> Settings { get; init; } = LogSettings.All;
}

/// <summary>Decides which rules can match the kinds of events that arrive, or that a further setting would add.</summary>
internal sealed class SourceCoverage
{
    private readonly Dictionary<string, Need> _needs = [];
    private readonly Dictionary<string, Rule> _rules;
    private readonly IReadOnlySet<string> _disabled;
    private readonly RecentEvents _recent;
    private readonly List<EventKind> _arriving;
    private readonly KindIndex _index;

    /// <summary>Prepares the decisions.</summary>
    /// <param name="rules">The rules.</param>
    /// <param name="recent">What arrived.</param>
    /// <param name="disabled">The IDs of the disabled rules, which never have data.</param>
    public SourceCoverage(RuleSet rules, RecentEvents recent, IReadOnlySet<string> disabled)
    {
        _rules = rules.Rules.ToDictionary(rule => rule.Definition.Id);
        _disabled = disabled;
        _recent = recent;
        // One probe's finding says nothing about the sources of the others. An edge that sends anything also reports on itself.
        _arriving = [.. recent.Kinds.Select(kind => kind.Dataset == "massif.probe" ? kind with { Dataset = "" } : kind)];
        if (_arriving.Count > 0) _arriving.Add(new(Datasets.Massif.Text));
        var kinds = _arriving.Concat(recent.Settings.SelectMany(setting => setting.Kinds)).ToList();
        _index = new(kinds.Concat(kinds.Select(kind => kind.Source())).Concat(kinds.Select(OtherOfLog)), recent.Programs);
    }

    // Returns whether a rule or step has data; null if that is unknown.
    private delegate bool? Need(EventSupply supply);

    /// <summary>Gets the sources and settings of which nothing arrived.</summary>
    public IEnumerable<LogSetting> Missing => _recent.Settings.Where(setting => !_arriving.Exists(setting.IsShownBy));

    /// <summary>Returns by rule ID whether the rule has data; null if neither its conditions nor its examples name a source.</summary>
    public Dictionary<string, bool?> OfRules()
    {
        var supply = new EventSupply(_index, _arriving, _recent.Settings);
        return _rules.Keys.ToDictionary(id => id, id => NeedOf(id)(supply));
    }

    /// <summary>Returns the rules that a setting would give data, or a further kind of event.</summary>
    public IEnumerable<RuleDefinition> FedBy(LogSetting setting)
    {
        var current = new EventSupply(_index, _arriving, _recent.Settings);
        var together = new EventSupply(_index, [.. _arriving, .. setting.Kinds], _recent.Settings);
        var alone = new EventSupply(_index, setting.Kinds, _recent.Settings);
        var restOfLog = new EventSupply(_index, setting.IsSource ? [] : [.. setting.Kinds.Select(OtherOfLog)], _recent.Settings);
        foreach (var (id, rule) in _rules)
        {
            var need = NeedOf(id);
            var isFed = need(current) == true ? need(alone) == true && need(restOfLog) != true : need(together) == true;
            if (isFed) yield return rule.Definition;
        }
    }

    private static EventKind OtherOfLog(EventKind kind) => kind with { Category = "", Action = "", Code = "" };

    private static Need All(Need[] parts) => Combine(parts, decisive: false);

    private static Need Any(Need[] parts) => Combine(parts, decisive: true);

    // A step of unknown source does not prevent a sequence, but an alternative of unknown source may still have data.
    private static Need Combine(Need[] parts, bool decisive) => supply =>
    {
        var results = Array.ConvertAll(parts, part => part(supply));
        if (results.Contains(decisive)) return decisive;
        return decisive ? (results.Contains(null) ? null : false) : (results.Contains(true) ? true : null);
    };

    // The examples reveal the source of a rule that names only a rare action, or the finding of a probe.
    private static List<List<EventKind>> ExampleKindsOf(RuleDefinition rule) =>
    [
        .. rule.Examples.Where(example => example.Alarms.Count > 0)
            .Select(example => example.Lines.Select(EventKind.Of).Where(kind => kind.Dataset != Datasets.Generic.Text).ToList())
            .Where(kinds => kinds.Count > 0),
    ];

    private Need NeedOf(string id)
    {
        if (_needs.TryGetValue(id, out var known)) return known;
        var rule = _rules[id];
        var lacksList = Massif.Query.Intel.IndicatorList.CheckKnown(rule.Lists, _recent.Lists, _recent.Tables) is not null;
        if (lacksList || _disabled.Contains(id)) return _needs[id] = _ => false;
        var byConditions = NeedOfConditions(rule.Definition);
        // The counted rules have their own examples, and may be disabled.
        var examples = rule.Definition.CountedRules().Any() ? [] : ExampleKindsOf(rule.Definition);
        return _needs[id] = examples.Count == 0
            ? byConditions
            : supply => byConditions(supply) == true || examples.Exists(kinds => kinds.TrueForAll(supply.Expects));
    }

    private Need NeedOfConditions(RuleDefinition rule)
    {
        // The key of a scheduled rule names columns. An optional part of a key ends with a question mark, so it is no field.
        if (rule.Schedule is not null) rule = ScheduledFilter.AsRule(rule, TimeProvider.System.GetUtcNow()) with { Key = [] };
        if (rule.Process is { } process)
            return Any([.. process.ActivityNames().Select(name => NeedOfPattern([], [], rule.Where, process.ConditionOf(name)))]);
        if (rule.Steps.Count == 0) return NeedOfPattern(rule.AlarmsOf, [.. rule.Key, rule.Distinct, rule.FirstSeen], rule.Where);
        return All([.. rule.Steps.Select(NeedOfStep)]);

        Need NeedOfStep(RuleStep step) =>
            NeedOfPattern(rule.AlarmsOfStep(step), step.Key.Count > 0 ? step.Key : rule.Key, rule.Where, step.Where);
    }

    private Need NeedOfPattern(IReadOnlyList<string> alarmsOf, IReadOnlyList<string> fields, params string[] conditions)
    {
        if (alarmsOf is ["*"]) alarmsOf = [.. _rules.Keys.Where(id => !_rules[id].Definition.CountedRules().Any())];
        if (alarmsOf.Count > 0) return Any([.. alarmsOf.Select(NeedOf)]);
        var match = _index.Match(KindCondition.Of(conditions, fields));
        return supply => supply.Feeds(match);
    }
}
