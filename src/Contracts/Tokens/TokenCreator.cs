using System.Text.Json.Serialization;

namespace Massif.Contracts;

/// <summary>What a token is for.</summary>
public enum TokenKind
{
    /// <summary>Queries through a console.</summary>
    [JsonStringEnumMemberName("query")]
    Query,

    /// <summary>The enrollment of agents.</summary>
    [JsonStringEnumMemberName("agent")]
    Agent,
}

/// <summary>Who created a token. The token ends when that signer is no longer an administrator with the same key.</summary>
/// <param name="Kind">What the token is for.</param>
/// <param name="Token">The name of a query token, or the ID of an agent token.</param>
/// <param name="Creator">The operator; <c>CONSOLE/USER</c> for a console user.</param>
/// <param name="Key">The fingerprint of the key that signed. Absent if the domain lacks that signer.</param>
public sealed record TokenCreator(TokenKind Kind, string Token, string Creator, string? Key = null)
{
    /// <summary>Returns the tokens of both kinds.</summary>
    public static HashSet<(TokenKind Kind, string Token)> TokensIn(TokensResponse tokens, FleetState fleet)
    {
        return
        [
            .. tokens.Tokens.Select(one => (TokenKind.Query, one.Name)),
            .. fleet.Roster.Invitations.Select(one => (TokenKind.Agent, one.Id())),
        ];
    }

    /// <summary>Returns the creators of those tokens whose creation is still in a history, oldest first.</summary>
    public static IEnumerable<TokenCreator> FindIn(
        IEnumerable<PastDecision> history, IReadOnlySet<(TokenKind Kind, string Token)> tokens) =>
        history.Select(Of).OfType<TokenCreator>().Where(one => tokens.Contains((one.Kind, one.Token)))
            .Reverse().DistinctBy(one => (one.Kind, one.Token)).Reverse(); // A name can be used again.

    /// <summary>Returns the entry for the history when the token ends.</summary>
    public Change DescribeEnd() =>
        Change.Of(Kind == TokenKind.Query ? "token.ended" : "token.agent_ended", ("name", Token), ("creator", Creator));

    private static TokenCreator? Of(PastDecision entry) => entry.Details switch
    {
        [{ Code: "token.created" } created] => new(TokenKind.Query, created["name"]!, entry.Operator),
        [{ Code: "fleet.invited" } invited] => new(TokenKind.Agent, invited["id"]!, entry.Operator),
        _ => null,
    };
}

/// <summary>The creators of a tenant's tokens.</summary>
/// <param name="Creators">Oldest first. A token from before feature level 5 has none if its creation had left the history by then.</param>
/// <param name="Version">The number of changes so far.</param>
public sealed record TokenCreatorsResponse(IReadOnlyList<TokenCreator> Creators, long Version);
