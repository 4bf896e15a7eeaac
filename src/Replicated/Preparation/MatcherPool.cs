using System.Collections.Immutable;
using Massif.Cep;

namespace Massif.Replicated.Preparation;

/// <summary>The matchers of all tenants. Those with the same rules share them, and idle tenants hold none. Thread-safe.</summary>
/// <remarks>It is only a cache. A rule set has at most as many matchers as threads have used at the same time.</remarks>
/// <param name="channels">The names of the domain's channels.</param>
internal sealed class MatcherPool(ImmutableArray<string> channels)
{
    /// <summary>How long an unused matcher is kept, in nanoseconds. Building one takes some milliseconds.</summary>
    public const long LifetimeNanoseconds = 60_000_000_000;

    private readonly Lock _gate = new();
    private readonly Dictionary<RuleSet, List<(EventMatcher Matcher, long Returned)>> _unused = [];
    private long _time;

    /// <summary>Returns a matcher for a setup, which the caller has to itself until it gives it back.</summary>
    public EventMatcher Rent(MatchSetup setup)
    {
        var matcher = TakeUnused(setup) ?? new(setup.Rules, channels);
        setup.Configure(matcher);
        return matcher;
    }

    /// <summary>Takes back a matcher of some rules.</summary>
    public void Return(RuleSet rules, EventMatcher matcher)
    {
        using var scope = _gate.EnterScope();
        if (!_unused.TryGetValue(rules, out var matchers)) _unused.Add(rules, matchers = []);
        matchers.Add((matcher, _time));
    }

    /// <summary>Frees the matchers that have been unused for their lifetime at an agreed time.</summary>
    public void Expire(long time)
    {
        using var scope = _gate.EnterScope();
        _time = time;
        foreach (var (rules, matchers) in _unused)
        {
            matchers.RemoveAll(one => Math.Abs(time - one.Returned) >= LifetimeNanoseconds);
            if (matchers.Count == 0) _unused.Remove(rules);
        }
    }

    // With other lists or disabled rules, a matcher forgets which rules each header can match.
    private EventMatcher? TakeUnused(MatchSetup setup)
    {
        using var scope = _gate.EnterScope();
        if (!_unused.TryGetValue(setup.Rules, out var matchers) || matchers.Count == 0) return null;
        var index = Math.Max(0, matchers.FindIndex(one => one.Matcher.Lists == setup.Lists && one.Matcher.Disabled == setup.Disabled));
        var matcher = matchers[index].Matcher;
        matchers.RemoveAt(index);
        return matcher;
    }
}
