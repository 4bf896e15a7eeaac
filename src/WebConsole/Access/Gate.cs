using System.Net;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Access;

/// <summary>Stands before everything else: decides which requests are looked at, and what a browser may do with an answer.</summary>
/// <remarks>
/// The browser that asks also shows pages of others. Such a page must not read or do anything here: not by a name that it points to this
/// machine (Host), not from its own origin (Origin, Sec-Fetch-Site, cookie), not in a frame.
/// </remarks>
internal sealed class Gate(RequestDelegate next, IEntrance entrance)
{
    /// <summary>The routes for programs. They check tokens themselves, and ignore sessions.</summary>
    public const string ApiPath = "/api/v1", McpPath = "/mcp";

    // Blazor and Fluent UI set the attribute style of single elements; style sheets come from here only.
    private const string Policy =
        "default-src 'none'; script-src 'self'; style-src 'self'; style-src-attr 'unsafe-inline'; img-src 'self' data:; " +
        "connect-src 'self'; form-action 'self'; base-uri 'self'; frame-ancestors 'none'";

    /// <summary>Answers a request, or passes it on.</summary>
    public Task InvokeAsync(HttpContext context)
    {
        var request = context.Request;
        Protect(context.Response.Headers);
        if (!IsOwnName(request, context.Connection))
        {
            return RefuseAsync(context, 421, "Wrong address for this console", "Open the URL that the console printed at startup.");
        }

        if (request.Path == "/healthz" || request.Path == "/readyz") return next(context);
        return ComesFromElsewhere(request)
            ? RefuseAsync(context, 403, "Cross-origin request rejected", "The console accepts requests only from its own pages.")
            : IsForPrograms(request.Path) ? next(context)
            : entrance.EnterAsync(context, next);
    }

    /// <summary>Returns whether a path belongs to the API or the MCP route.</summary>
    public static bool IsForPrograms(PathString path) => path.StartsWithSegments(ApiPath) || path == McpPath;

    /// <summary>Sets the headers that every response has.</summary>
    public static void Protect(IHeaderDictionary headers)
    {
        headers.ContentSecurityPolicy = Policy;
        headers.XFrameOptions = "DENY";
        headers.XContentTypeOptions = "nosniff";
        headers["Referrer-Policy"] = "same-origin"; // Without any, browsers do not say that a form is from the console itself.
        headers["Cross-Origin-Opener-Policy"] = "same-origin";
        headers["Cross-Origin-Resource-Policy"] = "same-origin";
        headers.CacheControl = "no-store";
    }

    private static Task RefuseAsync(HttpContext context, int status, string title, string advice)
    {
        if (!context.Request.Path.StartsWithSegments(ApiPath)) return RefusalPage.SendAsync(context, status, title, advice);
        context.Response.StatusCode = status;
        return context.Response.WriteAsJsonAsync(new { error = $"{title}. {advice}", code = "forbidden" });
    }

    // A name of somebody else may point to this machine, and would make his page and the console one origin.
    private bool IsOwnName(HttpRequest request, ConnectionInfo connection)
    {
        var host = request.Host;
        if ((host.Port ?? (request.IsHttps ? 443 : 80)) != connection.LocalPort) return false;
        if (IPAddress.TryParse(host.Host, out var address)) return connection.LocalIpAddress is { } own && IsSame(address, own);
        return (host.Host == "localhost" && IPAddress.IsLoopback(connection.LocalIpAddress!)) || entrance.IsOwnName(host.Host);
    }

    // A socket for both versions of IP shows addresses of version 4 in the form of version 6.
    private static bool IsSame(IPAddress one, IPAddress other) => one.MapToIPv6().Equals(other.MapToIPv6());

    private static bool ComesFromElsewhere(HttpRequest request)
    {
        if (request.Headers.Origin is [{ } origin] && origin != $"{request.Scheme}://{request.Host}") return true;
        var isPageItself = request.Headers["Sec-Fetch-Mode"] == "navigate" && HttpMethods.IsGet(request.Method);
        return !isPageItself && request.Headers["Sec-Fetch-Site"] is [{ } site] && site is not ("same-origin" or "none");
    }
}
