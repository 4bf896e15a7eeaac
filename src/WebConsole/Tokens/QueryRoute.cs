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

    private readonly TokenCheck _tokens = new(client, audit, clock);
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
        _tokens.Dispose();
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
        var token = await _tokens.AuthenticateAsync(context, cancel);
        ConnectionLimiter.Pass(context);
        var parameters = await QueryParameters.ReadAsync(context.Request, clock.GetUtcNow(), cancel);
        Record(context, token, parameters);
        using var own = Require(await _perToken.AcquireAsync(token.Name, 1, cancel));
        using var shared = Require(await _all.AcquireAsync(1, cancel));
        var run = new QueryRun(client, token, parameters).RunAsync(cancel);
        await ((Task)run).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _tokens.AuthenticateAsync(context, cancel); // It may have been revoked meanwhile, which also explains a failure.
        await context.Response.WriteAsJsonAsync(await run, ApiJson.Options, cancel);
    }

    private void Record(HttpContext context, QueryToken token, QueryParameters parameters)
    {
        var (query, since, until, _, _) = parameters;
        var pipe = StageSyntax.IndexOfStages(query) is >= 0 and var index ? index : query.Length;
        audit.Record(
            token.AsUser(), AuditAction.Search, ("where", query[..pipe].Trim()), ("stages", query[pipe..]),
            ("since", $"{since?.UtcDateTime:O}"), ("until", $"{until?.UtcDateTime:O}"), ("address", ConsoleAudit.AddressOf(context)),
            ("clock", parameters.Clock == SearchClock.Event ? SearchApi.EventClock : null));
    }

    private sealed record ErrorBody(string Error, string Code);
}
