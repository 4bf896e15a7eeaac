using System.Runtime.InteropServices;
using Massif.Query;

namespace Massif.WebConsole;

/// <summary>What the alarms of a row have in common.</summary>
public enum AlarmGrouping
{
    /// <summary>The rule and the target.</summary>
    RuleAndTarget,

    /// <summary>The rule.</summary>
    Rule,

    /// <summary>The source.</summary>
    Source,

    /// <summary>The target.</summary>
    Target,

    /// <summary>Nothing: each alarm has its own row.</summary>
    None,
}

/// <summary>The alarms of one row.</summary>
public sealed class AlarmGroup
{
    /// <summary>Stands for a missing source or target, in keys and URLs.</summary>
    public const string Unknown = "-";

    private static readonly EqualityComparer<AlarmEntry> BySource =
        EqualityComparer<AlarmEntry>.Create((one, other) => one?.Source?.Value == other?.Source?.Value, one => one.SourceHash);

    private readonly List<AlarmEntry> _alarms = new(1);
    private int? _rules, _sources, _targets;

    private AlarmGroup((string, string?) key, AlarmEntry first) => (Key, Lead) = (key, first);

    /// <summary>Gets what identifies the row while alarms come and go.</summary>
    public (string, string?) Key { get; }

    /// <summary>Gets the alarms, in any order.</summary>
    public IReadOnlyList<AlarmEntry> Alarms => _alarms;

    /// <summary>Gets the alarm that represents the row: the latest of the most severe ones, so that noise cannot hide it.</summary>
    public AlarmEntry Lead { get; private set; }

    /// <summary>Gets the time of the last event.</summary>
    public DateTimeOffset Last { get; private set; }

    /// <summary>Gets when the rules last got an event. Lists are sorted by it, so that a late alarm is on top.</summary>
    public DateTimeOffset Reported { get; private set; }

    /// <summary>Gets the number of distinct rules.</summary>
    public int Rules => _rules ??= CountDistinct(one => one.Rule);

    /// <summary>Gets the number of distinct sources.</summary>
    public int Sources => _sources ??= new HashSet<AlarmEntry>(_alarms.FindAll(one => one.Source is not null), BySource).Count;

    /// <summary>Gets the number of distinct targets.</summary>
    public int Targets => _targets ??= CountDistinct(one => one.Target?.Value);

    /// <summary>Returns the value by which a source or target is grouped.</summary>
    public static string NameOf(AlarmKeyField? party) => party?.Value ?? Unknown;

    /// <summary>Groups alarms. The rows are not sorted.</summary>
    public static IReadOnlyList<AlarmGroup> Of(IEnumerable<AlarmEntry> alarms, AlarmGrouping grouping)
    {
        if (grouping == AlarmGrouping.None) return [.. alarms.Select(one => new AlarmGroup((one.Id, null), one).Add(one))];
        var groups = new Dictionary<(string, string?), AlarmGroup>();
        foreach (var one in alarms)
        {
            (string, string?) key = grouping switch
            {
                AlarmGrouping.Rule => (one.Rule, null),
                AlarmGrouping.Source => (NameOf(one.Source), null),
                AlarmGrouping.Target => (NameOf(one.Target), null),
                _ => (one.Rule, NameOf(one.Target)),
            };
            (CollectionsMarshal.GetValueRefOrAddDefault(groups, key, out _) ??= new(key, one)).Add(one);
        }

        // What the alarms of a row share need not be counted.
        foreach (var group in groups.Values)
        {
            if (grouping is AlarmGrouping.Rule or AlarmGrouping.RuleAndTarget) group._rules = 1;
            if (grouping is AlarmGrouping.Target or AlarmGrouping.RuleAndTarget) group._targets = group.Lead.Target is null ? 0 : 1;
        }

        return [.. groups.Values];
    }

    private AlarmGroup Add(AlarmEntry one)
    {
        _alarms.Add(one);
        if (one.Last > Last) Last = one.Last;
        if (one.Reported > Reported) Reported = one.Reported;
        if (one.Severity > Lead.Severity || (one.Severity == Lead.Severity && one.Reported >= Lead.Reported)) Lead = one;
        return this;
    }

    private int CountDistinct(Func<AlarmEntry, string?> value) => _alarms.Select(value).OfType<string>().Distinct().Count();
}
