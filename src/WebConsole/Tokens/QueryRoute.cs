using Massif.Client;
using Massif.Contracts;
using Massif.WebConsole.Access;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Tokens;

/// <summary>Serves <see cref="Gate.QueryPath"/>, which accepts a token and nothing else.</summary>
internal sealed class QueryRoute(TokenAccess access, TimeProvider clock)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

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
            await failure.SendAsync(context);
        }
        catch (OperationCanceledException) when (end.IsCancellationRequested)
        {
            if (context.RequestAborted.IsCancellationRequested || context.Response.HasStarted) context.Abort();
            else await QueryException.TimedOut("The request took over 2 minutes. Narrow the time range or the query.").SendAsync(context);
        }
    }

    private async Task AnswerAsync(HttpContext context, CancellationToken cancel)
    {
        if (context.Request.Method is not ("GET" or "POST"))
        {
            context.Response.Headers.Allow = "GET, POST";
            throw new QueryException(StatusCodes.Status405MethodNotAllowed, "bad_request", "Use GET or POST.");
        }

        var request = await access.AuthenticateAsync(context, AcceptedTokens.Confirmed, cancel);
        var parameters = await QueryParameters.ReadAsync(context.Request, clock.GetUtcNow(), cancel);
        access.Record(
            request, parameters.Query, ("since", $"{parameters.Since?.UtcDateTime:O}"), ("until", $"{parameters.Until?.UtcDateTime:O}"),
            ("clock", parameters.Clock == SearchClock.Arrival ? SearchApi.ArrivalClock : null));
        var result = await access.RunAsync(request, cores => new QueryRun(cores, parameters).RunAsync(cancel), cancel);
        await context.Response.WriteAsJsonAsync(result, ApiJson.Options, cancel);
    }
}
