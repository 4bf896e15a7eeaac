using System.Text.RegularExpressions;
using Massif.Cep;
using Massif.Domain;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>One test for each way in which a page could do, or say, something other than what its user sees.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class HonestPageTests() : AlarmPages()
{
    private const int Ahead = 1_800; // Seconds. Only events that are dated after the closing reopen an alarm.

    [ToolFact("chromium")]
    public async Task No_single_gesture_blocks_or_lifts_blocks()
    {
        Team.Decide(DecisionKind.Commands, "do: deny\naddresses: [192.0.2.1, 192.0.2.2]\nreason: flood");
        await using var olga = await OpenAsync("olga", PersonRole.Operator, "/blocks/order?address=203.0.113.9");
        var page = olga.Page;
        await Button(olga, "Preview").ClickAsync();

        // The second click of a double click on Preview, wherever the next button appears.
        await Button(olga, "Deny now").DispatchEventAsync("click", new { detail = 2 });
        await Button(olga, "Back").ClickAsync();
        await Button(olga, "Preview").WaitForAsync();
        Assert.Equal(2, Team.Order.CommandsAfter(0).Commands.Length);

        Team.Decide(DecisionKind.Commands, "do: deny\naddresses: [203.0.113.5]");
        await page.GotoAsync("/blocks");
        await page.GetByText("Deny 203.0.113.5").WaitForAsync();
        await page.GetByLabel("Filter").FillAsync("flood");
        await page.GetByText("Undo 2 commands").DblClickAsync();
        await page.GetByText("Undo now").WaitForAsync();
        await olga.CheckBothAsync("undoing several blocks");
        Assert.DoesNotContain(Team.Order.History[^1].Changes, line => line.Contains("undone", StringComparison.Ordinal));
        await page.GetByText("Undo now").ClickAsync();
        await page.GetByText("There are no active commands that match.").WaitForAsync();
        Assert.Equal(2, Team.Order.History[^1].Changes.Length);
    }

    [ToolFact("chromium")]
    public async Task Typed_text_is_neither_cut_nor_dropped()
    {
        AddAlarm(60, "198.51.100.7");
        await using var ada = await OpenAsync("ada", PersonRole.Administrator, "/incidents");
        var page = ada.Page;
        await page.Locator(".incidents .title").ClickAsync();
        var comment = page.GetByLabel("Comment");
        await comment.FillAsync("draft");
        await page.Keyboard.InsertTextAsync(new string('x', 1_004));
        await comment.WaitForPropertyAsync("validationMessage", "1,009 characters, and the limit is 1,000");
        Assert.Equal("Discard your changes?", await page.AnswerAsync(() => page.Locator(".timeline a").ClickAsync(), accept: false));
        await Expect(comment).ToHaveValueAsync("draft");
        await Button(ada, "Comment").ClickAsync();
        await Expect(comment).ToHaveValueAsync("");

        await page.GotoAsync("/edit/assets");
        await page.GetByLabel("YAML").FillAsync("assets: [{name: Mine, worth: 5, hosts: [db-1]}]");
        await page.AnswerAsync(() => page.Locator("nav.pages").GetByText("Incidents").ClickAsync(), accept: false);
        Team.Decide(DecisionKind.Assets, $"{Admin.AssetOperations.Replacing("", "assets: [{name: Theirs, worth: 1, hosts: [db-2]}]")}");
        await page.GetByText("Review changes").ClickAsync();
        await page.GetByText("Someone else changed this").WaitForAsync();
        await ada.CheckBothAsync("a change after that of a colleague");
        await page.GetByText("asset Theirs removed").WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task Open_pages_follow_an_alarm_and_say_what_happened_to_it()
    {
        foreach (var replica in Team.Replicas.Replicas) replica.Engine = new(RuleSet.Of(FakeReplica.Rule with { CloseSeconds = 600 }));
        AddAlarm(-Ahead, "198.51.100.7");
        await using var ann = await OpenAsync("ann", PersonRole.Analyst, "/incidents");
        var page = ann.Page;
        await page.Locator(".incidents .title").ClickAsync();
        await Button(ann, "Snooze for a day").ClickAsync();
        await Expect(page.Locator(".work .stand")).ToContainTextAsync("until");
        await Button(ann, "End the snooze").ClickAsync();
        await page.Locator("summary:text-is('Assign')").ClickAsync();
        await Expect(page.Locator("#names option[value=ann]")).ToHaveCountAsync(1);
        await page.GetByLabel("Assign all to").FillAsync("anm");
        await Button(ann, "Assign").ClickAsync();
        await page.GetByText("No user here is named anm.").WaitForAsync();
        await page.GetByLabel("Verdict").SelectOptionAsync("Benign");
        await Button(ann, "Close all").ClickAsync();
        await Button(ann, "Reopen all").WaitForAsync();
        await Expect(page.Locator(".timeline samp")).ToHaveCountAsync(2);
        var alarm = await page.Context.NewPageAsync();
        await alarm.GotoAsync(await page.Locator(".timeline a").WaitForPropertyAsync("href", "/alarms/."));
        await Expect(alarm.Locator(".event-rows li")).ToHaveCountAsync(2);

        Team.Replicas.Replicas[0].Takes = revision => Team.Order.Query(state => state.Triage.Takes(revision));
        AddAlarm(-Ahead - 10, "198.51.100.7");
        foreach (var replica in Team.Replicas.Replicas) replica.Revise();
        await Expect(alarm.Locator(".event-rows li")).ToHaveCountAsync(4);
        await Expect(page.Locator(".timeline samp")).ToHaveCountAsync(3);
        await Expect(page.Locator(".timeline samp").Last).ToHaveTextAsync(new Regex(@"^\d\d:\d\d:\d\d "));
        await Expect(page.Locator(".case li").Last).ToContainTextAsync("the rule fired again");
        await ann.CheckBothAsync("a reopened incident");

        await alarm.GotoAsync("/audit");
        await alarm.GetByRole(AriaRole.Link, new() { Name = "Failed logins: 198.51.100.7" }).First.ClickAsync();
        await Expect(alarm.Locator(".event-rows li")).ToHaveCountAsync(4);
        await alarm.GotoAsync($"/alarms/{new string('0', 32)}");
        await Expect(alarm.Locator("h1")).ToHaveTextAsync("Alarm not found");

        for (var core = 0; core < 4; core++) await Team.Replicas.StopAsync(core);
        await page.Locator(".timeline a").ClickAsync();
        await page.GetByText("cannot be read now, because too few cores respond").WaitForAsync();
        await Expect(page.Locator("h1")).ToContainTextAsync("Failed logins");
        await ann.CheckBothAsync("an alarm without the cores");
    }

    [ToolFact("chromium")]
    public async Task Errors_cite_only_what_the_page_shows()
    {
        await using var ada = await OpenAsync("ada", PersonRole.Administrator, "/edit/assets");
        var page = ada.Page;
        await page.GetByLabel("YAML").FillAsync("assets:\n  - {name: A, worth: 9, hosts: [a]}\n  - {name: B, worth: 8, hosts: [b]}");
        await page.GetByText("Review changes").ClickAsync();
        await page.Locator("main [role=alert]").WaitForPropertyAsync("innerText", "^Line 2, .*\nLine 3, ");
        await ada.CheckBothAsync("errors in a text");
        await page.AnswerAsync(() => page.GotoAsync("/outputs"), accept: true);
        await page.GetByLabel("Output name").FillAsync("My hook");
        await page.GetByLabel("Destination").SelectOptionAsync("webhook");
        await page.GetByLabel("URL").FillAsync("https://hook.example/x");
        await page.GetByText("Add output").ClickAsync();
        await page.Locator("main [role=alert]").WaitForPropertyAsync("innerText", "^Invalid name: ");
    }
}
