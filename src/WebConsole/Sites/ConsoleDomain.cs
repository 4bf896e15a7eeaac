using Massif.Client;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>One of the domains that a console shows. Pages get it as a <see cref="UserDomain"/>.</summary>
/// <param name="Cores">The client, with the rights of the console's key in that domain.</param>
/// <param name="Root">The path of its pages.</param>
/// <param name="Tenants">The tenants that the console shows, the provider's own first; none unless there are several.</param>
/// <param name="Audit">Records in that domain's ledger.</param>
/// <param name="UserOf">Returns the user of a request or page, with the rights that hold in that domain.</param>
internal sealed record ConsoleDomain(
    VotingClient Cores, SiteRoot Root, IReadOnlyList<string> Tenants, ConsoleAudit Audit, Func<IServiceProvider, CurrentUser> UserOf)
{
    public string Name => Cores.Options.Domain;

    /// <summary>Gets the function that says why nobody can use the domain now, or returns null.</summary>
    public Func<string?> FindError { get; init; } = () => null;

    /// <summary>Returns the path of the pages of one of its tenants.</summary>
    public SiteRoot RootOf(string tenant) => tenant == Cores.Options.Tenant ? Root : Root.In(tenant);
}

/// <summary>All domains of a console. The first one signs users in, and has its pages at the root.</summary>
/// <param name="All">The domains.</param>
/// <param name="Loaded">Ends when all domains have been asked for their users, or times out soon after the start.</param>
internal sealed record ConsoleDomains(IReadOnlyList<ConsoleDomain> All, Task Loaded)
{
    public ConsoleDomain? Find(string name) => All.FirstOrDefault(one => one.Name == name);
}
