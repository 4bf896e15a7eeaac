using Massif.Domain;
using Massif.WebConsole.Access;
using Massif.WebConsole.Tokens;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole;

/// <summary>All that a console serves while its domain is below the floor.</summary>
internal static class UpgradeNotice
{
    /// <summary>Responds to any request. It needs no session, because the console cannot read the users of such a domain.</summary>
    public static Task SendAsync(HttpContext context, string error)
    {
        const int Status = StatusCodes.Status503ServiceUnavailable;
        Gate.Protect(context.Response.Headers);
        return context.Request.Path.Value switch
        {
            // A rollout that waits for the console comes before the upgrade.
            "/healthz" or "/readyz" => context.Response.WriteAsync("ok\n"),
            Gate.McpPath when McpRoute.CheckMethod(context) is { } refusal => refusal.SendAsync(context),
            _ when Gate.IsForPrograms(context.Request.Path) =>
                new QueryException(Status, FeatureLevels.UpgradeRequired, error).SendAsync(context),
            _ => RefusalPage.SendAsync(context, Status, "The domain needs an upgrade", error, "Then reload this page."),
        };
    }
}
