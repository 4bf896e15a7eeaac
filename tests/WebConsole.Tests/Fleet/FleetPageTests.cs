using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Fleet;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class FleetPageTests
{
    private const string First = "pipeline:\n  - {drop: noise, if: process.name == CRON}\n";

    [ToolFact("chromium")]
    public async Task A_dead_agent_is_down_and_a_double_click_retires_nothing_and_makes_one_token()
    {
        await using var team = await TestTeam.StartAsync();
        var report = new FleetInventory([new("web-1", 1, "0.4.0", 0), new("web-2", 300, "0.4.0", 0)]).Pack();
        foreach (var core in team.Replicas.Replicas) core.FleetReports = new([new(team.Key.Domain.Edges[0].Id, 0, 1, report)]);
        await using var open = await team.OpenAsync("ada", PersonRole.Administrator, "/agents");
        var page = open.Page;
        await Expect(page.Locator("tr:has(.mark-bad)")).ToContainTextAsync(["web-2"]);
        await page.GetByLabel("Retire: web-1").DblClickAsync();
        await page.GetByText("Confirm retirement").WaitForAsync();

        await page.GetByLabel("Its address").FillAsync("127.0.0.1:2515");
        await page.GetByText("Create token").DblClickAsync();
        var revoke = page.GetByText("Revoke", new() { Exact = true });
        await revoke.WaitForAsync();
        await Expect(page.GetByText("Create token")).ToBeDisabledAsync();
        await Expect(page.GetByText("Confirm retirement")).ToBeVisibleAsync(); // It outlasts a reload of the list.
        await Expect(page.Locator("[data-copy]")).ToHaveTextAsync(["Copy command", "Copy token"]);
        await open.CheckBothAsync("a new token");
        Assert.Equal((1, 0), (Roster().Invitations.Length, Roster().Retired.Length));

        await revoke.ClickAsync();
        await page.GetByText("Confirm revocation").ClickAsync();
        await page.GetByText("Its agents stay enrolled").WaitForAsync();
        Assert.Empty(Roster().Invitations);

        await page.GetByText("Confirm retirement").ClickAsync();
        await page.GetByText("Retired web-1.").WaitForAsync();

        FleetRoster Roster() => team.Order.Query(state => state.Get<AgreedFleet>().Current).Roster;
    }

    [ToolFact("chromium")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task An_administrator_retires_one_of_ten_thousand_agents_and_edits_and_rolls_back_a_configuration()
    {
        await using var team = await TestTeam.StartAsync();
        var edge = team.Key.Domain.Edges[0].Id;
        team.Decide(DecisionKind.Fleet, new FleetEdit(new ConfigurationEdit($"edge/{edge}", 0, First)).ToString());
        var agents = Enumerable.Range(0, 10_000).Select(i => new AgentStatus($"web-{i:0000}", i % 60, "<img src=x>", i));
        var report = new FleetInventory([.. agents], new(0, 1, "<b>port in use</b>"), Omitted: 3).Pack();
        foreach (var core in team.Replicas.Replicas) core.FleetReports = new([new(edge, 0, 1, report)]);

        await using var open = await team.OpenAsync("ada", PersonRole.Administrator, "/agents");
        var page = open.Page;
        await page.GetByText("omitted 3 agents").WaitForAsync();
        await page.GetByLabel("Filter").FillAsync("web-7777");
        await page.GetByText("7,777").WaitForAsync();
        await PressAsync("Retire", "Confirm retirement");
        await page.GetByText("retired", new() { Exact = true }).WaitForAsync();
        Assert.Equal("web-7777", State().Roster.Retired.Single().Name);
        await page.GetByLabel("Its address").FillAsync("127.0.0.1:2515");
        await PressAsync("Create token");
        await page.GetByText("sudo massif agent join").WaitForAsync();
        await open.CheckBothAsync("agents");

        await page.GetByRole(AriaRole.Link, new() { Name = $"edge/{edge}" }).ClickAsync();
        await page.GetByText("rejected: <b>port in use</b>").WaitForAsync();
        var editor = page.GetByLabel("Configuration", new() { Exact = true });
        await editor.FillAsync("pipline: []");
        await PressAsync("Review changes");
        await page.GetByRole(AriaRole.Alert).GetByText("pipline").WaitForAsync();
        await editor.FillAsync(First.Replace("CRON", "sshd", StringComparison.Ordinal));
        await page.GetByLabel("Sample log lines").FillAsync("Nov 21 12:00:00 web-1 sshd[7]: hello");
        await PressAsync("Review changes");
        await page.GetByText("dropped").First.WaitForAsync();
        await PressAsync("Apply", "Compare", "Apply");
        await page.GetByText("State: 1 pending").WaitForAsync();
        Assert.Equal([true, false, true], State().Configurations.Select(one => one.Text == First));
        await open.CheckBothAsync("configuration");

        await using var other = await team.OpenAsync("bob", PersonRole.Operator, "/agents");
        await other.Page.GetByText("web-0001").WaitForAsync();
        await Expect(other.Page.Locator("main td button, main form")).ToHaveCountAsync(0);

        FleetState State() => team.Order.Query(state => state.Get<AgreedFleet>().Current);

        async Task PressAsync(params string[] labels)
        {
            foreach (var label in labels) await page.GetByText(label, new() { Exact = true }).ClickAsync();
        }
    }
}
