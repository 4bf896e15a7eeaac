using Massif.Domain;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class IncidentPageTests()
    : AlarmPages((3_600, "192.0.2.1"), (7_200, "192.0.2.1"), (10_800, "192.0.2.1"), (600, "192.0.2.2"))
{
    [ToolFact("chromium")]
    public async Task All_alarms_of_an_incident_are_seen_and_closed_together()
    {
        foreach (var replica in Team.Replicas.Replicas)
            replica.Rules = ("rules:\n  - {id: logins, attack: [T1110.001], description: Look for a login.}\n", 1);
        await using var ann = await OpenAsync("ann", PersonRole.Analyst, "/incidents");
        var page = ann.Page;
        await page.Locator("tr:has(td:text-is('3')) a").WaitForAsync();
        await Expect(page.Locator(".incidents .title")).ToHaveCountAsync(2);
        await ann.CheckBothAsync("the list of incidents");

        await page.Locator("tr:has(td:text-is('3')) a").ClickAsync();
        await Expect(page.Locator(".timeline li")).ToHaveCountAsync(3);
        await Expect(page.Locator(".timeline samp").First).ToBeInViewportAsync();
        await Expect(page.GetByText("Look for a login.")).ToBeInViewportAsync();
        await page.GetByLabel("Comment").FillAsync("a broken script");
        await ann.CheckBothAsync("an incident");
        await ann.Page.GetByLabel("Verdict").SelectOptionAsync("Benign");
        await Button(ann, "Close all").ClickAsync();
        await Button(ann, "Reopen all").WaitForAsync();
        await Expect(page.Locator(".case q")).ToHaveTextAsync("a broken script");
        Assert.Equal(3, Team.Order.History[^1].Changes.Count(line => line.EndsWith(" closed: a broken script", StringComparison.Ordinal)));

        await page.Locator(".timeline a").First.ClickAsync(); // An alarm leads back to its incident.
        await page.Locator("#proof").WaitForAsync();
        await page.GetByText("Look for a login.").WaitForAsync();
        await page.GetByText("T1110.001").WaitForAsync();
        await ann.CheckBothAsync("an alarm that says what to do");
        await page.GetByRole(AriaRole.Link, new() { Name = "192.0.2.1: Failed logins" }).ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Incidents" }).First.ClickAsync();
        await page.Locator(".incidents .title").First.WaitForAsync();
        await Expect(page.GetByText("192.0.2.1")).ToHaveCountAsync(0);
        await page.GetByText("Closed", new() { Exact = true }).ClickAsync();
        await page.GetByText("192.0.2.1").First.WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task Incidents_are_filtered_by_time_owner_and_text()
    {
        await using var ann = await OpenAsync("ann", PersonRole.Analyst, "/incidents?range=30m");
        var (page, titles) = (ann.Page, ann.Page.Locator(".incidents .title"));
        await Expect(titles).ToHaveTextAsync(["192.0.2.2: Failed logins"]);
        await titles.ClickAsync();
        await Button(ann, "Acknowledge all").ClickAsync();
        await page.GetByText("Assigned to ann").WaitForAsync();
        await page.Locator(".crumb a").ClickAsync();
        await page.GetByText("Assigned to me").ClickAsync();
        await Expect(titles).ToHaveTextAsync(["192.0.2.2: Failed logins"]);
        await page.GetByRole(AriaRole.Link, new() { Name = "Unassigned" }).ClickAsync();
        await Expect(titles).ToHaveTextAsync(["192.0.2.1: Failed logins"]);
        await page.GetByLabel("Filter").FillAsync("192.0.2.2");
        await page.Keyboard.PressAsync("Enter");
        await page.GetByText("No matching incidents").WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task An_alarm_that_comes_while_somebody_reads_is_not_closed_with_the_others()
    {
        await using var ann = await OpenAsync("ann", PersonRole.Analyst, "/incidents");
        await ann.Page.Locator("tr:has(td:text-is('3')) a").ClickAsync();
        await ann.Page.Locator(".timeline li").First.WaitForAsync();
        AddAlarm(60, "192.0.2.1");
        await ann.Page.GetByText("1 new alarm in this incident").WaitForAsync();
        await ann.CheckBothAsync("an incident that goes on");
        await ann.Page.GetByLabel("Verdict").SelectOptionAsync("Benign");
        await Button(ann, "Close all").ClickAsync();
        await Button(ann, "Reopen all").WaitForAsync();
        Assert.Equal(3, Team.Order.History[^1].Changes.Length);
        await Expect(ann.Page.Locator(".work .stand :is(.state, strong)")).ToHaveTextAsync(["open"]);
        await Expect(ann.Page.Locator(".work .parts")).ToHaveTextAsync("1 alarm open, 3 alarms closed as benign");
        await ann.Page.GetByText("Seals this incident's 4 alarms").WaitForAsync();
        await ann.CheckBothAsync("an incident that is partly closed");

        await Button(ann, "Show").ClickAsync();
        await Button(ann, "Close all").ClickAsync();
        await Button(ann, "Reopen all").WaitForAsync();
        Assert.Single(Team.Order.History[^1].Changes);
        await Expect(ann.Page.Locator(".work .stand :is(.state, strong)")).ToHaveTextAsync(["closed", "benign"]);
        await Expect(ann.Page.Locator(".timeline li")).ToHaveCountAsync(4);
    }
}
