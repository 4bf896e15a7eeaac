using Massif.Client;

namespace Massif.Integration.Tests.AssetLists;

[Trait(Tier.Name, Tier.Deep)]
public sealed class AssetDomainTests
{
    [Fact]
    public async Task Applied_assets_replace_the_local_file_and_the_archive_shows_who_reached_what()
    {
        await using var it = new LiveDomain();
        await it.StartAllHereAsync();
        const string Text = "assets: [{name: Agreed, worth: 5, addresses: [192.0.2.0/24]}]\n";
        var local = Text.Replace("Agreed", "Local", StringComparison.Ordinal);
        await File.WriteAllTextAsync(Path.Combine(it.Home, AssetFile.Name), local);
        await File.WriteAllTextAsync(it.At("new.yaml"), Text);
        await RunAsync("asset", "apply", it.At("new.yaml"), "--dry-run");
        Assert.Equal("Local", (await Admin.AssetOperations.ReadAsync(it.Client, it.Home, default)).All[0].Name);
        Assert.Contains("asset Agreed added", await RunAsync("asset", "apply", it.At("new.yaml")), StringComparison.Ordinal);
        Assert.Equal(Text, await RunAsync("asset", "show"));
        var asset = (await Admin.AssetOperations.ReadAsync(it.Client, it.Home, default)).All[0];
        Assert.Equal("Agreed", asset.Name);

        await Senders.SendAsync(it.Listener("syslog-tcp"),
        [
            .. Enumerable.Range(0, 10_500).Select(i => Packet("ALLOW", "10.0.0.5", $"10.1.{i >> 8}.{i & 255}", 5432)), // Two pages.
            .. Enumerable.Repeat(Packet("ALLOW", "10.0.0.4", "10.1.0.7", 5432), 3),
            Packet("BLOCK", "10.2.0.1", "10.0.0.5", 23),
            Packet("ALLOW", "10.2.0.1", "203.0.113.1", 80),
            Packet("ALLOW", "203.0.113.7", "192.0.2.1", 443),
            Packet("ALLOW", "203.0.113.8", "192.0.2.1", 443),
            "<38>1 - DB-1 sshd 7 - - Accepted publickey for deploy from 10.2.0.1 port 40000 ssh2",
        ]);
        await it.ArchivedAsync("user.name:deploy", 1);
        var query = new TrafficQuery(DateTimeOffset.UtcNow.AddDays(-1)) { MergesPublic = true, Own = asset.Networks };
        var traffic = await TrafficClient.ReadAsync(it.Client.SearchAsync, query, default);
        Assert.Empty(traffic.Warnings);
        Assert.Equal(10_500, traffic.Flows.Count(flow => flow is { Protocol: "tcp", Port: 5432, Count: 1 }));
        Assert.Equal("10.0.0.4", Assert.Single(traffic.Flows, flow => flow.Count == 3).Source.ToString());
        var merged = Assert.Single(traffic.Flows, flow => flow.Port != 5432);
        Assert.Equal("203.0.113.7 192.0.2.1 443 2", $"{merged.Source} {merged.Destination} {merged.Port} {merged.Count}");
        var login = Assert.Single(traffic.Logins);
        Assert.Equal("10.2.0.1 db-1 deploy True", $"{login.Source} {login.Host} {login.User} {login.IsShell}");

        static string Packet(string verdict, string from, string to, int port) =>
            $"<4>1 - fw-1 kernel - - - [UFW {verdict}] IN=eth0 OUT=eth1 SRC={from} DST={to} PROTO=TCP SPT=40000 DPT={port} SYN";

        async Task<string> RunAsync(params string[] arguments)
        {
            var (code, output, error) = await it.TryAsync(arguments);
            return code == 0 ? output : error;
        }
    }
}
