using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>The team console of the domain eu, which also shows us. Each has an incident in each of two channels.</summary>
public sealed class SeveralDomainsTests : IAsyncLifetime, IDisposable
{
    private const string InEu = "192.0.2.1", InUs = "198.51.100.1", InUsPayments = "198.51.100.2";

    private readonly TestArchive _euArchive = new(), _usArchive = new();
    private readonly List<PageConnection> _pages = [];
    private TestTeam _eu = null!, _us = null!;

    public async Task InitializeAsync()
    {
        _us = await TestTeam.StartAsync(archive: _usArchive.Open, name: "us");
        _us.SetRole("ann", PersonRole.Analyst);
        SetChannels("lea", "payments");
        var us = new ConsoleOptions(_us.Replicas.Options, new(IPAddress.Loopback, 0), SignIn: null) { Key = _us.Key };
        _eu = await TestTeam.StartAsync(archive: _euArchive.Open, name: "eu", otherDomains: [us]);
        Deliver(_eu, _euArchive, InEu, "192.0.2.2");
        Deliver(_us, _usArchive, InUs, InUsPayments);
        await _eu.Console.Services.GetRequiredService<OtherDomain>().Loaded;
    }

    public async Task DisposeAsync()
    {
        foreach (var page in _pages) await page.DisposeAsync();
        await _eu.DisposeAsync();
        await _us.DisposeAsync();
    }

    public void Dispose()
    {
        _euArchive.Dispose();
        _usArchive.Dispose();
    }

    [Fact]
    public async Task An_export_has_the_chosen_domains_with_the_rights_that_each_gives()
    {
        string[] eu = [$"eu {InEu}", "eu 192.0.2.2"];
        using var ann = await _eu.SignInAsync("ann", PersonRole.Viewer);
        Assert.Equal([.. eu, $"us {InUs}", $"us {InUsPayments}"], await ExportAsync(ann, "/export?format=jsonl"));
        Assert.Equal([$" {InUs}", $" {InUsPayments}"], await ExportAsync(ann, "/export?domains=us"));
        Assert.StartsWith("@timestamp,massif.domain,", await ann.GetStringAsync("/export?format=csv"), StringComparison.Ordinal);
        Assert.Equal((400, "This console has no domain 'asia'."), await GetAsync(ann, "/export?domains=eu,asia"));
        await Wait.UntilAsync(() => _us.Order.Audit.Any(record => record is { Action: AuditAction.Export, User: "ann" }));

        using var lea = await _eu.SignInAsync("lea", PersonRole.Administrator);
        Assert.Equal([.. eu, $"us {InUsPayments}"], await ExportAsync(lea, "/export"));
        Assert.Equal([$" {InUsPayments}"], await ExportAsync(lea, "/d/us/export"));

        using var bob = await _eu.SignInAsync("bob", PersonRole.Administrator);
        Assert.Equal([$" {InEu}", " 192.0.2.2"], await ExportAsync(bob, "/export"));
        Assert.Equal((400, "You have no access to the domain us."), await GetAsync(bob, "/export?domains=eu,us"));
        Assert.Equal(403, (await GetAsync(bob, "/d/us/export")).Status);
        using var connection = await bob.PostAsync("/d/us/_blazor/negotiate?negotiateVersion=1", null);
        Assert.Equal(HttpStatusCode.Forbidden, connection.StatusCode);
    }

    [Fact]
    public async Task The_queue_lists_a_domain_only_for_its_unrestricted_users()
    {
        await ShowsAsync("ann", "/all/incidents", "Incidents of all domains", InEu, InUs, "/d/us/incidents/");
        var restricted = await ShowsAsync("lea", "/all/incidents", InEu, "you are restricted to channels there");
        var denied = await ShowsAsync("bob", "/all/incidents", InEu, "you have no access");
        Assert.DoesNotContain(InUs, restricted + denied, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_administrator_of_another_domain_gets_no_page_that_makes_links_to_accounts()
    {
        _us.SetRole("root", PersonRole.Administrator);
        await _eu.RestartAsync();
        await _eu.Console.Services.GetRequiredService<OtherDomain>().Loaded;
        await ShowsAsync("root", "/d/us/users", "Page not found");
    }

    [Fact]
    public async Task A_new_restriction_in_another_domain_closes_the_open_pages()
    {
        using var ann = await _eu.SignInAsync("ann", PersonRole.Analyst);
        using var bob = await _eu.SignInAsync("bob", PersonRole.Analyst);
        SetChannels("ann", "payments");
        var sessions = _eu.Console.Services.GetRequiredService<Sessions>();
        await Wait.UntilAsync(() => sessions.Users is ["bob"]);
    }

    [Fact]
    public async Task A_member_of_a_group_does_not_get_the_role_of_a_namesake()
    {
        await _eu.RestartAsync(new(_us.Console.Address, "console", null, "Login") { GroupsClaim = "groups" });
        _eu.Decide(DecisionKind.Groups, $"{new GroupEdit("soc", PersonRole.Viewer)}");
        Assert.Null(_eu.Order.Force(new(DecisionKind.Membership, 1, "console1/ann", DateTimeOffset.UtcNow, "[\"soc\"]", default)));
        var services = _eu.Console.Services;
        services.GetRequiredService<AccountStore>().Change("ann", account => account with { OpenId = "someone", IsFromGroups = true });
        await services.GetRequiredService<PeopleWatch>().AskAsync(default);
        using var cores = new VotingClient(_us.Replicas.Options);
        var inUs = ActivatorUtilities.CreateInstance<DomainUsers>(services, cores);
        await inUs.RefreshAsync(default);

        Assert.Equal(PersonRole.Viewer, services.GetRequiredService<TeamUsers>().Find("ann")?.Role);
        Assert.True(inUs.IsKnown);
        Assert.Null(inUs.Find("ann"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_domain_that_is_down_is_named_and_never_looks_empty(bool isDownAtStart)
    {
        for (var core = 0; core < 4; core++) await _us.Replicas.StopAsync(core);
        if (isDownAtStart) await _eu.RestartAsync();
        using var ann = await _eu.SignInAsync("ann", PersonRole.Analyst);
        foreach (var query in new[] { "", "?where=%7C+stats+count()" })
        {
            var (status, text) = await GetAsync(ann, $"/export{query}");
            Assert.Equal(502, status);
            Assert.Matches(@"\bus\b", text);
        }

        Assert.Equal([$" {InEu}", " 192.0.2.2"], await ExportAsync(ann, "/export?domains=eu"));
        var search = await ShowsAsync("ann", $"/search?where=source.ip:{InUs}", "0 events without the domain us", "The result is unknown");
        Assert.DoesNotContain("No matching events", search, StringComparison.Ordinal);
        await ShowsAsync("ann", "/all/incidents", InEu, isDownAtStart ? "its list of users" : "old or missing");
    }

    [Fact]
    public async Task A_domain_that_hangs_does_not_hold_back_the_rows_of_another()
    {
        var silence = new TaskCompletionSource();
        foreach (var core in _us.Replicas.Replicas) core.Silence = silence.Task;
        try
        {
            var queue = await ShowsAsync("ann", "/all/incidents", InEu, "Waiting for");
            Assert.DoesNotContain("old or missing", queue, StringComparison.Ordinal);
        }
        finally
        {
            silence.SetResult();
        }
    }

    [Fact]
    public void A_link_to_the_events_of_the_first_domain_names_it()
    {
        var root = new SiteRoot(DomainTenant.DefaultName) { FirstOfSeveral = "eu" };
        string[] links = ["/search?where=domains%3Dus", "/search?range=1h&domains=", "/search", "/search/around?id=1"];
        Assert.Equal([$"{links[0]}&domains=eu", .. links[1..]], links.Select(link => root.Of(link)));
        Assert.Equal("/d/us/t/acme/search?range=1h", new SiteRoot("acme", "us").Of("/search?range=1h"));
    }

    [ToolFact("chromium")]
    [Trait(Tier.Name, Tier.System)]
    public async Task A_user_finds_an_event_of_another_domain_and_works_its_incident_there()
    {
        await using var ann = await _eu.OpenAsync("ann", PersonRole.Viewer, "/search");
        var page = ann.Page;
        await Expect(page.Locator("#when")).ToHaveTextAsync("8 events");
        await page.GetByRole(AriaRole.Checkbox, new() { Name = "eu" }).ClickAsync();
        await Expect(page).ToHaveURLAsync(new Regex(@"/search\?domains=us$"));
        await Expect(page.Locator("#when")).ToHaveTextAsync("4 events");
        await page.Locator($"tr:has-text('{InUs}') .open-event").First.ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Attach to an incident in us" }).ClickAsync();
        await Expect(page).ToHaveURLAsync(new Regex("/d/us/search/around"));
        await page.Locator(".event-details summary").WaitForAsync();

        await page.GetByTitle("Domain", new() { Exact = true }).ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "All domains" }).ClickAsync();
        await page.Locator("nav.pages").GetByText("Incidents").ClickAsync();
        await Expect(page.Locator("h1")).ToHaveTextAsync("Incidents of all domains");
        await page.Locator($"tr:has(b:text-is('us')) a:has-text('{InUs}')").ClickAsync();
        await page.Locator("fluent-button:text-is('Acknowledge all')").ClickAsync();
        await page.GetByText("Assigned to ann").WaitForAsync();
        Assert.Equal((DecisionKind.Alarms, DecisionKind.People), (_us.Order.History[^1].Kind, _eu.Order.History[^1].Kind));
    }

    private static void Deliver(TestTeam team, TestArchive archive, string address, string inPayments)
    {
        var second = DateTimeOffset.UtcNow.ToUnixTimeSeconds() - 600;
        byte[][] batches = [FakeReplica.Logins(second, 2, address), FakeReplica.Logins(second, 2, inPayments, channel: "payments")];
        foreach (var batch in batches)
        {
            archive.Add(batch);
            archive.Open.Commit(archive.Open.Next + 1);
            team.Replicas.Deliver(archive.Open.Range.Last, batch);
        }

        archive.Open.Commit(100); // The feed also has the alarms.
    }

    private static async Task<(int Status, string Text)> GetAsync(HttpClient browser, string path)
    {
        using var response = await browser.GetAsync(path);
        return ((int)response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    /// <summary>Returns the domains and addresses in an export.</summary>
    private static async Task<List<string>> ExportAsync(HttpClient browser, string path)
    {
        var (status, text) = await GetAsync(browser, path);
        Assert.True(status == 200, text);
        var events = text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(json => new EventFields(json));
        return [.. events.Select(one => $"{one.Domain} {one["source.ip"]}").Distinct().Order(StringComparer.Ordinal)];
    }

    private void SetChannels(string user, params string[] channels) =>
        _us.Decide(DecisionKind.People, _us.Order.PeopleNow.With(new(user, PersonRole.Viewer) { Channels = channels }));

    /// <summary>Opens a page as an analyst of eu. Returns all that the page has shown, once that includes some texts.</summary>
    private async Task<string> ShowsAsync(string user, string path, params string[] texts)
    {
        var (cookies, shown) = (await _eu.BeginSessionAsync(user, PersonRole.Analyst), "");
        using var browser = _eu.NewBrowser(cookies);
        _pages.Add(await PageConnection.OpenAsync(
            browser, new(_eu.Console.Address, path), cookies, change => shown += Encoding.UTF8.GetString(change.Span)));
        foreach (var text in texts)
            await Wait.UntilAsync(() => Task.FromResult(shown.Contains(text, StringComparison.Ordinal)), () => $"{path} lacks {text}.");
        return shown;
    }
}
