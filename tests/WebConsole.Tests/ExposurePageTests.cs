using Massif.Analysis.Inventory;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class ExposurePageTests() : AlarmPages((600, "10.0.0.1"))
{
    [ToolFact("chromium")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Paths_fixes_and_next_steps_appear_but_not_for_a_restricted_user()
    {
        await using var ann = await OpenAsync("ann", PersonRole.Analyst, "/exposure");
        var page = ann.Page;
        await page.GetByText("No scan has been imported").WaitForAsync();
        Assert.Null(Team.Order.Force(new(DecisionKind.Scans, 1, "operator", DateTimeOffset.UtcNow, ScanOf("web", "<i>db"), default)));
        await page.ReloadAsync();
        await page.Locator("massif-chart").GetByText("<i>db").WaitForAsync();
        await page.GetByText("Simulate these fixes").ClickAsync();
        await page.GetByText("from 3.00 to 0.00").WaitForAsync();
        await page.GetByLabel("Remove fix:").ClickAsync();
        await page.GetByText("Simulate these fixes").WaitForAsync();
        await ann.CheckBothAsync("exposure");
        await page.GetByLabel("Vulnerability or fix").FillAsync("typo");
        await page.Keyboard.PressAsync("Enter");
        await page.GetByText("No finding matches 'typo'").WaitForAsync();

        await page.GetByRole(AriaRole.Link, new() { Name = "Incidents" }).ClickAsync();
        await page.Locator("main a[href^='/incidents/']").First.ClickAsync();
        await page.GetByText("web → <i>db as user").WaitForAsync();
        await page.GotoAsync("/entities/host?value=web");
        await page.GetByText("web → <i>db as user").WaitForAsync();

        var people = PeopleList.Parse("people", Team.Order.People, new())!;
        Team.Decide(DecisionKind.People, people.With(new("ann", PersonRole.Viewer) { Channels = ["events"] }));
        await TestTeam.EnterPasswordAsync(page, "ann"); // A new limit ends the session.
        await page.GetByLabel("ann, your account").WaitForAsync();
        await page.GetByText("More pages").ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Exposure" }).ClickAsync();
        await page.GetByText("require access to all channels").WaitForAsync();
    }

    /// <summary>Returns the text of a decision that imports vulnerable hosts with addresses from 10.0.0.1 on.</summary>
    internal static string ScanOf(params string[] names)
    {
        var plan = new ScanPlan(ScanTable.Empty);
        foreach (var (index, name) in names.Index())
        {
            plan.Add(new HostScan(
                IpAddress.FromIPv4(0x0A000001 + (uint)index), [name], "internet", "nmap", DateTimeOffset.UtcNow.AddDays(-1), true,
                [new("tcp", 80)], [new(new("CVE-2026-0001", "", "", 7.5), "tcp", 80)]));
        }

        return plan.ToEdits().Single().ToString();
    }
}
