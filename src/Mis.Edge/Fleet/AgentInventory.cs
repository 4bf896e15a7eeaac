using System.Collections.Concurrent;
using Massif.Contracts;

namespace Massif.Mis.Edge.Fleet;

/// <summary>An agent's last status, and when it arrived in seconds since 1970.</summary>
internal sealed record AgentContact(AgentStatus Status, bool IsEnrolled, long Time)
{
    /// <summary>Gets the time before which it has deleted all messages; 0 if that is unknown.</summary>
    public long PurgedBefore { get; init; }
}

/// <summary>The last contact with each agent of an edge, until the agent is retired. Thread-safe.</summary>
internal sealed class AgentInventory(FleetLink link, string edge)
{
    /// <summary>For as many plain agents as enrolled ones, with a report and a saved copy.</summary>
    public const long MemoryBytes = 2 * FleetApi.AgentsMax * 4_096L;

    private const int GraceSeconds = 3_600, VersionMax = 32, ErrorMax = 300;

    private readonly ConcurrentDictionary<string, AgentContact> _contacts = [];
    private readonly ConcurrentDictionary<int, bool> _omitted = []; // Hash codes of names.
    private readonly ConcurrentDictionary<string, long> _purgedBefore = []; // Only of contacts and enrolled agents.
    private volatile Tuple<FleetView?, ILookup<string, long>>? _retired;

    public ICollection<AgentContact> Contacts =>
        [.. _contacts.Select(one => one.Value with { PurgedBefore = _purgedBefore.GetValueOrDefault(one.Key) })];

    /// <summary>Returns false if the contact does not count: the agent is retired, or a plain one claims an enrolled name.</summary>
    public bool Record(AgentStatus status, bool isEnrolled, long time)
    {
        if (OnDemand.AgentOf(status.Name) is not { } name) return true; // Nobody could retire it.
        if (!Counts(name, isEnrolled, time)) return false;
        var configuration = status.Configuration is { } own
            ? own with { Error = Cut(own.Error, ErrorMax), Sha256 = Cut(own.Sha256, VersionMax) }
            : null;
        if (isEnrolled || _contacts.ContainsKey(name) || _contacts.Count < FleetApi.AgentsMax)
            _contacts[name] = new(new(name, null, Cut(status.Version, VersionMax), status.Backlog, configuration), isEnrolled, time);
        else if (_omitted.Count < FleetApi.AgentsMax) _omitted[name.GetHashCode(StringComparison.Ordinal)] = true;
        return true;
    }

    /// <summary>Notes that the queue of an agent has nothing from before a time. Returns false if the agent is not known.</summary>
    public bool RecordPurge(string agent, long before)
    {
        if (OnDemand.AgentOf(agent) is not { } name || !(_contacts.ContainsKey(name) || IsEnrolled(name))) return false;
        _purgedBefore[name] = before;
        return true;
    }

    /// <summary>Returns the agents that may still have messages from before a time; null while the roster is unknown.</summary>
    /// <param name="tenant">Their tenant; null for the owner of the edge.</param>
    /// <param name="time">The time in seconds since 1970.</param>
    public List<string>? ListUnpurged(string? tenant, long time)
    {
        var roster = link.View?.Roster;
        if (roster is null && link.IsActive) return null;
        var enrolled = roster?.Agents.Where(one => one.Edge == edge && one.Tenant == tenant).Select(one => one.Name) ?? [];
        var plain = _contacts.Where(one => tenant is null && !one.Value.IsEnrolled && Counts(one.Key, isEnrolled: false, one.Value.Time));
        var unpurged = enrolled.Concat(plain.Select(one => one.Key)).Where(name => _purgedBefore.GetValueOrDefault(name) <= time);
        return [.. unpurged.Order(StringComparer.Ordinal)];
    }

    /// <summary>Returns whether an agent's silence is no outage: it was retired, or has enrolled with its name in lower case.</summary>
    public bool IsExcused(string agent) => OnDemand.AgentOf(agent) is { } name
        && (IsEnrolled(name) ? name != agent : !Counts(name, isEnrolled: false, _contacts.GetValueOrDefault(name)?.Time ?? 0));

    public FleetInventory Report(ConfigurationStatus? own, long now)
    {
        // Any sender can invent plain agents, so a full list forgets the silent ones. Each has raised its alarm.
        var oldest = _contacts.Count < FleetApi.AgentsMax ? long.MinValue : now - GraceSeconds;
        foreach (var gone in _contacts.Where(one =>
            !Counts(one.Key, one.Value.IsEnrolled, one.Value.Time) || (!one.Value.IsEnrolled && one.Value.Time < oldest)))
            if (_contacts.TryRemove(gone)) _omitted.Clear();
        foreach (var gone in _purgedBefore.Where(one => !_contacts.ContainsKey(one.Key) && !IsEnrolled(one.Key)))
            _purgedBefore.TryRemove(gone);
        var contacts = _contacts.Values.OrderBy(one => !one.IsEnrolled).ThenBy(one => one.Status.Name, StringComparer.Ordinal);
        var carried = CarriedGroups();
        var heard = contacts.Select(one => one.Status with { SilentSeconds = Math.Max(0, now - one.Time) });
        var unheard = carried.Keys.Where(name => !_contacts.ContainsKey(name)).Select(name => new AgentStatus(name, null));
        var agents = unheard.Concat(heard).Select(one => one with { CarriedIn = carried.GetValueOrDefault(one.Name) });
        return new([.. agents], own, _omitted.Count);
    }

    /// <summary>Returns the groups of the agents that the cores do not know, by name. Unless reported, nobody could retire them.</summary>
    private Dictionary<string, string> CarriedGroups() => link.View is { } view
        ? view.Roster.Agents.IntersectBy(view.Carried, one => one.Key).ToDictionary(one => one.Name, one => one.Group)
        : [];

    private static string? Cut(string? text, int max) => text?[..Math.Min(text.Length, max)];

    private bool IsEnrolled(string name) => link.View?.Roster.Find(name)?.Edge == edge;

    private bool Counts(string name, bool isEnrolled, long time)
    {
        if (link.View is not { } view) return true;
        if (isEnrolled || IsEnrolled(name)) return isEnrolled && IsEnrolled(name);
        if (_retired is not { } retired || !ReferenceEquals(retired.Item1, view))
            _retired = retired = new(view, view.Roster.Retired.ToLookup(one => one.Name, one => one.Time.ToUnixTimeSeconds()));
        return retired.Item2[name].All(since => time >= since + GraceSeconds);
    }
}
