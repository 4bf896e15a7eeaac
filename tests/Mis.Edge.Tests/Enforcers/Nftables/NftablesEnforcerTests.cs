using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Contracts;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Mis.Edge.Enforcement.Enforcers.Nftables;
using Massif.Mis.Edge.Settings;
using Massif.Telemetry;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Edge.Tests.Enforcers.Nftables;

/// <summary>The real nft, and real connections between network namespaces.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class NftablesEnforcerTests : IDisposable
{
    private const string Attacker = "198.18.0.2";
    private const string Neighbour = "198.18.0.3"; // At the same card as the attacker.

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-nftables-").FullName;
    private readonly TestNetwork _network = new();
    private readonly Counters _counters = new();

    [ToolFact("nft", asRoot: true)]
    public async Task A_blocked_address_gets_nothing_through_also_on_open_connections_until_its_time_is_over()
    {
        await using var enforcer = Open();
        using var listener = _network.Socket(TestNetwork.Edge, "198.18.0.1", 5514);
        var (client, server) = await ConnectAsync(Attacker, listener);
        using var first = client;
        using var second = server;
        Assert.Equal("a", await PassAsync(client, server, "a"));

        await ApplyAsync(enforcer, Block(Attacker, TimeSpan.FromHours(1)));
        await client.SendAsync("b"u8.ToArray());
        await Wait.UntilAsync(() => _network.Dropped() > 0);
        Assert.Equal(0, server.Available);
        var (neighbour, itsServer) = await ConnectAsync(Neighbour, listener);
        Assert.Equal("c", await PassAsync(neighbour, itsServer, "c"));
        neighbour.Dispose();
        itsServer.Dispose();

        var until = DateTimeOffset.UtcNow.AddSeconds(1.5);
        await ApplyAsync(enforcer, new Block(Range(Attacker), until, "0123456789abcdef", ""));
        Assert.Equal("b", await ReadAsync(server)); // TCP sends it again until it gets through.
        Assert.True(DateTimeOffset.UtcNow >= until);
        using var again = (await ConnectAsync(Attacker, listener)).Server;
    }

    [ToolFact("nft", asRoot: true)]
    public async Task Nothing_passes_the_edge_from_or_to_a_blocked_address()
    {
        await using var enforcer = Open();
        using var listener = _network.Socket(TestNetwork.Server, "198.18.1.2", 5514);
        var (client, server) = await ConnectAsync(Attacker, listener);
        using var first = client;
        using var second = server;

        await ApplyAsync(enforcer, Block("198.18.0.2/31", TimeSpan.FromHours(1)));
        await server.SendAsync("to"u8.ToArray());
        await Wait.UntilAsync(() => _network.Dropped() > 0);
        Assert.Equal(0, client.Available);
        await ApplyAsync(enforcer, Block("198.18.1.2", TimeSpan.FromHours(1))); // Now the server.
        await client.SendAsync("from"u8.ToArray());
        var before = _network.Dropped();
        await Wait.UntilAsync(() => _network.Dropped() > before);
        Assert.Equal((0, 0), (client.Available, server.Available));

        await ApplyAsync(enforcer);
        Assert.Equal("to", await ReadAsync(client));
        Assert.Equal("from", await ReadAsync(server));
    }

    [ToolFact("nft", asRoot: true)]
    public async Task An_IPv6_network_is_blocked_and_no_longer()
    {
        await using var enforcer = Open();
        using var server = _network.Socket(TestNetwork.Edge, "2001:db8:0::1", 5514, ProtocolType.Udp);
        using var client = _network.Socket(TestNetwork.Client, "2001:db8:0::2", 0, ProtocolType.Udp);
        await client.SendToAsync("w"u8.ToArray(), server.LocalEndPoint!);
        Assert.Equal("w", await ReadAsync(server)); // Now the client knows the edge as its neighbour. Before, the next packet would wait.
        await ApplyAsync(enforcer, Block("2001:db8::/64", TimeSpan.FromHours(1)));
        await client.SendToAsync("x"u8.ToArray(), server.LocalEndPoint!);
        await Wait.UntilAsync(() => _network.Dropped() > 0);
        await ApplyAsync(enforcer, Block("2001:db8:1::/64", TimeSpan.FromHours(1)));
        await client.SendToAsync("y"u8.ToArray(), server.LocalEndPoint!);
        Assert.Equal("y", await ReadAsync(server));
    }

    [ToolFact("nft", asRoot: true)]
    public async Task No_packet_of_a_blocked_address_passes_while_the_list_changes()
    {
        await using var enforcer = Open();
        using var server = _network.Socket(TestNetwork.Edge, "198.18.0.1", 5514, ProtocolType.Udp);
        using var client = _network.Socket(TestNetwork.Client, Attacker, 0, ProtocolType.Udp);
        await ApplyAsync(enforcer, Block(Attacker, TimeSpan.FromHours(1)));
        using var stop = new CancellationTokenSource();
        var sending = Task.Factory.StartNew(
            () =>
            {
                while (!stop.IsCancellationRequested) client.SendTo("x"u8, server.LocalEndPoint!);
            },
            TaskCreationOptions.LongRunning);
        for (var i = 0; i < 60; i++)
        {
            await using var restarted = Open(); // The first call of an edge that starts is no exception.
            var others = Enumerable.Range(1, i).Select(one => Block($"192.0.2.{one}", TimeSpan.FromHours(1)));
            await ApplyAsync(restarted, [Block(Attacker, TimeSpan.FromHours(1)), .. others]);
        }

        await stop.CancelAsync();
        await sending;
        Assert.True(_network.Dropped() > 1000, "the client was too slow to show anything");
        Assert.Equal(0, server.Available);
    }

    [ToolFact("nft", asRoot: true)]
    public async Task The_list_is_right_again_after_others_changed_the_firewall()
    {
        await using var enforcer = Open();
        Block[] blocks = [Block("192.0.2.7", TimeSpan.FromHours(1)), Block("192.0.2.8/29", TimeSpan.FromHours(2))];
        await ApplyAsync(enforcer, blocks);
        Assert.InRange(enforcer.CallAgainAfter!.Value.TotalSeconds, 1, 6); // Nobody has to order anything for that.
        var right = Shape();
        const string Anew = "delete table inet massif; add table inet massif; ";
        string[] changes =
        [
            "flush ruleset",
            "flush table inet massif", // Leaves the sets.
            "add element inet massif ipv4 { 192.0.2.99 timeout 1h }",
            "insert rule inet massif input accept",
            Anew + "add chain inet massif input { type filter hook forward priority 0; }",
            Anew + "add set inet massif ipv4 { type inet_service; }",
        ];
        foreach (var change in changes)
        {
            _network.NftSays(change);
            Assert.NotEqual(right, Shape());
            await ApplyAsync(enforcer, blocks);
            Assert.Equal(right, Shape());
        }
    }

    [ToolFact("nft", asRoot: true)]
    public async Task What_earlier_settings_left_is_removed_and_other_tables_stay()
    {
        _network.NftSays("add table inet filter");
        var old = Block("192.0.2.7", TimeSpan.FromHours(1));
        await using (var earlier = Open(new() { Table = "massif_old" })) await ApplyAsync(earlier, old);
        await using (var earlier = Open()) await ApplyAsync(earlier, old);
        Assert.Equal(["filter", "massif"], Words(@"table inet (\S+)"));
        Assert.Equal(["forward", "input"], Words(@"chain (\S+)"));
        await using var enforcer = Open(new() { Hooks = [NftablesHook.Input] });
        await ApplyAsync(enforcer, Block("192.0.2.9", TimeSpan.FromHours(1)));
        Assert.Equal(["input"], Words(@"chain (\S+)"));
        Assert.Equal(["192.0.2.9"], Words(@"(\S+) timeout"));
    }

    [ToolFact("nft", asRoot: true)]
    public async Task No_form_of_an_IPv6_address_makes_the_list_fail()
    {
        await using var enforcer = Open();
        string[] addresses = ["2001:db8:1:2:0:5efe:c000:201", "2001:db8::5efe:0:0/96", "::c000:201", "::ffff:0:c000:201"];
        await ApplyAsync(enforcer, [.. addresses.Select(address => Block(address, TimeSpan.FromHours(1)))]);
        Assert.Equal(addresses.Length, Words(@"(\S+) timeout").Count);
    }

    [ToolFact("nft", asRoot: true)]
    public async Task Ten_thousand_addresses_are_blocked_at_once()
    {
        await using var enforcer = Open();
        var blocks = Enumerable.Range(0, 10_000)
            .Select(one => Block(string.Create(CultureInfo.InvariantCulture, $"10.0.{one >> 8}.{one & 255}"), TimeSpan.FromDays(60)))
            .ToArray();
        await ApplyAsync(enforcer, blocks);
        await ApplyAsync(enforcer, blocks);
        Assert.Equal(10_000, Words(@"(\S+) timeout").Count);
        Assert.Equal(10_000, _counters.Of("massif_enforcer_blocks{enforcer=\"nftables\"}").Value);
    }

    [ToolFact("nft", asRoot: true)]
    public async Task An_error_says_what_to_do()
    {
        Assert.Contains("Debian package nftables", await ErrorAsync("/nowhere/nft"), StringComparison.Ordinal);
        var inside = _network.Nft.SkipLast(1).ToArray();
        var error = await ErrorAsync([.. inside, "setpriv", "--reuid=65534", "--clear-groups", "nft"]);
        Assert.Contains("CAP_NET_ADMIN", error, StringComparison.Ordinal);
        Assert.StartsWith("nft failed: ", await ErrorAsync([.. _network.Nft, "--wrong"]), StringComparison.Ordinal);
        Assert.Equal(3, _counters.Of("massif_enforcer_failures_total{enforcer=\"nftables\"}").Value);
    }

    public void Dispose()
    {
        _network.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    private static AddressRange Range(string text) => AddressRange.Parse(text, out _)!.Value;

    private static Block Block(string range, TimeSpan time) => new(Range(range), DateTimeOffset.UtcNow + time, "0123456789abcdef", "");

    private static async Task ApplyAsync(NftablesEnforcer enforcer, params Block[] blocks) =>
        Assert.Empty(await enforcer.ApplyAsync(blocks, CancellationToken.None));

    private static async Task<string> PassAsync(Socket from, Socket to, string text)
    {
        await from.SendAsync(Encoding.ASCII.GetBytes(text));
        return await ReadAsync(to);
    }

    private static async Task<string> ReadAsync(Socket socket)
    {
        var buffer = new byte[64];
        return Encoding.ASCII.GetString(buffer, 0, await socket.ReceiveAsync(buffer).WaitAsync(Wait.Hang));
    }

    private async Task<(Socket Client, Socket Server)> ConnectAsync(string address, Socket listener)
    {
        var client = _network.Socket(TestNetwork.Client, address);
        await client.ConnectAsync((IPEndPoint)listener.LocalEndPoint!).WaitAsync(Wait.Hang);
        return (client, await listener.AcceptAsync());
    }

    private NftablesEnforcer Open(NftablesOptions? options = null, params string[] command) =>
        new(
            options ?? new(),
            new(_directory, _counters, NullLogger.Instance),
            command.Length > 0 ? command : _network.Nft,
            TimeProvider.System);

    private async Task<string> ErrorAsync(params string[] command)
    {
        await using var enforcer = Open(options: null, command);
        return (await Assert.ThrowsAsync<IOException>(() => enforcer.ApplyAsync([], CancellationToken.None))).Message;
    }

    /// <summary>Returns the rules without what changes with time.</summary>
    private string Shape() =>
        Regex.Replace(_network.NftSays("list", "ruleset"), @"timeout \S+ expires \S+|packets \d+ bytes \d+", "");

    private List<string> Words(string pattern)
    {
        var found = Regex.Matches(_network.NftSays("list", "ruleset"), pattern);
        return [.. found.Select(match => match.Groups[1].Value).Order(StringComparer.Ordinal)];
    }
}
