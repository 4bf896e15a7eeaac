using Massif.Admin;
using Massif.Contracts;
using Massif.Mcp;
using Massif.WebConsole.Access;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.DependencyInjection;

namespace Massif.WebConsole.Tokens;

/// <summary>Serves <see cref="Gate.McpPath"/>: the Model Context Protocol over Streamable HTTP, without sessions.</summary>
internal static class McpRoute
{
    public static void Add(IServiceCollection services) => services.AddMcpServer().WithHttpTransport(http =>
    {
        http.Stateless = true;
        http.ConfigureSessionOptions = (context, server, _) =>
        {
            var access = context.RequestServices.GetRequiredService<TokenAccess>();
            ToolServer.Configure(server, new TokenHost(access, context.Features.GetRequiredFeature<TokenRequest>()));
            return Task.CompletedTask;
        };
    });

    /// <summary>Adds the route. It must come before the routing of the pages.</summary>
    public static void Map(WebApplication app)
    {
        app.Use(next => context => context.Request.Path.StartsWithSegments(Gate.McpPath) ? AdmitAsync(context, next) : next(context));
        app.MapMcp(Gate.McpPath);
    }

    /// <summary>Returns the error for any method but POST, and adds the header that goes with it; null for POST.</summary>
    public static QueryException? CheckMethod(HttpContext context)
    {
        if (HttpMethods.IsPost(context.Request.Method)) return null;
        context.Response.Headers.Allow = "POST";
        return new(StatusCodes.Status405MethodNotAllowed, "bad_request", "Use POST, as Streamable HTTP does.");
    }

    private static async Task AdmitAsync(HttpContext context, RequestDelegate next)
    {
        try
        {
            if (CheckMethod(context) is { } refusal) throw refusal;

            // A client can connect and list the tools while the cores are down. Each call of a tool needs their confirmation.
            var access = context.RequestServices.GetRequiredService<TokenAccess>();
            var request = await access.AuthenticateAsync(context, TokenScopes.EventsRead, AcceptedTokens.LastKnown, context.RequestAborted);
            context.Features.Set(request);
            await next(context);
        }
        catch (QueryException failure)
        {
            await failure.SendAsync(context);
        }
        catch (BadHttpRequestException error) when (!context.Response.HasStarted)
        {
            var code = error.StatusCode == StatusCodes.Status413PayloadTooLarge ? "too_large" : "bad_request";
            await new QueryException(error.StatusCode, code, error.Message).SendAsync(context);
        }
    }

    private sealed class TokenHost(TokenAccess access, TokenRequest request) : IToolHost
    {
        public IReadOnlyList<string> Domains => access.Names;

        public async Task<ToolAnswer> RunAsync(ToolCall call, Func<CallerSet, Task<ToolAnswer>> run, CancellationToken cancel)
        {
            var others = call.Arguments.Where(one => one.Key != "query").Select(one => (one.Key, (string?)one.Value));
            var named = call.ReadDomains(Domains);
            try
            {
                await access.RecordAsync(request, named, call["query"] ?? "", [("tool", call.Tool), .. others], cancel);
                return await access.RunAsync(request, named, reach => run(CallersOf(reach)), cancel);
            }
            catch (QueryException failure)
            {
                throw Failure.NotDone(failure.Message);
            }
        }

        private static CallerSet CallersOf(TokenReach reach) =>
            new([.. reach.Granted.Select(CallerOf)], [.. reach.LeftOut], reach.IsSeveral);

        private static Caller CallerOf(TokenGrant grant) =>
            new(grant.Cores, grant.Domain.Description, grant.Token.Has(TokenScopes.AlarmsRead))
            {
                Home = grant.Domain.Home,
                ReadOwnRules = () => grant.Domain.OwnRules,
            };
    }
}
