using System.Net;
using System.Net.Security;
using Massif.Client;
using Massif.Domain;
using Massif.Hosting;
using Massif.WebConsole.Access;
using Massif.WebConsole.Api;
using Massif.WebConsole.Live.Pages;
using Massif.WebConsole.Rules.Pages;
using Massif.WebConsole.SignIn;
using Massif.WebConsole.Tenants;
using Massif.WebConsole.Tokens;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Massif.WebConsole;

/// <summary>The running web console: a web server that is a voting client of the replicas.</summary>
public sealed class ConsoleServer : IAsyncDisposable
{
    // The replicas may send up to 10,000 events at once to an export; a browser sends only clicks and short texts.
    private const long RequestBytesMax = 64 * 1024;
    private const int RequestLineBytesMax = 96 * 1024; // The longest query, percent-encoded.

    // Browsers open connections before they need them.
    private static readonly TimeSpan FirstByteTimeout = TimeSpan.FromSeconds(10);
    private readonly WebApplication _app;

    private ConsoleServer(WebApplication app, Uri address, SignInKey? key) =>
        (_app, Address, SignInAddress) = (app, address, key is null ? address : new(address, $"?key={key.Text}"));

    /// <summary>Gets the address without a key.</summary>
    public Uri Address { get; }

    /// <summary>Gets the address that signs a browser in. Everybody who knows it can read what the console shows.</summary>
    public Uri SignInAddress { get; }

    /// <summary>Gets the parts of the console, for tests.</summary>
    internal IServiceProvider Services => _app.Services;

    /// <summary>Gets the names of the domains that have got other members or keys since the start.</summary>
    public IEnumerable<string> ChangedDomains => Epochs.Where(one => one.Ended.IsCompleted).Select(one => one.Domain);

    private IEnumerable<(string Domain, Task Ended)> Epochs => Services.GetServices<OtherDomain>()
        .Select(one => (one.Shown.Name, one.EpochEnded))
        .Prepend((Services.GetRequiredService<VotingClient>().Options.Domain, Services.GetRequiredService<EpochWatch>().Ended));

    /// <summary>
    /// Waits until a domain has got other members or keys. The console has to be started again then, with the new description; open
    /// pages load again by themselves. That never happens if the options have no description.
    /// </summary>
    /// <returns>False if the console has stopped instead, because of an error that its log names.</returns>
    public async Task<bool> EpochEndsAsync(CancellationToken cancel)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel, _app.Lifetime.ApplicationStopping);
        var epoch = Task.WhenAny(Epochs.Select(one => one.Ended));
        if (await Task.WhenAny(epoch, Task.Delay(Timeout.Infinite, end.Token)) == epoch) return true;
        cancel.ThrowIfCancellationRequested();
        return false;
    }

    /// <summary>Starts a console. It connects to the replicas on its own, whether they run already or not.</summary>
    /// <exception cref="ArgumentException">The address is not a loopback address, and there is no certificate.</exception>
    /// <exception cref="IOException">The port is in use, or a file cannot be read.</exception>
    public static async Task<ConsoleServer> StartAsync(ConsoleOptions options, CancellationToken cancel)
    {
        if (!IPAddress.IsLoopback(options.Listen.Address) && options.Team?.Certificate is null)
        {
            throw new ArgumentException(
                $"{options.Listen} is not a loopback address; without a certificate the console listens on this machine only.",
                nameof(options));
        }

        var app = options.FloorError is { } error ? BuildNotice(options, error) : Build(options);
        try
        {
            await app.StartAsync(cancel);
        }
        catch
        {
            await app.DisposeAsync();
            throw;
        }

        var bound = new Uri(app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First());
        return new(app, options.Team is null ? bound : TeamServices.Keep(options.Team, bound), options.SignIn);
    }

    /// <summary>
    /// Returns what the operator of a console for a team should know before people can sign in, above all the link for the first
    /// administrator; null for nothing. Waits until the replicas have said who the people are.
    /// </summary>
    public Task<string?> GreetAsync(CancellationToken cancel) => TeamServices.GreetAsync(_app.Services, Address, cancel);

    /// <summary>Ends it, also for browsers that are connected.</summary>
    public async ValueTask DisposeAsync()
    {
        using var timeout = new CancellationTokenSource(ConsolePages.StopTimeout);
        await _app.StopAsync(timeout.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // It repeats failures that it logged.
        await _app.DisposeAsync();
    }

    private static WebApplication BuildNotice(ConsoleOptions options, string error)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Services.AddSingleton<IHostLifetime, NoSignals>();
        Listen(builder, options);
        var app = builder.Build();
        app.Run(context => UpgradeNotice.SendAsync(context, error));
        return app;
    }

    private static void Listen(WebApplicationBuilder builder, ConsoleOptions options)
    {
        // The limit of the web server itself would refuse people while others open connections.
        var most = options.ConnectionsMax;
        var newcomers = new ConnectionLimiter(most / 4, most / 16, FirstByteTimeout) { PassedMax = most };
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = RequestBytesMax;
            kestrel.Limits.MaxRequestLineSize = RequestLineBytesMax;
            kestrel.Limits.MinRequestBodyDataRate = SlowClients.MinimumRate;
            kestrel.Listen(options.Listen, listen =>
            {
                newcomers.Guard(listen);
                UseCertificate(listen, options.Team?.Certificate);
            });
        });
    }

    private static WebApplication Build(ConsoleOptions options)
    {
        var home = options.Team?.Directory ?? options.Home;
        var builder = ConsolePages.CreateBuilder(options, home, options.Tenants, DomainServices.RootOf(options));
        Listen(builder, options);
        AddServices(builder.Services, options);
        DomainServices.Add(builder.Services, options);

        var app = builder.Build();
        app.UseMiddleware<Gate>();
        app.Map(Gate.ApiPath, api => api.Run(app.Services.GetRequiredService<ApiServer>().ServeAsync));
        if (options.Team?.OpenId is not null) app.UseAuthentication(); // After the gate; by itself it would come first.
        var router = new TenantRouter(app.Services.GetRequiredService<TenantSites>(), app.Services.GetRequiredService<ConsoleDomains>());
        app.Use(next => context => router.RouteAsync(context, next));
        McpRoute.Map(app);
        ConsolePages.Map(app);
        app.MapGet("/healthz", () => "ok\n");
        app.MapGet("/readyz", () => Results.StatusCode(app.Services.GetService<TeamParts>() is { People.Now: null } ? 503 : 200));
        app.MapGet("/session", () => "signed in\n"); // The gate answers 401 to others. A page asks it after a lost connection.
        if (options.Team is { } team) TeamServices.Map(app, team);
        return app;
    }

    private static void AddServices(IServiceCollection services, ConsoleOptions options)
    {
        services.AddDataProtection().UseEphemeralDataProtectionProvider(); // No keys on the disk. Sessions do not need them.
        services.AddSingleton(new OpenPages(options.PagesMax));
        services.AddSingleton<TestRuns>().AddSingleton<LiveStreams>();
        services.AddSingleton(_ => new VotingClient(options.Client));
        services.AddSingleton(provider => new EpochWatch(
            provider.GetRequiredService<DomainWatch>(), provider.GetRequiredService<WatchOptions>(),
            (options.Key?.Domain ?? options.Domain)?.Epoch));
        services.AddSingleton(options.Audit ?? new(TimeProvider.System));
        services.AddSingleton(provider => new ConsoleAudit(
            provider.GetRequiredService<AuditQueue>(), provider.GetRequiredService<VotingClient>(), options.Key,
            options.Team?.Directory, options.Time, options.Log));
        services.AddHostedService(provider => provider.GetRequiredService<ConsoleAudit>());
        TokenServices.Add(services, options, ProposalsOf);
        if (options.Team is { } team)
        {
            if (options.Key is null) throw new ArgumentException("A team console requires a key.", nameof(options));
            TeamServices.Add(services, team, options.Key, options.PollPause, options.Log);
            return;
        }

        var signIn = options.SignIn ?? throw new ArgumentException("Missing key.", nameof(options));
        services.AddSingleton<IEntrance>(
            provider => new LinkEntrance(signIn, provider.GetRequiredService<ConsoleAudit>(), options.Key?.Id));
        services.AddSingleton<CurrentUser>(new KeyOwner(options.Key));
    }

    /// <summary>Returns the folder that the Proposals page of a tenant shows.</summary>
    private static ProposalFolder? ProposalsOf(ConsoleOptions options, string tenant)
    {
        var home = options.Team?.Directory ?? options.Home;
        if (options.Team is not null && tenant != options.Client.Tenant) home = TeamUsers.DirectoryOf(home!, tenant);
        return home is not null && options.Key?.Domain is { } domain && domain.FindTenant(tenant) is { } found
            ? new(Path.Combine(home, "proposals"), domain.ViewOf(found))
            : null;
    }

    private static void UseCertificate(ListenOptions listen, ServerCertificate? certificate)
    {
        if (certificate is null) return;
        listen.UseHttps(new TlsHandshakeCallbackOptions
        {
            OnConnection = _ => ValueTask.FromResult(
                new SslServerAuthenticationOptions { ServerCertificateContext = certificate.Current() }),
        });
    }
}
