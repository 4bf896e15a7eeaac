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
        var now = DateTimeOffset.UtcNow;
        console.Deliver(now, ["<13>1 - app-1 shop - - - order", "<13>1 - - shop - - - order"]);
        console.Deliver(Silence("db-1", now.AddDays(-2)));
        console.Deliver(Silence("web-1", now.AddHours(-1))); // It has sent events since.
        await using var open = await console.OpenAsync("/sources");
        var page = open.Page;
        string[] rows = ["db-1 silent 0", "web-1 idle 10 0 / min 1 (10 %)", "app-1 sending 1 0.2 / min 1 (100 %)", "(no host) sending 1"];
        foreach (var row in rows) await page.GetByRole(AriaRole.Row, new() { Name = row }).WaitForAsync();
        await open.CheckBothAsync("sources");

        await page.Locator(".sources").GetByText("web-1").ClickAsync();
        await page.GetByRole(AriaRole.Row, new() { Name = "sshd idle 10" }).WaitForAsync();
        await Expect(page.Locator(".unparsed")).ToContainTextAsync("<script>");
        await Expect(page.Locator(".unparsed")).Not.ToContainTextAsync("order");
        await open.CheckAsync("a source");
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
