using System.Globalization;
using System.Text;
using Massif.Domain;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>The two clocks of the console, with lines that arrive a day after they were written.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ClockPageTests
{
    private readonly DateTimeOffset _arrival = DateTimeOffset.UtcNow.AddMinutes(-10);

    private DateTimeOffset Written => _arrival.AddDays(-1);

    [ToolFact("chromium")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_zoom_keeps_the_clock_of_the_chart()
    {
        using var archive = new TestArchive();
        await using var team = await TestTeam.StartAsync(archive: archive.Open);
        Store(archive, [.. Enumerable.Repeat(Written, 33)]);

        await using var open = await team.OpenAsync("ann", PersonRole.Viewer, "/search?clock=arrival");
        var page = open.Page;
        await SearchAsync("@timestamp:[now-2d TO now-2h] AND timeout", "33 events");
        await page.GetByText("Arrival (UTC)").WaitForAsync();

        await SearchAsync("timeout | timechart span=5m count() | where count > 0", "1 row");
        await page.Locator("massif-chart :is(svg, canvas)").First.DragAcrossAsync(from: 0.25f, to: 0.75f);
        await page.GetByText(", by arrival").WaitForAsync(new() { State = WaitForSelectorState.Detached });
        await SearchAsync("timeout", "33 events");
        await page.GetByText("Event time (UTC)").WaitForAsync();

        await page.Locator(".time-picker summary").ClickAsync();
        await open.CheckBothAsync("the choice of a clock");
        await page.Locator(".time-picker select").SelectOptionAsync("arrival");
        await HeadingAsync("0 events");

        await SearchAsync("earliest=-2d latest=now timeout", "0 events");
        await page.GetByRole(AriaRole.Link, new() { Name = "Widen it to match the filter" }).ClickAsync();
        await HeadingAsync("33 events");

        async Task SearchAsync(string query, string heading)
        {
            await page.Locator("#condition").FillAsync(query);
            await page.Keyboard.PressAsync("Enter");
            await HeadingAsync(heading);
        }

        Task HeadingAsync(string name) => page.GetByRole(AriaRole.Heading, new() { Name = name, Exact = true }).WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task Late_events_have_their_own_times_on_every_page()
    {
        using var archive = new TestArchive();
        await using var team = await TestTeam.StartAsync(archive: archive.Open);
        DateTimeOffset[] times = [Written, Written.AddMinutes(-5), Written.AddMinutes(-10)]; // The newest file comes first.
        Store(archive, times);
        var shown = Array.ConvertAll(times, time => time.ToString("HH:mm:ss", CultureInfo.InvariantCulture));
        var range = $"since={SearchLink.Rfc3339(Written.AddHours(-1))}&until={SearchLink.Rfc3339(Written.AddHours(1))}";

        await using var open = await team.OpenAsync("ann", PersonRole.Viewer, $"/search?where=timeout&{range}");
        var page = open.Page;
        await Assertions.Expect(page.Locator(".event-grid time")).ToContainTextAsync(shown);
        await page.Locator(".open-event").First.ClickAsync();
        await Assertions.Expect(page.Locator(".details").GetByText("Arrived")).ToContainTextAsync("late");
        await page.GetByText("Surrounding events").ClickAsync();
        await page.GetByText("No earlier events").WaitForAsync();
        await Assertions.Expect(page.Locator(".event-grid time")).ToContainTextAsync(Enumerable.Reverse(shown));

        await page.GotoAsync($"/entities/host?value=web-1&{range}");
        await ExpectAsync("Events in this range", "3");
        await ExpectAsync("First seen", shown[^1][..5]);
        await ExpectAsync("Last seen", shown[0][..5]);
        await page.GotoAsync($"/entities/host?value=web-1&{range}&clock=arrival");
        await page.GetByText(", by arrival").WaitForAsync();
        await ExpectAsync("Events in this range", "0");

        Task ExpectAsync(string term, string text) =>
            Assertions.Expect(page.Locator($"dt:text-is('{term}') + dd")).ToContainTextAsync(text);
    }

    private void Store(TestArchive archive, DateTimeOffset[] times)
    {
        var lines = times.Select(time => Encoding.UTF8.GetBytes($"<14>1 {time.UtcDateTime:s}Z web-1 app - - - timeout"));
        archive.Add(Samples.Batch(_arrival.ToUnixTimeSeconds() * 1_000_000_000, lines));
        archive.Open.Commit(100);
    }
}
