using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.DependencyInjection;

namespace Massif.WebConsole.Tenants;

/// <summary>The running pages of one tenant: an application with its own services and without a listener.</summary>
internal sealed class TenantSite(WebApplication app, RequestDelegate pipeline) : IAsyncDisposable
{
    /// <summary>Gets whether it is stopping, also because of an error that the log names.</summary>
    public bool IsStopping => app.Lifetime.ApplicationStopping.IsCancellationRequested;

    /// <summary>Starts an application without a listener.</summary>
    public static async Task<TenantSite> StartAsync(WebApplicationBuilder builder, Action<WebApplication> map)
    {
        builder.Services.AddSingleton<IServer, NoListener>();
        var app = builder.Build();
        RequestDelegate? pipeline = null;
        app.Use(next => pipeline = next); // The start calls this with everything that follows.
        map(app);
        await app.StartAsync();
        return new(app, pipeline!);
    }

    /// <summary>Answers a request whose user the console has admitted to this tenant.</summary>
    public async Task ServeAsync(HttpContext context)
    {
        var outer = context.RequestServices;
        await using var scope = app.Services.CreateAsyncScope();
        context.RequestServices = scope.ServiceProvider;
        try
        {
            var provider = scope.ServiceProvider.GetService<AuthenticationStateProvider>();
            if (provider is IHostEnvironmentAuthenticationStateProvider state)
                state.SetAuthenticationState(Task.FromResult<AuthenticationState>(new(context.User)));
            await pipeline(context);
        }
        finally
        {
            context.RequestServices = outer;
        }
    }

    /// <summary>Closes the connections of open pages, which would keep the console's web server from stopping.</summary>
    public void Disconnect() => app.Lifetime.StopApplication();

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await app.StopAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // It repeats failures that it logged.
        await app.DisposeAsync();
    }

    private sealed class NoListener : IServer
    {
        public IFeatureCollection Features { get; } = new FeatureCollection();

        public Task StartAsync<TContext>(IHttpApplication<TContext> application, CancellationToken cancellationToken)
            where TContext : notnull => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public void Dispose()
        {
            // It holds nothing.
        }
    }
}
