using Massif.Client;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>A domain, with the rights that the user of a page has there.</summary>
internal sealed record UserDomain(string Name, SiteRoot Root, CurrentUser User, UserClient Client, ConsoleAudit Audit)
{
    /// <inheritdoc cref="ConsoleDomain.Tenants"/>
    public IReadOnlyList<string> Tenants { get; init; } = [];

    /// <summary>Gets why the domain cannot be used now; null if it can.</summary>
    public MissingDomain? Missing { get; init; }

    /// <summary>Gets whether the domain is known to give the user no access.</summary>
    public bool IsDenied => Missing is null && User.Channels is [];
}

/// <summary>The console's domains for the user of a page or request.</summary>
internal sealed class UserDomains(
    ConsoleDomains domains, SiteRoot root, CurrentUser user, UserClient client, ConsoleAudit audit, IServiceProvider services)
{
    /// <summary>Gets all domains. A tenant's user gets none, and so does not learn their names.</summary>
    public IReadOnlyList<UserDomain> All =>
        CurrentUser.TenantOf(user.Name) is null && user.Channels is not [] ? [.. domains.All.Select(Of)] : [];

    /// <summary>Gets whether the user chooses between domains.</summary>
    public bool AreSeveral => domains.All.Count > 1 && All.Count > 1;

    /// <summary>Gets the name of the domain that the page belongs to.</summary>
    public string Current => root.Domain ?? domains.All[0].Name;

    /// <summary>Returns what a search covers. Only the pages at the root search other domains than their own.</summary>
    /// <param name="names">The URL parameter <c>domains</c>: names with commas between them, or nothing for all.</param>
    public SearchedDomains Choose(string? names) => root.FirstOfSeveral is not null && All is [_, _, ..] all
        ? new(all, names)
        : new(new UserDomain(Current, root, user, client, audit));

    private UserDomain Of(ConsoleDomain domain)
    {
        var there = domain.UserOf(services);
        return new(domain.Name, domain.Root, there, new(domain.Cores, there), domain.Audit)
        {
            Tenants = domain.Tenants,
            Missing = domain.FindError() is { } error ? new(domain.Name, error) : null,
        };
    }
}
