using System.Globalization;
using Massif.Contracts;
using Massif.Domain;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class StagePageTests(DashboardFixture domain) : IClassFixture<DashboardFixture>
{
    [ToolFact("chromium")]
    public async Task A_completed_query_becomes_a_chart_and_a_panel()
    {
        await using var open = await domain.Team.OpenAsync("ann", PersonRole.Analyst, "/search?range=6h");
        var page = open.Page;
        await page.GetByRole(AriaRole.Heading, new() { Name = "12 events" }).WaitForAsync();
        await page.Keyboard.PressAsync("/");
        await CompleteAsync(page, "host.na", "host.name");
        await CompleteAsync(page, ":w", "web-1");
        await CompleteAsync(page, " | sta", "stats");
        await CompleteAsync(page, "su", "sum");
        await page.GetByRole(AriaRole.Option).First.WaitForAsync();
        await open.CheckAsync("suggestions");
        await CompleteAsync(page, "source.po", "source.port");
        await page.Keyboard.TypeAsync(") by user.name\n");
        await page.Locator("massif-chart").GetByText("280,000").WaitForAsync();

        await page.Locator(".result-grid").GetByText("deploy").ClickAsync();
        await Link(page, "Exclude").ClickAsync();
        await page.GetByRole(AriaRole.Heading, new() { Name = "4 rows" }).WaitForAsync();
        const string Query = "host.name:\"web-1\" and not user.name == \"deploy\" | stats sum(source.port) by user.name";
        await page.ExpectParameterAsync("where", Query);
        await page.GetByText("Save as panel").ClickAsync();
        await page.GetByLabel("Panel title").FillAsync("Ports");
        await page.GetByLabel("Dashboard title").FillAsync("My logins");
        await open.CheckBothAsync("a chart");
        await page.GetByText("Save panel").ClickAsync();
        await page.Locator(".tile massif-chart").GetByText("280,000").WaitForAsync();

        await page.GotoAsync("/search?range=6h");
        await page.GetByText("Save as panel").ClickAsync();
        await page.GetByLabel("Panel title").FillAsync("Latest");
        await page.GetByLabel("Show as").SelectOptionAsync("Table of events");
        await page.GetByLabel("Add to").SelectOptionAsync("my-logins");
        await page.GetByText("Save panel").ClickAsync();
        await page.Locator(".tile").GetByText("Accepted password").WaitForAsync();
        await open.CheckBothAsync("panels");
        await SearchAsync(page, "source.ip:203.0.113.2");
        await page.Locator(".tile massif-chart").GetByText("240,000").WaitForAsync();
        var saved = domain.Team.Order.Query(state => state.Workspace.Current.Find(WorkspaceItemType.Dashboard, "my-logins"))!;
        Assert.Equal(Query, Dashboard.Parse("", saved.Text, new())!.Panels[0].Search);
    }

    [ToolFact("chromium")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Times_follow_the_chosen_zone_and_links_do_not()
    {
        await using var open = await domain.Team.OpenAsync("vic", PersonRole.Viewer, "/search?range=6h&clock=arrival");
        var page = open.Page;
        await page.GetByTitle("Time zone").ClickAsync();
        await page.GetByLabel("Show times in").SelectOptionAsync("Asia/Tokyo");
        await page.GetByText("Set time zone").ClickAsync();
        await Link(page, "Arrival (Asia/Tokyo), sorted descending").WaitForAsync();
        await Link(page, "Order by @timestamp").ClickAsync();
        await Link(page, "@timestamp (Asia/Tokyo), sorted descending").WaitForAsync();
        await SearchAsync(page, "NOT labels.nothing:1");
        await page.GetByText("has the field labels.nothing").WaitForAsync();
        await SearchAsync(page, "zebra | stats count");
        await page.GetByText("The term 'zebra' excludes everything").WaitForAsync();
        await SearchAsync(page, "| eval n = len(message) / 7 | sort -n");
        await page.GetByRole(AriaRole.Button, new() { Name = "Open", Exact = true }).First.ClickAsync();
        await Link(page, "Surrounding events").WaitForAsync();

        await SearchAsync(page, "| timechart span=5s timefield=event.created count() by message | where count > 0");
        var local = domain.Start.AddHours(9).ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);
        await page.Locator($"massif-chart[data-chart*='{local}'] svg").WaitForAsync();
        await open.CheckBothAsync("a timechart");
        await Link(page, "Table").ClickAsync();
        await page.Locator("massif-chart").WaitForAsync(new() { State = WaitForSelectorState.Detached });
        await page.Locator(".result-grid").GetByText(local).WaitForAsync();
        await page.Locator(".time-picker summary").ClickAsync();
        await page.GetByLabel("From", new() { Exact = true }).FillAsync(local);
        await page.GetByText("Apply range").ClickAsync();
        await page.GetByText($"{local} to now").WaitForAsync();
        await page.ExpectParameterAsync("since", SearchLink.Rfc3339(domain.Start));
    }

    [Theory]
    [InlineData("csv", "'=n,a,b\n7,-7,\"'=1,2\"\n")]
    [InlineData("jsonl", "{\"=n\":7,\"a\":-7,\"b\":\"=1,2\"}\n")]
    public async Task An_export_keeps_numbers_as_numbers_and_names_and_text_as_text(string format, string expected)
    {
        using var user = await domain.Team.SignInAsync(format, PersonRole.Viewer);
        var query = Uri.EscapeDataString("user.name:root | stats count() as `=n` | eval a = 0 - `=n`, b = \"=1,2\"");
        Assert.Equal(expected, await user.GetStringAsync($"/export?range=6h&format={format}&where={query}"));
        using var partial = await user.GetAsync($"/export?range=6h&format={format}&where={query},c=b*2");
        Assert.Equal($"rows-with-omissions.{format}", partial.Content.Headers.ContentDisposition?.FileName?.Trim('"'));
    }

    private static async Task CompleteAsync(IPage page, string typed, string label)
    {
        await page.Keyboard.TypeAsync(typed);
        await page.Locator($"[aria-selected=true] > :text-is('{label}')").WaitForAsync();
        await page.Keyboard.PressAsync("Tab");
        await page.Locator("#condition").WaitForPropertyAsync("value", label);
    }

    private static async Task SearchAsync(IPage page, string query)
    {
        await page.Locator("#condition").FillAsync(query);
        await page.Keyboard.PressAsync("Enter");
    }

    private static ILocator Link(IPage page, string name) => page.GetByRole(AriaRole.Link, new() { Name = name, Exact = true });
}
