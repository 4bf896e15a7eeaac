using Massif.Contracts;
using Massif.Domain;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class TopicPageTests(ConsoleFixture console) : IClassFixture<ConsoleFixture>
{
    private const string Markup = "<img src=x><b>bold</b>";

    [ToolFact("chromium")]
    public async Task A_thousand_topics_can_be_paged_and_filtered_and_their_names_stay_text()
    {
        using var keys = NodeKeys.Create();
        var order = new FakeOrder(console.Replicas.Domain.With(new DomainOperator("operator", OperatorRole.Admin, keys.Public.Signature)));
        string[] names = [.. Enumerable.Range(0, 1_000).Select(i => $"dam-{i:000}")];
        var edits = new TopicDecision(
            [.. names.Select(name => new ClientEdit(TopicAction.Add, name, new('a', 64)))],
            [
                new(TopicAction.Add, Markup, Subscribe: names, Order: TopicOrder.None, Tolerate: TopicTolerance.Crash),
                .. names.Select(name => new TopicEdit(TopicAction.Add, $"plant/{name}/level", [name], [names[0]])),
            ]);
        Assert.Null(order.Force(new(TopicTable.DecisionKind, 1, "operator", DateTimeOffset.UtcNow, edits.ToString(), default)));
        foreach (var replica in console.Replicas.Replicas) replica.Order = order;

        await using var open = await console.OpenAsync("/topics");
        var (page, rows) = (open.Page, open.Page.Locator("tbody tr"));
        await page.GetByText(Markup).WaitForAsync();
        await Expect(rows).ToHaveCountAsync(50);
        await Expect(rows.Locator("img, b")).ToHaveCountAsync(0);
        await page.GetByRole(AriaRole.Link, new() { Name = "Next" }).ClickAsync();
        await page.GetByText("plant/dam-098/level").WaitForAsync();
        await page.GetByLabel("Filter").FillAsync("dam-777");
        await page.GetByText("dam-777, dam-000").WaitForAsync();
        await Expect(rows).ToHaveCountAsync(2);
        await open.CheckBothAsync("topics");
        await page.GetByRole(AriaRole.Link, new() { Name = "Clients" }).ClickAsync();
        await rows.Filter(new() { HasText = "password" }).Filter(new() { HasText = "plant/dam-777/level" }).First.WaitForAsync();
    }
}
