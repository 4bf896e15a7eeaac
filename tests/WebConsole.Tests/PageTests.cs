using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>Each page in a browser: on a narrow and light screen, and in the deep tier also on a wide and dark one.</summary>
[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class PageTests(ConsoleFixture console) : IClassFixture<ConsoleFixture>
{
    [ToolFact("chromium")]
    public async Task The_check_of_these_tests_finds_an_inaccessible_element()
    {
        await using var open = await console.OpenAsync("/sources");
        await open.CheckAsync("intact");
        await open.Page.RunAsync("document.querySelector('h1').after(document.createElement('button'))");
        var failure = await Assert.ThrowsAsync<Xunit.Sdk.TrueException>(() => open.CheckAsync("changed"));
        Assert.Contains("button-name", failure.Message, StringComparison.Ordinal);
    }

    [ToolFact("chromium")]
    public async Task The_check_of_these_tests_finds_forbidden_text_that_is_shown_for_a_moment()
    {
        await using var open = await console.OpenAsync("/audit");
        await open.ForbidAsync("forged");
        await open.Page.Locator("h1").RunAsync("heading => heading.title = 'forged'");
        await open.Page.Locator("h1").RunAsync("heading => heading.title = ''");
        await Wait.UntilAsync(() => open.Complaints.Any(complaint => complaint.Contains("forged", StringComparison.Ordinal)));
    }

    [ToolFact("chromium")]
    public async Task Overview_says_that_all_is_well_and_shows_events_and_alarms() => await EachScreenAsync("/", async page =>
    {
        await page.GetByRole(AriaRole.Heading, new() { Name = "The domain is healthy" }).WaitForAsync();
        await page.GetByText("Failed logins").First.WaitForAsync();
        await page.Locator("massif-chart").First.WaitForAsync();
    });

    [ToolFact("chromium")]
    public async Task Alarms_lead_to_their_events_and_to_what_proves_them() => await EachScreenAsync("/alarms", async page =>
    {
        await page.GetByRole(AriaRole.Link, new() { Name = "None" }).ClickAsync();
        await page.Locator("tr:has-text('203.0.113.9') a[href^='/alarms/']").First.ClickAsync();
        await page.GetByText("Failed password for root from 203.0.113.9").First.ClickAsync();
        await page.GetByText("event.original").WaitForAsync();
        await page.GetByText("core1, core2, core3, core4").First.WaitForAsync();
    });

    [ToolFact("chromium")]
    public async Task Search_counts_and_lists_events() => await EachScreenAsync("/search?where=source.ip+==+203.0.113.9", async page =>
    {
        await page.GetByRole(AriaRole.Heading, new() { Name = "6 events" }).WaitForAsync();
        await page.Locator(".fields li").First.WaitForAsync();
        await Expect(page.Locator(".event-grid time")).ToHaveCountAsync(6);
    });

    [ToolFact("chromium")]
    public async Task Search_takes_an_address_and_helps_with_upper_and_lower_case()
    {
        await EachScreenAsync("/search?where=203.0.113.9", async page =>
        {
            await page.GetByRole(AriaRole.Heading, new() { Name = "6 events" }).WaitForAsync();
            await page.Locator(".fields li").First.WaitForAsync();
        });
        await EachScreenAsync("/search?where=user.name:ROOT", async page =>
        {
            await page.Locator(".explanation").GetByRole(AriaRole.Link).ClickAsync();
            await page.Locator(".event-grid time").First.WaitForAsync();
        });
    }

    [ToolFact("chromium")]
    public async Task Search_warns_about_a_boost_and_links_to_the_correction()
    {
        await using var open = await console.OpenAsync("/search?where=source.ip%3D203.0.113.9%5E2");
        await open.Page.GetByRole(AriaRole.Alert).GetByText("The boost ^2 is ignored").WaitForAsync();
        await open.CheckBothAsync("a search with a warning");
        await open.Page.GetByRole(AriaRole.Alert).GetByText("Use this suggestion").ClickAsync();
        await open.Page.GetByRole(AriaRole.Heading, new() { Name = "6 events" }).WaitForAsync();
        await Expect(open.Page.Locator(".query-warning")).ToHaveCountAsync(0);
    }

    [ToolFact("chromium")]
    public async Task Live_shows_what_arrives_and_can_be_paused() => await EachScreenAsync("/live", async page =>
    {
        await page.GetByText("Waiting for the next event").WaitForAsync();
        await Wait.UntilAsync(() => console.Replicas.Replicas.All(replica => replica.IsFollowed));
        console.Deliver(DateTimeOffset.UtcNow, ["<38>1 - web-1 app - - - it is new"]);
        await page.GetByText("it is new").First.WaitForAsync();
        await page.GetByText("Pause", new() { Exact = true }).ClickAsync();
        await page.GetByText("Resume", new() { Exact = true }).WaitForAsync();
        console.Deliver(DateTimeOffset.UtcNow, ["<38>1 - web-1 app - - - it waits"]);
        await page.GetByText("Paused, 1 new event").WaitForAsync();
        await Expect(page.GetByText("it waits")).ToHaveCountAsync(0);
        await page.GetByText("Resume", new() { Exact = true }).ClickAsync();
        await page.GetByText("it waits").First.WaitForAsync();
    });

    [ToolFact("chromium")]
    public async Task A_page_that_nobody_sees_gets_nothing_until_it_comes_into_sight()
    {
        await NobodyFollowsAsync();
        await using var seen = await console.OpenAsync("/live");
        await using var hidden = await console.OpenAsync("/live");
        static Task SetAsync(IPage page, string state) => page.RunAsync(
            """
            state => {
              Object.defineProperty(document, "visibilityState", { value: state, configurable: true });
              document.dispatchEvent(new Event("visibilitychange"));
            }
            """,
            state);
        await Wait.UntilAsync(() => console.Replicas.Replicas.All(replica => replica.IsFollowed));
        console.Deliver(DateTimeOffset.UtcNow, ["<38>1 - web-1 app - - - before"]);
        foreach (var page in (IPage[])[seen.Page, hidden.Page]) await page.GetByText("before").First.WaitForAsync();
        await SetAsync(hidden.Page, "hidden");
        await hidden.Page.GetByText("Pause", new() { Exact = true }).ClickAsync(); // The console knows it when it has answered this.
        await hidden.Page.GetByText("Resume", new() { Exact = true }).ClickAsync();
        await hidden.Page.GetByText("Pause", new() { Exact = true }).WaitForAsync();
        foreach (var text in (string[])["while away", "a moment later"]) // Both pages look again between the two.
        {
            console.Deliver(DateTimeOffset.UtcNow, [$"<38>1 - web-1 app - - - {text}"]);
            await seen.Page.GetByText(text).First.WaitForAsync();
        }

        await Expect(hidden.Page.GetByText("while away")).ToHaveCountAsync(0);
        await SetAsync(hidden.Page, "visible");
        await hidden.Page.GetByText("a moment later").First.WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task Map_shows_every_node() => await EachScreenAsync("/topology?node=core2", async page =>
    {
        await page.GetByRole(AriaRole.Link, new() { Name = "core4 agrees, core" }).WaitForAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "edge1 connected, edge" }).WaitForAsync();
        await page.GetByText("agrees with the others").WaitForAsync();
    });

    [ToolFact("chromium")]
    public async Task Changes_say_who_did_what() => await EachScreenAsync("/audit", async page =>
    {
        await page.GetByText("core4 replaced").WaitForAsync();
        await page.GetByText("ann").WaitForAsync();
    });

    [ToolFact("chromium")]
    public async Task The_heading_of_a_new_page_gets_the_focus()
    {
        await using var open = await console.OpenAsync("/audit");
        await open.Page.GetByRole(AriaRole.Link, new() { Name = "Search", Exact = true }).ClickAsync();
        await open.Page.Locator("h1:text-is('Search'):focus").WaitForAsync();
    }

    /// <summary>Live pages share a stream with its last events. That of a closed page ends a little later.</summary>
    private Task NobodyFollowsAsync() => Wait.UntilAsync(() => !console.Replicas.Replicas.Any(replica => replica.IsFollowed));

    private async Task EachScreenAsync(string path, Func<IPage, Task> show)
    {
        foreach (var screen in Screen.ForTier(Screen.NarrowLight, inDeepTier: Screen.WideDark))
        {
            if (path == "/live") await NobodyFollowsAsync();
            await using var open = await console.OpenAsync(path, screen);
            await show(open.Page);
            await open.CheckAsync($"{path} on {screen}");
        }
    }
}
