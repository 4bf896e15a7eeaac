using Massif.Client;
using Massif.Domain;
using Massif.WebConsole.Access;
using Massif.WebConsole.Tenants;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Massif.WebConsole;

/// <summary>The parts of a console that serve its tenants and its other domains.</summary>
internal static class DomainServices
{
    // Until then, requests wait for the users of the other domains. Those that are still unknown are shown as missing.
    private static readonly TimeSpan LoadTimeout = TimeSpan.FromSeconds(3);

    /// <summary>Returns the path of the first domain's pages.</summary>
    public static SiteRoot RootOf(ConsoleOptions options) =>
        new(DomainTenant.DefaultName) { FirstOfSeveral = options.OtherDomains is [] ? null : options.Client.Domain };

    public static void Add(IServiceCollection services, ConsoleOptions options)
    {
        foreach (var own in options.OtherDomains)
        {
            services.AddSingleton(provider => new OtherDomain(provider, options, own));
            services.AddSingleton<IHostedService>(
                provider => provider.GetServices<OtherDomain>().Single(one => one.Shown.Name == own.Client.Domain));
        }

        foreach (var own in options.OtherDomains.Prepend(options))
        {
            services.AddKeyedSingleton(own.Client.Domain, (provider, _) => new TenantQueue(
                provider.GetRequiredService<ConsoleDomains>().Find(own.Client.Domain)!, new(own.Assets, own.OwnRules, options.Log),
                new(own.Client.Faults, options.PollPause, options.StaleAfter), options.Time));
        }

        services.AddSingleton(provider => DomainsOf(provider, options));
        services.AddSingleton(provider => new TenantSites(new TenantPages(provider, options).StartAsync, options.Time));
        services.AddHostedService(provider => provider.GetRequiredService<TenantSites>());
    }

    private static ConsoleDomains DomainsOf(IServiceProvider console, ConsoleOptions options)
    {
        var others = console.GetServices<OtherDomain>().ToList();
        var first = new ConsoleDomain(
            console.GetRequiredService<VotingClient>(), console.GetRequiredService<SiteRoot>(), options.Tenants,
            console.GetRequiredService<ConsoleAudit>(), SiteUsers.Of(console, options.Key, users: null));
        var loaded = Task.WhenAll(others.Select(one => one.Loaded)).WaitAsync(LoadTimeout);
        return new([first, .. others.Select(one => one.Shown)], loaded);
    }
}
