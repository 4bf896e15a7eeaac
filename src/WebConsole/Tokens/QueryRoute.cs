using System.Collections.Concurrent;
using System.Threading.RateLimiting;
using Massif.Cep.Stages;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting;
using Massif.WebConsole.Access;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Tokens;

/// <summary>Serves <see cref="Gate.QueryPath"/>: the only route that accepts a token, and it accepts nothing else.</summary>
internal sealed class QueryRoute(VotingClient client, ConsoleAudit audit, TimeProvider clock, DomainDescription? domain) : IDisposable
{
    // A dashboard requests all its panels at once.
    public const int RunningPerToken = 4, WaitingPerToken = 60;

    private const int RunningMax = 8, WaitingMax = 120;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    private readonly ConcurrentDictionary<string, TokenCheck> _tokens = new(StringComparer.Ordinal); // By the tenants of the domain.
    private readonly ConcurrencyLimiter _all = new(new() { PermitLimit = RunningMax, QueueLimit = WaitingMax });
    private readonly PartitionedRateLimiter<string> _perToken = PartitionedRateLimiter.Create<string, string>(
        name => RateLimitPartition.GetConcurrencyLimiter(name, _ => new() { PermitLimit = RunningPerToken, QueueLimit = WaitingPerToken }));

    public async Task ServeAsync(HttpContext context)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        end.CancelAfter(Timeout);
        try
        {
            await AnswerAsync(context, end.Token);
        }
        catch (QueryException failure)
        {
            await SendAsync(context, failure);
        }
        catch (OperationCanceledException) when (end.IsCancellationRequested)
        {
            if (context.RequestAborted.IsCancellationRequested || context.Response.HasStarted) context.Abort();
            else await SendAsync(context, QueryException.TimedOut("The request took over 2 minutes. Narrow the time range or the query."));
        }
    }

    public void Dispose()
    {
        _perToken.Dispose();
        _all.Dispose();
        foreach (var check in _tokens.Values) check.Dispose();
    }

    private static Task SendAsync(HttpContext context, QueryException failure)
    {
        context.Response.StatusCode = failure.Status;
        if (failure.Status == StatusCodes.Status429TooManyRequests) context.Response.Headers.RetryAfter = "5";
        return context.Response.WriteAsJsonAsync(new ErrorBody(failure.Message, failure.Code), ApiJson.Options);
    }

    private static RateLimitLease Require(RateLimitLease lease) => lease.IsAcquired
        ? lease
        : throw new QueryException(StatusCodes.Status429TooManyRequests, "busy", "Too many queries are waiting. Try again later.");

    private async Task AnswerAsync(HttpContext context, CancellationToken cancel)
    {
        if (context.Request.Method is not ("GET" or "POST"))
        {
            context.Response.Headers.Allow = "GET, POST";
            throw new QueryException(StatusCodes.Status405MethodNotAllowed, "bad_request", "Use GET or POST.");
        }

        if (domain?.Has(Feature.Tokens) == false) throw QueryException.Unavailable(Feature.Tokens.UpgradeMessage(TokenApi.Requires));
        var tenant = (string?)context.Request.Headers[ApiEndpoint.TenantHeader] ?? client.Options.Tenant;
        var isOwn = tenant == client.Options.Tenant;
        // The same as for an unknown token, so that nobody can probe for the names of tenants.
        if (!isOwn && (client.Options.Tenant != DomainTenant.DefaultName || domain?.FindTenant(tenant) is null))
            await CheckOf(client.Options.Tenant).AuthenticateAsync(context, acceptsNone: true, cancel);
        var token = await CheckOf(tenant).AuthenticateAsync(context, acceptsNone: false, cancel);
        ConnectionLimiter.Pass(context);
        var parameters = await QueryParameters.ReadAsync(context.Request, clock.GetUtcNow(), cancel);
        Record(context, token, parameters, isOwn ? null : tenant);
        // On the provider's console, all tokens of a tenant share the limit of one.
        using var own = Require(await _perToken.AcquireAsync(isOwn ? token.Name : $"{tenant}/", 1, cancel));
        using var shared = Require(await _all.AcquireAsync(1, cancel));
        var run = new QueryRun(CoresFor(tenant, token), token, parameters).RunAsync(cancel);
        await ((Task)run).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // It may have been revoked meanwhile, which also explains a failure.
        await CheckOf(tenant).AuthenticateAsync(context, acceptsNone: false, cancel);
        await context.Response.WriteAsJsonAsync(await run, ApiJson.Options, cancel);
    }

    private TokenCheck CheckOf(string tenant) => _tokens.GetOrAdd(tenant, _ => new(client.In(tenant), audit, clock));

    // A key of the provider names the users of a tenant with that tenant.
    private VotingClient CoresFor(string tenant, QueryToken token) =>
        client.In(tenant).For(domain?.CopyFor is null ? DomainTenant.Qualify(tenant, token.AsUser()) : token.AsUser());

    private void Record(HttpContext context, QueryToken token, QueryParameters parameters, string? tenant)
    {
        var (query, since, until, _, _) = parameters;
        var pipe = StageSyntax.IndexOfStages(query) is >= 0 and var index ? index : query.Length;
        audit.Record(
            token.AsUser(), AuditAction.Search, ("where", query[..pipe].Trim()), ("stages", query[pipe..]),
            ("since", $"{since?.UtcDateTime:O}"), ("until", $"{until?.UtcDateTime:O}"), ("address", ConsoleAudit.AddressOf(context)),
            ("clock", parameters.Clock == SearchClock.Event ? SearchApi.EventClock : null), ("tenant", tenant));
    }

    private sealed record ErrorBody(string Error, string Code);
}
