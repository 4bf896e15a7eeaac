using System.Collections.Concurrent;
using System.Threading.RateLimiting;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting;
using Massif.Query.Stages;
using Massif.WebConsole.Access;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Tokens;

/// <summary>A request, and the token of a tenant that it has presented.</summary>
internal sealed record TokenRequest(HttpContext Context, QueryToken Token, string Tenant)
{
    /// <summary>Fails unless the token has a scope. The cores check that too, but a read could then only say that they disagree.</summary>
    public void Require(string scope)
    {
        if (Token.Has(scope)) return;
        var advice = $"An administrator creates one with: massif token create NAME --scope {scope}";
        throw new QueryException(StatusCodes.Status403Forbidden, "forbidden", $"The token {Token.Name} lacks the scope {scope}. {advice}");
    }
}

/// <summary>Authenticates, records and limits the requests of the routes that accept a token.</summary>
/// <remarks>Its methods throw <see cref="QueryException"/> if they refuse one.</remarks>
internal sealed class TokenAccess(VotingClient client, ConsoleAudit audit, TimeProvider clock, DomainDescription? domain) : IDisposable
{
    // A dashboard requests all its panels at once.
    public const int RunningPerToken = 4, WaitingPerToken = 60;

    private const int RunningMax = 8, WaitingMax = 120;

    private readonly ConcurrentDictionary<string, TokenCheck> _tokens = new(StringComparer.Ordinal); // By the tenants of the domain.
    private readonly ConcurrencyLimiter _all = new(new() { PermitLimit = RunningMax, QueueLimit = WaitingMax });
    private readonly PartitionedRateLimiter<string> _perToken = PartitionedRateLimiter.Create<string, string>(
        name => RateLimitPartition.GetConcurrencyLimiter(name, _ => new() { PermitLimit = RunningPerToken, QueueLimit = WaitingPerToken }));

    public async Task<TokenRequest> AuthenticateAsync(HttpContext context, AcceptedTokens accepted, CancellationToken cancel)
    {
        var tenant = (string?)context.Request.Headers[ApiEndpoint.TenantHeader] ?? client.Options.Tenant;
        // The same as for an unknown token, so that nobody can probe for the names of tenants.
        if (!IsOwn(tenant) && (client.Options.Tenant != DomainTenant.DefaultName || domain?.FindTenant(tenant) is null))
            await CheckOf(client.Options.Tenant).AuthenticateAsync(context, AcceptedTokens.None, cancel);
        var token = await CheckOf(tenant).AuthenticateAsync(context, accepted, cancel);
        ConnectionLimiter.Pass(context);
        return new(context, token, tenant);
    }

    /// <summary>Adds a request to the audit trail. It is always a search, the only action that a personal console may claim.</summary>
    public void Record(TokenRequest request, string query, params IEnumerable<(string Name, string? Value)> details)
    {
        var pipe = StageSyntax.IndexOfStages(query) is >= 0 and var index ? index : query.Length;
        audit.Record(
            request.Token.AsUser(), AuditAction.Search,
            [
                ("where", query[..pipe].Trim()), ("stages", query[pipe..]), .. details,
                ("address", ConsoleAudit.AddressOf(request.Context)), ("tenant", IsOwn(request.Tenant) ? null : request.Tenant),
            ]);
    }

    /// <summary>Reads with the rights of a token once there is room, and returns the result if the token is still valid.</summary>
    public async Task<T> RunAsync<T>(TokenRequest request, Func<VotingClient, Task<T>> read, CancellationToken cancel)
    {
        var run = InTurnAsync(request, read, cancel);
        await ((Task)run).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancel.ThrowIfCancellationRequested();
        // It may have been revoked meanwhile, which also explains a failure.
        if (run.Exception?.InnerException is not QueryException { Status: StatusCodes.Status429TooManyRequests })
            await CheckOf(request.Tenant).AuthenticateAsync(request.Context, AcceptedTokens.Confirmed, cancel);
        return await run;
    }

    /// <summary>Works with the rights of a token once there is room.</summary>
    public async Task<T> InTurnAsync<T>(TokenRequest request, Func<VotingClient, Task<T>> work, CancellationToken cancel)
    {
        var (_, token, tenant) = request;
        // On the provider's console, all tokens of a tenant share the limit of one.
        using var own = Require(await _perToken.AcquireAsync(IsOwn(tenant) ? token.Name : $"{tenant}/", 1, cancel));
        using var shared = Require(await _all.AcquireAsync(1, cancel));
        return await work(CoresFor(tenant, token));
    }

    public void Dispose()
    {
        _perToken.Dispose();
        _all.Dispose();
        foreach (var check in _tokens.Values) check.Dispose();
    }

    private static RateLimitLease Require(RateLimitLease lease) => lease.IsAcquired
        ? lease
        : throw new QueryException(StatusCodes.Status429TooManyRequests, "busy", "Too many requests are waiting. Try again later.");

    private bool IsOwn(string tenant) => tenant == client.Options.Tenant;

    private TokenCheck CheckOf(string tenant) => _tokens.GetOrAdd(tenant, _ => new(client.In(tenant), audit, clock));

    private VotingClient CoresFor(string tenant, QueryToken token)
    {
        // A key of the provider names the users of a tenant with that tenant.
        var cores = client.In(tenant).For(domain?.CopyFor is null ? DomainTenant.Qualify(tenant, token.AsUser()) : token.AsUser());
        if (!token.Has(TokenScopes.ListsRead)) cores = cores.AsEventReader();
        return token.Channels.Count > 0 ? cores.AsRestricted() : cores;
    }
}
