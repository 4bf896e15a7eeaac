using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Reports;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

[Trait(Tier.Name, Tier.System)]
public sealed class ReportPageTests
{
    [ToolFact("chromium")]
    public async Task An_analyst_schedules_a_search_and_removes_it()
    {
        using var archive = new TestArchive();
        await using var team = await TestTeam.StartAsync(archive: archive.Open);
        await using var open = await team.OpenAsync("ann", PersonRole.Analyst, "/dashboards/overview?where=host.name:web-1");
        var page = open.Page;
        var schedule = page.GetByRole(AriaRole.Link, new() { Name = "Schedule", Exact = true });
        await schedule.ClickAsync();
        await page.GetByText("There is no mail output").WaitForAsync();
        await page.GetByText("Filter: host.name:web-1").WaitForAsync();

        team.Decide(
            DecisionKind.Outputs, "outputs: [{name: mail, gateway: gateway1, send: incidents, to: {kind: mail, address: a@example.org}}]");
        using var gateway = new VotingClient(team.Replicas.Options with { Certificate = team.Replicas.Domain.Gateway() });
        await page.GotoAsync("/search?where=sshd&columns=user.name,message");
        await schedule.ClickAsync();
        await page.GetByLabel("Name", new() { Exact = true }).FillAsync(" Failed logins");
        await page.GetByLabel("Format").SelectOptionAsync("Csv");
        await open.CheckBothAsync("schedule");
        Assert.NotNull(await gateway.QueryAsync(ReportApi.Due, Empty.Value, default));
        await page.GetByRole(AriaRole.Button, new() { Name = "Schedule", Exact = true }).ClickAsync();
        await page.GetByText("Mondays at 06:00 UTC").WaitForAsync();
        await open.CheckBothAsync("scheduled reports");
        var saved = Assert.Single(team.Order.Query(state => state.Get<AgreedReports>().Current).Reports).Definition;
        Assert.Equal(("failed-logins", "sshd", ReportFormat.Csv), (saved.Name, saved.Search, saved.Format));
        Assert.Equal("user.name,message", saved.Columns);

        await page.GetByLabel("Remove: failed-logins").ClickAsync();
        await page.GetByText("Remove for everyone").ClickAsync();
        await page.GetByText("No report is scheduled").WaitForAsync();
    }
}
