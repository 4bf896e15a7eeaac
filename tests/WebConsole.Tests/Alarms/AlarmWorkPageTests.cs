using Massif.Domain;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class AlarmWorkPageTests() : AlarmPages((600, "192.0.2.1"), (1_200, "192.0.2.2"), (1_800, "192.0.2.3"))
{
    [ToolFact("chromium")]
    public async Task An_analyst_acknowledges_comments_and_closes_an_alarm_and_others_see_it()
    {
        await using var ann = await OpenAsync("ann", PersonRole.Analyst, "/alarms?group=none");
        await AlarmLink(ann, "192.0.2.1").ClickAsync();
        await ann.Page.GetByLabel("Comment").FillAsync("asked the owner\nof the server");
        await Button(ann, "Acknowledge").ClickAsync();
        await ann.Page.GetByText("Assignee: ann").WaitForAsync();
        await ann.Page.GetByText("Snooze, assign or create an exception").ClickAsync();
        await ann.CheckBothAsync("the work on an alarm");
        await ann.Page.GetByLabel("Verdict").SelectOptionAsync("Benign");
        await Button(ann, "Close").ClickAsync();
        await Button(ann, "Reopen").WaitForAsync();
        Assert.Equal("console1/ann", Team.Order.History[^1].Operator);

        await using var vic = await OpenAsync("vic", PersonRole.Viewer, "/alarms?group=none");
        await vic.Page.GetByText("192.0.2.2").WaitForAsync();
        await Expect(vic.Page.GetByText("192.0.2.1")).ToHaveCountAsync(0);
        await vic.Page.GetByText("Closed", new() { Exact = true }).ClickAsync();
        await AlarmLink(vic, "192.0.2.1").ClickAsync();
        await vic.Page.GetByText("asked the owner").WaitForAsync();
        await Expect(vic.Page.Locator(".work fluent-button, .work textarea")).ToHaveCountAsync(0);
    }

    [ToolFact("chromium")]
    public async Task Several_alarms_are_closed_at_once_without_a_mouse()
    {
        await using var ann = await OpenAsync("ann", PersonRole.Analyst, "/alarms?group=none");
        // A new page moves the focus to its heading, some time after it is shown. A key that is pressed at that moment selects nothing.
        await Expect(ann.Page.Locator("h1")).ToBeFocusedAsync();
        await ann.Page.GetByLabel("Select Failed logins 192.0.2.1").PressAsync("Space");
        await ann.Page.GetByText("1 alarm selected").WaitForAsync();
        await ann.Page.GetByLabel("Select Failed logins 192.0.2.3").PressAsync("Space");
        await ann.Page.GetByText("2 alarms selected").WaitForAsync();
        await ann.CheckBothAsync("selected alarms");
        await ann.Page.GetByLabel("Comment").FillAsync("a broken script");
        await ann.Page.GetByLabel("Verdict").SelectOptionAsync("Benign");
        await Button(ann, "Close").FocusAsync();
        await ann.Page.Keyboard.PressAsync("Enter");
        await ann.Page.GetByText("192.0.2.1").WaitForAsync(new() { State = WaitForSelectorState.Detached });
        await ann.Page.GetByText("192.0.2.2").WaitForAsync();
        var changes = Team.Order.History[^1].Changes;
        Assert.Equal(2, changes.Count(line => line.EndsWith(" closed: a broken script", StringComparison.Ordinal)));
    }

    [ToolFact("chromium")]
    public async Task With_another_filter_nothing_is_selected()
    {
        for (var i = 0; i < 50; i++) AddAlarm(2_400 + i, $"198.51.100.{i}"); // They fill the first page.
        await using var ann = await OpenAsync("ann", PersonRole.Analyst, "/alarms?group=none");
        await ann.Page.GetByText("All 53").WaitForAsync(); // Alarms that the console gets later would not be selected.
        await ann.Page.GetByText("Select all").ClickAsync();
        await ann.Page.GetByText("53 alarms selected").WaitForAsync();
        await ann.Page.GetByLabel("Filter").FillAsync("192.0.2.1");
        await ann.Page.GetByLabel("Filter").PressAsync("Enter");
        await ann.Page.GetByText("192.0.2.2").WaitForAsync(new() { State = WaitForSelectorState.Detached });
        await ann.Page.GetByText("192.0.2.1").WaitForAsync();
        await Expect(ann.Page.GetByText("selected")).ToHaveCountAsync(0);
    }

    [ToolFact("chromium")]
    public async Task The_time_picker_narrows_the_list()
    {
        await using var ann = await OpenAsync("ann", PersonRole.Analyst, "/alarms?group=none&range=15m");
        await AlarmLink(ann, "192.0.2.1").WaitForAsync();
        await Expect(AlarmLink(ann, "192.0.2.2")).ToHaveCountAsync(0);
        await ann.Page.Locator(".time-picker summary").ClickAsync();
        await ann.CheckBothAsync("alarm-times");
        await ann.Page.GetByText("Any time").ClickAsync();
        await AlarmLink(ann, "192.0.2.2").WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task An_exception_is_made_from_an_alarm_and_ended_in_the_list()
    {
        await using var ann = await OpenAsync("ann", PersonRole.Analyst, "/alarms?group=none");
        await AlarmLink(ann, "192.0.2.2").ClickAsync();
        await ann.Page.GetByText("Snooze, assign or create an exception").ClickAsync();
        await ann.Page.GetByLabel("Suppress for").SelectOptionAsync("7 days");
        await ann.Page.GetByLabel("Reason").FillAsync("our own scanner");
        await Button(ann, "Create exception").ClickAsync();
        await Button(ann, "Reopen").WaitForAsync();
        var exception = Assert.Single(Team.Order.Triage.After(0).Exceptions).Exception;
        Assert.Equal(7, Math.Round((exception.Until - exception.Since).TotalDays));

        await ann.Page.GetByText("All exceptions").ClickAsync();
        await ann.Page.Locator(".grid").GetByText("our own scanner").WaitForAsync();
        await ann.CheckBothAsync("exceptions");
        await ann.Page.ConfirmAsync("End: exception 1", "End now");
        await ann.Page.GetByText("ended by ann").WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task An_exception_can_be_for_the_network_of_the_address()
    {
        await using var ann = await OpenAsync("ann", PersonRole.Analyst, "/alarms?group=none");
        await AlarmLink(ann, "192.0.2.2").ClickAsync();
        await ann.Page.GetByText("Snooze, assign or create an exception").ClickAsync();
        await ann.Page.GetByLabel("Applies to").SelectOptionAsync("its network");
        await ann.Page.GetByText("source.ip=192.0.2.0/24").WaitForAsync(); // What most people mean.
        await ann.Page.GetByLabel("Reason").FillAsync("our scanners");
        await ann.Page.GetByPlaceholder("192.0.2.0/24").FillAsync("10.1.0.0/16");
        await Button(ann, "Create exception").ClickAsync();
        await ann.Page.GetByText("192.0.2.2 is not in 10.1.0.0/16.").WaitForAsync();
        await ann.CheckBothAsync("an exception for a network");
        await ann.Page.GetByPlaceholder("192.0.2.0/24").FillAsync("192.0.0.0/16");
        await ann.Page.GetByText("source.ip=192.0.0.0/16").WaitForAsync();
        await Button(ann, "Create exception").ClickAsync();
        await Button(ann, "Reopen").WaitForAsync();
        Assert.Equal("192.0.0.0/16", Assert.Single(Team.Order.Triage.After(0).Exceptions).Exception.Key.Single().Value);
    }
}
