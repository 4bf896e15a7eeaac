using System.Text;
using Massif.Domain;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class IntelPageTests() : AlarmPages((600, "198.51.100.7"), (500, "203.0.113.9"))
{
    private const string Markup = "a.example/<img/src=x>";

    [ToolFact("chromium")]
    public async Task An_analyst_adds_a_list_searches_the_past_and_removes_the_list()
    {
        await using var ann = await OpenAsync("ann", PersonRole.Analyst, "/intel");
        var page = ann.Page;
        await page.GetByLabel("Name").FillAsync("bad");
        await AddAsync("198.51.100.7\n<b>x</b>");
        await page.GetByText("line 2: '<b>x</b>' is not").WaitForAsync();
        await AddAsync($"198.51.100.0/24\n{Markup}");
        await page.GetByRole(AriaRole.Gridcell, new() { Name = "active" }).WaitForAsync();
        await AddAsync("192.0.2.1");
        await page.GetByText("the list bad exists").WaitForAsync();
        await page.GetByLabel("Replace an existing list").CheckAsync();
        await AddAsync("indicator,expires\n192.0.2.1,2020-01-01T00:00:00Z", "Replace list");
        await page.GetByText("no usable indicators").WaitForAsync();
        await AddAsync($"198.51.100.7\n{Markup}", "Replace list");
        await page.GetByText("Indicators of bad added: 1, removed: 1.").WaitForAsync();
        await Expect(page.GetByLabel("Replace an existing list")).Not.ToBeCheckedAsync();
        await ann.CheckBothAsync("indicator lists");
        await page.GetByText("Search the last 30 days").ClickAsync();
        await page.GetByRole(AriaRole.Heading, new() { Name = "2 events" }).WaitForAsync();
        await Expect(page.GetByText("203.0.113.9")).ToHaveCountAsync(0);

        await page.GetByRole(AriaRole.Link, new() { Name = "Threat intel" }).ClickAsync();
        await page.GetByLabel("Address, domain").FillAsync($"https://{Markup}");
        await page.Keyboard.PressAsync("Enter");
        await page.GetByText($"Listed in bad as {Markup}").WaitForAsync();
        var (remove, confirm) = (page.GetByLabel("Remove: bad"), page.GetByText("Confirm removal"));
        await remove.DblClickAsync();
        await confirm.DispatchEventAsync("click", new { detail = 2 });
        await page.Keyboard.PressAsync("Escape");
        await Expect(confirm).ToHaveCountAsync(0);
        await remove.ClickAsync();
        await page.GetByText("Cancel").ClickAsync();
        await Expect(remove).ToBeFocusedAsync();
        await remove.ClickAsync();
        await Expect(page.GetByText("Cancel")).ToBeFocusedAsync();
        await ann.CheckBothAsync("a confirmation");
        await confirm.ClickAsync();
        await page.GetByText("is on no list").WaitForAsync();

        async Task AddAsync(string text, string button = "Add list")
        {
            await page.GetByLabel("File").UploadAsync("list.txt", Encoding.UTF8.GetBytes(text));
            await page.GetByText(button).ClickAsync();
        }
    }
}
