using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Sources;

/// <summary>Notices agents that have stopped sending heartbeats. Deterministic: time is an argument.</summary>
/// <remarks>
/// It counts checks instead of elapsed time, so a period in which the edge itself was frozen counts as a single check. An agent is
/// forgotten once it is reported, which gives one report per outage.
/// </remarks>
public sealed class AgentWatch
{
    /// <summary>The maximum number of watched agents.</summary>
    public const int AgentsMax = 10_000;

    /// <summary>An upper bound for the memory of all entries and of one saved copy, in bytes.</summary>
    public const long MemoryBytes = AgentsMax * 4_096L;

    /// <summary>How long an agent must be silent before it is reported, in milliseconds.</summary>
    public const int TimeoutMs = 60_000;

    private const int CheckMs = 5_000;
    private const int StandbyChecks = 3; // The other machine of a pair reports first, unless it has stopped too.
    private const char TenantEnd = '\n'; // The name of an agent is printable, so none can claim a tenant with it.

    private readonly Dictionary<string, long> _lastHeard = new(StringComparer.Ordinal); // The value of _checks at that time.
    private readonly HashSet<string> _down = new(StringComparer.Ordinal);
    private readonly Counters.Counter _watched;
    private readonly Counters.Counter _unwatched;
    private long _checks;

    /// <summary>Creates a watch that knows no agents.</summary>
    public AgentWatch(Counters counters)
    {
        _watched = counters.Of("massif_agents_watched");
        _unwatched = counters.Of("massif_agent_heartbeats_ignored_total");
    }

    /// <summary>Gets when <see cref="Check"/> is due; null while no agent is watched.</summary>
    public Instant? NextCheck { get; private set; }

    /// <summary>Gets the test for agents whose silence is not reported.</summary>
    public Predicate<string> IsExcused { get; init; } = _ => false;

    /// <summary>
    /// Returns the name under which a plain agent is watched, at an input of a served tenant or else of the owner.
    /// </summary>
    public static string KeyOf(string? tenant, string agent) => tenant is null ? agent : $"{tenant}{TenantEnd}{agent}";

    /// <summary>Reverses <see cref="KeyOf"/>.</summary>
    public static (string? Tenant, string Agent) Split(string key) =>
        key?.Split(TenantEnd, 2) is [var tenant, var agent] ? (tenant, agent) : (null, key ?? "");

    /// <summary>Returns the names of the watched agents, sorted.</summary>
    public string[] Save() => [.. _lastHeard.Keys.Order(StringComparer.Ordinal)];

    /// <summary>An agent has sent something, or was watched before the edge restarted.</summary>
    /// <param name="agent">Its name.</param>
    /// <param name="now">The time.</param>
    /// <param name="isAtPartner">Whether it has sent that to the other machine of a paired edge.</param>
    public void OnHeard(string agent, Instant now, bool isAtPartner = false)
    {
        if (_lastHeard.Count == AgentsMax && !_lastHeard.ContainsKey(agent))
        {
            _unwatched.Add();
            return;
        }

        _lastHeard[agent] = _checks + (isAtPartner ? StandbyChecks : 0);
        _watched.Value = _lastHeard.Count;
        NextCheck ??= now.PlusMilliseconds(CheckMs);
    }

    /// <summary>Stops watching an agent.</summary>
    public void Forget(string agent)
    {
        _lastHeard.Remove(agent);
        _watched.Value = _lastHeard.Count;
    }

    /// <summary>Remembers that an agent was reported as down, until the edge restarts.</summary>
    public void AwaitReturn(string agent)
    {
        if (_down.Count == AgentsMax) _down.Clear(); // Most of so many will never return.
        _down.Add(agent);
    }

    /// <summary>Returns whether an agent was reported as down, and forgets that.</summary>
    public bool TakeReturn(string agent) => _down.Count > 0 && _down.Remove(agent);

    /// <summary>Returns the agents that have reached the timeout, sorted.</summary>
    /// <param name="now">The time.</param>
    /// <param name="isReading">Whether the edge reads its connections. While it does not, it cannot receive heartbeats.</param>
    public IReadOnlyList<string> Check(Instant now, bool isReading)
    {
        if (isReading) _checks++;
        var silent = _lastHeard.Where(one => _checks - one.Value > TimeoutMs / CheckMs).Select(one => one.Key)
            .Order(StringComparer.Ordinal).ToList();
        silent.ForEach(Forget);
        silent.RemoveAll(IsExcused);
        NextCheck = _lastHeard.Count > 0 ? now.PlusMilliseconds(CheckMs) : null;
        return silent;
    }
}
