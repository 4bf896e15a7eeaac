using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.WebConsole.Commands.Pages;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>People change settings of edges, ask them, and decide the policy. The rules of real replicas judge what they order.</summary>
[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class CommandFormTests() : AlarmPages((600, "198.51.100.7"))
{
    [ToolFact("chromium")]
    public async Task An_operator_sets_a_filter_at_one_edge_with_the_keyboard_alone()
    {
        await using var olga = await OpenAsync("olga", PersonRole.Operator, "/blocks");
        var keys = olga.Page.Keyboard;
        await Button(olga, "Change a setting").FocusAsync();
        await keys.PressAsync("Enter");
        await olga.Page.GetByLabel("verbosity").FocusAsync();
        await keys.PressAsync("ArrowDown");
        await olga.Page.GetByLabel("Events per second", new() { Exact = true }).WaitForAsync();
        await keys.PressAsync("ArrowDown");
        await olga.Page.GetByLabel("Condition", new() { Exact = true }).WaitForAsync();
        await keys.PressAsync("Tab");
        await keys.TypeAsync("event.outcome == ");
        await keys.PressAsync("Tab");
        await Button(olga, "Preview").PressAsync("Enter");
        await olga.Page.GetByText("column").WaitForAsync();
        await olga.CheckBothAsync("a setting with a mistake");
        await olga.Page.GetByLabel("Condition", new() { Exact = true }).FocusAsync();
        await keys.PressAsync("End");
        await keys.TypeAsync("failure ");
        await keys.PressAsync("Tab");
        await olga.Page.GetByLabel("Where").SelectOptionAsync("some edges");
        await Button(olga, "Preview").PressAsync("Enter");
        await olga.Page.GetByText("Choose an edge.").WaitForAsync();
        await olga.Page.GetByLabel("edge1").PressAsync("Space");
        await Button(olga, "Preview").PressAsync("Enter");
        await olga.Page.GetByText("2 events").WaitForAsync();
        await olga.Page.GetByText("that match the condition in the last day").WaitForAsync();
        await olga.CheckBothAsync("what a setting does");
        await olga.Page.Locator("[aria-label='The command']:focus").WaitForAsync(); // The console moves the focus after it is shown.
        await keys.PressAsync("Tab");
        await keys.PressAsync("Enter");
        await olga.Page.GetByText("Set filter to event.outcome == failure").WaitForAsync();
        Team.Report(CommandOutcome.Active);
        await olga.Page.GetByText("active", new() { Exact = true }).WaitForAsync();
        Assert.Equal("filter set to \"event.outcome == failure\" at edge1 for 1 h", Team.Order.History[^1].Changes.Single());
    }

    [ToolFact("chromium")]
    public async Task A_rate_outside_of_its_range_is_refused_at_the_field()
    {
        Assert.NotNull(EdgeSetting.RateOf($"{SettingPage.RateMax}"));
        Assert.Null(EdgeSetting.RateOf($"{SettingPage.RateMax + 1}"));
        await using var olga = await OpenAsync("olga", PersonRole.Operator, "/blocks/set");
        await olga.Page.GetByLabel("rate").CheckAsync();
        var rate = olga.Page.GetByLabel("Events per second", new() { Exact = true });
        foreach (var wrong in new[] { "", "0", "1000001" })
        {
            await rate.FillAsync(wrong);
            await Button(olga, "Preview").ClickAsync();
            await olga.Page.GetByText("Enter a whole number from 1 to 1,000,000.").WaitForAsync();
            await Expect(rate).ToHaveAttributeAsync("aria-invalid", "true");
        }

        await rate.FillAsync("500");
        await Button(olga, "Preview").ClickAsync();
        await olga.Page.GetByText("rate set to \"500\" at all edges for 1 h").WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task An_answer_appears_on_the_page_of_the_question_when_it_arrives()
    {
        await using var olga = await OpenAsync("olga", PersonRole.Operator, "/blocks/ask");
        await olga.CheckBothAsync("the form for a question");
        await olga.Page.GetByLabel("sources").CheckAsync();
        await Button(olga, "Send query").ClickAsync();
        await olga.Page.GetByText("no response yet").WaitForAsync();
        Team.Report(CommandOutcome.Active, "busiest sources: 192.0.2.1: 12 events, web-1: 1 event");
        await olga.Page.GetByRole(AriaRole.Listitem).GetByText("192.0.2.1: 12 events").WaitForAsync();
        await olga.CheckBothAsync("an answer");
    }

    [ToolFact("chromium")]
    public async Task An_administrator_changes_the_policy_and_an_operator_only_sees_it()
    {
        Team.Decide(DecisionKind.Commands, "do: deny\naddresses: [198.51.100.7]");
        await using var ada = await OpenAsync("ada", PersonRole.Administrator, "/blocks/policy");
        var never = ada.Page.GetByLabel("Never blocked");
        await never.FillAsync("198.51.100.7/24");
        await Button(ada, "Preview").ClickAsync();
        await ada.Page.GetByText("use either 198.51.100.7 or 198.51.100.0/24").WaitForAsync();
        await never.FillAsync("198.51.100.0/24");
        await ada.Page.GetByLabel("network blocks").CheckAsync();
        await ada.CheckBothAsync("the form for the policy");
        await Button(ada, "Preview").ClickAsync();
        await ada.Page.GetByText("network blocks require approval").WaitForAsync();
        await ada.Page.GetByText("This ends 1 command").WaitForAsync();
        await ada.CheckBothAsync("what a policy changes");
        await Button(ada, "Apply policy").ClickAsync();
        await ada.Page.GetByText("Policy updated").WaitForAsync();
        await Expect(never).ToHaveValueAsync("198.51.100.0/24");
        Assert.Equal("second_person: [network]\nnever: [\"198.51.100.0/24\"]\n", Team.Order.CommandsAfter(0).Policy);

        await using var olga = await OpenAsync("olga", PersonRole.Operator, "/blocks/policy");
        await olga.Page.GetByText("198.51.100.0/24").WaitForAsync();
        await olga.CheckBothAsync("the policy");
        await Expect(olga.Page.Locator("main :is(fluent-button, input, textarea)")).ToHaveCountAsync(0);
    }
}
