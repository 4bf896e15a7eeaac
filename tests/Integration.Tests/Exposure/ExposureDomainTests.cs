using System.Text.Json.Nodes;
using Massif.Admin;
using Massif.Analysis.Exposure;
using Massif.Configuration;

namespace Massif.Integration.Tests.Exposure;

[Trait(Tier.Name, Tier.System)]
public sealed class ExposureDomainTests
{
    private const string Report = """
        <nmaprun scanner="nmap" args="nmap -sV --script vulners 10.0.1.11" start="1790000000">
        <host><status state="up"/><address addr="10.0.1.11" addrtype="ipv4"/><hostnames><hostname name="web-1.example"/></hostnames>
        <ports><port protocol="tcp" portid="443"><state state="open"/><script id="vulners" output=""><table key="cpe:/a:example:web:1">
        <table><elem key="type">cve</elem><elem key="id">CVE-2026-0001</elem><elem key="cvss">7.5</elem></table>
        </table></script></port></ports></host>
        <runstats><finished time="1790000001" exit="success"/></runstats></nmaprun>
        """;

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task One_scan_gives_paths_that_logins_extend_and_the_watch_reports_once()
    {
        await using var it = new LiveDomain();
        await it.StartAllHereAsync();
        await RunAsync(1, "exposure paths --below 1");
        await File.WriteAllTextAsync(it.At("scan.xml"), Report);
        await RunAsync(0, "scan import --from anywhere", it.At("scan.xml"));
        await Senders.SendAsync(it.Listener("syslog-tcp"), ["archived"]);
        await it.ArchivedAsync("archived", 1); // While only one archive has begun, every search is incomplete.
        var path = JsonNode.Parse(await RunAsync(0, "exposure paths --json --below 0.8"))!;
        Assert.Equal("reachable 0.75 CVE-2026-0001", $"{path["status"]} {path["score"]} {path["steps"]![0]!["vulnerability"]}");
        await RunAsync(1, "exposure paths --below 0.75");
        await RunAsync(2, "exposure from nowhere");

        await Senders.SendAsync(
            it.Listener("syslog-tcp"), ["<38>1 - db-1 sshd 7 - - Accepted publickey for deploy from 10.0.1.11 port 40000 ssh2"]);
        await GuessAsync("replay", $"{DateTime.UtcNow.AddHours(-1):s}Z", "203.0.113.8");
        await ShowsAsync("exposure from web-1", "web-1.example -> db-1 as user");
        Assert.Contains("unknown", await RunAsync(1, "exposure whatif --fix web-1 --below 0.9 --json"), StringComparison.Ordinal);

        Assert.True(HostPort.TryParse($"{it.Listener("syslog-tcp")}", out var edge));
        var watch = new ExposureWatch(edge, 0.1);
        var model = await ExposureLoader.LoadAsync(it.Client, Massif.Query.Assets.None, ExposureLoader.Period, default);
        var analysis = new ExposureAnalysis(model, new());
        Assert.Equal(2, (await watch.RunAsync(it.Client, analysis, default)).Sent.Count); // A replayed alarm predicts nothing.
        await GuessAsync("syslog-tcp", "-", "203.0.113.9");
        Assert.Single((await watch.RunAsync(it.Client, analysis, default)).Sent);
        await ShowsAsync("alarm ls --json", "exposure-path");
        await ShowsAsync("alarm ls --json", "exposure-next");
        Assert.Empty((await watch.RunAsync(it.Client, analysis, default)).Sent);

        async Task GuessAsync(string listener, string time, string source)
        {
            var line = $"<38>1 {time} web-1 sshd 7 - - Failed password for root from {source} port 40000 ssh2";
            await Senders.SendAsync(it.Listener(listener), [.. Enumerable.Repeat(line, 6)]);
            await ShowsAsync("alarm ls --json", source);
        }

        Task ShowsAsync(string command, string text) =>
            Wait.UntilAsync(async () => (await RunAsync(null, command)).Contains(text, StringComparison.Ordinal), () => text);

        async Task<string> RunAsync(int? expected, string command, params string[] more)
        {
            var (code, output, error) = await Task.Run(() => InProcess.RunAsync([.. command.Split(' '), .. more, "--domain", it.Home]));
            Assert.True(code == (expected ?? code), $"{command}: status {code}: {error}");
            return output;
        }
    }
}
