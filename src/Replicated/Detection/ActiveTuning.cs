using System.Collections.Immutable;
using Massif.Cep;
using Massif.Contracts;
using Massif.Query;
using Massif.Replicated.Alarms;
using Massif.RuleFiles;

namespace Massif.Replicated.Detection;

/// <summary>The switches and conditions that are in effect, compiled. It is only a cache of the replicated state.</summary>
internal sealed class ActiveTuning(RuleSwitches switches, AlarmTriage triage, bool hasFuel, Dialect dialect)
{
    private (RuleSet, DisabledRules, long Change) _source;
    private (DateTimeOffset From, DateTimeOffset? Until) _valid;
    private Dictionary<string, EventFilter> _compiled = [];

    /// <summary>Gets the IDs of the disabled rules. Only a change of them replaces this object.</summary>
    public ImmutableHashSet<string> Disabled { get; private set; } = [];

    /// <summary>Gets the filter; null if nothing is in effect.</summary>
    public MatchFilter? Filter { get; private set; }

    /// <summary>Brings it up to date for an agreed time, in nanoseconds since 1970 UTC.</summary>
    public ActiveTuning At(RuleSet rules, long time)
    {
        var (now, source) = (DateTimeOffset.UnixEpoch.AddTicks(time / 100), (rules, switches.Current, triage.LastChange));
        if (source == _source && now >= _valid.From && !(now >= _valid.Until)) return this;
        var (off, exceptions) = (switches.Current.At(now), triage.ConditionsAt(now).ToList());
        var ends = off.Values.Select(one => one.Until).Concat(exceptions.Select(one => (DateTimeOffset?)one.Until));
        (_source, _valid) = (source, (now, ends.Min()));
        if (!Disabled.SetEquals(off.Keys)) Disabled = [.. off.Keys];
        _compiled = exceptions.Select(one => one.Where!).Distinct().ToDictionary(where => where, Compile);
        Filter = off.Count + exceptions.Count == 0
            ? null
            : new(rules, off.ContainsKey, exceptions.ToLookup(one => one.Rule, one => (one.Number, _compiled[one.Where!])))
            {
                Fuel = hasFuel ? new() { StepsPerByte = new RuleLimits(triage.Tenant).StepsPerByte } : null,
            };
        return this;
    }

    /// <summary>Forgets the source. A repaired state can differ under the same numbers.</summary>
    public void Reset() => _source = default;

    /// <summary>Returns the condition of an exception, which was checked when it was decided.</summary>
    public EventFilter Compile(string where) => _compiled.GetValueOrDefault(where)
        ?? Dialects.DownFrom(dialect).Select(one => TryCompile(where, one)).FirstOrDefault(filter => filter is not null)
        ?? throw new FormatException("This version cannot read the condition of an exception.");

    private static EventFilter? TryCompile(string where, Dialect dialect) =>
        EventFilter.TryParse(where, out var filter, out _, dialect, PatternBudget.Unlimited()) ? filter : null;
}
