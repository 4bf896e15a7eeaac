using Massif.Client;
using Massif.Contracts;
using static Massif.Integration.Tests.Erasures.ErasureCommands;

namespace Massif.Integration.Tests.Erasures;

/// <summary>An erasure drops entries from the feed that follow the last block of the archive.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class QuietRestartTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_core_that_restarts_after_an_erasure_and_without_new_events_has_no_gap()
    {
        await using var it = new LiveDomain(options => options with { Replicas = 1, Relays = 0, PathFaults = 0 });
        await it.StartAllHereAsync();
        await Senders.SendAsync(it.Listener("syslog-tcp"), [.. Senders.Numbered("visitor", 3), $"<14>1 - web-1 shop - - - {Subject}"]);
        await it.AwaitAsync("^1\n", "search", Subject, "--count");
        await it.RunAsync("erase", Subject, "--reason", "Request 1", "--yes");
        await it.AwaitAsync("1 +done", "erase", "status");

        await it.StopHereAsync("edge1");
        await it.StopHereAsync("core1");
        await it.StartHereAsync("core1");
        await it.AwaitAsync("^3\n", "search", "visitor", "--count");
        Assert.Equal("3\n", await it.RunAsync("search", "visitor", "--count"));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_core_that_restarts_while_an_edge_is_awaited_neither_purges_again_nor_submits_an_earlier_query()
    {
        await using var it = new LiveDomain(options => options with { Replicas = 1, Relays = 0, PathFaults = 0 });
        await it.StartAllHereAsync();
        await Senders.SendAsync(it.Listener("syslog-tcp"), [$"<14>1 - web-1 shop - - - {Subject}"]);
        await it.AwaitAsync("^1\n", "search", Subject, "--count");
        await it.StopHereAsync("edge1");
        await it.RunAsync("erase", Subject, "--reason", "Request 1", "--yes");
        await it.AwaitAsync("edge1 does not respond", "erase", "status");
        await it.StopHereAsync("core1");

        var data = it.DataOf("core1");
        var journal = Directory.GetFiles(data, "journal*");
        var queue = new AuditQueue(TimeProvider.System);
        var details = new Dictionary<string, string> { ["where"] = Subject };
        queue.Add(default, "search", new(DateTimeOffset.UtcNow.AddHours(-1), AuditAction.Read) { User = "latecomer", Details = details });
        Assert.Null(queue.Save(Path.Combine(data, AuditQueue.FileName)));

        await it.StartHereAsync("core1");
        await it.StartHereAsync("edge1");
        await it.AwaitAsync("1 +done", "erase", "status");
        await Wait.UntilAsync(() => Task.FromResult(FindInJournal("latecomer").Count > 0), () => "no audit record");
        Assert.Multiple(() => Assert.Empty(FindInJournal(Subject)), () => Assert.Empty(journal.Except(Directory.GetFiles(data))));

        List<string> FindInJournal(string name) =>
            new NameScan(name).FindBelow(data).FindAll(file => file.StartsWith("journal", StringComparison.Ordinal));
    }
}
