using Massif.WebConsole.Access;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting;

namespace Massif.WebConsole.Tenants;

/// <summary>A tenant of one of the console's domains.</summary>
internal readonly record struct SiteName(string Domain, string Tenant);

/// <summary>Runs the pages of the tenants that are in use. Each set polls the cores, so idle ones stop.</summary>
internal sealed class TenantSites(Func<SiteName, Task<TenantSite>> start, TimeProvider time)
    : BackgroundService, IHostedLifecycleService
{
    /// <summary>How long pages run without a request. A browser can resume a lost connection for three minutes.</summary>
    public static readonly TimeSpan MaxIdle = TimeSpan.FromMinutes(4);

    private static readonly TimeSpan SweepInterval = TimeSpan.FromSeconds(30);
    private readonly Dictionary<SiteName, Entry> _running = [];
    private readonly Lock _gate = new();

    /// <summary>Gets the most tenants whose pages run at once.</summary>
    public int MaxRunning { get; init; } = 250;

    /// <summary>Answers a request with the pages of a tenant, and starts them if necessary.</summary>
    public async Task ServeAsync(SiteName tenant, HttpContext context)
    {
        if (Acquire(tenant) is not { } entry)
        {
            context.Response.Headers.RetryAfter = "60";
            await RefusalPage.SendAsync(
                context, StatusCodes.Status503ServiceUnavailable, "Too many open pages", "The console is full. Try again later.");
            return;
        }

        try
        {
            await (await entry.Site).ServeAsync(context);
        }
        finally
        {
            lock (_gate) (entry.Requests, entry.LastUsed) = (entry.Requests - 1, time.GetUtcNow());
        }
    }

    /// <summary>Stops the pages that are idle or have failed. The next request starts them again.</summary>
    public Task SweepAsync() =>
        StopWhereAsync(entry => entry.HasFailed || (entry.Requests == 0 && time.GetUtcNow() - entry.LastUsed >= MaxIdle));

    Task IHostedLifecycleService.StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    Task IHostedLifecycleService.StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    Task IHostedLifecycleService.StoppingAsync(CancellationToken cancellationToken)
    {
        Task<TenantSite>[] sites;
        lock (_gate) sites = [.. _running.Values.Select(entry => entry.Site)];
        foreach (var site in sites.Where(site => site.IsCompletedSuccessfully)) site.Result.Disconnect();
        return Task.CompletedTask;
    }

    Task IHostedLifecycleService.StoppedAsync(CancellationToken cancellationToken) => StopWhereAsync(_ => true);

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            await Task.Delay(SweepInterval, time, stoppingToken);
            await SweepAsync();
        }
    }

    private static async Task StopAsync(Entry entry)
    {
        await ((Task)entry.Site).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // Its requests have reported the error.
        if (entry.Site.IsCompletedSuccessfully) await (await entry.Site).DisposeAsync();
    }

    private Entry? Acquire(SiteName tenant)
    {
        lock (_gate)
        {
            if (!_running.TryGetValue(tenant, out var entry))
            {
                if (_running.Count >= MaxRunning) return null;
                // The pages outlive the request that starts them, so they must not inherit its context.
                using (ExecutionContext.SuppressFlow()) _running[tenant] = entry = new(Task.Run(() => start(tenant)));
            }

            entry.Requests++;
            return entry;
        }
    }

    private Task StopWhereAsync(Func<Entry, bool> matches)
    {
        KeyValuePair<SiteName, Entry>[] ended;
        lock (_gate)
        {
            ended = [.. _running.Where(one => matches(one.Value))];
            foreach (var (tenant, _) in ended) _running.Remove(tenant);
        }

        return Task.WhenAll(ended.Select(one => StopAsync(one.Value)));
    }

    private sealed class Entry(Task<TenantSite> site)
    {
        public Task<TenantSite> Site => site;

        /// <summary>Gets or sets the number of running requests. The connection of an open page is one.</summary>
        public int Requests { get; set; }

        public DateTimeOffset LastUsed { get; set; }

        public bool HasFailed => site.IsCompletedSuccessfully ? site.Result.IsStopping : site.IsCompleted;
    }
}
