using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Tokens;

/// <summary>The query tokens of the domain.</summary>
public sealed class AgreedTokens(DomainDescription domain) : StoredValue<TokensResponse>("tokens", Format, domain, new([], 0))
{
    private static readonly StateFormat Format =
        new StateFormat().With<TokensResponse>("tokens version").With<QueryToken>("name sha256 channels expires alarms scopes");

    /// <summary>Returns the token that a request names as its user; null if it is unknown, revoked or expired.</summary>
    public QueryToken? FindValid(string user, DateTimeOffset now) =>
        Current.Tokens.FirstOrDefault(token => token.AsUser() == user && !token.IsExpiredAt(now));
}
