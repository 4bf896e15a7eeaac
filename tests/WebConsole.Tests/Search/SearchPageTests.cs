using Massif.Events;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>The tools of the Search page in a browser. Each test that adds events has its own host and day.</summary>
[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class SearchPageTests(ConsoleFixture console) : IClassFixture<ConsoleFixture>
{
    private static readonly string[] FirstFields = ["user.name", "source.ip", "host.name"];

    [ToolFact("chromium")]
    public async Task The_time_is_typed_shifted_dragged_and_kept_by_pivots()
    {
        await using var open = await console.OpenAsync("/search?since=recently&columns=user.name,message");
        var page = open.Page;
        await page.GetByText("'recently' is not a valid start time").WaitForAsync();
        await Expect(page.GetByLabel("Results")).ToHaveCountAsync(0);
        Assert.Equal(400, (await page.APIRequest.GetAsync("/export?since=recently&columns=user.name,message")).Status);

        await page.Locator("#condition").FillAsync("user.name:(root OR admin) -198.51.100.7");
        await page.Locator(".time-picker summary").ClickAsync();
        await TypeStartAsync("now+1h");
        await page.GetByText("must be before the end").WaitForAsync();
        await open.CheckBothAsync("the time picker");
        await TypeStartAsync("90m");
        await CountAsync(page, 6);
        await page.Locator(".event-grid").GetByText("root", new() { Exact = true }).First.ClickAsync();
        await Expect(page.GetByText("Open user page")).ToHaveAttributeAsync("href", "/entities/user?value=root&range=90m");
        await page.GetByText("Search only this").ClickAsync();
        await CountAsync(page, 9);
        await page.GetByText("Last 90 minutes").WaitForAsync();

        await page.GetByLabel("Earlier").ClickAsync();
        await CountAsync(page, 0);
        await page.GetByLabel("Later").ClickAsync();
        await CountAsync(page, 9);
        await page.Locator("massif-chart :is(svg, canvas)").First.DragAcrossAsync(from: 0.25f, to: 0.5f);
        await CountAsync(page, 0);

        async Task TypeStartAsync(string text)
        {
            await page.GetByRole(AriaRole.Textbox, new() { Name = "From" }).FillAsync(text);
            await page.Keyboard.PressAsync("Enter");
        }
    }

    [ToolFact("chromium")]
    public async Task Sorting_covers_all_matches_and_exports_follow_the_table()
    {
        foreach (var (first, count) in new[] { (20, 20), (9, 1), (40, 99) })
            Store(DateTimeOffset.UtcNow.AddDays(-3), Logins("sorted", first, count));
        await using var open = await console.OpenAsync("/search?where=host.name:sorted&range=7d&columns=user.name,message");
        var page = open.Page;
        await page.GetByText("Show more").ClickAsync();
        await page.GetByText("Showing 100 of 120").WaitForAsync();
        await page.GetByLabel("Filter fields").FillAsync("source.po");
        await page.GetByLabel("Add column source.port").ClickAsync();
        await page.GetByLabel("Move source.port left").ClickAsync();
        await page.Locator("th:nth-child(2)").GetByLabel("Sort by source.port").PressAsync("Enter");
        await page.Locator(".event-grid tbody tr:first-child .v[data-value='9']").WaitForAsync();
        await page.ExpectParameterAsync("columns", "source.port,user.name,message");
        await page.ExpectParameterAsync("sort", "source.port");
        await CountAsync(page, 120);
        await page.GetByText("Query syntax").ClickAsync();
        await open.CheckBothAsync("a sorted table");

        var csv = await ExportAsync("CSV, these columns");
        Assert.Equal((121, "\uFEFFtime,source.port,user.name,message", "9"), (csv.Length, csv[0], csv[1].Split(',')[1]));
        var json = new EventFields((await ExportAsync("JSON Lines, these columns"))[0]);
        Assert.Equal(csv[1], string.Join(',', json.All.Select(value => value.Value)));

        async Task<string[]> ExportAsync(string link)
        {
            var response = await page.APIRequest.GetAsync(await page.GetByText(link).WaitForPropertyAsync("href", "sort=source.port"));
            return (await response.TextAsync()).TrimEnd().Split('\n');
        }
    }

    [ToolFact("chromium")]
    public async Task An_event_leads_to_its_neighbors()
    {
        var time = DateTimeOffset.UtcNow.AddDays(-10);
        Store(time, Logins("near", 100, 20));
        Store(time.AddMinutes(1), [.. Logins("near", 120, 5), .. Logins("other", 999, 1)]);
        Store(time.AddMinutes(2), Logins("near", 125, 8));
        await using var open = await console.OpenAsync(
            "/search?where=host.name:near+source.port:122&range=30d&columns=source.port,message");
        var page = open.Page;
        await page.Locator(".open-event").First.PressAsync("Enter");
        foreach (var (position, name) in FirstFields.Index())
            await Expect(page.Locator(".details dt").Nth(position)).ToHaveTextAsync(name);
        await open.CheckBothAsync("an event");
        await page.GetByText("Surrounding events").ClickAsync();
        await page.Locator("tr:has([aria-current]) .v[data-value='122']").WaitForAsync();
        await Expect(page.Locator(".event-grid .v")).ToHaveTextAsync(Enumerable.Range(112, 21).Select(port => $"{port}"));
        await page.GetByText("No later events").WaitForAsync();
        await open.CheckBothAsync("surrounding events");
        await page.GetByText("Show earlier events").ClickAsync();
        await page.GetByText("No earlier events").WaitForAsync();
        await page.GetByText("All events").ClickAsync();
        await page.Locator(".v[data-value='999']").ClickAsync();
        await page.GetByText("Search only this").ClickAsync(); // The default range would not reach back ten days.
        await CountAsync(page, 1);
    }

    [ToolFact("chromium")]
    public async Task Matches_are_highlighted_as_text_and_neighbors_can_be_those_of_a_file()
    {
        foreach (var (file, text) in new[] { ("a", "<b>Refund</b> \u202e paid"), ("b", "elsewhere"), ("a", "next") })
        {
            var line = System.Text.Encoding.UTF8.GetBytes($"<13>1 - marked shop - - - {text}");
            var time = DateTimeOffset.UtcNow.AddDays(-15).ToUnixTimeMilliseconds() * 1_000_000;
            console.Store(Samples.Batch(time, [line], draft => draft.AddAttribute("file"u8, file == "a" ? "/a.log"u8 : "/b.log"u8)));
        }

        var query = Uri.EscapeDataString("host.name:marked \"<b>refund\" (shop OR NOT paid)");
        await using var open = await console.OpenAsync($"/search?where={query}&range=30d");
        var page = open.Page;
        await Expect(page.Locator(".grid mark")).ToHaveTextAsync(["marked", "<b>Refund"]);
        await Expect(page.Locator("td.line-cell")).ToHaveTextAsync("<b>Refund</b> \\u202e paid");
        await page.Locator(".open-event").First.ClickAsync();
        await Expect(page.Locator(".details .v[data-field='process.name'] mark")).ToHaveTextAsync("shop");
        await open.CheckBothAsync("highlights");

        await page.GetByText("Surrounding events").ClickAsync();
        await Expect(page.Locator("td.line-cell")).ToHaveCountAsync(3);
        await page.GetByText("File /a.log on marked").ClickAsync();
        await Expect(page.Locator("td.line-cell")).ToContainTextAsync(["paid", "next"]);
        await Expect(page.Locator("td.line-cell")).ToHaveCountAsync(2);
    }

    [ToolFact("chromium")]
    public async Task Labels_have_top_values_and_an_unknown_column_is_an_error()
    {
        var (batch, draft) = (new BatchBuilder(), new EventDraft());
        draft.Reset("labeled"u8);
        draft.TimeObserved = DateTimeOffset.UtcNow.AddDays(-20).ToUnixTimeSeconds() * 1_000_000_000;
        Assert.True(batch.TryAdd(draft));
        draft.AddAttribute("site"u8, "<b>"u8);
        Assert.True(batch.TryAdd(draft));
        console.Store(batch.Build());
        await using var open = await console.OpenAsync("/search?where=labeled&range=30d&columns=usr.name");
        var page = open.Page;
        await page.GetByText("There is no column 'usr.name'. Did you mean user.name?").WaitForAsync();
        await page.GetByText("Reset the table").ClickAsync();
        await CountAsync(page, 2);
        await page.GetByText("labels.site", new() { Exact = true }).ClickAsync();
        await page.Locator(".top-values").GetByText("<b>").ClickAsync();
        await page.GetByText("Include", new() { Exact = true }).ClickAsync();
        await CountAsync(page, 1);
    }

    private void Store(DateTimeOffset time, string[] lines) => console.Store(ConsoleFixture.Batch(time, lines));

    private static Task CountAsync(IPage page, int count) =>
        page.GetByRole(AriaRole.Heading, new() { Name = Text.Count(count, "event", "events"), Exact = true }).WaitForAsync();

    private static string[] Logins(string host, int firstPort, int count) => [.. Enumerable.Range(firstPort, count)
        .Select(port => $"<38>1 - {host} sshd 7 - - Accepted password for deploy from 192.0.2.4 port {port} ssh2")];
}
