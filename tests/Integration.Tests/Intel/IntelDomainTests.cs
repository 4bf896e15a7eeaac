namespace Massif.Integration.Tests.Intel;

[Trait(Tier.Name, Tier.System)]
public sealed class IntelDomainTests
{
    private const string Search = "source.ip listed_in bad";

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_list_of_several_decisions_finds_past_events_raises_alarms_and_is_updated_by_its_difference()
    {
        await using var it = new LiveDomain();
        await it.StartAllHereAsync();
        await LogInAsync("198.18.0.1", "203.0.113.9");
        await it.ArchivedAsync("user.name:ann", 2);
        Assert.Contains("no indicator list 'bad'", await RunAsync("search", Search), StringComparison.Ordinal);

        string[] addresses = [.. Enumerable.Range(0, 65_536).Select(i => $"198.18.{i >> 8}.{i & 255}")];
        await AddAsync(addresses, "added: 65,536");
        Assert.Equal("1", (await RunAsync("search", Search, "--count")).Trim());
        Assert.Contains(
            "198.18.0.1", await RunAsync("rules", "backtest", "intel-source-address", "--from", "1h"), StringComparison.Ordinal);
        await it.StopHereAsync("core2");
        await it.StartHereAsync("core2");
        await LogInAsync("203.0.113.10", "198.18.200.7");
        await it.AgreeAsync(alarms: 1);
        Assert.Matches(@"\(bad\) .*198\.18\.200\.7", await RunAsync("alarm", "ls"));

        await AddAsync(addresses, "unchanged");
        await AddAsync([.. addresses[2..^20_000], "203.0.113.9"], "added: 1, removed: 20,002");
        var found = await RunAsync("search", Search, "--count-by", "source.ip");
        Assert.True(found.Contains("203.0.113.9", StringComparison.Ordinal) && !found.Contains("198.18.", StringComparison.Ordinal), found);

        Task LogInAsync(params string[] from) => Senders.SendAsync(
            it.Listener("syslog-tcp"), from.Select(one => $"<38>1 - web-1 sshd 7 - - Failed password for ann from {one} port 22 ssh2"));

        async Task AddAsync(string[] lines, string expected)
        {
            await File.WriteAllLinesAsync(it.At("list"), lines);
            Assert.Contains(expected, await RunAsync("intel", "add", "bad", it.At("list")), StringComparison.Ordinal);
        }

        async Task<string> RunAsync(params string[] arguments)
        {
            var (code, output, error) = await it.TryAsync(arguments);
            return code == 0 ? output : error;
        }
    }
}
