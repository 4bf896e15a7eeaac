using Massif.Domain;

namespace Massif.Contracts;

/// <summary>The enrolled agents, and the central configurations of edges and groups of agents.</summary>
public static class FleetApi
{
    /// <summary>The limits for one tenant.</summary>
    public const int AgentsMax = 10_000, RetiredMax = 2_000, InvitationsMax = 1_000, TargetsMax = 200;

    /// <summary>The limits for one configuration in UTF-8, and for all current ones as JSON strings.</summary>
    public const int TextBytesMax = 128 * 1024, TotalBytesMax = 1024 * 1024;

    /// <summary>Begins the target of a configuration, before the edge's ID or the group's name.</summary>
    public const string EdgePrefix = "edge/", GroupPrefix = "group/";

    /// <summary>The subject of the upgrade message.</summary>
    public const string Requires = "Fleet management requires";

    /// <summary>Gets the wording of proposals and of the history.</summary>
    public static DecisionWording Wording { get; } = new(DecisionKind.Fleet, (text, errors) => FleetEdit.Parse(text, errors) is { } edit
        ? [Render(edit.Describe())!, .. edit.Set?.Text.ReplaceLineEndings("\n").Split('\n') ?? edit.Retire ?? []]
        : null, Render);

    /// <summary>Gets <c>GET /v1/fleet</c>.</summary>
    public static ApiEndpoint<Empty, FleetState> Get { get; } =
        new("getFleet", "/v1/fleet", "List the enrolled agents and central configurations")
        {
            VersionOf = state => state.Version,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/fleet/reports</c>.</summary>
    public static ApiEndpoint<Empty, FleetReports> Reports { get; } =
        new("getFleetReports", "/v1/fleet/reports", "Get the edges' latest reports on their agents") { Tenancy = Tenancy.PerTenant };

    private static string? Render(Change c) => c.Code switch
    {
        "fleet.set" => $"central configuration of {c["target"]} set to revision {c["revision"]}",
        "fleet.removed" => $"central configuration of {c["target"]} removed",
        "fleet.invited" => $"agent token {c["id"]} created (edge: {c["edge"]}; group: {c["group"]}; uses: {c["uses"]}"
            + (c["tenant"] is { } tenant ? $"; tenant: {tenant})" : ")"),
        "fleet.revoked" => $"agent token {c["id"]} revoked",
        "fleet.retired" => c["count"] == "1" ? $"agent {c["first"]} retired" : $"{c["count"]} agents retired, including {c["first"]}",
        _ => null,
    };
}

/// <summary>The agreed state of the fleet.</summary>
/// <param name="Version">The number of changes so far.</param>
/// <param name="Configurations">The current and recent revisions, oldest first.</param>
/// <param name="Roster">The agents and their tokens.</param>
public sealed record FleetState(long Version, IReadOnlyList<FleetConfiguration> Configurations, FleetRoster Roster)
{
    /// <summary>Returns the newest revision of a target; null if it has none.</summary>
    public FleetConfiguration? Newest(string target) => Configurations.LastOrDefault(one => one.Target == target);

    /// <summary>Returns the newest revision of each target whose configuration is not removed.</summary>
    public IEnumerable<FleetConfiguration> InForce() =>
        Configurations.GroupBy(one => one.Target).Select(all => all.Last()).Where(one => one.Text.Length > 0);
}

/// <summary>One revision of a central configuration.</summary>
/// <param name="Target"><c>edge/ID</c> or <c>group/NAME</c>.</param>
/// <param name="Revision">Its number within the target, from 1.</param>
/// <param name="Text">YAML, which the cores do not interpret; empty if this revision removed the configuration.</param>
/// <param name="Author">Who signed it.</param>
/// <param name="Time">The agreed time of the decision.</param>
public sealed record FleetConfiguration(string Target, long Revision, string Text, string Author, DateTimeOffset Time);
