using Massif.Client;
using Massif.Hosting;
using Massif.WebConsole.Access;
using Massif.WebConsole.Assets;
using Massif.WebConsole.Attack.Pages;
using Massif.WebConsole.Ledgers.Pages;
using Massif.WebConsole.Rules.Pages;
using Massif.WebConsole.Search.Pages;
using Massif.WebConsole.Shell;
using Massif.WebConsole.Status.Pages;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.FluentUI.AspNetCore.Components;

namespace Massif.WebConsole;

/// <summary>The pages and downloads of one tenant, with their caches. The provider's console has a set for each.</summary>
internal static class ConsolePages
{
    /// <summary>How long running requests may take when the console stops.</summary>
    public static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Adds the services of the pages to a new application. The caller adds the client, user and limits.</summary>
    /// <param name="options">The settings, with the description as it holds in the tenant.</param>
    /// <param name="home">The directory with the proposals; null for none.</param>
    /// <param name="tenants">The tenants between which the provider's users choose.</param>
    /// <param name="root">The path of the pages.</param>
    public static WebApplicationBuilder CreateBuilder(ConsoleOptions options, string? home, IReadOnlyList<string> tenants, SiteRoot root)
    {
        // Without files, arguments and variables of the environment: nothing but the options decides what the console does.
        var builder = WebApplication.CreateEmptyBuilder(new() { ApplicationName = typeof(ConsolePages).Assembly.GetName().Name });
        builder.Logging.AddProvider(new LineLogger(options.Log)).SetMinimumLevel(LogLevel.Warning)
            .AddFilter("Microsoft.AspNetCore.DataProtection", LogLevel.Error) // It warns of keys on the disk; these are not used.
            .AddFilter("Microsoft.AspNetCore.Antiforgery", LogLevel.None); // Browsers still have cookies of an earlier start.
        AddFramework(builder.Services);
        AddFeatures(builder.Services, options);
        var proposals = home is not null && options.Key is { } key
            ? new ProposalFolder(Path.Combine(home, "proposals"), key.Domain)
            : null;
        builder.Services.AddScoped(provider => new ConsoleContext(
            provider.GetRequiredService<VotingClient>(), options.Key, provider.GetRequiredService<CurrentUser>(), options.Domain)
        {
            Proposals = proposals,
            AllTenants = tenants,
            HasOtherDomains = root.FirstOfSeveral is not null,
            IsOfOtherDomain = root.Domain is not null,
        });
        builder.Services.AddSingleton(root).AddScoped<UserDomains>();
        return builder;
    }

    /// <summary>Adds the routes.</summary>
    public static void Map(WebApplication app)
    {
        app.UseRouting();
        app.Use(next => context => app.Services.GetRequiredService<OpenPages>().AdmitAsync(context, next));
        app.UseAntiforgery();
        AssetFiles.Map(app);
        app.MapGet("/export", EventExport.SendAsync);
        app.MapGet("/complete", (HttpRequest request, CompletionRoute route) => route.AnswerAsync(request));
        LedgerDownloads.Map(app);
        app.MapGet("/incidents/{id}/report", Incidents.Pages.CaseDownload.SendAsync);
        app.MapRazorComponents<App>().AddInteractiveServerRenderMode(render => render.ContentSecurityFrameAncestorsPolicy = null);
    }

    private static void AddFramework(IServiceCollection services)
    {
        services.AddSingleton<IHostLifetime, NoSignals>(); // Otherwise the end on request looks like an error.
        services.Configure<HostOptions>(host => host.ShutdownTimeout = StopTimeout);
        services.AddRouting();
        services.AddAntiforgery(tokens => tokens.Cookie.Path = "/"); // The account page of a tenant posts its form to the root.
        services.AddRazorComponents().AddInteractiveServerComponents(circuit => circuit.DetailedErrors = false);
        services.AddScoped(
            provider => provider.GetRequiredService<OpenPages>().CounterFor(provider.GetRequiredService<CurrentUser>()));
        services.AddFluentUIComponents();
    }

    private static void AddFeatures(IServiceCollection services, ConsoleOptions options)
    {
        services.AddSingleton(new WatchOptions(options.Client.Faults, options.PollPause, options.StaleAfter));
        services.AddSingleton(options.Time);
        services.AddSingleton<DomainWatch>();
        services.AddHostedService(provider => provider.GetRequiredService<DomainWatch>());
        services.AddSingleton<AlarmWorkWatch>();
        services.AddHostedService(provider => provider.GetRequiredService<AlarmWorkWatch>());
        services.AddSingleton(new IncidentSettings(options.Assets, options.OwnRules, options.Log));
        services.AddSingleton<KnownIncidents>();
        services.AddSingleton<KnownExposure>().AddScoped<UserExposure>();
        services.AddScoped<UserWork>();
        services.AddScoped<RuleVerdicts>();
        services.AddSingleton<KnownCommands>();
        services.AddScoped<UserCommands>();
        services.AddSingleton<ActiveRules>().AddSingleton<RecentSources>().AddScoped<EditorScript>();
        services.AddScoped<UserWatch>();
        services.AddScoped<UserClient>();
        services.AddSingleton<KnownPolicy>();
        services.AddScoped<UserPolicy>();
        services.AddScoped<UserLedger>();
        services.AddSingleton<Overview.Pages.OverviewRuns>();
        services.AddScoped<UserDashboards>().AddScoped<UserZone>();
        services.AddSingleton<FieldSamples>().AddScoped<CompletionRoute>();
        services.AddSingleton<RecentHosts>();
        services.AddSingleton<KeptAnswers<PagesInUse>>().AddSingleton(new Overview.Pages.FirstSource(options.Home));
        services.AddScoped<UserProposals>();
        services.AddScoped(provider => new UserDocuments(provider.GetRequiredService<ConsoleContext>(), options.CheckOutputs));
    }
}
