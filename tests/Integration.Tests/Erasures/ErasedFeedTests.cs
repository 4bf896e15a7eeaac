using static Massif.Integration.Tests.Erasures.ErasureCommands;

namespace Massif.Integration.Tests.Erasures;

/// <summary>What <c>massif tail</c> prints after the cores have purged their journals.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ErasedFeedTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Another_tenant_keeps_its_feed_and_the_erasing_one_its_other_events()
    {
        await using var it = new LiveDomain();
        await it.StartAllHereAsync();
        await it.AddAcmeAsync();
        await Senders.SendAsync(it.Listener("syslog-tcp"), Attack("203.0.113.8", "root", 6));
        await it.SendToAcmeAsync([.. Attack("203.0.113.9", Subject, 2), .. Attack("203.0.113.10", "root", 3)]);
        var (events, alarm) = (await TailEventsAsync(it, "default", 6), await TailAlarmAsync(it));
        var own = await TailEventsAsync(it, "acme", 5);
        await it.AwaitAsync("^5\n", "search", "Failed", "--count", "--tenant", "acme");

        // The second erasure finds the entries only in the backlog.
        foreach (var (query, reason, left) in new[] { (Subject, "First", 3), ("source.port:40001", "Second", 2) })
        {
            await it.InAcmeAsync("erase", query, "--reason", reason, "--yes");
            await it.AwaitAsync($"(done +){{5}}{reason}", "erase", "status", "--tenant", "acme");
            Assert.Equal(events, await TailEventsAsync(it, "default", 6));
            Assert.Equal(alarm, await TailAlarmAsync(it));
            Assert.Equal(own[^left..], await TailEventsAsync(it, "acme", left));
        }
    }

    private static Task<string[]> TailEventsAsync(LiveDomain it, string tenant, int count) =>
        TailAsync(it, "events", "--from", "1h", "--where", "Failed", "--count", $"{count}", "--tenant", tenant);

    private static Task<string[]> TailAlarmAsync(LiveDomain it) => TailAsync(it, "alarms", "--from", "beginning", "--count", "1");

    private static async Task<string[]> TailAsync(LiveDomain it, params string[] arguments)
    {
        var (code, output, error) = await it.TryAsync(["tail", .. arguments, "--json"]).WaitAsync(Wait.Hang);
        Assert.True(code == 0, error);
        Assert.DoesNotMatch("gap|differs", error);
        return output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }
}
