using Massif.Domain;
using Massif.WebConsole.Access;
using Massif.WebConsole.SignIn;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Massif.WebConsole.Tenants;

/// <summary>Passes a request below <c>/t/NAME</c> to that tenant's pages, and keeps its users from all others.</summary>
/// <param name="sites">The pages of the tenants.</param>
/// <param name="own">The tenant whose pages are at the root.</param>
/// <param name="tenants">The tenants that the console can show.</param>
internal sealed class TenantRouter(TenantSites sites, string own, IReadOnlyList<string> tenants)
{
    /// <summary>Answers a request that the gate has admitted, or passes it on to the pages at the root.</summary>
    public Task RouteAsync(HttpContext context, RequestDelegate next)
    {
        var request = context.Request;
        var ofUser = CurrentUser.TenantOf(context.User.Identity?.Name);
        if (!request.Path.StartsWithSegments(SiteRoot.Prefix, StringComparison.Ordinal, out var below))
        {
            if (ofUser is null || request.Path == "/session" || request.Path == OpenIdSignIn.Connect) return next(context);
            return RedirectAsync(context, new(ofUser), request.Path);
        }

        var (tenant, page) = Split(below);
        if (ofUser is null && tenant == own) // Notifications have such links.
            return RedirectAsync(context, new(DomainTenant.DefaultName), page);
        var isAllowed = ofUser is null
            ? context.RequestServices.GetRequiredService<CurrentUser>().Channels is null
            : ofUser == tenant;
        if (!isAllowed || !tenants.Contains(tenant)) return RejectAsync(context);
        (request.PathBase, request.Path) = ($"{SiteRoot.Prefix}/{tenant}", page);
        return sites.ServeAsync(tenant, context);
    }

    private static (string Tenant, PathString Page) Split(PathString path) => path.Value?.Split('/', 3) switch
    {
        [_, var tenant, var page] => (tenant, new("/" + page)),
        [_, var tenant] => (tenant, new("/")),
        _ => (DomainTenant.All, new("/")),
    };

    private static Task RedirectAsync(HttpContext context, SiteRoot root, PathString page)
    {
        if (!HttpMethods.IsGet(context.Request.Method)) return RejectAsync(context);
        // One slash only: two would begin the address of another host.
        context.Response.Redirect($"{root}/{page.ToUriComponent().TrimStart('/')}{context.Request.QueryString}");
        return Task.CompletedTask;
    }

    // The same for a tenant that does not exist, so that nobody can probe for the names of others.
    private static Task RejectAsync(HttpContext context) => RefusalPage.SendAsync(
        context, StatusCodes.Status404NotFound, "Page not found", "The address is wrong, or you have no access to it.",
        """<a href="/">Open your start page</a>""");
}
