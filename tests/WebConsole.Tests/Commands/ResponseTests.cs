using Massif.Admin;
using Massif.Analysis;
using Massif.Analysis.Policies;
using Massif.Client;
using Massif.Domain;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class ResponseTests(ResponseFixture domain) : IClassFixture<ResponseFixture>
{
    [Theory]
    [InlineData("web-taken", null, 7, "at least 2 connections.", "only part of the period")]
    [InlineData("web-taken", "web-1", 30, "at least 3 connections.", "only part of the period")]
    [InlineData("web-taken", null, 1, "unknown", "no connection data")]
    [InlineData("night", null, 7, "at least 1 connection.", "only part of the period")]
    [InlineData("isolated", null, 7, "at least 3 connections and 1 login.", "were not counted: other")]
    [InlineData("unlogged", null, 7, "unknown", "on any port from 10.0.8.0/24 to 10.0.0.5")]
    [InlineData("account-taken", null, 7, "at least 1 login.", "no logins from")]
    [InlineData("account-taken", "bob", 1, "unknown", "no successful logins")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_trial_counts_hits_and_names_missing_data(string name, string? subject, int days, string summary, string warning)
    {
        using var cores = new VotingClient(domain.Team.Replicas.Options);
        var result = await TrialOf(TrialSources.Of(cores)).RunAsync(name, subject, DateTimeOffset.UtcNow.AddDays(-days), default);
        Assert.False(result.Failed, string.Join('\n', result.Warnings));
        Assert.Contains(summary, result.Summarize(), StringComparison.Ordinal);
        Assert.Contains(warning, string.Join('\n', result.Warnings), StringComparison.Ordinal);
        Assert.Equal(summary == "unknown", result.Commands.All(command => command.Hits is null));
        Assert.Equal(name == "web-taken" ? new("logins", 2, 1) : null, result.Alarms.SingleOrDefault());
    }

    [Fact]
    public async Task A_failed_search_is_not_reported_as_zero_hits()
    {
        using var cores = new VotingClient(domain.Team.Replicas.Options);
        var sources = TrialSources.Of(cores) with
        {
            Search = async (request, cancel) =>
                request.Kind == SearchKind.Rows ? new(null, new(1, 1), [], "timeout") : await cores.SearchAsync(request, cancel),
        };
        var result = await TrialOf(sources).RunAsync("account-taken", "bob", ResponseFixture.Day, default);
        Assert.True(result is { Failed: true, Commands: [{ Hits: null }] });
    }

    [ToolFact("chromium")]
    public async Task An_analyst_proposes_the_best_countermeasure_and_an_operator_approves_and_ends_it()
    {
        await using var ann = await domain.Team.OpenAsync("ann", PersonRole.Analyst, await IncidentPathAsync());
        var rows = ann.Page.Locator(".countermeasure");
        await rows.First.GetByText("61.84%").WaitForAsync();
        await Expect(rows.Locator("h3")).ToHaveTextAsync(["1. Block", "2. Suspend", "3. <i>Shut down</i>"]);
        await Expect(rows.Locator("button")).ToHaveCountAsync(1); // The alarm names no account, so nothing offers to suspend all.
        await ann.Page.GetByText("What changes the ranking").ClickAsync();
        await ann.Page.GetByText("is 22,500 instead of 45,000").WaitForAsync();
        await PressAsync(rows, "Propose");
        await rows.GetByText("restrict 10.0.1.11 to 10.0.0.5 tcp/5432").WaitForAsync();
        await ann.CheckBothAsync("countermeasures");
        await PressAsync(rows, "Confirm");
        await rows.GetByText("awaiting approval").WaitForAsync();
        await rows.GetByRole(AriaRole.Link, new() { Name = "Try" }).ClickAsync();
        await ann.Page.GetByText("at least 2 connections").WaitForAsync();
        await ann.CheckBothAsync("trial");
        await ann.Page.GetByLabel("Subject").FillAsync("db-1");
        await ann.Page.Keyboard.PressAsync("Enter");
        await ann.Page.GetByText("db-1 is not a member of web").WaitForAsync();

        await using var otto = await domain.Team.OpenAsync("otto", PersonRole.Operator, "/response");
        var active = otto.Page.GetByRole(AriaRole.Region, new() { Name = "Active contexts" });
        await PressAsync(active, "Approve", "Confirm");
        await active.GetByText("active, not confirmed").WaitForAsync();
        await active.GetByText("sent, not confirmed yet").WaitForAsync();
        await otto.CheckBothAsync("response policy");
        await PressAsync(active, "End", "Confirm");
        await active.GetByText("No context is active").WaitForAsync();
        await otto.Page.GetByRole(AriaRole.Link, new() { Name = "Assets and zones" }).ClickAsync();
        await otto.Page.GetByText("<b>finance</b>").WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task A_viewer_has_no_buttons_and_a_user_limited_to_channels_sees_no_policy()
    {
        await using var open = await domain.Team.OpenAsync("vera", PersonRole.Viewer, "/response");
        await open.Page.GetByText("All contexts").WaitForAsync();
        await Expect(open.Page.Locator(".context-actions button")).ToHaveCountAsync(0);
        domain.Team.Decide(DecisionKind.People, domain.Team.Order.PeopleNow.With(new("vera", PersonRole.Viewer) { Channels = ["events"] }));
        await TestTeam.EnterPasswordAsync(open.Page, "vera"); // A change of channels ends the session.
        await open.Page.GetByText("requires access to all channels").WaitForAsync();
        await open.Page.GotoAsync(await IncidentPathAsync());
        await open.Page.GetByText("What to do next").WaitForAsync();
        await Expect(open.Page.Locator(".response")).ToHaveCountAsync(0);
    }

    private static ContextTrial TrialOf(TrialSources sources)
    {
        var assets = AssetReader.Parse("assets", ResponseFixture.AssetText, new())!;
        return new(PolicyReader.Parse("policy", ResponseFixture.PolicyText, assets, new())!, assets, sources);
    }

    // A click can miss a button that moves when the rows above it load.
    private static async Task PressAsync(ILocator parent, params string[] buttons)
    {
        foreach (var name in buttons) await parent.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).PressAsync("Enter");
    }

    private async Task<string> IncidentPathAsync()
    {
        using var cores = new VotingClient(domain.Team.Replicas.Options);
        return $"/incidents/{(await cores.GetAlarmsAsync(default)).Alarms.Single(alarm => alarm.Key[0].Value == "198.51.100.7").Id}";
    }
}
