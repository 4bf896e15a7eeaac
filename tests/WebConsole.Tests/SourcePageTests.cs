using System.Text;
using Massif.Contracts;
using Massif.Events;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>The Sources and Outputs pages in a browser.</summary>
[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class SourcePageTests(ConsoleFixture console) : IClassFixture<ConsoleFixture>
{
    [ToolFact("chromium")]
    public async Task Sources_have_states_counts_and_unparsed_samples()
    {
        foreach (var core in console.Replicas.Replicas) core.Order = new(console.Replicas.Domain.With());
        var now = DateTimeOffset.UtcNow;
        console.Deliver(now, ["<13>1 - app-1 shop - - - order", "<13>1 - - shop - - - order"]);
        console.Deliver(JsonFrom("/var/log/a.json", now));
        console.Deliver(JsonFrom("/var/log/b.json", now));
        console.Deliver(now.AddDays(-3), ["<13>1 - db-1 sshd - - - last words"]);
        console.Deliver(Silence("db-1", now.AddDays(-2)));
        console.Deliver(Silence("web-1", now.AddHours(-1))); // It has sent events since.
        await using var open = await console.OpenAsync("/sources");
        var page = open.Page;
        await RowAsync(@"db-1 silent 3 days \S+ \S+ 0 ");
        await RowAsync(@"web-1 idle 1\d min \S+ \S+ 10 0.9 KiB 0 \/ min 1 \(10 %\)");
        await RowAsync(@"app-1 sending \d+ s \S+ \S+ 3 2.1 KiB 0.6 \/ min 1 \(33 %\)"); // Its JSON is parsed.
        await RowAsync(@"\(no host\) sending");
        await open.CheckBothAsync("sources");
        await page.GetByLabel("Not sending (2)").CheckAsync();
        await Expect(page.Locator(".sources tbody td:first-child")).ToHaveTextAsync(["db-1", "web-1"]);
        await page.GetByLabel("Not sending").UncheckAsync();

        await page.GetByRole(AriaRole.Link, new() { Name = "Files" }).ClickAsync();
        await RowAsync(@"\/var\/log\/a.json sending \d+ s \S+ \S+ 1 1.0 KiB 0.2 \/ min none");
        await RowAsync(@"\/var\/log\/b.json sending");
        await RowAsync(@"\(no file\) partly silent \d+ s \S+ \S+ 12 ");
        await page.GetByRole(AriaRole.Link, new() { Name = "Hosts" }).ClickAsync();

        await page.Locator(".sources").GetByText("web-1").ClickAsync();
        await RowAsync(@"sshd idle 1\d min \S+ \S+ 10 ");
        await Expect(page.Locator(".unparsed")).ToContainTextAsync("<script>");
        await Expect(page.Locator(".unparsed")).Not.ToContainTextAsync("order");
        await open.CheckAsync("a source");

        // Replayed lines that have just arrived are in the past, in every column.
        var old = Encoding.UTF8.GetBytes($"<13>1 {now.AddHours(-2).UtcDateTime:s}Z old-1 shop - - - order");
        console.Deliver(Samples.Batch(now.ToUnixTimeMilliseconds() * 1_000_000, [old], draft => draft.Flags |= EventFlags.Replayed));
        await page.GotoAsync("/sources");
        await RowAsync(@"old-1 idle 2 h \S+ \S+ 1 0.0 KiB 0 \/ min");

        Task RowAsync(string pattern) => page.GetByRole(AriaRole.Row, new() { NameRegex = new($"^{pattern}") }).WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task A_stalled_output_shows_in_the_topology_and_an_unused_one_is_not_running()
    {
        var unused = new OutputReport("mail", "gateway1") { GatewayIsLinked = true };
        var stalled = unused with { Name = "siem", Records = 7, Trouble = "<b>connection refused", StandsSeconds = 600 };
        foreach (var core in console.Replicas.Replicas) core.Lie = status => status with { VoteLog = "ok", Outputs = [unused, stalled] };
        console.Replicas.Replicas[0].Lie = status => status with { VoteLog = "ok", Outputs = [unused with { Records = 9 }] };
        await using var open = await console.OpenAsync("/topology");
        var page = open.Page;
        await page.Locator(".node-bad[href='/outputs?name=siem']").ClickAsync();
        await page.Locator(".outputs").GetByText("<b>connection refused").WaitForAsync();
        await open.CheckBothAsync("an output");
        await page.GetByText("All outputs").ClickAsync();
        await page.GetByRole(AriaRole.Row, new() { Name = "mail nothing written yet" }).WaitForAsync();
    }

    private static byte[] JsonFrom(string file, DateTimeOffset time)
    {
        var line = Encoding.UTF8.GetBytes($$"""<13>1 - app-1 shop - - - {"message":"{{new string('x', 1_000)}}"}""");
        return Samples.Batch(time.ToUnixTimeMilliseconds() * 1_000_000, [line], draft =>
        {
            draft.Transport = EventTransport.None;
            draft.AddAttribute("file"u8, Encoding.UTF8.GetBytes(file));
        });
    }

    private static byte[] Silence(string host, DateTimeOffset time)
    {
        var (draft, batch) = (new EventDraft(), new BatchBuilder());
        draft.Reset("silent"u8);
        (draft.TimeObserved, draft.Dataset) = (time.ToUnixTimeMilliseconds() * 1_000_000, Datasets.Massif);
        (draft.Action, draft.Parser) = (EventActions.SourceSilent, EventParser.Internal);
        draft.SetText(EventField.Host, Encoding.UTF8.GetBytes(host));
        draft.AddAttribute("application"u8, "sshd"u8);
        draft.AddAttribute("source_dataset"u8, "sshd"u8);
        Assert.True(batch.TryAdd(draft));
        return batch.Build().ToArray();
    }
}
