using Massif.WebConsole.Access;
using Massif.WebConsole.SignIn;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Tenants;

/// <summary>Passes a request below <c>/d/NAME</c> or <c>/t/NAME</c> to those pages, and keeps out whoever has no access.</summary>
/// <param name="sites">The pages of the tenants and the other domains.</param>
/// <param name="domains">The domains that the console can show.</param>
internal sealed class TenantRouter(TenantSites sites, ConsoleDomains domains)
{
    private const string StartLink = """<a href="/">Open your start page</a>""";

    /// <summary>Answers a request that the gate has admitted, or passes it on to the pages at the root.</summary>
    public async Task RouteAsync(HttpContext context, RequestDelegate next)
    {
        await domains.Loaded.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var (path, first) = (context.Request.Path, domains.All[0]);
        if (TrySplit(path, SiteRoot.Prefix) is var (tenant, page)) await ToTenantAsync(context, first, tenant, page);
        else if (path == "/session" || path == OpenIdSignIn.Connect) await next(context);
        else if (TenantOfUser(context) is { } ofUser) await RedirectAsync(context, new(ofUser), path);
        else if (domains.All.Count > 1 && TrySplit(path, SiteRoot.DomainPrefix) is { } below) await ToDomainAsync(context, below);
        else await next(context);
    }

    private static string? TenantOfUser(HttpContext context) => CurrentUser.TenantOf(context.User.Identity?.Name);

    private static (string Name, PathString Page)? TrySplit(PathString path, string prefix) =>
        !path.StartsWithSegments(prefix, StringComparison.Ordinal, out var below) ? null : below.Value?.Split('/', 3) switch
        {
            [_, var name, var page] => (name, new PathString("/" + page)),
            [_, var name] => (name, new PathString("/")),
            _ => ("", new PathString("/")),
        };

    private Task ToDomainAsync(HttpContext context, (string Name, PathString Page) below)
    {
        if (domains.Find(below.Name) is not { } domain) return RejectAsync(context);
        if (domain.Root.Domain is null) return RedirectAsync(context, domain.Root, below.Page);
        if (domain.FindError() is { } error)
        {
            return RefusalPage.SendAsync(
                context, StatusCodes.Status503ServiceUnavailable, $"The domain {domain.Name} is not available",
                $"Reason: {error.TrimEnd('.')}.", StartLink);
        }

        if (domain.UserOf(context.RequestServices).Channels is [])
        {
            return RefusalPage.SendAsync(
                context, StatusCodes.Status403Forbidden, $"You have no access to the domain {domain.Name}",
                "Its administrator must add your name to its users. Roles from groups hold only in the console's first domain.", StartLink);
        }

        return TrySplit(below.Page, SiteRoot.Prefix) is var (tenant, page)
            ? ToTenantAsync(context, domain, tenant, page)
            : ServeAsync(context, domain, domain.Cores.Options.Tenant, below.Page);
    }

    private Task ToTenantAsync(HttpContext context, ConsoleDomain domain, string tenant, PathString page)
    {
        var ofUser = TenantOfUser(context);
        if (ofUser is null && tenant == domain.Cores.Options.Tenant) // Notifications have such links.
            return RedirectAsync(context, domain.Root, page);
        var isAllowed = ofUser is null ? domain.UserOf(context.RequestServices).Channels is null : ofUser == tenant;
        return isAllowed && domain.Tenants.Contains(tenant) ? ServeAsync(context, domain, tenant, page) : RejectAsync(context);
    }

    private Task ServeAsync(HttpContext context, ConsoleDomain domain, string tenant, PathString page)
    {
        (context.Request.PathBase, context.Request.Path) = (domain.RootOf(tenant).ToString(), page);
        return sites.ServeAsync(new(domain.Name, tenant), context);
    }

    private static Task RedirectAsync(HttpContext context, SiteRoot root, PathString page)
    {
        if (!HttpMethods.IsGet(context.Request.Method)) return RejectAsync(context);
        // One slash only: two would begin the address of another host.
        context.Response.Redirect(root.Of($"/{page.ToUriComponent().TrimStart('/')}{context.Request.QueryString}"));
        return Task.CompletedTask;
    }

    // The same for a tenant that does not exist, so that nobody can probe for the names of others.
    private static Task RejectAsync(HttpContext context) => RefusalPage.SendAsync(
        context, StatusCodes.Status404NotFound, "Page not found", "The address is wrong, or you have no access to it.", StartLink);
}
