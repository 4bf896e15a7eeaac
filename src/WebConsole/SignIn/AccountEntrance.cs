using Massif.Hosting;
using Massif.WebConsole.Access;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Massif.WebConsole.SignIn;

/// <summary>The entrance of a console for a team: people with a session get in, others only get the pages to sign in.</summary>
internal sealed class AccountEntrance(SessionCookie cookie, TeamUsers users, TeamOptions options) : IEntrance
{
    // Each of them checks by itself who asks. The assets are the same for everybody.
    private static readonly PathString[] Outside =
        [SignInRoutes.SignIn, SignInRoutes.Join, SignInRoutes.Passkeys, SignInRoutes.SignOut, OpenIdSignIn.Callback, "/assets"];

    /// <inheritdoc />
    public bool IsOwnName(string host) => options.Certificate?.IsFor(host) == true;

    /// <inheritdoc />
    public async Task EnterAsync(HttpContext context, RequestDelegate next)
    {
        var request = context.Request;
        if (cookie.Read(context) is { Record.Person: var account }) await users.CatchUpAsync(account);
        var session = cookie.Read(context);
        if (session is not null) ConnectionLimiter.Pass(context);
        if (Outside.Any(path => request.Path.StartsWithSegments(path)))
        {
            await next(context);
            return;
        }

        if (session is not null)
        {
            context.User = SignedInPerson.IdentityOf(session);
            // Pages get it by themselves; other requests, such as an export, must know the visitor too.
            if (context.RequestServices.GetService<AuthenticationStateProvider>() is IHostEnvironmentAuthenticationStateProvider state)
                state.SetAuthenticationState(Task.FromResult<AuthenticationState>(new(context.User)));
            using var end = session.Ended.Register(context.Abort); // Also the connection of an open page.
            await next(context);
            return;
        }

        // Only browsers want pages. Old ones do not say what a request is for.
        var isPage = HttpMethods.IsGet(request.Method) && request.Headers["Sec-Fetch-Mode"] is [] or ["navigate"]
            && request.Headers.Accept.ToString().Contains("text/html", StringComparison.Ordinal);
        var wanted = request.Path.ToUriComponent() + request.QueryString.ToUriComponent();
        if (!isPage)
        {
            context.Response.StatusCode = StatusCodes.Status401Unauthorized;
            await context.Response.WriteAsync("Please sign in.\n");
        }
        else if (request.Headers["Sec-Fetch-Site"] is ["cross-site" or "same-site"]) await LocalPath.GoOnAsync(context, wanted);
        else context.Response.Redirect($"{SignInRoutes.SignIn}?next={Uri.EscapeDataString(wanted)}");
    }
}
