using Massif.Client;
using Massif.Contracts;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Tokens;

/// <summary>A request whose token at least one domain has accepted.</summary>
/// <param name="Context">The request.</param>
/// <param name="Presented">Its token.</param>
/// <param name="First">The rights in the domain that accepted it first.</param>
/// <param name="Verdicts">Those of all domains, by name. A request waits only for the domains that it covers.</param>
internal sealed record TokenRequest(
    HttpContext Context, PresentedToken Presented, TokenGrant First, IReadOnlyDictionary<string, Task<TokenVerdict>> Verdicts);

/// <summary>A token as one domain has it, in one of its tenants.</summary>
internal sealed record TokenGrant(TokenDomain Domain, QueryToken Token, string Tenant)
{
    public VotingClient Cores => Domain.CoresFor(Tenant, Token);

    /// <summary>Returns the error if it lacks a scope. The cores check that too, but a read could only say that they disagree.</summary>
    public QueryException? Check(string scope) => Token.Has(scope)
        ? null
        : QueryException.Forbidden(
            $"The token {Token.Name} lacks the scope {scope}. An administrator creates one with: massif token create NAME --scope {scope}");
}

/// <summary>The domains that a request covers.</summary>
/// <param name="Granted">Those that have confirmed its token. There is at least one.</param>
/// <param name="Refused">The others.</param>
/// <param name="IsSeveral">Whether the console has several domains, even if the request covers only one.</param>
internal sealed record TokenReach(IReadOnlyList<TokenGrant> Granted, IReadOnlyList<TokenVerdict> Refused, bool IsSeveral)
{
    /// <summary>Gets the domains that are left out, because they are unavailable or have denied the token.</summary>
    public IEnumerable<MissingDomain> LeftOut => Refused.Select(one => new MissingDomain(one.Domain.Name, one.Refusal!.Message));
}
