using System.Collections.Concurrent;
using System.Net;
using System.Reflection;
using System.Text;
using Massif.Contracts;
using Massif.WebConsole;
using Microsoft.AspNetCore.Components;

namespace Massif.Cli.Tests.Tenants;

/// <summary>Opens every page of a tenant, on its own console and on the provider's. It finds new pages by itself.</summary>
[Collection(MarkedDomain.Collection)]
[Trait(Tier.Name, Tier.System)]
public sealed class ConsoleIsolationTests(MarkedDomain domain)
{
    private static readonly string[] OtherRoutes =
        ["/export?range=1d", "/complete?text=user.name:", "/ledger/policy", "/ledger/proof/0", "/incidents/0/report", "/_blazor"];

    private List<string> Pages =>
    [
        .. typeof(ConsoleServer).Assembly.GetTypes().SelectMany(type => type.GetCustomAttributes<RouteAttribute>())
            .SelectMany(route => domain.All.SelectMany(tenant => PathsOf(route.Template, tenant))).Distinct(),
    ];

    [Fact]
    public async Task No_page_shows_a_tenant_anything_of_another()
    {
        await using var console = await TestConsole.StartPersonalAsync(domain.HomeOf(domain.Acme.Admin));
        var browser = await console.EnterAsync();
        await RequireOnlyAcmeAsync(console, browser, "");
        Assert.Equal("/incidents?state=all", await TargetOfAsync(browser, "/t/acme/incidents?state=all")); // As in a notification.
    }

    [Fact]
    public async Task No_page_of_the_provider_shows_a_tenants_user_anything_of_another()
    {
        await using var console = await TestConsole.StartTeamAsync(domain.HomeOf("main-console"));
        var browser = await console.JoinAsync(await console.LinkAsync(domain.Acme.Mark("user"), "--tenant", "acme"));
        await RequireOnlyAcmeAsync(console, browser, "/t/acme");

        var export = await browser.GetStringAsync("/t/acme/export?range=1d");
        Assert.Contains(domain.Acme.Mark("event"), export, StringComparison.Ordinal);
        Assert.DoesNotContain(domain.Foreign, word => export.Contains(word, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_tenants_user_who_names_another_tenant_cannot_tell_whether_it_exists()
    {
        await using var console = await TestConsole.StartTeamAsync(domain.HomeOf("main-console"));
        var browser = await console.JoinAsync(await console.LinkAsync($"acme/{domain.Acme.Mark("user")}"));
        var unknown = await SendAsync(browser, HttpMethod.Get, "/t/initech/");
        Assert.Equal(HttpStatusCode.NotFound, unknown.Status);
        foreach (var path in Pages.Concat(OtherRoutes))
        {
            Assert.Equal($"/t/acme{path}", await TargetOfAsync(browser, path));
            foreach (var root in new[] { "/t/globex", "/t/default", "/t/all", "/t/initech", "/t/" })
                Assert.Equal(unknown, await SendAsync(browser, HttpMethod.Get, root + path));
        }

        foreach (var root in new[] { "", "/t/globex", "/t/default" })
            Assert.Equal(unknown, await SendAsync(browser, HttpMethod.Post, $"{root}/_blazor/negotiate?negotiateVersion=1"));
        var stranger = console.NewBrowser();
        Assert.Equal(await SendAsync(stranger, HttpMethod.Get, "/t/initech/"), await SendAsync(stranger, HttpMethod.Get, "/t/globex/"));

        var provider = await console.JoinAsync(await console.LinkAsync(domain.Provider.Mark("user")));
        var export = await provider.GetStringAsync("/t/globex/export?range=1d");
        Assert.Contains(domain.Globex.Mark("event"), export, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_token_reads_its_own_tenant_on_the_console_of_the_provider()
    {
        await using var console = await TestConsole.StartPersonalAsync(domain.HomeOf(domain.Provider.Admin));
        var browser = await console.EnterAsync();
        var text = "";
        await Wait.UntilAsync(
            async () => (text = await QueryAsync("acme")).Contains(domain.Acme.Mark("event"), StringComparison.Ordinal), () => text);
        Assert.DoesNotContain(domain.Foreign, word => text.Contains(word, StringComparison.Ordinal));
        foreach (var other in new[] { "globex", "default", "initech" })
            Assert.Contains("The token is unknown", await QueryAsync(other), StringComparison.Ordinal);

        async Task<string> QueryAsync(string tenant)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, "/api/v1/query?query=failed");
            request.Headers.Add(ApiEndpoint.TenantHeader, tenant);
            request.Headers.Authorization = new("Bearer", domain.Acme.Token);
            using var response = await browser.SendAsync(request);
            return await response.Content.ReadAsStringAsync();
        }
    }

    [Fact]
    public async Task A_token_acts_once_and_only_in_its_tenant_through_any_console()
    {
        var secret = (await domain.RunAsync(domain.Acme, "token", "create", "soar", "--scope", "alarms:write")).Split('\n')[0];
        await using var provider = await TestConsole.StartPersonalAsync(domain.HomeOf(domain.Provider.Admin));
        await using var own = await TestConsole.StartPersonalAsync(domain.HomeOf(domain.Acme.Admin));
        var first = await CommentAsync(provider, "acme", domain.Acme.Alarm, "run-1");
        Assert.Contains("\"state\":\"applied\"", first, StringComparison.Ordinal);
        Assert.Equal(first, await CommentAsync(own, "acme", domain.Acme.Alarm, "run-1"));
        Assert.Contains("\"state\":\"applied\"", await CommentAsync(own, "acme", domain.Acme.Alarm, "run-2"), StringComparison.Ordinal);
        Assert.Contains("not_found", await CommentAsync(provider, "acme", domain.Globex.Alarm, "run-3"), StringComparison.Ordinal);
        Assert.Contains("unauthorized", await CommentAsync(provider, "globex", domain.Globex.Alarm, "run-4"), StringComparison.Ordinal);

        // The command line prints the same object, without the number of the decision.
        var printed = await domain.RunAsync(domain.Acme, "alarm", "comment", domain.Acme.Alarm[..8], "--text", "seen", "--json");
        Assert.StartsWith(printed.Trim()[..^1] + ",\"decision\":", first, StringComparison.Ordinal);

        async Task<string> CommentAsync(TestConsole console, string tenant, string alarm, string key)
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, $"/api/v1/alarms/{alarm}/comment")
            {
                Headers = { { ApiEndpoint.TenantHeader, tenant }, { "Idempotency-Key", key }, { "Authorization", $"Bearer {secret}" } },
                Content = new StringContent("""{"text":"SEC-17"}"""),
            };
            using var response = await (await console.EnterAsync()).SendAsync(request);
            return await response.Content.ReadAsStringAsync();
        }
    }

    [Theory]
    [InlineData("acme-console", "acme-mark-user", "hoster-mark-user", "globex-mark-user", "globex/globex-mark-user")]
    [InlineData("acme-console", "acme/acme-mark-user", "acme/hoster-mark-user")]
    [InlineData("main-console", "hoster-mark-user", "acme-mark-user", "acme/hoster-mark-user", "globex/acme-mark-user")]
    public async Task A_link_is_only_for_a_user_of_the_tenant_that_it_names(string id, string own, params string[] others)
    {
        await using var console = await TestConsole.StartTeamAsync(domain.HomeOf(id));
        await console.LinkAsync(own);
        foreach (var other in others) Assert.Equal(1, (await console.TryLinkAsync(other)).Code);
    }

    private static async Task<(HttpStatusCode Status, string Text)> SendAsync(HttpClient browser, HttpMethod method, string path)
    {
        using var request = new HttpRequestMessage(method, path);
        using var response = await browser.SendAsync(request);
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    private static async Task<string?> TargetOfAsync(HttpClient browser, string path)
    {
        using var response = await browser.GetAsync(path);
        return response.Headers.Location?.OriginalString;
    }

    /// <summary>Returns the addresses of a page that select the data of a tenant.</summary>
    private static string[] PathsOf(string template, MarkedTenant tenant) => template switch
    {
        "/alarms/{Id}" or "/incidents/{Id}" => [template.Replace("{Id}", tenant.Alarm, StringComparison.Ordinal)],
        "/rules/{Id}" or "/rules/{Id}/edit" or "/processes/{Id}" => [template.Replace("{Id}", "own", StringComparison.Ordinal)],
        "/dashboards/{Name}" or "/dashboards/{Name}/edit" => [template.Replace("{Name}", "board", StringComparison.Ordinal)],
        "/blocks/{Id}" => ["/blocks/1"],
        "/entities/{Kind}" => ["/entities/host?value=web-1", $"/entities/address?value={MarkedDomain.Attacker}"],
        "/sources/{Kind}" => ["/sources/hosts"],
        "/agents/{Kind}/{Name}" => ["/agents/group/default"],
        "/edit/{Kind}" => ["/edit/assets", "/edit/outputs", "/edit/policy", "/edit/topics"],
        _ when template.Contains('{', StringComparison.Ordinal) => throw new InvalidOperationException($"Fill in {template} here."),
        _ => [template],
    };

    private async Task RequireOnlyAcmeAsync(TestConsole console, HttpClient browser, string root)
    {
        var acme = domain.Acme;
        var shown = new ConcurrentDictionary<string, string>();
        foreach (var path in Pages)
        {
            await console.OpenAsync(
                browser, root + path, change => shown[path] = shown.GetValueOrDefault(path) + Encoding.UTF8.GetString(change.Span));
        }

        (string Path, string Text)[] expected =
        [
            ("/search", acme.Mark("event")), ($"/alarms/{acme.Alarm}", acme.Mark("note")), ("/intel", acme.Mark("list")),
            ("/dashboards", acme.Mark("dashboard")), ("/rules/own", acme.Mark("rule")), ("/blocks", acme.Mark("block")),
            ("/audit", acme.Mark("user")), ("/edit/assets", acme.Mark("asset")), ("/topology", acme.Edge),
            ("/ledger", "Page not found"), ("/evidence", "Kept incidents outlast"), ("/topics", "Page not found"),
            ("/all/alarms", "Page not found"), ("/all/incidents", "Page not found"),
        ];
        foreach (var (path, text) in expected)
        {
            await Wait.UntilAsync(
                () => Task.FromResult(shown[path].Contains(text, StringComparison.Ordinal)), () => $"{path} does not show {text}.");
        }

        Assert.Empty(
            from page in shown
            from word in domain.ForeignAt(page.Key).Concat(["This page failed to load", "tenant-choice"])
            where page.Value.Contains(word, StringComparison.Ordinal)
            select (page.Key, word));
    }
}
