using System.Text;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query.Intel;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>The first core has other events, alarms, rules, lists and dashboards than the rest, and claims later versions.</summary>
[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class EveryPageTests(EveryPageTests.LyingDomain domain) : IClassFixture<EveryPageTests.LyingDomain>
{
    private const string Real = "198.51.100.7", Fake = "203.0.113.66";

    [ToolFact("chromium")]
    public async Task A_lying_core_changes_no_page_and_all_are_accessible()
    {
        (string Path, string Expected)[] pages =
        [
            ("/", Real), ("/search", "genuine"), ("/alarms", Real), ("/incidents", Real), ("/dashboards", "genuine"),
            ("/response", "genuine"),
            ("/dashboards/authentication", Real), ("/entities/host?value=genuine", Real), ("/rules", "login after brute force"),
            ("/attack", "Brute Force"), ($"/intel?value={Real}", "Listed in genuine"), ("/sources", "genuine"), ("/audit", "genuine"),
            ("/processes", "no unlocking with admin rights"),
            ("/exposure", "genuine"), ("/evidence", "There are no records"), ("/agents", "group/genuine"),
        ];
        await using var open = await domain.Team.OpenAsync("ann", PersonRole.Analyst, "/account");
        await open.ForbidAsync($"bogus|{Fake}");

        // The tests of each page check the other two combinations, and in CI a wide and light screen.
        foreach (var screen in Screen.ForTier(Screen.NarrowDark, inDeepTier: Screen.WideLight))
        {
            await open.ShowOnAsync(screen);
            foreach (var (path, expected) in pages)
            {
                await NavigateAsync(open.Page, path);
                await open.Page.Locator("main:not(:has(.waiting))", new() { HasText = expected }).WaitForAsync();
                await open.CheckAsync($"{path} on {screen}");
            }
        }
    }

    [ToolFact("chromium")]
    public async Task Labels_and_tooltips_of_a_chart_stay_text_and_a_bar_leads_to_its_events()
    {
        await using var open = await domain.Team.OpenAsync("bob", PersonRole.Viewer, "/dashboards/genuine");
        var chart = open.Page.Locator("massif-chart");
        await chart.GetByText("__proto__").WaitForAsync();
        await open.Page.WaitForFunctionAsync("() => Object.keys(Object.prototype).length === 0");
        var bar = chart.Locator("path[fill]:not([fill=none])").First;
        await bar.HoverAsync();
        await chart.Locator("strong", new() { HasText = "<i>{a|b}" }).WaitForAsync();
        await open.Page.Mouse.DownAsync();
        await open.Page.Mouse.UpAsync();
        await open.Page.GetByRole(AriaRole.Heading, new() { Name = "2 events" }).WaitForAsync();
    }

    /// <summary>Goes to another page as a link does, which keeps the scripts loaded, and waits until the previous one is gone.</summary>
    private static async Task NavigateAsync(IPage page, string path)
    {
        await page.Locator("h1").RunAsync("(heading, path) => { window.previous = heading; Blazor.navigateTo(path); }", path);
        await page.WaitForFunctionAsync("() => !previous.isConnected");
    }

    public sealed class LyingDomain : IAsyncLifetime, IDisposable
    {
        private readonly TestArchive _real = new(), _fake = new();

        internal TestTeam Team { get; private set; } = null!;

        public async Task InitializeAsync()
        {
            Team = await TestTeam.StartAsync(archive: _real.Open);
            var (liar, digest) = (Team.Replicas.Replicas[0], RuleSnapshot.Read(ShippedRules.Text)!.Digest);
            foreach (var core in Team.Replicas.Replicas) core.Lie = status => status with { VoteLog = "ok", RulesDigest = digest };
            (liar.Order, Team.Replicas.OwnArchives[0]) = (new(Team.Key.Domain), _fake.Open);
            Decide(liar.Order, DecisionKind.People, "people: [{name: ann, role: analyst}, {name: ada, role: administrator}]");
            Decide(liar.Order, DecisionKind.Rules, "rules: [{id: bogus, version: 1, title: bogus, where: exists tags, key: [source.ip]}]");
            Fill(Team.Order, _real, "genuine", Real, 1, 2, 3);
            Fill(liar.Order, _fake, "bogus", Fake, 0);
        }

        public async Task DisposeAsync() => await Team.DisposeAsync();

        public void Dispose()
        {
            _real.Dispose();
            _fake.Dispose();
        }

        private static void Decide(FakeOrder order, string kind, string text) =>
            Assert.Null(order.Force(new(kind, 1, "operator", DateTimeOffset.UtcNow, text, default)));

        private void Fill(FakeOrder order, TestArchive archive, string name, string address, params int[] cores)
        {
            var lines = new[] { "<i>{a|b}", "<i>{a|b}", "__proto__" }.Select(user =>
                Encoding.UTF8.GetBytes($"<38>1 - {name} sshd 7 - - Failed password for {user} from {address} port 22 ssh2"));
            var batch = Samples.Batch((DateTimeOffset.UtcNow.ToUnixTimeSeconds() - 120) * 1_000_000_000, lines);
            archive.Add(batch);
            archive.Open.Commit(archive.Open.Next + 1);
            Team.Replicas.Deliver(1, batch, cores);
            var list = IntelClient.Plan(name, null, [new(IndicatorKey.Parse(Real), Indicator.Never)], null).Single();
            Decide(order, IntelEdit.DecisionKind, list.ToString());
            Decide(order, DecisionKind.Policy, new PolicyDecision(0, $"organization: {name}").ToString());
            Decide(order, DecisionKind.Scans, ExposurePageTests.ScanOf(name));
            Decide(order, DecisionKind.Fleet, new FleetEdit(new ConfigurationEdit($"group/{name}", 0, "pipeline: []\n")).ToString());
            var dashboard = $"title: {name}\npanels: [{{title: Users, chart: bars, field: user.name}}]\n";
            Decide(order, WorkspaceEdit.DecisionKind, new WorkspaceEdit(WorkspaceItemType.Dashboard, name, 0, dashboard).ToString());
        }
    }
}
