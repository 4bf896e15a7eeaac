using Massif.Cep;
using Massif.Domain;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

[Trait(Tier.Name, Tier.Deep)]
public sealed class CasePageTests() : AlarmPages()
{
    [ToolFact("chromium")]
    public async Task An_analyst_notes_merges_attaches_and_splits()
    {
        foreach (var replica in Team.Replicas.Replicas) replica.ListsOrderedAlarms = true;
        var (first, second) = (Raise("web-1"), Raise("db-1"));
        AddAlarm(60, "192.0.2.1");
        await using var ann = await OpenAsync("ann", PersonRole.Analyst, $"/incidents/{second}");
        var page = ann.Page;
        await Expect(Button(ann, "Close all")).ToBeInViewportAsync();
        await page.GetByLabel("Comment").FillAsync("<b>seen</b>");
        await Button(ann, "Acknowledge all").ClickAsync();
        await page.Locator(".case").GetByText("Owner: ann").WaitForAsync();
        await page.GetByText("Merge or split").ClickAsync();
        await page.GetByLabel("Merge with").SelectOptionAsync(first);
        await Button(ann, "Merge").ClickAsync();
        await page.GetByText("ann merged with 1 incident").WaitForAsync();
        await Expect(page.Locator("#timeline")).ToContainTextAsync("2 alarms");

        await page.GotoAsync("/search?where=source.ip:192.0.2.1");
        await page.Locator(".search-results tbody tr button").First.ClickAsync();
        foreach (var form in new[] { page.Locator(".event-details .attach"), page.Locator(".search-summary .attach").First })
        {
            await form.Locator("summary").ClickAsync();
            await form.Locator("select").SelectOptionAsync(first);
            await form.Locator("fluent-button").ClickAsync();
            await form.GetByText("Attached to").WaitForAsync();
        }

        await page.Locator(".search-summary .attach a").ClickAsync();
        await page.Locator(".case a").GetByText("(events: 2)").WaitForAsync();
        await page.Locator(".case q").GetByText("<b>seen</b>").WaitForAsync();
        await page.GetByText("Merge or split").ClickAsync();
        await ann.CheckBothAsync("a case");
        await Button(ann, "Detach").First.ClickAsync();
        await page.GetByText("ann detached 1 item").WaitForAsync();
        await page.GetByLabel("Alarms to split off").SelectOptionAsync(second);
        await Button(ann, "Split").ClickAsync();
        await page.GetByText($"into {second}").WaitForAsync();
        await page.GetByText("<b>seen</b>").WaitForAsync(new() { State = WaitForSelectorState.Detached });

        await page.GotoAsync($"/search?where={Uri.EscapeDataString("source.ip:192.0.2.1 | stats count() by source.ip")}");
        await page.GetByText("Open a case").ClickAsync();
        await page.GetByLabel("Title of the case").FillAsync("A hunt");
        await ann.CheckBothAsync("a new case");
        await Button(ann, "Open the case").ClickAsync();
        await page.Locator(".search-summary .attach a").ClickAsync();
        await page.Locator(".case q").GetByText("source.ip=192.0.2.1").WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task A_restricted_reader_sees_no_notes()
    {
        AddAlarm(60, "192.0.2.1");
        await using var ann = await OpenAsync("ann", PersonRole.Analyst, "/incidents");
        var page = ann.Page;
        var incident = await page.Locator(".incidents .title").WaitForPropertyAsync("href", "/incidents/.");
        await page.Locator(".incidents .title").ClickAsync();
        await page.GetByLabel("Comment").FillAsync("payroll");
        await Button(ann, "Comment").ClickAsync();
        await page.Locator(".case q").WaitForAsync();
        Team.Decide(DecisionKind.People, Team.Order.PeopleNow.With(new("ann", PersonRole.Viewer) { Channels = ["events"] }));
        await TestTeam.EnterPasswordAsync(page, "ann"); // A new limit ends the session.
        await page.GetByLabel("ann, your account").WaitForAsync();
        await page.GotoAsync(incident);
        await page.GetByText("Viewing notes and attachments requires").WaitForAsync();
        Assert.Equal(403, (await page.APIRequest.GetAsync($"{incident}/report")).Status);
        await page.Locator(".timeline a").ClickAsync();
        await page.GetByText("ann commented").WaitForAsync();
        await Expect(page.GetByText("payroll")).ToHaveCountAsync(0);
    }

    private string Raise(string host) => Team.Order.Query(state =>
    {
        var time = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() * 1_000_000;
        var alarm = Alarm.Of(BuiltInRule.NodeDown, host, time);
        foreach (var application in state.Applications) application.BeginCut(time);
        state.Correlation.OnAlarm(alarm);
        foreach (var application in state.Applications) application.EndCut();
        return $"{alarm.Id}";
    });
}
