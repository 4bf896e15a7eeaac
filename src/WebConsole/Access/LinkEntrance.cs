using System.Globalization;
using Massif.Contracts;
using Massif.Hosting;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Access;

/// <summary>The entrance of a console for one person: an address with a secret signs a browser in, until the console ends.</summary>
internal sealed class LinkEntrance(SignInKey signIn, ConsoleAudit audit, string? owner) : IEntrance
{
    /// <inheritdoc />
    public bool IsOwnName(string host) => false;

    /// <inheritdoc />
    public Task EnterAsync(HttpContext context, RequestDelegate next)
    {
        // Cookies do not know ports, and several consoles may run on one machine.
        var cookie = string.Create(CultureInfo.InvariantCulture, $"massif-console-{context.Connection.LocalPort}");
        var request = context.Request;
        if (HttpMethods.IsGet(request.Method) && request.Query.TryGetValue("key", out var key) && signIn.Is(key))
        {
            audit.Record(owner, AuditAction.SignIn, ("address", ConsoleAudit.AddressOf(context)));
            context.Response.Cookies.Append(
                cookie, signIn.CookieText, new() { HttpOnly = true, SameSite = SameSiteMode.Strict, Path = "/" });
            context.Response.Redirect(WithoutKey(request));
            return Task.CompletedTask;
        }

        if (!signIn.IsCookieText(request.Cookies[cookie]))
        {
            if (request.Query.ContainsKey("key")) audit.RecordFailure(context, null, "wrong_link");
            return RefusalPage.SendAsync(
                context, 401, "Please sign in", "Open the URL that the console printed at startup. It ends with ?key= and a secret.",
                RefusalPage.StartConsole);
        }

        ConnectionLimiter.Pass(context);
        return next(context);
    }

    // One slash only: two would begin the address of another host.
    private static string WithoutKey(HttpRequest request) =>
        "/" + request.Path.ToUriComponent().TrimStart('/') + QueryString.Create(request.Query.Where(part => part.Key != "key"));
}
