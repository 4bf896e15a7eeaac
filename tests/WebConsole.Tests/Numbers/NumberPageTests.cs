using Massif.Contracts;
using Massif.Domain;
using Microsoft.Playwright;
using static Massif.WebConsole.Tests.NumberFixture;

namespace Massif.WebConsole.Tests;

/// <summary>The pages that count events do what they show.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class NumberPageTests(NumberFixture domain) : IClassFixture<NumberFixture>
{
    private const string Yaml = """
        title: Logins
        panels:
          - {title: All, chart: number, search: "host.name:web-1 -event.action:logout"}
          - {title: Users, chart: bars, search: "| stats count() by user.name"}
          - {title: Days, chart: columns}
        """;

    [ToolFact("chromium")]
    public async Task Bars_and_numbers_lead_to_their_events()
    {
        Save("bars");
        await using var open = await domain.Team.OpenAsync("vic", PersonRole.Viewer, $"/dashboards/bars?{Period}");
        var page = open.Page;
        await page.Locator("massif-chart").GetByText("ann").ClickAsync();
        await HeadingAsync(page, "4 events");

        await page.GotoAsync($"/search?where=sshd+|+stats+count()+by+user.name&{Period}");
        await page.Locator(".result-grid").GetByText("ann").ClickAsync();
        await Link(page, "Events of this row").WaitForAsync();
        await page.Keyboard.PressAsync("Escape");
        await open.CheckAsync("the rows of a query");
        await Link(page, "6").ClickAsync();
        await HeadingAsync(page, "6 events");

        await page.GotoAsync($"/search?where=|+stats+count()&{Period}");
        await page.Locator("a.tile-value").ClickAsync();
        await HeadingAsync(page, "14 events");

        await page.GotoAsync($"/entities/host?value=WEB-1&{Period}");
        await page.Locator("massif-chart").GetByText("zoë").ClickAsync();
        await HeadingAsync(page, "2 events");
    }

    [ToolFact("chromium")]
    public async Task A_query_has_the_same_number_and_days_on_every_page()
    {
        Save("same");
        await using var open = await domain.Team.OpenAsync("ann", PersonRole.Analyst, "/audit");
        var page = open.Page;
        await page.RunAsync("document.cookie = 'massif-zone=America/New_York; path=/'");
        foreach (var (own, count) in new[] { ("", 14), ("&own=show", 17) })
        {
            await ShowsAsync($"/search?where=host.name:web-1+-event.action:logout&{Period}{own}", "#when", $"{count} events");
            await ShowsAsync($"/entities/host?value=web-1&{Period}{own}", "dd a", $"{count}");
            await ShowsAsync($"/dashboards/same?{Period}{own}", ".tile-value", $"{count}");
            await ShowsAsync($"/dashboards/same/edit?{Period}{own}", ".tile-value", $"{count}");
        }

        await ShowsAsync($"/sources?{Period}", "dt:text-is('Events') + dd", "14");
        await page.GotoAsync($"/search?where=user.name:admin&{Period}");
        await page.GetByText("hidden, and this query matches 3").WaitForAsync();
        await page.Locator(".time-picker summary").ClickAsync();
        await Button(page, "Today").ClickAsync();
        await page.ExpectParameterAsync("since", "today@America/New_York");
        await Expect(page.Locator(".time-picker summary")).ToHaveTextAsync("Today");

        async Task ShowsAsync(string path, string selector, string text)
        {
            await page.GotoAsync(path);
            await Expect(page.Locator(selector)).ToHaveTextAsync(text);
            await page.Locator("massif-chart[data-chart*='\"2026-11-01 00:00:00\",\"value\":7']").WaitForAsync();
        }
    }

    [ToolFact("chromium")]
    public async Task A_form_saves_the_query_that_is_in_the_box()
    {
        await using var open = await domain.Team.OpenAsync("bob", PersonRole.Analyst, $"/search?where=ann&{Period}");
        var page = open.Page;
        await HeadingAsync(page, "4 events");
        await page.Locator("#condition").FillAsync("user.name:bob");
        await Button(page, "Saved searches").ClickAsync();
        await page.GetByLabel("Save the current search as").FillAsync("Bob");
        await Button(page, "Save for the team").ClickAsync();
        await Expect(page.Locator(".saved-searches code")).ToHaveTextAsync("user.name:bob");
        await page.ExpectParameterAsync("where", "user.name:bob");

        await page.Locator("#condition").FillAsync("zoë");
        await Link(page, "Schedule").ClickAsync();
        await HeadingAsync(page, "2 events");
        await page.GetByText("You had changed this query").WaitForAsync();
        await open.CheckAsync("a changed query");
        await Link(page, "Schedule").ClickAsync();
        await page.ExpectParameterAsync("search", "zoë");
    }

    [ToolFact("chromium")]
    public async Task No_single_gesture_removes_a_panel_or_a_dashboard_with_a_report()
    {
        Save("weekly");
        domain.Team.Decide(
            DecisionKind.Outputs, "outputs: [{name: mail, gateway: gateway1, send: incidents, to: {kind: mail, address: a@example.org}}]");
        var report = new ReportDefinition("monday", ReportInterval.Week, 0, ReportFormat.Html, "mail", "weekly");
        domain.Team.Decide(DecisionKind.Reports, new ReportEdit(report).ToText());
        await using var open = await domain.Team.OpenAsync("eve", PersonRole.Analyst, $"/dashboards/weekly/edit?{Period}");
        var page = open.Page;
        await page.Locator(".tile-value").WaitForAsync();
        await Button(page, "Remove").First.DblClickAsync();
        await page.GetByLabel("Name in URLs").FillAsync("other");
        await Button(page, "Save as a copy").WaitForAsync();
        await Expect(page.Locator(".tile h2")).ToHaveTextAsync(["All", "Users", "Days"]);
        await open.CheckBothAsync("the removal of a panel");
        await Button(page, "Remove panel").ClickAsync();
        await page.GetByLabel("Name in URLs").FillAsync("weekly");
        await Button(page, "Save").ClickAsync();

        await Button(page, "Delete").DblClickAsync();
        await page.GetByText("cannot be sent without it: monday").WaitForAsync();
        await Expect(page.Locator(".tile h2")).ToHaveTextAsync(["Users", "Days"]);
        await Button(page, "Delete for everyone").ClickAsync();
        await Link(page, "Scheduled reports").ClickAsync();
        await page.GetByText("The dashboard weekly does not exist").WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task Live_does_not_claim_to_run_while_no_core_responds()
    {
        await using var team = await TestTeam.StartAsync();
        await using var open = await team.OpenAsync("ann", PersonRole.Viewer, "/live");
        await Expect(open.Page.GetByLabel("Stream")).ToContainTextAsync("Running");
        for (var core = 0; core < team.Replicas.Replicas.Length; core++) await team.Replicas.StopAsync(core);
        await Expect(open.Page.GetByLabel("Stream")).ToContainTextAsync("The cores are not responding");
    }

    private static ILocator Link(IPage page, string name) => page.GetByRole(AriaRole.Link, new() { Name = name, Exact = true });

    private static ILocator Button(IPage page, string name) => page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    private static Task HeadingAsync(IPage page, string name) =>
        page.GetByRole(AriaRole.Heading, new() { Name = name, Exact = true }).WaitForAsync();

    private void Save(string name) =>
        domain.Team.Decide(WorkspaceEdit.DecisionKind, new WorkspaceEdit(WorkspaceItemType.Dashboard, name, 0, Yaml).ToString());
}
