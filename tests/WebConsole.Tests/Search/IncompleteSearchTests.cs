namespace Massif.WebConsole.Tests;

/// <summary>The console when only some cores have the older events. It stops a core, so it has a fixture of its own.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class IncompleteSearchTests(ConsoleFixture console) : IClassFixture<ConsoleFixture>
{
    [ToolFact("chromium")]
    public async Task A_search_and_its_export_say_that_too_few_cores_answered()
    {
        const string TooFew = "too few cores can confirm them (available on: 1, not responding: 1, required: 2).";
        using var ofNewCores = new TestArchive();
        ofNewCores.Open.SkipTo(4);
        console.Replicas.OwnArchives[2] = console.Replicas.OwnArchives[3] = ofNewCores.Open;
        await console.Replicas.StopAsync(1);
        console.Replicas.Deliver(4, FakeReplica.Logins(0, 1));

        await using var open = await console.OpenAsync("/search");
        await open.Page.GetByText(TooFew).WaitForAsync();
        await open.Page.GetByText("The archive is behind").WaitForAsync();
        await Expect(open.Page.GetByText("No matching events")).ToHaveCountAsync(0);
        var export = await open.Page.GotoAsync("/export?format=jsonl");
        Assert.Equal(502, export!.Status);
        Assert.EndsWith(TooFew, await export.TextAsync(), StringComparison.Ordinal);
    }
}
