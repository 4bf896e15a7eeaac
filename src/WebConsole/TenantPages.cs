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

/// <summary>Builds the pages of a tenant or of another domain. They share only what is passed to them here.</summary>
/// <param name="console">The services of the console.</param>
/// <param name="options">Its settings.</param>
internal sealed class TenantPages(IServiceProvider console, ConsoleOptions options)
{
    /// <summary>Starts the pages of a tenant that the domain has.</summary>
    public Task<TenantSite> StartAsync(SiteName site)
    {
        var (domain, tenant) = (console.GetRequiredService<ConsoleDomains>().Find(site.Domain)!, site.Tenant);
        var other = console.GetServices<OtherDomain>().FirstOrDefault(one => one.Shown == domain);
        var whole = other?.Options ?? options;
        var isWhole = tenant == whole.Client.Tenant;
        var own = isWhole ? whole : OptionsFor(whole, tenant);
        var home = whole.Team is not { } team ? whole.Home : isWhole ? team.Directory : TeamUsers.DirectoryOf(team.Directory, tenant);
        var builder = ConsolePages.CreateBuilder(own, home, domain.Tenants, domain.RootOf(tenant));
        var services = builder.Services;
        var client = domain.Cores.In(tenant);
        services.AddSingleton(client);
        var liveSlots = other?.LiveSlots ?? console.GetRequiredService<LiveStreams>().ProviderSlots;
        services.AddSingleton(_ => new LiveStreams(client) { ProviderSlots = liveSlots });
        // It only fills the queue. The provider's console submits the records.
        var records = other?.Records ?? console.GetRequiredService<AuditQueue>();
        services.AddSingleton(_ => new ConsoleAudit(records, client, own.Key, null, own.Time, own.Log));
        Share<IDataProtectionProvider>();
        Share<ConsoleDomains>();
        Share<OpenPages>();
        Share<TestRuns>();
        if (options.Team is null)
        {
            services.AddSingleton<CurrentUser>(new KeyOwner(own.Key));
        }
        else if (other is not null)
        {
            // No accounts or links: an administrator of that domain must not be able to take over an account of the first.
            services.AddScoped(domain.UserOf);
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
    private static ConsoleOptions OptionsFor(ConsoleOptions options, string tenant)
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
