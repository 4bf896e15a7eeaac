using System.Collections.Concurrent;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Tokens;

/// <summary>What a request presents, and what it needs.</summary>
/// <param name="Hash">The hash of its secret; null if that cannot be a token.</param>
/// <param name="Tenant">The tenant that it names; null for that of the console.</param>
/// <param name="Scope">The scope of its route; null if any token may call it.</param>
internal sealed record PresentedToken(string? Hash, string? Tenant, string? Scope);

/// <summary>What one domain says to a token.</summary>
/// <param name="Domain">The domain.</param>
/// <param name="Grant">The token's rights there; null if it has none. With a refusal, they are only the last known ones.</param>
/// <param name="Refusal">Why it gets no data there; null if it does.</param>
internal sealed record TokenVerdict(TokenDomain Domain, TokenGrant? Grant, QueryException? Refusal);

/// <summary>One domain of a console, which has its own tokens.</summary>
/// <param name="client">Its cores. The caller disposes of the client.</param>
/// <param name="description">Its description; null if the console does not know it.</param>
/// <param name="audit">Records in its ledger.</param>
/// <param name="clock">The clock by which tokens expire.</param>
internal sealed class TokenDomain(VotingClient client, DomainDescription? description, ConsoleAudit audit, TimeProvider clock) : IDisposable
{
    private readonly ConcurrentDictionary<string, TokenCheck> _tokens = new(StringComparer.Ordinal); // By the tenants of the domain.

    public string Name => client.Options.Domain;

    public DomainDescription? Description => description;

    public ConsoleAudit Audit => audit;

    /// <summary>Gets the directory with the local rules and assets; null for none.</summary>
    public string? Home { get; init; }

    /// <summary>Gets the text of the rules that hold until the first decision about rules.</summary>
    public string OwnRules { get; init; } = "";

    /// <summary>Gets the message for a domain below the floor; null for any other.</summary>
    public string? FloorError { get; init; }

    public bool IsOwn(string tenant) => tenant == client.Options.Tenant;

    /// <summary>Returns whether the console can read in a tenant of it; null stands for the console's own.</summary>
    public bool Serves(string? tenant) => tenant is null || IsOwn(tenant)
        || (IsOwn(DomainTenant.DefaultName) && description?.FindTenant(tenant) is not null);

    public async Task<TokenVerdict> CheckAsync(PresentedToken presented, CancellationToken cancel)
    {
        var unknown = QueryException.Unauthorized(null, "unknown_token", "The token is unknown or revoked.");
        if (presented.Hash is null) return Refuse(unknown);
        if (FloorError is not null) return Refuse(QueryException.Unavailable(FloorError));
        if (client.Options.IsRestricted)
            return Refuse(QueryException.Unavailable("This console cannot check tokens, because its operator is restricted to channels."));

        // An unknown tenant gets the same as an unknown token, so that nobody can probe for the names of tenants.
        var (own, tenant) = (client.Options.Tenant, presented.Tenant ?? client.Options.Tenant);
        var hasTenant = Serves(tenant);
        var (tokens, isConfirmed) = await _tokens.GetOrAdd(hasTenant ? tenant : own, name => new(client.In(name))).ReadAsync(cancel);
        var doubt = isConfirmed ? null : QueryException.Unavailable(client.Options.WhyUnknown("the list of tokens"));

        // The time that a comparison of hashes takes reveals nothing about a secret.
        if (!hasTenant || tokens.FirstOrDefault(one => one.Sha256 == presented.Hash) is not { } token) return Refuse(doubt ?? unknown);
        if (token.IsExpiredAt(clock.GetUtcNow()))
            return Refuse(doubt ?? QueryException.Unauthorized(token.AsUser(), "expired_token", "The token has expired."));
        var grant = new TokenGrant(this, token, tenant);
        return presented.Scope is { } scope && grant.Check(scope) is { } lack ? Refuse(doubt ?? lack) : new(this, grant, doubt);

        TokenVerdict Refuse(QueryException refusal) => new(this, null, refusal);
    }

    /// <summary>Returns the cores, which apply the rights of a token.</summary>
    public VotingClient CoresFor(string tenant, QueryToken token)
    {
        // A key of the provider names the users of a tenant with that tenant.
        var cores = client.In(tenant).For(description?.CopyFor is null ? DomainTenant.Qualify(tenant, token.AsUser()) : token.AsUser());
        if (!token.Has(TokenScopes.ListsRead)) cores = cores.AsEventReader();
        return token.Channels.Count > 0 ? cores.AsRestricted() : cores;
    }

    public void Dispose()
    {
        foreach (var check in _tokens.Values) check.Dispose();
    }
}
