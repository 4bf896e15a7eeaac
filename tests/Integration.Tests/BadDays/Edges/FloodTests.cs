using System.Text.Json.Nodes;

namespace Massif.Integration.Tests.BadDays;

[Trait(Tier.Name, Tier.System)]
public sealed class FloodTests
{
    [Fact]
    public async Task A_flood_is_reported_and_only_its_own_ID_closes_all_its_sources()
    {
        await using var it = new LiveDomain();
        await it.StartAllHereAsync();
        await Senders.SendAsync(it.Listener("syslog-tcp"), Enumerable.Range(0, 22 * 5).Select(i =>
            $"<38>1 - web-1 sshd {i} - - Failed password for u{i / 5} from 203.0.113.{i / 5} port {40_000 + i} ssh2"));
        await it.PrintsAsync("22 sources against web-1", "incident", "ls");

        var flood = JsonNode.Parse((await RunAsync("incident", "ls", "--json")).Split('\n')
            .Single(line => line.Contains("22 sources", StringComparison.Ordinal)))!;
        // The flood has the ID of one of its alarms, which can be anywhere among those with equal times.
        var source = flood["alarms"]!.AsArray().Select(alarm => (string)alarm!["id"]!).Skip(7).First(id => id != (string)flood["id"]!);
        var closed = await RunAsync("incident", "close", source, "--text", "ours");
        Assert.Equal(1, closed.AsSpan().Count("ours"));
        Assert.Matches("2[12] alarms closed", await RunAsync("incident", "close", (string)flood["id"]!, "--verdict", "true-positive"));

        await it.ArchivedAsync("event.dataset:sshd", 110);
        await RunAsync("report", "--since", "1d", "--dashboard", "authentication", "--out", it.At("report.html"));
        Assert.Matches(@"(?s)Failed logins.*>110<.*203\.0\.113\.", await File.ReadAllTextAsync(it.At("report.html")));

        async Task<string> RunAsync(params string[] arguments)
        {
            var (code, output, error) = await it.TryAsync(arguments);
            return code == 0 ? output : error;
        }
    }
}
