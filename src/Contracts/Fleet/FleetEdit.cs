using System.Text;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>A decision about the fleet. Exactly one member is present.</summary>
/// <param name="Set">Replaces a central configuration.</param>
/// <param name="Invite">Creates a token for agents.</param>
/// <param name="Revoke">The ID of a token to revoke. Its agents stay enrolled.</param>
/// <param name="Retire">The names of up to 1,000 agents, enrolled or not.</param>
public sealed record FleetEdit(
    ConfigurationEdit? Set = null, AgentInvitation? Invite = null, string? Revoke = null, IReadOnlyList<string>? Retire = null)
{
    /// <summary>Gets the key that each name in <see cref="Retire"/> had, so that an edge spares a later agent of that name (A8).</summary>
    public IReadOnlyList<string>? Keys { get; init; }

    /// <summary>Reads a decision. Returns null after adding an error.</summary>
    public static FleetEdit? Parse(string text, ConfigErrors errors)
    {
        var edit = DecisionJson.TryRead<FleetEdit>(text, errors) ?? new();
        // A time without an offset would be read in each core's own time zone.
        if (edit.Invite is not null && edit.ToString() != text) edit = new();
        if (edit.Check() is not { } error) return edit;
        errors.Add(DecisionKind.Fleet, 0, "", error);
        return null;
    }

    /// <summary>Returns why it is malformed; null if it is not.</summary>
    public string? Check() => this switch
    {
        _ when new object?[] { Set, Invite, Revoke, Retire }.Count(one => one is not null) != 1 =>
            "must be canonical JSON with one of set, invite, revoke and retire",
        { Set: { } set } when set.Target.Split('/') is not ["edge" or "group", var name] || !DomainNames.IsValid(name) =>
            $"the target must be edge/ID or group/NAME, with {DomainNames.Format}",
        { Set: { } set } when Encoding.UTF8.GetByteCount(set.Text) > FleetApi.TextBytesMax => "a configuration must not exceed 128 KiB",
        { Invite: { } invite } when !DomainNames.IsValid(invite.Group) || !DomainNames.IsValid(invite.Edge) =>
            $"the names of a group and an edge have {DomainNames.Format}",
        { Invite.Tenant: { } tenant } when !DomainTenant.IsValidName(tenant) => "the token names no tenant other than default",
        { Invite: { } invite } when !Enrollment.IsHex(invite.Key, 64) => "the key must have 64 hex digits",
        { Invite.Uses: < 1 or > FleetApi.AgentsMax } => "a token must have 1 to 10000 uses",
        { Revoke: { } id } when !Enrollment.IsHex(id, AgentInvitation.IdLength) => "the ID of a token has 12 hex digits",
        { Retire.Count: < 1 or > 1_000 } => "1 to 1000 agents can be retired at once",
        { Retire: { } names } when !names.All(Enrollment.IsName) => $"the name of an agent is {OnDemand.AgentForm}, in lower case",
        { Keys: { } keys } when keys.Count != Retire?.Count || !keys.All(key => Enrollment.IsHex(key, 64)) =>
            "each retired name must have one key of 64 hex digits",
        _ => null,
    };

    /// <summary>Returns the entry for the history.</summary>
    public Change Describe() => this switch
    {
        { Set: { } set } =>
            Change.Of(set.Text.Length > 0 ? "fleet.set" : "fleet.removed", ("target", set.Target), ("revision", set.Replaces + 1)),
        { Invite: { } one } => Change.Of(
            "fleet.invited", ("id", one.Id()), ("edge", one.Edge), ("group", one.Group),
            ("uses", one.Uses), ("tenant", one.Tenant)),
        { Retire: { } names } => Change.Of("fleet.retired", ("count", names.Count), ("first", names[0])),
        _ => Change.Of("fleet.revoked", ("id", Revoke)),
    };

    /// <summary>Returns the text of the decision.</summary>
    public override string ToString() => ApiJson.Write(this) + "\n";
}

/// <summary>The next revision of a target: empty text removes it, and <c>Replaces</c> is the revision that the signer read, or 0.</summary>
public sealed record ConfigurationEdit(string Target, long Replaces, string Text);
