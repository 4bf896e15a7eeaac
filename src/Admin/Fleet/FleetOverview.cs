using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>How an edge or agent stands to the newest revision of its central configuration, from worst to best.</summary>
internal enum RolloutState { Rejected, Down, Pending, Unknown, LocalOnly, Current }

/// <summary>An agent, or a machine of an edge. Null means unknown. Its text is bounded, but not escaped.</summary>
internal sealed record FleetMember(
    string Name, string Edge, string? Group, bool Enrolled, RolloutState Configuration, bool Retired = false, bool? Seen = null,
    long? SilentSeconds = null, string? Version = null, long? Backlog = null, long? Revision = null, string? Error = null)
{
    /// <summary>Gets the tenant of an agent's events at a shared edge; null for the owner of the edge.</summary>
    public required string? Tenant { get; init; }

    public string EnrolledText() => Enrolled ? "yes" : Retired ? "retired" : "no";

    public string ContactText() =>
        SilentSeconds is { } age ? $"{RetentionWarning.FormatSpan(age)} ago" : Seen is false ? "not seen" : "unknown";

    // What an agent has queued since it went down is unknown.
    public string BacklogText(Func<long, string> format) =>
        Backlog is { } count && Configuration != RolloutState.Down ? format(count) : "unknown";

    public string ConfigurationText() => Configuration switch
    {
        RolloutState.Rejected => $"rejected: {Error}",
        RolloutState.Down => "down",
        RolloutState.Pending => "pending",
        RolloutState.LocalOnly => "local only",
        RolloutState.Current => Revision > 0 ? $"current (revision {Revision})" : "current (none set)",
        _ => "unknown",
    };
}

/// <summary>Joins the agreed roster with the edges' reports, which may be missing, stale or forged.</summary>
internal sealed class FleetOverview
{
    private const int FreshSeconds = 90, MaxNames = 10; // Edges report at least twice a minute.
    private const int DownSeconds = 60; // After so long without a heartbeat, an edge raises the alarm.

    private readonly List<FleetMember> _machines = [];
    private readonly Dictionary<string, (long Number, string Sha256)> _revisions;

    /// <summary>Creates the overview. The edges are null in a console that lacks the domain's description.</summary>
    public FleetOverview(FleetState state, IEnumerable<string>? edges, IReadOnlyList<EdgeInventory> reports)
    {
        State = state;
        _revisions = state.InForce().ToDictionary(one => one.Target, one => (one.Revision, ConfigurationStatus.HashOf(one.Text)));
        var (enrolled, retired) = (state.Roster.Agents.ToLookup(one => one.Edge), state.Roster.Retired.Select(one => one.Name).ToHashSet());
        if (edges is null) Gaps.Add(("", "The domain's edges are unknown, so agents that are not enrolled may be missing."));
        foreach (var edge in (edges ?? reports.Select(one => one.Edge)).Union(enrolled.Select(one => one.Key)))
        {
            var fresh = reports.Where(one => one.Edge == edge && one.AgeSeconds <= FreshSeconds).ToList();
            int[] machines = fresh.MinBy(one => one.AgeSeconds)?.Machine > 0 ? [1, 2] : [0];
            foreach (var machine in machines) AddMachine(edge, machine, fresh.Find(one => one.Machine == machine)?.Inventory);
            var heard = fresh.SelectMany(report => report.Inventory.Agents.Select(one => Bound(one, report.AgeSeconds)))
                .OrderBy(one => one.SilentSeconds ?? long.MaxValue).DistinctBy(one => one.Name).ToDictionary(one => one.Name);
            var up = fresh.SelectMany(report => report.Inventory.Agents).Select(one => Bound(one, age: 0))
                .Where(one => one.SilentSeconds is not > DownSeconds).Select(one => one.Name).ToHashSet();
            bool? seen = Gaps.Exists(gap => gap.Edge == edge) ? null : false;
            var carried = heard.Values.Where(one => one.CarriedIn is not null).ExceptBy(enrolled[edge].Select(NameOf), one => one.Name)
                .Select(one => new EnrolledAgent(one.Name, edge, one.CarriedIn!, Key: "")).ToList();
            foreach (var member in enrolled[edge].Concat(carried))
            {
                var (name, _, group, _) = member;
                var agent = new FleetMember(name, edge, group, Enrolled: true, RolloutState.Unknown, Seen: seen)
                {
                    Tenant = member.Tenant,
                };
                if (heard.Remove(name, out var status)) agent = Join(agent, status);
                // Without a version, the edge has had no status from it yet.
                if (status?.Version is not null) agent = Judge(agent, FleetApi.GroupPrefix + group, status.Configuration);
                Agents.Add(MarkIfDown(agent, up));
            }

            var plain = heard.Values.Select(one => Join(
                new(one.Name, edge, null, Enrolled: false, RolloutState.LocalOnly) { Tenant = null, Retired = retired.Contains(one.Name) },
                one));
            Agents.AddRange(plain.Select(agent => MarkIfDown(agent, up)));
        }

        Agents = [.. Agents.OrderBy(one => one.Name, StringComparer.Ordinal)];
    }

    public FleetState State { get; }

    public List<FleetMember> Agents { get; } = [];

    /// <summary>Gets why agents or their state may be missing.</summary>
    public List<(string Edge, string Message)> Gaps { get; } = [];

    public IEnumerable<string> Targets => _revisions.Keys.Union(_machines.Select(one => FleetApi.EdgePrefix + one.Edge))
        .Union(State.Roster.Agents.Select(one => FleetApi.GroupPrefix + one.Group)).Order(StringComparer.Ordinal);

    public static string Names(IEnumerable<FleetMember> members) => members.Select(one => one.Name).ToList() is var names
        && names.Count > MaxNames ? $"{string.Join(", ", names[..MaxNames])} and {names.Count - MaxNames} more" : string.Join(", ", names);

    public List<FleetMember> MembersOf(string target) => target.Split('/') switch
    {
        ["edge", var edge] => _machines.FindAll(one => one.Edge == edge),
        var parts => Agents.FindAll(one => one.Group == parts[^1]),
    };

    public string Summary(string target) => string.Join(", ", MembersOf(target).CountBy(one => one.Configuration).OrderBy(one => one.Key)
        .Select(one => $"{one.Value} {(one.Key == RolloutState.LocalOnly ? "local only" : one.Key.ToString().ToLowerInvariant())}")
        .DefaultIfEmpty("no members"));

    /// <summary>Returns a line with names for each state, and for each of the most frequent reasons for a rejection.</summary>
    public IEnumerable<string> Rollout(string target) => MembersOf(target).GroupBy(one => one.Configuration).OrderBy(state => state.Key)
        .SelectMany(state => state.GroupBy(one => one.ConfigurationText()).OrderByDescending(same => same.Count()).Take(MaxNames))
        .Select(same => $"{Names(same)}: {same.Key}");

    private static string Cut(string text, int length) => text.Length > length ? $"{text[..length]}…" : text;

    private static AgentStatus Bound(AgentStatus one, long age) => new(
        Cut(one.Name, 255), one.SilentSeconds is >= 0 and <= int.MaxValue ? one.SilentSeconds + age : null,
        one.Version is null ? null : Cut(one.Version, 64), one.Backlog >= 0 ? one.Backlog : null, one.Configuration)
    {
        CarriedIn = one.CarriedIn is { } group && DomainNames.IsValid(group) ? group : null,
    };

    private static FleetMember MarkIfDown(FleetMember agent, HashSet<string> up) =>
        agent.Seen is true && !up.Contains(agent.Name) ? agent with { Configuration = RolloutState.Down } : agent;

    private static string NameOf(EnrolledAgent agent) => agent.Name;

    private static FleetMember Join(FleetMember agent, AgentStatus status) => agent with
    {
        Seen = status.SilentSeconds is null ? null : true,
        SilentSeconds = status.SilentSeconds,
        Version = status.Version,
        Backlog = status.Backlog,
    };

    private void AddMachine(string edge, int machine, FleetInventory? report)
    {
        var member = new FleetMember(machine > 0 ? $"{edge} (machine {machine})" : edge, edge, null, Enrolled: false, RolloutState.Unknown)
        {
            Tenant = null,
        };
        _machines.Add(report is null ? member : Judge(member, FleetApi.EdgePrefix + edge, report.Configuration));
        if (report is null) Gaps.Add((edge, $"{member.Name} has no recent confirmed report, so its agents are unknown."));
        else if (report.Omitted > 0) Gaps.Add((edge, $"{member.Name} omitted {report.Omitted} agents that did not fit in its report."));
    }

    private FleetMember Judge(FleetMember member, string target, ConfigurationStatus? status)
    {
        var (newest, hash) = _revisions.GetValueOrDefault(target);
        var rejectsAll = status is { Rejected: null, Error: not null };
        var error = rejectsAll || status?.Rejected == newest ? Cut(status!.Error ?? "no reason given", 300) : null;
        var state = status is null ? RolloutState.LocalOnly : error is not null ? RolloutState.Rejected
            : status.Revision == newest && (newest == 0 || (status.Sha256 ?? hash) == hash) ? RolloutState.Current : RolloutState.Pending;
        return member with { Configuration = state, Revision = status?.Revision, Error = error };
    }
}
