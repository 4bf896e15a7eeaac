using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class DashboardPageTests(DashboardFixture domain) : IClassFixture<DashboardFixture>
{
    private const string Yaml = """
        title: <img src=x> Logins
        panels:
          - {title: Broken, chart: bars, field: user.nmae}
          - {title: Addresses, chart: table, field: source.ip, count: alarms}
        """;

    [ToolFact("chromium")]
    public async Task An_analyst_imports_repairs_saves_and_exports_a_dashboard()
    {
        await using var open = await domain.Team.OpenAsync("ann", PersonRole.Analyst, "/dashboards");
        var page = open.Page;
        await Link(page, "Create or import").ClickAsync();
        await page.GetByLabel("Import").UploadAsync("logins.yaml", Encoding.UTF8.GetBytes(Yaml));
        await page.GetByText("Did you mean user.name?").WaitForAsync();
        await Link(page, "203.0.113.2").WaitForAsync();
        await page.GetByLabel("Group by field").FillAsync("user.name");
        await page.GetByLabel("Name in URLs").FillAsync("logins");
        await page.Locator("massif-chart").WaitForAsync();
        await open.CheckBothAsync("editor");
        await Button(page, "Save").ClickAsync();

        await page.GetByRole(AriaRole.Heading, new() { Name = "<img src=x> Logins" }).WaitForAsync();
        var download = await page.RunAndWaitForDownloadAsync(() => Link(page, "Export").ClickAsync());
        var saved = domain.Team.Order.Query(state => state.Workspace.Current.Find(WorkspaceItemType.Dashboard, "logins"))!;
        Assert.Equal(saved.Text, await File.ReadAllTextAsync(await download.PathAsync()));
        await Button(page, "Delete").DblClickAsync();
        await Button(page, "Delete for everyone").WaitForAsync();
        await open.CheckBothAsync("dashboard");
        await Button(page, "Cancel").ClickAsync();
        await Link(page, "203.0.113.2").ClickAsync();
        await page.GetByRole(AriaRole.Heading, new() { Name = "1 matching alarm" }).WaitForAsync();
        await open.CheckAsync("matching alarms");

        await page.GoBackAsync();
        await Link(page, "Edit").ClickAsync();
        await Button(page, "Add panel").ClickAsync();
        domain.Team.Decide(WorkspaceEdit.DecisionKind, new WorkspaceEdit(saved.Type, saved.Name, saved.Version, Yaml).ToString());
        await Button(page, "Save").ClickAsync();
        await page.GetByText("was changed by operator").WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task A_search_from_local_storage_can_be_shared_with_a_viewer()
    {
        await using var bob = await domain.Team.OpenAsync("bob", PersonRole.Analyst, "/search");
        await bob.Page.RunAsync("localStorage.setItem('searches', JSON.stringify([{ name: 'Old', address: '/search?where=root' }]))");
        await Button(bob.Page, "Saved searches").ClickAsync();
        await Link(bob.Page, "Old").ClickAsync();
        await Expect(bob.Page).ToHaveURLAsync("/search?where=root");
        await Link(bob.Page, "Old").WaitForAsync(new() { State = WaitForSelectorState.Detached });
        await Button(bob.Page, "Saved searches").ClickAsync();
        await bob.Page.GetByLabel("Save the current search as").FillAsync("<b>Root</b>");
        await Button(bob.Page, "Save for the team").ClickAsync();
        await Link(bob.Page, "<b>Root</b>").WaitForAsync();
        var first = VersionOfSearch();
        await bob.Page.GetByLabel("Save the current search as").FillAsync("<b>Root</b>");
        await bob.Page.Keyboard.PressAsync("Enter");
        await bob.Page.GetByText("Choose another name, or replace it").WaitForAsync();
        await Button(bob.Page, "Replace for the team").ClickAsync();
        await Button(bob.Page, "Cancel").WaitForAsync();
        await bob.CheckBothAsync("saved searches");
        Assert.Equal(first, VersionOfSearch());
        await Button(bob.Page, "Confirm replacement").ClickAsync();
        await Expect(Button(bob.Page, "Replace for the team")).ToHaveCountAsync(0);
        Assert.NotEqual(first, VersionOfSearch());

        await using var vic = await domain.Team.OpenAsync("vic", PersonRole.Viewer, "/search");
        await Button(vic.Page, "Saved searches").ClickAsync();
        await Expect(Link(vic.Page, "<b>Root</b>")).ToHaveAttributeAsync("href", "/search?where=root");
        await Expect(Button(vic.Page, "Save for the team")).ToHaveCountAsync(0);

        long VersionOfSearch() =>
            domain.Team.Order.Query(state => state.Workspace.Current.Find(WorkspaceItemType.Search, "<b>Root</b>"))!.Version;
    }

    private static ILocator Link(IPage page, string name) => page.GetByRole(AriaRole.Link, new() { Name = name, Exact = true });

    private static ILocator Button(IPage page, string name) => page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });
}
