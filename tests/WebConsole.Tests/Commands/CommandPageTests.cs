using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Protocol;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>People order commands to edges. The rules of real replicas judge what they order.</summary>
[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class CommandPageTests() : AlarmPages((600, "198.51.100.7"))
{
    [ToolFact("chromium")]
    public async Task An_analyst_proposes_a_block_from_an_alarm_and_an_operator_approves_and_undoes_it()
    {
        await using var ann = await OpenAsync("ann", PersonRole.Analyst, "/alarms?group=none");
        await AlarmLink(ann, "198.51.100.7").ClickAsync();
        await Button(ann, "Block address").ClickAsync();
        await ann.Page.GetByLabel("Duration").SelectOptionAsync("4 h");
        await ann.CheckBothAsync("the form for a block");
        await Button(ann, "Preview").ClickAsync();
        await ann.Page.GetByText("2 events").WaitForAsync();
        await ann.Page.GetByText("Failed password").First.WaitForAsync();
        await ann.CheckBothAsync("whom a block hits");
        await Button(ann, "Request approval").ClickAsync();
        await ann.Page.GetByText("Deny 198.51.100.7").ClickAsync();
        await ann.Page.GetByText("when another operator or administrator approves it").WaitForAsync();
        await Expect(ann.Page.Locator("main fluent-button")).ToHaveCountAsync(0);

        await using var olga = await OpenAsync("olga", PersonRole.Operator, "/blocks");
        await olga.CheckBothAsync("commands");
        await olga.Page.GetByText("Deny 198.51.100.7").ClickAsync();
        await olga.Page.GetByText("2 events").WaitForAsync();
        await olga.Page.ConfirmAsync("Approve", "Approve now");
        await olga.Page.GetByText("approved by olga").WaitForAsync();
        await olga.CheckBothAsync("a command");
        await olga.Page.GetByLabel("Reason").FillAsync("it was a customer");
        await olga.Page.ConfirmAsync("Undo", "Undo now");
        await olga.Page.GetByText("undone by olga").WaitForAsync();
        Assert.EndsWith("undone: it was a customer", Team.Order.History[^1].Changes.Single(), StringComparison.Ordinal);

        await ann.Page.GotoAsync("/alarms?group=none");
        await AlarmLink(ann, "198.51.100.7").ClickAsync();
        await ann.Page.GetByText("Deny 198.51.100.7").WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task Undo_names_the_block_that_still_applies()
    {
        Team.Decide(DecisionKind.Commands, "do: deny\naddresses: [198.51.100.7, 192.0.2.1]");
        Team.Decide(DecisionKind.Commands, "do: deny\naddresses: [198.51.100.0/24]");
        await using var olga = await OpenAsync("olga", PersonRole.Operator, "/blocks");
        await olga.Page.GetByText("Deny 198.51.100.7").ClickAsync();
        await olga.Page.ConfirmAsync("Undo", "Undo now");
        await Expect(olga.Page.Locator("main .rule-note")).ToHaveTextAsync(["The block of 198.51.100.0/24 still applies."]);
        await olga.CheckBothAsync("a block that is undone");
    }

    [ToolFact("chromium")]
    public async Task A_block_is_green_only_after_a_firewall_has_fetched_it()
    {
        Team.Decide(DecisionKind.Commands, "do: deny\naddresses: [198.51.100.7]");
        Team.Report(CommandOutcome.Active, EnforcementDetail.Listed);
        await using var olga = await OpenAsync("olga", PersonRole.Operator, "/blocks");
        await olga.Page.Locator(".commands .mark-warn").GetByText("not enforced").WaitForAsync();
        await olga.Page.GetByText("Deny 198.51.100.7").ClickAsync();
        await olga.Page.Locator(".edge-states").GetByText(EnforcementDetail.Listed).WaitForAsync();
        await Expect(olga.Page.Locator("main .mark-good")).ToHaveCountAsync(0);

        Team.Report(CommandOutcome.Active, EnforcementDetail.Of(null, "bouncer 'fw' at 192.0.2.1"));
        await olga.Page.Locator(".facts .mark-good").GetByText("enforced").WaitForAsync();
        await olga.Page.Locator(".edge-states").GetByText("fetched by bouncer 'fw' at 192.0.2.1").WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task What_the_replicas_refuse_is_shown_with_their_reason_and_nothing_is_blocked()
    {
        Team.Decide(DecisionKind.Commands, "do: policy\nsecond_person: []\nnever: [203.0.113.0/24]");
        await using var olga = await OpenAsync("olga", PersonRole.Operator, "/blocks/order");
        await olga.Page.GetByLabel("Addresses").FillAsync("198.51.100.7, 127.0.0.1");
        await Button(olga, "Preview").ClickAsync();
        await olga.Page.GetByText("127.0.0.1 has the machine itself (loopback), which is never blocked").WaitForAsync();
        await olga.Page.GetByLabel("Addresses").FillAsync("203.0.113.20");
        await Button(olga, "Preview").ClickAsync();
        await Button(olga, "Deny now").ClickAsync();
        await olga.Page.GetByText("203.0.113.20: the policy of the domain never blocks 203.0.113.0/24").WaitForAsync();
        Assert.Empty(Team.Order.CommandsAfter(0).Commands);
    }

    [ToolFact("chromium")]
    public async Task Who_denies_an_address_that_somebody_allowed_is_told_before()
    {
        Team.Decide(DecisionKind.Commands, "do: allow\naddresses: [203.0.113.20]");
        await using var olga = await OpenAsync("olga", PersonRole.Operator, "/blocks/order");
        await olga.Page.GetByLabel("Addresses").FillAsync("203.0.113.20");
        await Button(olga, "Preview").ClickAsync();
        await olga.Page.GetByText("203.0.113.20 stays allowed at ").WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task A_viewer_sees_commands_and_is_offered_none()
    {
        Team.Decide(DecisionKind.Commands, "do: deny\naddresses: [198.51.100.7]\nreason: tries passwords");
        await using var vic = await OpenAsync("vic", PersonRole.Viewer, "/blocks");
        await vic.Page.GetByText("tries passwords").WaitForAsync();
        await Expect(vic.Page.Locator("main fluent-button")).ToHaveCountAsync(0);
        await vic.Page.GetByText("Deny 198.51.100.7").ClickAsync();
        await vic.Page.GetByRole(AriaRole.Heading, new() { Name = "History" }).WaitForAsync();
        await Expect(vic.Page.Locator("main fluent-button")).ToHaveCountAsync(0);
        await vic.Page.GotoAsync("/blocks/order?address=192.0.2.1");
        await vic.Page.GetByText("Your role does not allow this").WaitForAsync();
        await Expect(vic.Page.Locator("main fluent-button")).ToHaveCountAsync(0);
    }
}
