using System.Collections.Immutable;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>The agents that edges admit, and the tokens with which more can enroll.</summary>
/// <param name="Invitations">The tokens that are not revoked, oldest first.</param>
/// <param name="Agents">The enrolled agents, in the ordinal order of their names.</param>
/// <param name="Retired">The most recently retired agents, oldest first.</param>
public sealed record FleetRoster(
    ImmutableArray<AgentInvitation> Invitations, ImmutableArray<EnrolledAgent> Agents, ImmutableArray<RetiredAgent> Retired)
{
    private static readonly Comparer<EnrolledAgent> ByName =
        Comparer<EnrolledAgent>.Create((a, b) => string.CompareOrdinal(a.Name, b.Name));

    /// <summary>Returns an enrolled agent; null if there is none with this name.</summary>
    public EnrolledAgent? Find(string name) => IndexOf(name) is >= 0 and var index ? Agents[index] : null;

    /// <summary>Returns why an agent cannot enroll; null if it can. An edge asks in order to explain, and the cores decide (A4).</summary>
    public string? Check(Enrollment request, string edge, DateTimeOffset now, DomainTenant? owner = null)
    {
        var token = Invitations.FirstOrDefault(one => one.Key == request.Invitation);
        if (token is null) return "the token is unknown or was revoked";
        if (!request.IsAuthentic()) return "the request is not signed with the token";
        if (token.Edge != edge) return $"the token is for the edge {token.Edge}";
        if (token.Expires <= now) return "the token has expired";
        if (token.Uses == 0) return "the token has already been used";
        if (Find(request.Name) is not null) return $"another agent is enrolled as {request.Name}; retire it or choose another name";
        if (Retired.Any(one => one.Key == request.Key)) return "this agent was retired, and needs a new key";
        owner ??= DomainTenant.Default;
        var most = new FleetLimits(owner).Agents;
        return Agents.Length < most
            ? null
            : FormattableString.Invariant($"{owner.Noun()} has at most {most} enrolled agents; retire some{owner.QuotaHint()}");
    }

    /// <summary>Returns the roster after a request that has passed <see cref="Check"/>.</summary>
    public FleetRoster With(Enrollment request)
    {
        var token = Invitations.First(one => one.Key == request.Invitation);
        var agent = new EnrolledAgent(request.Name, token.Edge, token.Group, request.Key) { Tenant = token.Tenant };
        return this with
        {
            Invitations = Invitations.Replace(token, token with { Uses = token.Uses - 1 }),
            Agents = Agents.Insert(~IndexOf(request.Name), agent),
        };
    }

    private int IndexOf(string name) => Agents.BinarySearch(new(name, "", "", ""), ByName);
}

/// <summary>The public part of a token for agents.</summary>
/// <param name="Key">The Ed25519 public key whose private key is the token's secret, in hex.</param>
/// <param name="Edge">The edge to which its agents send.</param>
/// <param name="Group">The group that they join.</param>
/// <param name="Uses">How many more agents it can enroll.</param>
/// <param name="Expires">When it expires.</param>
public sealed record AgentInvitation(string Key, string Edge, string Group, int Uses, DateTimeOffset Expires)
{
    internal const int IdLength = 12;

    /// <summary>Gets the tenant of its agents' events at a shared edge; null for the owner of the edge.</summary>
    public string? Tenant { get; init; }

    /// <summary>Returns the ID by which users refer to it.</summary>
    public string Id() => Key[..IdLength];
}

/// <summary>An agent that has enrolled.</summary>
/// <param name="Name">Its name, unique in the domain.</param>
/// <param name="Edge">The edge that admits it.</param>
/// <param name="Group">The group whose configuration it may read.</param>
/// <param name="Key">The SHA-256 of the SubjectPublicKeyInfo of its TLS certificate, in hex.</param>
public sealed record EnrolledAgent(string Name, string Edge, string Group, string Key)
{
    /// <summary>Gets the tenant of its events at a shared edge; null for the owner of the edge.</summary>
    public string? Tenant { get; init; }
}

/// <summary>An agent that was retired. A new agent may have enrolled under its name since.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Time">The agreed time of the decision.</param>
/// <param name="Key">The key that it had; absent if it was not enrolled.</param>
public sealed record RetiredAgent(string Name, DateTimeOffset Time, string? Key = null);
