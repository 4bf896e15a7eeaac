using System.Numerics;

namespace Massif.Admin;

/// <summary>The kinds of events that can be expected, given those that arrive and the settings that are enabled.</summary>
internal sealed class EventSupply
{
    private readonly Dictionary<KindMatch, bool?> _results = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<EventKind, bool> _expected = [];
    private readonly List<(BigInteger Source, BigInteger Withheld)> _logs;
    private readonly HashSet<EventKind> _sources;
    private readonly List<LogSetting> _disabled;
    private readonly BigInteger _logged;

    /// <summary>Creates a supply.</summary>
    /// <param name="index">An index with all kinds of the other arguments, and their sources.</param>
    /// <param name="arriving">The kinds that arrive.</param>
    /// <param name="settings">The settings that sources can have.</param>
    public EventSupply(KindIndex index, IReadOnlyList<EventKind> arriving, IEnumerable<LogSetting> settings)
    {
        var byState = settings.Where(setting => !setting.IsSource).ToLookup(setting => arriving.Any(setting.IsShownBy));
        _disabled = [.. byState[false]];
        _sources = [.. arriving.Select(kind => kind.Source())];
        _logged = index.BitsOf(arriving.Where(kind => kind.Action is not null).Concat(byState[true].SelectMany(setting => setting.Kinds)));
        var withheld = _disabled.SelectMany(setting => setting.Kinds).ToLookup(kind => kind.Dataset);
        _logs = [.. _sources.Select(source => (index.BitsOf([source]), index.BitsOf(withheld[source.Dataset])))];
    }

    /// <summary>Returns whether a condition gets events; null if it names no source.</summary>
    public bool? Feeds(KindMatch match)
    {
        if (_results.TryGetValue(match, out var known)) return known;
        // A log that sends also has its rare events, unless they need a setting that is off.
        var isFed = Overlap(match.Named, _logged)
            || _logs.Exists(log => Overlap(match.Named, log.Source) && !Overlap(match.Named, log.Withheld));
        return _results[match] = isFed ? true : match.NamesNoSource ? null : false;
    }

    /// <summary>Returns whether an event of this kind would be logged and sent.</summary>
    public bool Expects(EventKind kind)
    {
        if (_expected.TryGetValue(kind, out var known)) return known;
        return _expected[kind] = _sources.Contains(kind.Source()) && !_disabled.Exists(IsNeeded);

        // An example that is written as fields may have only the action.
        bool IsNeeded(LogSetting setting) => setting.IsShownBy(kind)
            || (kind.Code == "" && setting.Kinds.Any(one => one.Dataset == kind.Dataset && one.Action == kind.Action));
    }

    private static bool Overlap(BigInteger first, BigInteger second) => !(first & second).IsZero;
}
