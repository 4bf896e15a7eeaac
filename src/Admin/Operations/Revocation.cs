using Massif.Contracts;

namespace Massif.Admin;

/// <summary>A change in a tenant's history that may have taken access away from a user, a group or a token.</summary>
/// <param name="Time">The agreed time of its decision.</param>
/// <param name="Code">The code of the change.</param>
/// <param name="Name">The name or ID of what it concerns.</param>
/// <param name="Role">The role that this has since; null if it was removed.</param>
/// <param name="Channels">The channels that it has since, as the history lists them; null for all.</param>
internal sealed record Revocation(DateTimeOffset Time, string Code, string Name, string? Role = null, string? Channels = null)
{
    public const string UserSet = "user.set", UserRemoved = "user.removed", GroupSet = "group.set", GroupRemoved = "group.removed";
    public const string TokenRevoked = "token.revoked", InvitationRevoked = "fleet.revoked";

    // A token that has ended with the access of its creator counts as revoked, also if the creator has that access again.
    private const string TokenEnded = "token.ended", InvitationEnded = "token.agent_ended";

    /// <summary>Returns those of a decision. The history does not show whether a new role is lower than the one before.</summary>
    public static IEnumerable<Revocation> In(PastDecision decision) =>
        from change in decision.Details ?? []
        let name = change.Code switch
        {
            UserSet or UserRemoved => change["user"],
            GroupSet or GroupRemoved => change["group"],
            TokenRevoked or TokenEnded or InvitationEnded => change["name"],
            InvitationRevoked => change["id"],
            _ => null,
        }
        where name is not null
        let code = change.Code switch { TokenEnded => TokenRevoked, InvitationEnded => InvitationRevoked, _ => change.Code }
        select new Revocation(decision.Time, code, name, change["role"], change["channels"]);
}

/// <summary>The revocations of one decision, as a domain directory stores them.</summary>
/// <param name="Tenant">The name of its tenant.</param>
/// <param name="Revocations">The revocations.</param>
internal sealed record SavedDecision(string Tenant, IReadOnlyList<Revocation> Revocations);

/// <summary>The broker's table after a decision. The history lists only some of its edits, and no credentials.</summary>
/// <param name="Time">The agreed time of that decision.</param>
/// <param name="Clients">The clients.</param>
/// <param name="Topics">The topics.</param>
internal sealed record SavedTopics(DateTimeOffset Time, IReadOnlyList<TopicClient> Clients, IReadOnlyList<Topic> Topics);
