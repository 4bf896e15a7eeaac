using System.Text;
using Massif.Domain;
using Massif.Events;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class TriagePageTests() : AlarmPages
{
    [ToolFact("chromium")]
    public async Task A_flood_is_one_row_and_one_incident_and_is_closed_with_a_verdict()
    {
        foreach (var some in Enumerable.Range(0, 1_300).Chunk(500)) Guess("web-1", some.Select(i => $"198.18.{i / 250}.{i % 250}"));
        await using var ann = await OpenAsync("ann", PersonRole.Analyst, "/incidents");
        var page = ann.Page;
        await page.GetByText("1,300 sources against web-1").ClickAsync();
        await page.Locator(".timeline").GetByText("1,300 sources → web-1").WaitForAsync();
        await page.Locator("a:text-is('1,295 others')").WaitForAsync(new() { State = WaitForSelectorState.Attached });
        await ann.CheckBothAsync("the incident of a flood");
        await Button(ann, "Block the 100 most active addresses").ClickAsync();
        await Button(ann, "Preview").ClickAsync();
        await Button(ann, "Request approval").WaitForAsync();

        await page.Locator("nav.pages a[href='/alarms']").ClickAsync();
        await page.Locator("tr:has-text('1,300 sources'):has-text('web-1') input").CheckAsync();
        await Button(ann, "Close").ClickAsync();
        await page.GetByText("Choose a verdict").WaitForAsync();
        await ann.CheckBothAsync("a selected flood");
        Guess("web-1", ["203.0.113.9"]); // It arrives after the selection, and must stay open.
        await page.GetByText("1,301 sources").WaitForAsync();
        await page.GetByLabel("Verdict").SelectOptionAsync("False positive");
        await Button(ann, "Close").ClickAsync();
        await page.Locator("a.title[href^='/alarms/']").ClickAsync();
        await page.GetByText("1,300 of 1,300 verdicts").WaitForAsync();
        await page.Locator("[data-since][data-until] .v[data-value='203.0.113.9']").First.WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task Entity_pages_link_to_each_other_and_keep_names_as_text()
    {
        Guess(ConsoleFixture.Hostile, ["2001:db8::9"]);
        await using var ann = await OpenAsync("ann", PersonRole.Analyst, "/entities/address?value=2001:DB8:0::9");
        var page = ann.Page;
        await page.Locator("dt:text-is('Country') + dd:text-is('PT')").WaitForAsync();
        await page.Locator("dt:text-is('First seen') + dd:has-text('UTC')").WaitForAsync();
        await page.Locator("a[href='/intel?value=2001%3Adb8%3A%3A9']").WaitForAsync();
        await Button(ann, "Block address").WaitForAsync();
        await ann.CheckBothAsync("an address");

        await page.Locator(".alarms a[href^='/entities/host']").ClickAsync();
        await page.GetByRole(AriaRole.Heading, new() { Name = "Related source addresses" }).WaitForAsync();
        await ann.CheckBothAsync("a host");
        var users = page.GetByRole(AriaRole.Region, new() { Name = "Related users" });
        await users.GetByRole(AriaRole.Link, new() { Name = "alice" }).ClickAsync();
        await page.GetByText("No retained alarm names this user").WaitForAsync();
        await page.Locator("dt:text-is('Events in this range') + dd a:text-is('2')").WaitForAsync();

        foreach (var (path, text) in new[] { ("address?value=x", "not an IP address"), ("user?value=eve", "No events in this time") })
        {
            await page.GotoAsync($"/entities/{path}");
            await page.GetByText(text).WaitForAsync();
        }
    }

    private void Guess(string host, IEnumerable<string> addresses)
    {
        var (batch, draft) = (new BatchBuilder(), new EventDraft());
        foreach (var address in addresses.SelectMany(address => Enumerable.Repeat(address, 2)))
        {
            draft.Reset("Failed password"u8);
            draft.TimeObserved = (DateTimeOffset.UtcNow.ToUnixTimeSeconds() - 60) * 1_000_000_000;
            (draft.Outcome, draft.Count) = (EventOutcome.Failure, 1);
            draft.SetText(EventField.Host, Encoding.UTF8.GetBytes(host));
            draft.SetText(EventField.UserName, "alice"u8);
            draft.AddAttribute("source_country"u8, "PT"u8);
            Assert.True(IpAddress.TryParse(address, out var parsed));
            draft.SetAddress(EventField.SourceAddress, parsed);
            Assert.True(batch.TryAdd(draft));
        }

        Deliver(batch.Build());
    }
}
