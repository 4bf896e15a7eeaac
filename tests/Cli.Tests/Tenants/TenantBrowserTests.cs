using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Massif.Cli.Tests.Tenants;

/// <summary>The provider's console in a browser.</summary>
[Collection(MarkedDomain.Collection)]
[Trait(Tier.Name, Tier.System)]
public sealed class TenantBrowserTests(MarkedDomain domain)
{
    [ToolFact("chromium")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task The_provider_works_one_queue_and_each_tab_stays_in_its_tenant()
    {
        await using var console = await TestConsole.StartPersonalAsync(domain.HomeOf(domain.Provider.Admin));
        await using var open = await TestBrowser.OpenAsync(console.Address);
        var page = open.Page;
        await page.GotoAsync(console.Address.AbsoluteUri);
        await ChooseAsync(page, "All tenants");
        foreach (var tenant in domain.All) await RowOf(page, tenant).WaitForAsync();
        await open.CheckBothAsync("the queue of alarms");
        await page.Locator("nav.pages").GetByText("Incidents").ClickAsync();
        await Expect(page.Locator("h1")).ToHaveTextAsync("Incidents of all tenants");
        await RowOf(page, domain.Acme).GetByRole(AriaRole.Link).ClickAsync();
        await Expect(page).ToHaveURLAsync(new Regex($"/t/acme/incidents/{domain.Acme.Alarm}$"));
        await page.GetByText(domain.Acme.Mark("note")).First.WaitForAsync();

        // Choosing another tenant in a second tab must not affect the first.
        var other = await page.Context.NewPageAsync();
        await other.GotoAsync("/t/acme/search?where=failed");
        await ChooseAsync(other, "globex");
        await Expect(other).ToHaveURLAsync(new Regex(@"/t/globex/search\?where=failed$"));
        await other.GetByText(domain.Globex.Mark("event")).First.WaitForAsync();
        await Expect(other.Locator("a[href^='/']:not([href^='/t/globex/'])")).ToHaveCountAsync(0);

        await page.BringToFrontAsync();
        await page.Locator($".timeline a[href='/t/acme/alarms/{domain.Acme.Alarm}']").ClickAsync();
        await AssignAsync(page, "quinn");
        await ChooseAsync(page, "All tenants");
        await Expect(RowOf(page, domain.Acme)).ToContainTextAsync("quinn");
        await Expect(RowOf(page, domain.Globex)).Not.ToContainTextAsync("quinn");
        await page.GetByTitle("Tenant", new() { Exact = true }).ClickAsync();
        await page.GetByLabel("Find a tenant").FillAsync("glo");
        await Expect(page.Locator(".tenant-choice a")).ToHaveTextAsync(["All tenants", "globex"]);
        await open.CheckBothAsync("the chooser");
    }

    [ToolFact("chromium")]
    public async Task A_user_of_a_tenant_follows_a_link_signs_in_and_triages()
    {
        var (acme, account) = (domain.Acme, $"acme/{domain.Acme.Mark("user")}");
        await using var console = await TestConsole.StartTeamAsync(domain.HomeOf("main-console"));
        await console.JoinAsync(await console.LinkAsync(account));
        await using var open = await TestBrowser.OpenAsync(console.Address);
        var page = open.Page;
        await page.GotoAsync($"/t/acme/alarms/{acme.Alarm}");
        await page.GetByLabel("Password", new() { Exact = true }).FillAsync(TestConsole.Password);
        await page.GetByLabel("Name").FillAsync(account);
        await page.WaitForLoadStateAsync(); // A script sends the form.
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign in" }).ClickAsync();
        await AssignAsync(page, "rita");
        await Expect(page.Locator(".notes")).ToContainTextAsync(account);
        await Expect(page.Locator(".tenant-choice")).ToHaveCountAsync(0);

        await page.Locator("nav.pages").GetByText("Users").ClickAsync();
        await page.GetByText($"{acme.Mark("user")} (you)").WaitForAsync();
        await page.Locator($"[aria-label='New link for {acme.Mark("user")}']").ClickAsync();
        await page.GotoAsync(await page.GetByLabel("Link URL").WaitForPropertyAsync("value", @"/join\?key="));
        await Expect(page.Locator("h1")).ToHaveTextAsync($"Welcome, {account}");
    }

    private static ILocator RowOf(IPage page, MarkedTenant tenant) =>
        page.Locator($"tr:has(b:text-is('{tenant.Name}')):has(a[href$='/{tenant.Alarm}'])");

    private static async Task ChooseAsync(IPage page, string name)
    {
        await page.GetByTitle("Tenant", new() { Exact = true }).ClickAsync();
        await page.Locator(".tenant-choice").GetByRole(AriaRole.Link, new() { Name = name }).ClickAsync();
    }

    private static async Task AssignAsync(IPage page, string name)
    {
        await page.GetByText("Snooze, assign or create an exception").ClickAsync();
        await page.GetByLabel("Assign to").FillAsync(name);
        await page.GetByText("Assign", new() { Exact = true }).ClickAsync();
        await Expect(page.Locator(".work .stand")).ToContainTextAsync(name);
    }
}
