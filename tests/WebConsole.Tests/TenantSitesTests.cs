using Massif.WebConsole.Tenants;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Time.Testing;

namespace Massif.WebConsole.Tests;

public sealed class TenantSitesTests
{
    [Fact]
    public async Task Idle_pages_stop_and_make_room_and_those_with_an_open_page_stay()
    {
        var (clock, started, closed) = (new FakeTimeProvider(), new List<string>(), new TaskCompletionSource());
        using var sites = new TenantSites(StartAsync, clock) { MaxRunning = 2 };
        Assert.Equal((200, 200), (await RequestAsync("acme", "/"), await RequestAsync("beta", "/")));
        var open = RequestAsync("acme", "/open");
        await sites.SweepAsync();
        Assert.Equal(503, await RequestAsync("globex", "/"));

        clock.Advance(TenantSites.MaxIdle);
        await sites.SweepAsync();
        Assert.Equal((200, 200), (await RequestAsync("globex", "/"), await RequestAsync("acme", "/")));
        Assert.Equal(["acme", "beta", "globex"], started);
        closed.SetResult();
        await open;
        await ((IHostedLifecycleService)sites).StoppedAsync(default);

        Task<TenantSite> StartAsync(SiteName site)
        {
            started.Add(site.Tenant);
            var builder = WebApplication.CreateEmptyBuilder(new());
            builder.Services.AddSingleton<IHostLifetime, Hosting.NoSignals>();
            return TenantSite.StartAsync(
                builder, app => app.Run(context => context.Request.Path == "/" ? Task.CompletedTask : closed.Task));
        }

        async Task<int> RequestAsync(string tenant, string path)
        {
            var context = new DefaultHttpContext { Request = { Path = path } };
            await sites.ServeAsync(new("eu", tenant), context);
            return context.Response.StatusCode;
        }
    }

    [Fact]
    public void A_flood_in_a_tenant_has_a_bounded_part_of_the_queue()
    {
        var part = QueuePart.Of(
            [.. Enumerable.Range(0, 250)], i => new(new("eu", "acme", new("acme")), $"/alarms/{i}", "", default, 1, default, "", default));
        Assert.Equal((100, "/alarms/0", 150), (part.Rows.Count, part.Rows[0].Page, part.Omitted));
    }
}
