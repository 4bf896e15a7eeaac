using Massif.Admin;
using Massif.Cep;
using Massif.Configuration;
using Massif.Domain;
using Massif.Query.Intel;
using Massif.Query.Tables;
using Massif.RuleFiles;
using Massif.RuleLanguages;

namespace Massif.Cli;

/// <summary>The team's rules, and the built-in ones that it has edited. The other built-in rules stay as the domain has them.</summary>
internal sealed class RuleConfig(ConfigSet set) : ConfigKind(set, "rules/", DecisionKind.Rules, DecisionKind.RuleParts)
{
    private const string Head = "rules:\n";

    private readonly List<(string File, RuleSource Source)> _files = [];
    private readonly OrderedDictionary<string, OwnRule> _own = [];
    private Task<BuiltInShare>? _loading;
    private bool _isBroken, _isCompiled;

    public override int Count => Share.Present.Keys.Count(id => !Share.BuiltIn.ContainsKey(id));

    /// <summary>Gets all rules that the domain will have; null if they have errors. To compile them takes seconds.</summary>
    public RuleSet? Future
    {
        get
        {
            if (_isCompiled || _isBroken) return field;
            _isCompiled = true;
            return field = PartedRules.Parse(NextFile, Set.Errors);
        }
    }

    /// <summary>Gets whether it is known which rules the domain will have.</summary>
    public bool IsKnown => !_isBroken && (IsManaged || Set.Session is not null);

    private BuiltInShare Share => field ??= _loading?.Result ?? new(null, null);

    /// <summary>Gets the new text of each rule that changes; null for one that goes.</summary>
    private OrderedDictionary<string, string?> Edits => field ??= FindEdits();

    private string NextFile => field ??= Edit();

    /// <summary>Returns whether the domain will have a rule.</summary>
    public bool WillHave(string id) => Edits.TryGetValue(id, out var text) ? text is not null : Share.Present.ContainsKey(id);

    /// <summary>Returns why a list or a table has to stay; null if no rule will need it.</summary>
    public string? WhyInUse(string name) =>
        Future is { } rules && rules.Rules.FirstOrDefault(rule => SourcesOf(rules, rule).Contains(name)) is { } user
            ? $"the rule {user.Definition.Id} reads it"
            : null;

    public override void Read(string source)
    {
        var loaded = ConfigFolder.FilesIn(source, ".yaml", Set.Errors).ToList().AsParallel().AsOrdered().Select(file =>
        {
            var (errors, warnings) = (new ConfigErrors(), new List<string>());
            return (file, RuleSource.Load(file, errors, isPartial: true, warnings.Add), errors, warnings);
        });
        foreach (var (file, rules, errors, warnings) in loaded)
        {
            if (rules is not null) _files.Add((file, rules));
            _isBroken |= rules is null;
            Set.Errors.AddRange(errors.Items);
            Set.Warnings.AddRange(warnings);
        }
    }

    public override async Task LoadAsync(CancellationToken cancel)
    {
        var present = await RuleOperations.ReadAsync(Session, cancel);
        await (_loading = Task.Run(() => new BuiltInShare(present, Session.TenantRules), cancel));
    }

    public override void Check()
    {
        if (!IsManaged) return;
        var before = Set.Errors.Count;
        var stored = Set.Session is null ? new Dictionary<string, string>() : Share.Present;
        var admitted = _files.AsParallel().AsOrdered().Select(one => Admit(one.File, one.Source, stored)).ToList();
        foreach (var (index, (source, bodies, errors)) in admitted.Index())
        {
            _files[index] = (_files[index].File, source);
            Set.Errors.AddRange(errors.Items);
            if (bodies is not null) Add(_files[index].File, source, bodies);
        }

        foreach (var (id, line) in Set.Settings.RemovedRules)
        {
            var error = _own.TryGetValue(id, out var own) ? $"{id} is also in {own.File}"
                : Set.Session?.TenantRules is not null ? $"a tenant cannot remove {id}; disable it in tuning.yaml"
                : null;
            if (error is not null) Set.Errors.Add(Set.SettingsFile, line, "", error);
            else if (!Share.BuiltIn.ContainsKey(id)) Set.Warnings.Add($"{Set.SettingsFile}:{line}: there is no built-in rule {id}.");
        }

        _isBroken |= Set.Errors.Count > before;
        if (_isBroken) return;
        foreach (var (id, own) in _own)
        {
            foreach (var counted in own.Rule.Definition.CountedRules().Where(one => !one.Contains('*') && !WillHave(one)))
                if (BuiltInRule.All.All(rule => rule.Id != counted)) Set.Errors.Add(own.File, own.Line, id, $"there is no rule {counted}");
        }

        _isBroken |= Set.Errors.Count > before;
        foreach (var (id, own) in _own)
        {
            foreach (var name in SourcesOf(own.Set, own.Rule).Where(IsMissing))
                Set.Errors.Add(own.File, own.Line, id, $"there is no list or table {name}");
        }
    }

    /// <summary>Runs the examples through the team's parsers, and adds an error for each that fails.</summary>
    public List<(string File, ExampleResult Result)> Test()
    {
        if (!IsManaged || Set.Fleet.Parsing is not { } parsers) return [];
        var others = (Future?.Rules ?? [.. _own.Values.Select(own => own.Rule)]).Select(rule => rule.Definition).ToList();
        var results = _files.Where(one => Future is not null || one.Source.Rules.IsComplete)
            .SelectMany(one => ExampleTest.Run(one.Source.Rules, others, parsers).Select(result => (one.File, Result: result))).ToList();
        foreach (var (file, result) in results)
            if (result.Difference is { } difference) Set.Errors.Add(file, result.Example.Line, result.Rule, difference);

        // The warnings know only the built-in parsers, so an example that raises an alarm is the better witness.
        var proven = results.Where(one => one.Result.Alarms.Count > 0).Select(one => one.Result.Rule);
        var doubtful = _own.Values.Select(own => own.Rule.Definition).ExceptBy(proven, rule => rule.Id);
        Set.Warnings.AddRange(RuleWarnings.Of(doubtful.Where(rule => rule.Imported.Length == 0)));
        return results;
    }

    public override IAsyncEnumerable<ConfigChange> PlanAsync(CancellationToken cancel) => Plan().ToAsyncEnumerable();

    public override IAsyncEnumerable<ConfigFile> ExportAsync(CancellationToken cancel)
    {
        Set.Settings.HasBuiltInRules = Share.HasBuiltIn;
        foreach (var id in Share.Removed) Set.Settings.RemovedRules[id] = 0;
        return RuleFileEdit.BodiesOf(Share.File, withComments: true)!.Where(rule => Share.IsOwn(rule.Key))
            .Select(rule => new ConfigFile($"{Path}{rule.Key}.yaml", $"{Head}{rule.Value}\n")).ToAsyncEnumerable();
    }

    private static IEnumerable<string> SourcesOf(RuleSet rules, Rule rule) =>
        rule.Lists.Concat(rule.Search?.Lists ?? []).Concat(rules.TablesReadBy([rule.Definition])).Distinct();

    private bool IsMissing(string name) => name is not (IndicatorList.Any or LookupTable.AssetsName)
        && !Set.Lists.WillHave(name) && !Set.Tables.WillHave(name) && !_own.Values.Any(own => own.Rule.Definition.Schedule?.Into == name)
        && Future?.Rules.Any(rule => rule.Definition.Schedule?.Into == name) == false;

    /// <summary>Admits the conditions of a file. Those that the domain has keep their meaning.</summary>
    private static (RuleSource Source, Dictionary<string, string>? Bodies, ConfigErrors Errors) Admit(
        string file, RuleSource source, IReadOnlyDictionary<string, string> stored)
    {
        var (bodies, errors) = (RuleFileEdit.BodiesOf(source.Text), new ConfigErrors());
        if (bodies is null) RuleFileEdit.ItemsOf(file, source.Text, errors);
        if (bodies is null || bodies.All(rule => stored.GetValueOrDefault(rule.Key) == rule.Value)) return (source, bodies, errors);
        var earlier = Head + string.Join('\n', bodies.Keys.Select(stored.GetValueOrDefault).OfType<string>());
        var admitted = source.Admit(file, earlier, errors) ?? source;
        return (admitted, ReferenceEquals(admitted, source) ? bodies : RuleFileEdit.BodiesOf(admitted.Text), errors);
    }

    private void Add(string file, RuleSource source, Dictionary<string, string> bodies)
    {
        var commented = new Lazy<Dictionary<string, string>>(() => RuleFileEdit.BodiesOf(source.Text, withComments: true)!);
        foreach (var rule in source.Rules.Rules)
        {
            var id = rule.Definition.Id;
            var own = new OwnRule(file, source, rule, bodies[id], commented);
            if (!_own.TryAdd(id, own)) Set.Errors.Add(file, own.Line, id, $"is also in {_own[id].File}");
        }
    }

    private OrderedDictionary<string, string?> FindEdits()
    {
        var edits = new OrderedDictionary<string, string?>();
        if (!IsManaged) return edits;
        foreach (var (id, own) in _own.Where(one => Share.Present.GetValueOrDefault(one.Key) != one.Value.Body))
            edits[id] = own.Commented.Value[id];
        foreach (var id in Share.Present.Keys.Union(Set.Settings.IsRead ? Share.Removed : []).Except(_own.Keys))
        {
            var isUnwanted = !Set.Settings.HasBuiltInRules || Set.Settings.RemovedRules.ContainsKey(id);
            if (!Share.Present.ContainsKey(id))
            {
                if (!isUnwanted) edits[id] = Share.BuiltIn[id];
            }
            else if (isUnwanted || Share.IsOwn(id))
            {
                edits[id] = isUnwanted ? null : Share.BuiltIn.GetValueOrDefault(id);
            }
        }

        return edits;
    }

    private string Edit()
    {
        if (Edits.Count == 0) return Share.File;
        var added = string.Concat(Edits.Values.OfType<string>().Select(rule => $"\n{rule}\n"));
        var next = RuleFileEdit.Replace(Share.File, Edits.ContainsKey, added, Set.Errors) ?? Share.File;
        return Share.HasBuiltIn || Set.Settings is not { IsRead: true, HasBuiltInRules: true }
            ? next
            : ShippedRules.WithOffered(next, ShippedRules.Text);
    }

    private IEnumerable<ConfigChange> Plan()
    {
        if (Edits.Count == 0 || Future is not { } after) yield break;
        var before = PartedRules.Parse(Share.File, Set.Errors, after);
        if (before is null) yield break;
        if (RulePlan.Encode(before, after, NextFile, out var excess) is not { } plan)
        {
            Set.Errors.Add(Source!, 0, "", string.Join(' ', excess));
            yield break;
        }

        foreach (var rule in plan.Edited)
        {
            if (rule.Reaction?.Edges.Select(Session.View!.WhyNotOwnEdge).FirstOrDefault(one => one is not null) is { } reason)
                Set.Errors.Add(_own.GetValueOrDefault(rule.Id)?.File ?? Source!, 0, $"{rule.Id}.reaction.edges", reason);
        }

        var described = plan.Edited.Concat(plan.Changes.Removed).Select(rule => rule.Id);
        var others = Edits.Keys.Except(described).Select(id => $"~ {id}: examples, comments or layout");
        yield return new(Path, DecisionKind.Rules, [.. RuleLines.Of(plan.Changes), .. others], DecideAsync)
        {
            Subjects = [.. Edits.Keys],
            Needs = [DecisionKind.Intel, DecisionKind.Tables],
            Removes = Edits.Count(edit => edit.Value is null && !Share.BuiltIn.ContainsKey(edit.Key)),
        };

        Task DecideAsync(CancellationToken cancel) => Session.ReplaceRulesAsync(Session.RulesRead!, plan.Packed, plan.Parts, cancel);
    }

    private sealed record OwnRule(string File, RuleSource Source, Rule Rule, string Body, Lazy<Dictionary<string, string>> Commented)
    {
        public RuleSet Set => Source.Rules;

        public int Line => YamlDocument.Parse(File, Source.Text, new())!.Maps("rules", 0, int.MaxValue)
            .First(map => map.Text("id") == Rule.Definition.Id).Line;
    }
}
