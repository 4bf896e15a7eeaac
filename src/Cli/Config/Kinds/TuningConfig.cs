using Massif.Admin;
using Massif.Cep;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query.Admission;

namespace Massif.Cli;

/// <summary>The disabled rules and the exceptions. An entry whose end has passed is ignored.</summary>
internal sealed class TuningConfig(ConfigSet set) : FileKind(set, "tuning.yaml", DecisionKind.Tuning, DecisionKind.Alarms)
{
    private const string DisabledKey = "disabled", ExceptionsKey = "exceptions";

    private readonly DateTimeOffset _now = TimeProvider.System.GetUtcNow();
    private readonly List<TuningEntry> _wanted = [];

    /// <summary>Gets what is in effect in the domain.</summary>
    public IReadOnlyList<TuningEntry> Stored { get; private set; } = [];

    public override int Count => Stored.Count;

    public override async Task LoadAsync(CancellationToken cancel)
    {
        var disabled = await TuningOperations.FindDisabledAsync(Session, cancel) ?? throw Session.Unknown("the disabled rules");
        var work = await Session.Cores.GetAlarmWorkAsync(null, cancel);
        if (!work.Answered) throw Session.Unknown("the exceptions");
        var entries = disabled.Select(one => new TuningEntry(one.Key, one.Value.Until?.ToUnixTimeSeconds(), one.Value.Reason))
            .Concat(work.Exceptions.Select(one => TuningEntry.Of(one.Exception)));
        Stored = [.. entries.Where(Holds).OrderBy(one => one.ToString(), StringComparer.Ordinal)];
    }

    public override void Check()
    {
        var stored = Stored.Select(one => one.ToString()).ToHashSet();
        for (var index = 0; index < _wanted.Count; index++)
        {
            var entry = _wanted[index];
            if (entry.Where is { } where && !stored.Contains(entry.ToString()))
            {
                var admitted = QueryAdmission.Admit(where, QueryUse.Condition);
                if (admitted.Error is { } refusal) Set.Errors.Add(Source!, (int)entry.Place, "where", refusal);
                else _wanted[index] = entry = entry with { Where = admitted.Text };
            }

            if (ErrorIn(entry, isNew: !stored.Contains(entry.ToString())) is { } error)
                Set.Errors.Add(Source!, (int)entry.Place, "", error);
        }
    }

    public override string Export() =>
        ListOf(DisabledKey, Stored.Where(one => !one.IsException).Select(Render))
        + ListOf(ExceptionsKey, Stored.Where(one => one.IsException).Select(Render));

    protected override void Read(string file, string text, ConfigErrors errors)
    {
        if (YamlDocument.Parse(file, text, errors) is not { } root) return;
        var latest = (_now + AlarmAction.ExceptionMax).ToUnixTimeSeconds();
        foreach (var key in new[] { DisabledKey, ExceptionsKey })
        {
            foreach (var map in root.Maps(key, 0, TuningEdit.RulesMax))
            {
                var before = errors.Count;
                var entry = TuningEntry.Read(map, key == ExceptionsKey);
                if (errors.Count > before) continue;
                if (!Holds(entry)) Set.Warnings.Add($"{file}:{map.Line}: this has ended, so it is ignored.");
                else if (entry.Until > latest) map.Error("until", "is more than 366 days away");
                else if (key == DisabledKey && _wanted.Exists(one => one.Rule == entry.Rule)) map.Error("rule", "is disabled twice");
                else _wanted.Add(entry);
            }
        }

        root.End();
    }

    protected override IEnumerable<ConfigChange> Plan()
    {
        // An exception that two applies have both added is left once.
        var missing = _wanted.DistinctBy(one => one.ToString()).ToDictionary(one => one.ToString());
        var surplus = Stored.Where(one => !missing.Remove(one.ToString())).ToList();
        foreach (var same in missing.Values.Where(one => !one.IsException).GroupBy(one => (one.Until, one.Reason)))
            yield return ChangeOf('+', [.. same], same.First().ToEdit() with { Rules = [.. same.Select(RuleOf)] });
        foreach (var entry in missing.Values.Where(one => one.IsException))
        {
            yield return entry.Where is null
                ? ChangeOf('+', [entry], DecisionKind.Alarms, entry.ToAction().ToString())
                : ChangeOf('+', [entry], entry.ToEdit());
        }

        // The removal of a rule ends its switch and its conditions.
        surplus.RemoveAll(one => one.Key.Count == 0 && !Set.Rules.WillHave(one.Rule));
        var enabled = surplus.FindAll(one => !one.IsException && !_wanted.Exists(other => !other.IsException && other.Rule == one.Rule));
        if (enabled.Count > 0) yield return ChangeOf('-', enabled, new(TuningEdit.Enable, [.. enabled.Select(RuleOf)]));
        foreach (var entry in surplus.Where(one => one.IsException))
        {
            yield return entry.Where is null
                ? ChangeOf('-', [entry], DecisionKind.Alarms, $"{new AlarmAction(AlarmVerb.Unexcept) { Exception = entry.Place }}")
                : ChangeOf('-', [entry], new(TuningEdit.Unexcept, [entry.Rule], Exception: entry.Place));
        }
    }

    private static string RuleOf(TuningEntry entry) => entry.Rule;

    private static string Render(TuningEntry entry) => entry.Join("\n    ");

    private bool Holds(TuningEntry entry) => entry.Until is not { } end || end > _now.ToUnixTimeSeconds();

    private string? ErrorIn(TuningEntry entry, bool isNew)
    {
        if (entry.Key.Count > 0)
        {
            // It outlasts its rule, and the cores' own rules take one too.
            var isKnown = !Set.Rules.IsKnown || Set.Rules.WillHave(entry.Rule) || BuiltInRule.All.Any(one => one.Id == entry.Rule);
            if (isNew && !isKnown) Set.Warnings.Add($"{Source}:{entry.Place}: there is no rule {entry.Rule}.");
            return entry.Reason!.Length > AlarmAction.TextMax ? $"a reason can have at most {AlarmAction.TextMax} characters" : null;
        }

        if (entry.ToEdit().Check() is { } invalid) return invalid;
        if (!Set.Rules.IsKnown || (!isNew && Set.Rules.WillHave(entry.Rule))) return null;
        return Set.Rules.Future?.TuningError([entry.Rule], entry.Where, hasFuel: true, Query.Dialect.Decoded);
    }

    private ConfigChange ChangeOf(char sign, List<TuningEntry> entries, TuningEdit edit) =>
        ChangeOf(sign, entries, DecisionKind.Tuning, edit.ToString());

    private ConfigChange ChangeOf(char sign, List<TuningEntry> entries, string kind, string text) =>
        new(Path, kind, entries.ConvertAll(one => $"{sign} {one}"), cancel => Session.DecideAsync(kind, text, cancel))
        {
            Subjects = entries.ConvertAll(RuleOf),
            Needs = kind == DecisionKind.Alarms ? [] : [DecisionKind.Rules, DecisionKind.Intel, DecisionKind.Tables],
        };
}
