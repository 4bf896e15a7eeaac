using System.Net.Http.Headers;
using System.Threading.RateLimiting;
using Massif.Contracts;
using Massif.Hosting;
using Massif.Mcp;
using Massif.Query.Stages;
using Massif.WebConsole.Access;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Tokens;

/// <summary>Which tokens authenticate a request.</summary>
internal enum AcceptedTokens
{
    /// <summary>Those that the cores confirm.</summary>
    Confirmed,

    /// <summary>The same, but while too few cores respond, those that they confirmed last. That gives access to no data.</summary>
    LastKnown,
}

/// <summary>Authenticates, records and limits the requests of the routes that accept a token.</summary>
/// <remarks>Its methods throw <see cref="QueryException"/> if they refuse one.</remarks>
/// <param name="domains">The domains of the console, its own first. It disposes of them.</param>
internal sealed class TokenAccess(IReadOnlyList<TokenDomain> domains) : IDisposable
{
    // A dashboard requests all its panels at once.
    public const int RunningPerToken = 4, WaitingPerToken = 60;

    private const int RunningMax = 8, WaitingMax = 120;

    private readonly ConcurrencyLimiter _all = new(new() { PermitLimit = RunningMax, QueueLimit = WaitingMax });
    private readonly PartitionedRateLimiter<string> _perToken = PartitionedRateLimiter.Create<string, string>(
        name => RateLimitPartition.GetConcurrencyLimiter(name, _ => new() { PermitLimit = RunningPerToken, QueueLimit = WaitingPerToken }));

    /// <summary>Gets the names of the domains, the console's own first.</summary>
    public IReadOnlyList<string> Names { get; } = [.. domains.Select(one => one.Name)];

    public bool IsSeveral => domains.Count > 1;

    /// <summary>Returns as soon as one domain has a token with the scope, so that a domain that hangs delays only its own data.</summary>
    public async Task<TokenRequest> AuthenticateAsync(HttpContext context, string? scope, AcceptedTokens accepted, CancellationToken cancel)
    {
        if (!AuthenticationHeaderValue.TryParse(context.Request.Headers.Authorization, out var header)
            || !header.Scheme.Equals("Bearer", StringComparison.OrdinalIgnoreCase) || header.Parameter is not { } secret)
        {
            const string Advice = "Send the header \"Authorization: Bearer TOKEN\". To get one: massif token create NAME";
            throw Recorded(context, domains[0], QueryException.Unauthorized(null, "missing_token", Advice));
        }

        var hash = secret.StartsWith(TokenApi.SecretPrefix, StringComparison.Ordinal) ? TokenApi.HashOf(secret) : null;
        var presented = new PresentedToken(hash, context.Request.Headers[ApiEndpoint.TenantHeader], scope);
        var verdicts = domains.ToDictionary(one => one.Name, one => one.CheckAsync(presented, cancel));
        await foreach (var next in Task.WhenEach(verdicts.Values))
        {
            if (await next is not { Grant: { } grant } verdict || (verdict.Refusal is not null && accepted != AcceptedTokens.LastKnown))
                continue;
            ConnectionLimiter.Pass(context);
            return new(context, presented, grant, verdicts);
        }

        throw Refuse(context, await Task.WhenAll(verdicts.Values));
    }

    /// <summary>Reads the parameter <c>domain</c>; null without it.</summary>
    public IReadOnlyList<string>? ReadDomains(string? text)
    {
        try
        {
            return text is null ? null : DomainChoice.Parse(text, Names);
        }
        catch (FormatException invalid)
        {
            throw QueryException.BadRequest($"domain: {invalid.Message}");
        }
    }

    /// <summary>Adds a request to the audit trails of its domains, as a search: a personal console may claim no other action.</summary>
    public async Task RecordAsync(
        TokenRequest request, IReadOnlyList<string>? named, string query, IReadOnlyList<(string Name, string? Value)> details,
        CancellationToken cancel)
    {
        var pipe = StageSyntax.IndexOfStages(query) is >= 0 and var index ? index : query.Length;
        foreach (var (domain, token, tenant) in (await ReachAsync(request, named, cancel)).Granted)
        {
            domain.Audit.Record(
                token.AsUser(), AuditAction.Search,
                [
                    ("where", query[..pipe].Trim()), ("stages", query[pipe..]), .. details,
                    ("address", ConsoleAudit.AddressOf(request.Context)), ("tenant", domain.IsOwn(tenant) ? null : tenant),
                ]);
        }
    }

    /// <summary>Returns the rights of a token in some domains, or in all that have its tenant. Each named one must know it.</summary>
    public async Task<TokenReach> ReachAsync(TokenRequest request, IReadOnlyList<string>? named, CancellationToken cancel)
    {
        var covered = named ?? domains.Where(one => one.Serves(request.Presented.Tenant)).Select(one => one.Name);
        return ReachOf(request, await Task.WhenAll(covered.Select(name => request.Verdicts[name])).WaitAsync(cancel), named is not null);
    }

    /// <summary>Reads with the rights of a token once there is room. The result is only of domains in which it is still valid.</summary>
    public async Task<T> RunAsync<T>(
        TokenRequest request, IReadOnlyList<string>? named, Func<TokenReach, Task<T>> read, CancellationToken cancel)
    {
        var reach = await ReachAsync(request, named, cancel);
        while (true)
        {
            var asked = reach;
            var run = InTurnAsync(request, () => read(asked), cancel);
            await ((Task)run).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancel.ThrowIfCancellationRequested();
            if (run.Exception?.InnerException is QueryException { Status: StatusCodes.Status429TooManyRequests }) return await run;

            // It may have been revoked meanwhile, which also explains a failure. Each repetition has fewer domains.
            var verdicts = await Task.WhenAll(asked.Granted.Select(one => one.Domain.CheckAsync(request.Presented, cancel)));
            reach = ReachOf(request, [.. verdicts, .. asked.Refused], named is not null);
            if (reach.Granted.Count == asked.Granted.Count) return await run;
        }
    }

    /// <summary>Works for a token once there is room.</summary>
    public async Task<T> InTurnAsync<T>(TokenRequest request, Func<Task<T>> work, CancellationToken cancel)
    {
        var (domain, token, tenant) = request.First;
        // On the provider's console, all tokens of a tenant share the limit of one.
        using var own = Require(await _perToken.AcquireAsync(domain.IsOwn(tenant) ? token.Sha256 : $"{tenant}/", 1, cancel));
        using var shared = Require(await _all.AcquireAsync(1, cancel));
        return await work();
    }

    public void Dispose()
    {
        _perToken.Dispose();
        _all.Dispose();
        foreach (var domain in domains) domain.Dispose();
    }

    private static RateLimitLease Require(RateLimitLease lease) => lease.IsAcquired
        ? lease
        : throw new QueryException(StatusCodes.Status429TooManyRequests, "busy", "Too many requests are waiting. Try again later.");

    private static QueryException Recorded(HttpContext context, TokenDomain domain, QueryException refusal)
    {
        if (refusal.Audit is var (user, reason)) domain.Audit.RecordFailure(context, user, reason, isToken: true);
        return refusal;
    }

    private TokenReach ReachOf(TokenRequest request, TokenVerdict[] verdicts, bool isNamed)
    {
        var refused = verdicts.Where(one => one.Refusal is not null).ToList();
        if (IsSeveral && isNamed && refused.Find(one => !one.Refusal!.IsUnavailable) is { } denied)
            throw QueryException.Forbidden(Recorded(request.Context, denied.Domain, denied.Refusal!).Message).In(denied.Domain.Name);
        return refused.Count == verdicts.Length
            ? throw Refuse(request.Context, refused)
            : new([.. verdicts.Except(refused).Select(one => one.Grant!)], refused, IsSeveral);
    }

    /// <summary>Returns the refusal that says most, if no domain accepts a token. One that is unavailable may have it.</summary>
    private QueryException Refuse(HttpContext context, IReadOnlyList<TokenVerdict> verdicts)
    {
        var telling = verdicts.OrderByDescending(one => (one.Refusal!.Status, one.Refusal.Audit?.User is not null)).ToList();
        var (domain, _, refusal) = telling[0];

        // An outage of one domain must not hide attempts with a false token.
        if (telling.Find(one => !one.Refusal!.IsUnavailable) is { } denied) Recorded(context, denied.Domain, denied.Refusal!);
        return IsSeveral && refusal!.Audit is not { User: null } ? refusal.In(domain.Name) : refusal!;
    }
}
