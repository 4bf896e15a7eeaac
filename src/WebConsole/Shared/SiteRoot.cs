using System.Diagnostics.CodeAnalysis;
using Massif.Domain;

namespace Massif.WebConsole;

/// <summary>The path of a set of pages: <c>/t/acme</c> for a tenant, <c>/d/us</c> for another domain, both, or else empty.</summary>
/// <remarks>Code builds links without it. A page adds it to each link, so that none leaves the tenant or the domain.</remarks>
/// <param name="tenant">The tenant in the path.</param>
/// <param name="domain">The domain in the path; null for the console's first.</param>
public sealed class SiteRoot(string tenant, string? domain = null)
{
    /// <summary>The paths below which the tenants and the other domains are.</summary>
    public const string Prefix = "/t", DomainPrefix = "/d";

    /// <summary>The URL parameter with the domains of a search.</summary>
    public const string DomainsParameter = "domains";

    private readonly string _path =
        (domain is null ? "" : $"{DomainPrefix}/{domain}") + (tenant == DomainTenant.DefaultName ? "" : $"{Prefix}/{tenant}");

    /// <summary>Gets the domain in the path; null for the console's first.</summary>
    public string? Domain => domain;

    /// <summary>Gets the name of the domain, for the pages at the root of a console with several; otherwise null.</summary>
    public string? FirstOfSeveral { get; init; }

    /// <summary>Returns the root of a tenant in the same domain.</summary>
    public SiteRoot In(string other) => new(other, domain);

    /// <summary>Returns a path of the console below this root. A full URL stays as it is.</summary>
    /// <remarks>A search at the root covers all domains by default, so a link to the events behind a number names its domain.</remarks>
    [return: NotNullIfNotNull(nameof(link))]
    public string? Of(string? link) => link is not ['/', ..] ? link
        : FirstOfSeveral is not null && IsSearchWithoutDomains(link) ? $"{link}&{DomainsParameter}={FirstOfSeveral}"
        : _path + link;

    /// <summary>Returns the name under which a user of the tenant signs in to the console.</summary>
    public string AccountOf(string user) => DomainTenant.Qualify(tenant, user);

    /// <inheritdoc />
    public override string ToString() => _path;

    private static bool IsSearchWithoutDomains(string link) =>
        link.Split('?', 2) is ["/search", var query] && !$"&{query}".Contains($"&{DomainsParameter}=", StringComparison.Ordinal);
}
