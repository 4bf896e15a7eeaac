using System.Collections.Concurrent;
using System.Net;
using System.Reflection;
using System.Text;
using Massif.Contracts;
using Massif.Provisioning;
using Massif.WebConsole;
using Microsoft.AspNetCore.Components;

namespace Massif.Cli.Tests.Tenants;

/// <summary>Opens every page of a tenant's console. New pages are found without a change here.</summary>
[Collection(MarkedDomain.Collection)]
[Trait(Tier.Name, Tier.System)]
public sealed class ConsoleIsolationTests(MarkedDomain domain) : IAsyncLifetime, IDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly CookieContainer _cookies = new();
    private readonly List<PageConnection> _pages = [];
    private Task _console = Task.CompletedTask;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var page in _pages) await page.DisposeAsync();
        await _stop.CancelAsync();
        await _console;
    }

    public void Dispose() => _stop.Dispose();

    [Fact]
    public async Task No_page_shows_a_tenant_anything_of_another()
    {
        var acme = domain.Acme;
        using var browser = await StartAsync(acme.Admin);
        var templates = typeof(ConsoleServer).Assembly.GetTypes().SelectMany(type => type.GetCustomAttributes<RouteAttribute>());
        var shown = new ConcurrentDictionary<string, string>();
        foreach (var path in templates.SelectMany(route => domain.All.SelectMany(tenant => PathsOf(route.Template, tenant))).Distinct())
        {
            _pages.Add(await PageConnection.OpenAsync(browser, new(browser.BaseAddress!, path), _cookies, change =>
                shown[path] = shown.GetValueOrDefault(path) + Encoding.UTF8.GetString(change.Span)));
        }

        (string Path, string Text)[] expected =
        [
            ("/search", acme.Mark("event")), ($"/alarms/{acme.Alarm}", acme.Mark("note")), ("/intel", acme.Mark("list")),
            ("/dashboards", acme.Mark("dashboard")), ("/rules/own", acme.Mark("rule")), ("/blocks", acme.Mark("block")),
            ("/audit", acme.Mark("user")), ("/edit/assets", acme.Mark("asset")), ("/topology", acme.Edge),
            ("/ledger", "Page not found"), ("/evidence", "Page not found"), ("/topics", "Page not found"),
        ];
        foreach (var (path, text) in expected)
        {
            await Wait.UntilAsync(
                () => Task.FromResult(shown[path].Contains(text, StringComparison.Ordinal)), () => $"{path} does not show {text}.");
        }

        Assert.Empty(
            from page in shown
            from word in domain.ForeignAt(page.Key).Append("This page failed to load")
            where page.Value.Contains(word, StringComparison.Ordinal)
            select (page.Key, word));
    }

    [Fact]
    public async Task A_token_reads_its_own_tenant_on_the_console_of_the_provider()
    {
        using var browser = await StartAsync(domain.Provider.Admin);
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

    [Theory]
    [InlineData("acme-console", "acme-mark-user", "hoster-mark-user", "globex-mark-user", "globex/globex-mark-user")]
    [InlineData("main-console", "hoster-mark-user", "acme-mark-user", "acme/acme-mark-user")]
    public async Task Only_the_users_of_its_own_tenant_get_into_a_team_console(string console, string own, params string[] others)
    {
        var file = Path.Combine(domain.HomeOf(console), "console.yaml");
        using (var ports = new FreePorts())
            await File.WriteAllTextAsync(file, NewOperator.ConsoleText(console, "massif", new($"{OwnAddress.Value}", ports.Next())));
        _console = ConsoleRun.ForTeamAsync(ParseQuietly(), file, _stop.Token);
        var last = (Code: 0, Output: "", Error: "");
        await Wait.UntilAsync(async () => (last = await LinkAsync(own)).Code == 0, () => last.Error);
        foreach (var other in others) Assert.Equal(1, (await LinkAsync(other)).Code);

        Task<(int Code, string Output, string Error)> LinkAsync(string user) => InProcess.RunAsync("console", "link", user, "-c", file);
    }

    private static System.CommandLine.ParseResult ParseQuietly()
    {
        var parse = CommandLine.Create().Parse("console");
        parse.InvocationConfiguration.Output = TextWriter.Null;
        return parse;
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

    /// <summary>Starts the personal console of a key, and returns a browser that is signed in.</summary>
    private async Task<HttpClient> StartAsync(string id)
    {
        var started = new TaskCompletionSource<Uri>();
        _console = ConsoleRun.EmbeddedAsync(ParseQuietly(), domain.HomeOf(id), OwnAddress.AnyPort, started.SetResult, _stop.Token);
        var address = await Wait.ForAsync(started.Task);
        var browser = new HttpClient(new SocketsHttpHandler { UseProxy = false, CookieContainer = _cookies }) { BaseAddress = address };
        await browser.GetStringAsync(address);
        return browser;
    }
}
