using static Massif.Integration.Tests.Erasures.ErasureCommands;

namespace Massif.Integration.Tests.Erasures;

/// <summary>An erasure drops entries from the feed that follow the last block of the archive.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class QuietRestartTests
{
    [Fact]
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
}
