using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>What the console shows when somebody lies, writes hostile text, or is away.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class BadDayTests(ConsoleFixture console) : IClassFixture<ConsoleFixture>
{
    [ToolFact("chromium")]
    public async Task A_lying_replica_is_named_with_the_evidence_and_changes_nothing_else()
    {
        await using var open = await console.OpenAsync("/");
        await open.Page.GetByRole(AriaRole.Heading, new() { Name = "The domain is healthy" }).WaitForAsync();
        var titles = open.Page.Locator(".alarms .title");
        string[] alarms = ["203.0.113.9 and web-1: Failed logins", "198.51.100.7 and web-1: Failed logins"];
        await Expect(titles).ToHaveTextAsync(alarms);

        var liar = console.Replicas.Replicas[2];
        var honest = liar.Lie;
        liar.Lie = status => honest(status) with
        {
            Streams = [.. status.Streams.Select(stream => stream with
            {
                Chain = [.. stream.Chain.Select(point => point with { Digest = new string('0', 64) })],
            })],
        };
        await open.Page.Locator(".verdict").GetByText("core3 contradicts the others").ClickAsync();
        await open.Page.GetByText(new string('0', 64)).WaitForAsync();
        await open.CheckAsync("the map with a liar");
        await open.Page.GetByRole(AriaRole.Link, new() { Name = "Overview", Exact = true }).ClickAsync();
        await Expect(titles).ToHaveTextAsync(alarms);
        await open.CheckAsync("the overview with a liar");
        liar.Lie = honest;
    }

    [ToolFact("chromium")]
    public async Task Hostile_text_stays_text()
    {
        await using var open = await console.OpenAsync("/search");
        await open.Page.GetByText("<script>document.title='owned'</script>").First.ClickAsync();
        await open.Page.Locator(".details").GetByText("\\u001b[31mred \\u202egnp").First.WaitForAsync();
        await open.Page.Locator(".details .v[data-field=message]").ClickAsync();
        await open.Page.GetByText("Search only this").ClickAsync();
        await open.Page.GetByRole(AriaRole.Heading, new() { Name = "1 event" }).WaitForAsync();
        await Expect(open.Page).ToHaveTitleAsync("Search · Massif");
        Assert.Empty(open.Complaints);
    }

    [ToolFact("chromium")]
    public async Task A_search_is_typed_with_completion_and_narrowed_with_a_click()
    {
        await using var open = await console.OpenAsync("/search");
        var page = open.Page;
        await page.Locator(".event-grid time").First.WaitForAsync();
        await page.Keyboard.PressAsync("/");
        await page.Keyboard.TypeAsync("event.outc");
        await page.Keyboard.PressAsync("Tab");
        await page.Keyboard.TypeAsync(" == failure");
        await page.Keyboard.PressAsync("Enter");
        await page.GetByRole(AriaRole.Heading, new() { Name = "9 events" }).WaitForAsync();
        await page.Locator(".fields").GetByText("source.ip", new() { Exact = true }).ClickAsync();
        await page.Locator(".fields").GetByText("198.51.100.7").ClickAsync();
        await page.GetByText("Exclude").ClickAsync();
        await page.GetByRole(AriaRole.Heading, new() { Name = "6 events" }).WaitForAsync();
        await Expect(page.Locator("#condition")).ToHaveValueAsync("event.outcome == failure and not source.ip == \"198.51.100.7\"");
        await page.Locator("#condition").FillAsync("event.outcome == failed");
        await page.Locator("form.search").GetByText("Search").ClickAsync();
        await page.GetByText("column 18").WaitForAsync();
        await open.CheckAsync("a search with a mistake");
    }

    [ToolFact("chromium")]
    public async Task A_page_that_is_open_over_a_restart_says_how_to_go_on()
    {
        var first = await console.StartConsoleAsync(0);
        await using var open = await console.OpenAsync("/alarms", console: first);
        await first.DisposeAsync();
        await open.Page.GetByRole(AriaRole.Heading, new() { Name = "The console is not responding" }).WaitForAsync();
        await using var second = await console.StartConsoleAsync(first.Address.Port);
        await open.Page.GetByRole(AriaRole.Heading, new() { Name = "Please sign in again" }).WaitForAsync();
    }
}
