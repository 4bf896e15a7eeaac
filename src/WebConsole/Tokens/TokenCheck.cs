using System.Net.Http.Headers;
using Massif.Client;
using Massif.Contracts;
using Massif.WebConsole.Access;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Tokens;

/// <summary>Which tokens authenticate a request.</summary>
internal enum AcceptedTokens
{
    /// <summary>None. The request fails as it does for an unknown token.</summary>
    None,

    /// <summary>Those that the cores confirm.</summary>
    Confirmed,

    /// <summary>The same, but while too few cores respond, those that they confirmed last. It must give access to no data.</summary>
    LastKnown,
}

/// <summary>Authenticates a request by a list of tokens that the cores confirmed after the request had arrived.</summary>
/// <remarks>Waiting requests share the next lookup, so strangers cannot cause more than one at a time.</remarks>
internal sealed class TokenCheck(VotingClient client, ConsoleAudit audit, TimeProvider clock) : IDisposable
{
    private readonly SemaphoreSlim _turn = new(1);
    private TokensResponse _newest = new([], 0);
    private long _lookups;
    private bool _isConfirmed;

    /// <summary>Returns the token of a request.</summary>
    /// <exception cref="QueryException">The request has no valid token, or that is unknown.</exception>
    public async Task<QueryToken> AuthenticateAsync(HttpContext context, AcceptedTokens accepted, CancellationToken cancel)
    {
        if (!AuthenticationHeaderValue.TryParse(context.Request.Headers.Authorization, out var header)
            || !header.Scheme.Equals("Bearer", StringComparison.OrdinalIgnoreCase) || header.Parameter is not { } secret)
            throw Reject(null, "missing_token", "Send the header \"Authorization: Bearer TOKEN\". To get one: massif token create NAME");

        // The time that a comparison of hashes takes reveals nothing about a secret.
        var hash = TokenApi.HashOf(secret);
        var hasPrefix = secret.StartsWith(TokenApi.SecretPrefix, StringComparison.Ordinal);
        var (tokens, isConfirmed) = hasPrefix ? await ReadAsync(cancel) : ([], true);
        var token = tokens.FirstOrDefault(one => one.Sha256 == hash && accepted != AcceptedTokens.None);
        if (!isConfirmed && (token is null || accepted != AcceptedTokens.LastKnown))
            throw QueryException.Unavailable("Fewer than f + 1 cores agree on the list of tokens. See: massif status");
        if (token is null) throw Reject(null, "unknown_token", "The token is unknown or revoked.");
        return token.IsExpiredAt(clock.GetUtcNow()) ? throw Reject(token.AsUser(), "expired_token", "The token has expired.") : token;

        QueryException Reject(string? user, string reason, string message)
        {
            audit.RecordFailure(context, user, reason, isToken: true);
            return new(StatusCodes.Status401Unauthorized, "unauthorized", message);
        }
    }

    public void Dispose() => _turn.Dispose();

    private async Task<(IReadOnlyList<QueryToken> Tokens, bool IsConfirmed)> ReadAsync(CancellationToken cancel)
    {
        if (client.Options.IsRestricted)
            throw QueryException.Unavailable("This console cannot check tokens, because its operator is restricted to channels.");
        var begunBefore = Interlocked.Read(ref _lookups);
        await _turn.WaitAsync(cancel);
        try
        {
            if (_lookups == begunBefore)
            {
                Interlocked.Increment(ref _lookups);
                _isConfirmed = false;
                var list = await client.QueryAsync(TokenApi.Get, Empty.Value, CancellationToken.None); // Others wait for it too.
                if (list?.Version > _newest.Version) _newest = list; // A lagging core and a faulty one can agree on an old list.
                _isConfirmed = list is not null;
            }

            return (_newest.Tokens, _isConfirmed);
        }
        finally
        {
            _turn.Release();
        }
    }
}
