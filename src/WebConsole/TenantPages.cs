using Massif.Client;
using Massif.Domain;
using Massif.WebConsole.Access;
using Massif.WebConsole.Live.Pages;
using Massif.WebConsole.Rules.Pages;
using Massif.WebConsole.SignIn;
using Massif.WebConsole.Tenants;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.DependencyInjection;

namespace Massif.WebConsole;

/// <summary>Builds the pages of a tenant on the provider's console. They share only what is passed to them here.</summary>
/// <param name="console">The services of the provider's console.</param>
/// <param name="options">Its settings.</param>
/// <param name="tenants">The names of all tenants.</param>
internal sealed class TenantPages(IServiceProvider console, ConsoleOptions options, IReadOnlyList<string> tenants)
{
    /// <summary>Starts the pages of a tenant that the domain has.</summary>
    public Task<TenantSite> StartAsync(string tenant)
    {
        var own = OptionsFor(tenant);
        var home = options.Team is { } team ? TeamUsers.DirectoryOf(team.Directory, tenant) : options.Home;
        var builder = ConsolePages.CreateBuilder(own, home, tenants);
        var services = builder.Services;
        var client = console.GetRequiredService<VotingClient>().In(tenant);
        services.AddSingleton(client);
        services.AddSingleton(new SiteRoot(tenant));
        var liveSlots = console.GetRequiredService<LiveStreams>().ProviderSlots;
        services.AddSingleton(_ => new LiveStreams(client) { ProviderSlots = liveSlots });
        // It only fills the queue. The provider's console submits the records.
        var records = console.GetRequiredService<AuditQueue>();
        services.AddSingleton(_ => new ConsoleAudit(records, client, own.Key, null, own.Time, own.Log));
        Share<IDataProtectionProvider>();
        Share<OpenPages>();
        Share<TestRuns>();
        if (options.Team is null)
        {
            services.AddSingleton<CurrentUser>(new KeyOwner(own.Key));
        }
        else
        {
            Share<TeamOptions>();
            Share<TeamUsers>();
            Share<Sessions>();
            Share<AccountLinks>();
            services.AddSingleton(own.Key!);
            var users = console.GetRequiredService<TeamUsers>().In(tenant);
            services.AddSingleton(console.GetRequiredService<TeamParts>() with { People = users });
            services.AddScoped<CurrentUser, SignedInPerson>();
        }

        return TenantSite.StartAsync(builder, ConsolePages.Map);

        void Share<T>()
            where T : class => services.AddSingleton(console.GetRequiredService<T>());
    }

    // The pages get the description that the tenant's own keys get, so none of them can name another tenant or its nodes.
    private ConsoleOptions OptionsFor(string tenant)
    {
        var domain = options.Key?.Domain ?? options.Domain!;
        var copy = TenantCopy.Of(domain, domain.FindTenant(tenant)!);
        var view = copy.ViewOf(copy.Tenants[0]);
        return options with
        {
            Client = options.Client with { Tenant = tenant },
            Key = options.Key is { } key ? key with { Domain = view } : null,
            Domain = view,
            Assets = null,
            OwnRules = "",
        };
    }
}
