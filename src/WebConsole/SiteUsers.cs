using Massif.WebConsole.Access;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.Extensions.DependencyInjection;

namespace Massif.WebConsole;

/// <summary>Finds the user of a request in a domain, whichever domain's pages answer the request.</summary>
internal static class SiteUsers
{
    /// <summary>Returns <see cref="ConsoleDomain.UserOf"/>.</summary>
    /// <param name="console">The services of the console.</param>
    /// <param name="key">The console's key in the domain.</param>
    /// <param name="users">The users of the domain; null for the first one, and on a personal console.</param>
    public static Func<IServiceProvider, CurrentUser> Of(IServiceProvider console, SigningKey? key, DomainUsers? users)
    {
        if (console.GetService<TeamUsers>() is not { } team) return _ => new KeyOwner(key);
        var sessions = console.GetRequiredService<Sessions>();
        return request =>
            new SignedInPerson(request.GetRequiredService<AuthenticationStateProvider>(), sessions, team, key!) { Elsewhere = users };
    }
}
