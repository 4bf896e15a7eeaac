using Massif.Query;

namespace Massif.Cep;

/// <summary>The graph of rules that count the alarms of other rules.</summary>
internal sealed class RuleChains
{
    private const int NamesShown = 10;

    private readonly IReadOnlyList<RuleDefinition> _rules;
    private readonly Dialect _dialect;
    private readonly Dictionary<string, int> _indexes = new(StringComparer.Ordinal);
    private readonly Dictionary<RuleDefinition, IReadOnlyList<string>> _keyNames = new(ReferenceEqualityComparer.Instance);
    private readonly int[][] _counted; // By rule: the rules that it counts, once for each pattern that names them.
    private readonly ILookup<int, int> _counting; // The reverse.
    private readonly List<int> _sorted = []; // Each rule after those that it counts. Rules in or after a cycle are missing.
    private readonly int[] _depths; // -1 for the missing ones.

    public RuleChains(IReadOnlyList<RuleDefinition> rules, Dialect dialect)
    {
        (_rules, _dialect) = (rules, dialect);
        for (var i = 0; i < rules.Count; i++) _indexes.TryAdd(rules[i].Id, i);
        _counted = [.. rules.Select(rule => CountedBy(rule).Where(_indexes.ContainsKey).Select(id => _indexes[id]).ToArray())];
        _counting = _counted.SelectMany((counted, rule) => counted.Select(one => (one, rule)))
            .ToLookup(edge => edge.one, edge => edge.rule);
        _depths = [.. rules.Select(_ => -1)];
        var waiting = Array.ConvertAll(_counted, counted => counted.Length);
        _sorted.AddRange(All.Where(rule => waiting[rule] == 0));
        for (var i = 0; i < _sorted.Count; i++)
        {
            var rule = _sorted[i];
            _depths[rule] = _counted[rule].Length == 0 ? 0 : 1 + _counted[rule].Max(one => _depths[one]);
            foreach (var next in _counting[rule])
                if (--waiting[next] == 0) _sorted.Add(next);
        }
    }

    /// <summary>Gets the indexes of the rules, each after those that it counts, and otherwise in the order of the file.</summary>
    public IEnumerable<int> Order => All.OrderBy(rule => _depths[rule]);

    /// <summary>Gets whether every counted rule is among the rules.</summary>
    public bool IsComplete => _rules.All(rule => CountedBy(rule).All(_indexes.ContainsKey));

    private IEnumerable<int> All => Enumerable.Range(0, _rules.Count);

    /// <summary>Returns the rule with an ID; null if there is none.</summary>
    public RuleDefinition? Find(string id) => _indexes.TryGetValue(id, out var index) ? _rules[index] : null;

    /// <summary>Returns the IDs of the rules whose alarms a rule counts, with <see cref="AlarmRisk.AllRules"/> replaced by them.</summary>
    public IEnumerable<string> CountedBy(RuleDefinition rule) => _dialect >= Dialect.Decoded && rule.CountsAllRules()
        ? _rules.Where(AlarmRisk.IsAmongAllRules).Select(one => one.Id)
        : rule.CountedRules();

    /// <summary>Returns the names of the key fields of a rule's alarms. They are cached: many steps can count one rule.</summary>
    public IReadOnlyList<string> KeyNamesOf(RuleDefinition rule)
    {
        if (_keyNames.TryGetValue(rule, out var names)) return names;
        var shown = 0; // A name that is not a field only appears in messages.
        return _keyNames[rule] =
        [
            .. rule.Key.Select(name => AlarmConditions.NameOf(name, _dialect)).Distinct()
                .Select(name => ConditionField.TryParse(name, _dialect, out _) ? name
                    : (shown += name.Length) - name.Length > RuleError.QuotedMax ? null
                    : RuleError.Join([name]))
                .OfType<string>(),
        ];
    }

    /// <summary>Reports counted rules that are not among the rules.</summary>
    public void CheckIds(List<RuleError> errors)
    {
        var limit = errors.Count + RuleError.ErrorsMax;
        foreach (var rule in All)
        {
            foreach (var id in CountedBy(_rules[rule]).Distinct().Where(id => !_indexes.ContainsKey(id)))
            {
                if (errors.Count == limit) return;
                errors.Add(ErrorAt(rule, id, BuiltInRule.WithoutFuel.Any(one => one.Id == id)
                    ? $"the alarms of '{id}' are raised by the cores themselves and cannot be counted"
                    : $"'{Shown(rule)}' counts the alarms of '{id}', which is not in the rule set; "
                        + $"add or keep '{id}', or change or remove '{Shown(rule)}'"));
            }
        }
    }

    /// <summary>Reports cycles, chains that are too deep, and alarms that would cause too much work.</summary>
    public void CheckLimits(List<RuleError> errors)
    {
        var before = errors.Count;
        CheckCycles(errors);
        foreach (var rule in All.Where(rule => _depths[rule] == RuleDefinition.ChainDepthMax + 1))
        {
            List<int> chain = [rule];
            while (_depths[chain[^1]] > 0) chain.Add(_counted[chain[^1]].MaxBy(one => _depths[one]));
            errors.Add(ErrorAt(
                rule,
                _rules[chain[1]].Id,
                $"at most {RuleDefinition.ChainDepthMax} rules in a row can count alarms: {Names(chain)}"));
        }

        if (errors.Count == before) CheckWork(errors);
    }

    private void CheckCycles(List<RuleError> errors)
    {
        var seen = new HashSet<int>();
        foreach (var start in All.Where(rule => _depths[rule] < 0))
        {
            var (path, rule) = (new List<int>(), start);
            for (; seen.Add(rule); rule = _counted[rule].First(one => _depths[one] < 0)) path.Add(rule);
            if (!path.Contains(rule)) continue; // It leads into a cycle that is already reported.
            List<int> cycle = [.. path.SkipWhile(one => one != rule), rule];
            errors.Add(ErrorAt(rule, _rules[cycle[1]].Id, cycle.Count == 2
                ? $"'{_rules[rule].Id}' cannot count its own alarms"
                : $"rules cannot count each other's alarms in a cycle: {Names(cycle)}"));
        }
    }

    // Each pattern that takes an alarm raises at most one alarm for it.
    private void CheckWork(List<RuleError> errors)
    {
        const int Most = RuleDefinition.PatternsPerAlarmMax;
        var work = new int[_rules.Count];
        foreach (var rule in Enumerable.Reverse(_sorted))
        {
            work[rule] = _counting[rule].Sum(next => 1 + work[next]);
            if (work[rule] <= Most) continue;
            errors.Add(new(rule, "id", 0, $"an alarm of '{_rules[rule].Id}' can reach {work[rule]} rules and steps through alarms_of, "
                + $"directly or through other rules; the limit is {Most}"));
            return;
        }
    }

    private string Shown(int rule) => RuleError.Join([_rules[rule].Id]);

    private string Names(List<int> rules) =>
        string.Join(" -> ", rules.Take(NamesShown).Select(Shown)) + (rules.Count > NamesShown ? " -> ..." : "");

    private RuleError ErrorAt(int index, string counted, string message)
    {
        var rule = _rules[index];
        var step = rule.AlarmsOf.Contains(counted) ? 0 : 1 + rule.Steps.TakeWhile(one => !one.AlarmsOf.Contains(counted)).Count();
        return new(index, "alarms_of", 0, message, step);
    }
}
