using Massif.Domain;

namespace Massif.Contracts;

/// <summary>Roles from the groups of an OpenID Connect provider.</summary>
public static class GroupApi
{
    /// <summary>The limits for mappings, a group's name and channels, the members of one console, and the groups of one member.</summary>
    public const int MaxGroups = 200, MaxName = 256, MaxChannels = 64, MaxMembers = 1_000, MaxGroupsOfMember = 16;

    /// <summary>Gets how long a membership holds after it was signed.</summary>
    public static TimeSpan Lifetime => TimeSpan.FromHours(12);

    /// <summary>Gets how proposals and the history show a mapping.</summary>
    public static DecisionWording Wording { get; } = new(
        DecisionKind.Groups, (text, errors) => GroupEdit.Parse(text, errors) is { } edit ? [Render(edit.Describe())!] : null, Render);

    /// <summary>Gets how the history shows a membership, which is never proposed.</summary>
    public static DecisionWording MembershipWording { get; } = new(DecisionKind.Membership, (_, _) => null, Render);

    /// <summary>Gets <c>GET /v1/groups</c>.</summary>
    public static ApiEndpoint<Empty, GroupsResponse> Get { get; } =
        new("getGroups", "/v1/groups", "List the roles of OpenID Connect groups")
        {
            VersionOf = response => response.Version,
            Tenancy = Tenancy.PerTenant,
        };

    private static string? Render(Change c) => c.Code switch
    {
        "group.set" => $"group {c["group"]} has the role {c["role"]} (channels: {c["channels"] ?? "all"})",
        "group.removed" => $"group {c["group"]} has no role",
        "group.member" => c["groups"] is { } groups ? $"signed in as a member of {groups}" : "left all groups that have a role",
        _ => null,
    };

    /// <summary>Returns a tenant's part of <see cref="MaxGroups"/>.</summary>
    public static int MaxGroupsOf(DomainTenant tenant) => tenant.Scale(MaxGroups, least: 16);

    /// <summary>Returns a tenant's part of <see cref="MaxMembers"/>.</summary>
    public static int MaxMembersOf(DomainTenant tenant) => tenant.Scale(MaxMembers, least: 100);
}

/// <summary>The role of a group.</summary>
/// <param name="Name">The group exactly as the provider names it.</param>
/// <param name="Role">The role of its members.</param>
/// <param name="Channels">The channels that they may read; empty for all.</param>
public sealed record GroupRole(string Name, PersonRole Role, IReadOnlyList<string> Channels);

/// <summary>What a console has stated about a user's last sign-in.</summary>
/// <param name="Console">The console, at which alone it holds.</param>
/// <param name="User">The user.</param>
/// <param name="Groups">Those of the user's groups that have a role.</param>
/// <param name="Expires">When it ends.</param>
public sealed record GroupMember(string Console, string User, IReadOnlyList<string> Groups, DateTimeOffset Expires);

/// <summary>The roles of groups, and their members.</summary>
/// <param name="Groups">The mapping.</param>
/// <param name="Members">The memberships, in the order in which they expire.</param>
/// <param name="Version">The number of changes so far.</param>
public sealed record GroupsResponse(IReadOnlyList<GroupRole> Groups, IReadOnlyList<GroupMember> Members, long Version)
{
    /// <summary>Returns a user's membership at a console; null if there is none.</summary>
    public GroupMember? FindMember(string? console, string user) =>
        Members.FirstOrDefault(one => one.Console == console && one.User == user);

    /// <summary>Returns a user with the highest unrestricted role of their groups, or else as a viewer of the groups' channels.</summary>
    public Person? FindUser(string? console, string user)
    {
        var names = FindMember(console, user)?.Groups ?? [];
        if (Groups.Where(group => names.Contains(group.Name)).ToList() is not [_, ..] groups) return null;
        return groups.Where(group => group.Channels.Count == 0).MaxBy(group => group.Role) is { } best
            ? new(user, best.Role) { IsFromGroups = true }
            : new(user, PersonRole.Viewer) { IsFromGroups = true, Channels = [.. groups.SelectMany(group => group.Channels).Distinct()] };
    }
}
