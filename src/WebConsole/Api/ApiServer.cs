using Massif.Admin;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;
using Massif.WebConsole.Tokens;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Template;
using static Microsoft.AspNetCore.Http.StatusCodes;

namespace Massif.WebConsole.Api;

/// <summary>Serves everything below <see cref="Gate.ApiPath"/>, which accepts a token and nothing else, and always returns JSON.</summary>
internal sealed class ApiServer(TokenAccess access, IReadOnlyDictionary<string, ApiSettings> settings)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    /// <summary>Gets all operations.</summary>
    public static IReadOnlyList<ApiRoute> Routes { get; } =
    [
        new("getOpenApi", HttpMethods.Get, "/openapi.json", null, "Get this document")
        {
            Response = typeof(System.Text.Json.JsonElement),
            ServeAsync = _ => Task.FromResult<object>(ReadDocument()),
        },
        .. QueryRoutes.All, .. AlarmRoutes.All, .. IncidentRoutes.All, .. ListRoutes.All, .. BlockRoutes.All,
    ];

    private static IReadOnlyList<(ApiRoute Route, TemplateMatcher Matcher)> Matchers { get; } =
    [
        .. from route in Routes
           let template = TemplateParser.Parse(route.Path.Replace("{address}", "{address}/{*bits}", StringComparison.Ordinal))
           select (route, new TemplateMatcher(template, [])),
    ];

    public async Task ServeAsync(HttpContext context)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        end.CancelAfter(Timeout);
        try
        {
            var route = Find(context);
            var scope = route.Scope?.Replace("{name}", $"{context.Request.RouteValues["name"]}", StringComparison.Ordinal);
            var request = await access.AuthenticateAsync(context, scope, AcceptedTokens.Confirmed, end.Token);
            var call = new ApiCall(request, access, settings, end.Token);
            var response = await (route.IsInOneDomain ? ServeInDomainAsync(route, call) : route.ServeAsync(call));
            await context.Response.WriteAsJsonAsync(response, ApiJson.Options, end.Token);
        }
        catch (QueryException failure)
        {
            await failure.SendAsync(context);
        }
        catch (OperationException failure)
        {
            await Translate(failure).SendAsync(context);
        }
        catch (OperationCanceledException) when (end.IsCancellationRequested)
        {
            if (context.RequestAborted.IsCancellationRequested || context.Response.HasStarted) context.Abort();
            else await QueryException.TimedOut("The request took over 2 minutes. Narrow the time range or the query.").SendAsync(context);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException && !context.Response.HasStarted)
        {
            await QueryException.Unavailable(failure.Message).SendAsync(context);
        }
    }

    private async Task<object> ServeInDomainAsync(ApiRoute route, ApiCall call)
    {
        call = access.ReadDomains(call.Http.Request.Query[DomainItems.Name]) switch
        {
            null => call,
            [var name] => call with { Domain = name },
            _ => throw QueryException.BadRequest($"{DomainItems.Name}: this route works in one domain."),
        };
        if (!access.IsSeveral) return await route.ServeAsync(call);
        try
        {
            return DomainItems.AddTo(await route.ServeAsync(call), call.Domain);
        }
        catch (Exception failure) when (failure is QueryException or OperationException)
        {
            throw (failure as QueryException ?? Translate((OperationException)failure)).In(call.Domain);
        }
    }

    private static RawJson<Empty> ReadDocument()
    {
        using var stream = typeof(ApiServer).Assembly.GetManifestResourceStream("openapi.json")!;
        var bytes = new byte[stream.Length];
        stream.ReadExactly(bytes);
        return new(bytes);
    }

    private static ApiRoute Find(HttpContext context)
    {
        var (request, methods) = (context.Request, new List<string>());
        foreach (var (route, matcher) in Matchers)
        {
            var values = new RouteValueDictionary();
            if (!matcher.TryMatch(request.Path, values)) continue;
            methods.Add(route.Method);
            if (route.Method != request.Method) continue;
            // The server leaves an encoded slash as it is.
            if (values["address"] is string address)
                values["address"] = Uri.UnescapeDataString(address) + (values["bits"] is string bits ? $"/{bits}" : "");
            request.RouteValues = values;
            return route;
        }

        if (methods.Count == 0) throw QueryException.NotFound($"There is no such route. See: GET {Gate.ApiPath}/openapi.json");
        context.Response.Headers.Allow = string.Join(", ", methods);
        throw new QueryException(Status405MethodNotAllowed, "bad_request", $"Use {string.Join(" or ", methods)}.");
    }

    private static QueryException Translate(OperationException failure)
    {
        var (status, code) = failure.Code switch
        {
            Failure.NotFound => (Status404NotFound, "not_found"),
            RejectionCodes.Forbidden => (Status403Forbidden, "forbidden"),
            RejectionCodes.Invalid or RejectionCodes.Conflict => (Status422UnprocessableEntity, "rejected"),
            RejectionCodes.RateLimited or RejectionCodes.OverQuota or RejectionCodes.Busy => (Status429TooManyRequests, "busy"),
            _ when failure.Kind == FailureKind.Invalid => (Status400BadRequest, "bad_request"),
            _ => (Status503ServiceUnavailable, "unavailable"),
        };
        return new(status, code, failure.Message);
    }
}
