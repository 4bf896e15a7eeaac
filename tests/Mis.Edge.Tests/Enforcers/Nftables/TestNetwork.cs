using System.Diagnostics;
using System.Globalization;
using System.Net.Sockets;

namespace Massif.Mis.Edge.Tests.Enforcers.Nftables;

/// <summary>
/// Three network namespaces in a row, like machines: a client, an edge with a firewall, and a server behind the edge. No packet leaves
/// them. The IPv4 addresses are from 198.18.0.0/15, which RFC 2544 keeps for tests.
/// </summary>
internal sealed class TestNetwork : IDisposable
{
    public const string Client = "client";
    public const string Edge = "edge";
    public const string Server = "server";

    private static int _count;

    private readonly string _name = string.Create(
        CultureInfo.InvariantCulture, $"massif-{Environment.ProcessId}-{Interlocked.Increment(ref _count)}-");

    public TestNetwork()
    {
        foreach (var machine in new[] { Client, Edge, Server }) Run("ip", "netns", "add", _name + machine);
        Connect(Client, "0");
        Connect(Server, "1");
        Inside(Client, "ip", "addr", "add", "198.18.0.3/24", "dev", "eth0");
        Inside(Edge, "sh", "-c", "echo 1 > /proc/sys/net/ipv4/ip_forward");
    }

    /// <summary>Gets the command that runs nft at the edge.</summary>
    public IReadOnlyList<string> Nft => ["ip", "netns", "exec", _name + Edge, "nft"];

    /// <summary>Runs nft at the edge and returns what it says.</summary>
    public string NftSays(params string[] arguments) => Inside(Edge, ["nft", .. arguments]);

    /// <summary>Returns how many packets the firewall has dropped.</summary>
    public long Dropped()
    {
        var words = NftSays("list", "counter", "inet", "massif", "dropped").Split([' ', '\n', '\t'], StringSplitOptions.RemoveEmptyEntries);
        return long.Parse(words[Array.IndexOf(words, "packets") + 1], CultureInfo.InvariantCulture);
    }

    /// <summary>Returns a socket of a machine, bound to an address. It stays there, whichever thread uses it.</summary>
    public Socket Socket(string machine, string address, int port = 0, ProtocolType protocol = ProtocolType.Tcp) =>
        NamespaceSocket.Bind(_name + machine, address, port, protocol);

    public void Dispose()
    {
        foreach (var machine in new[] { Client, Edge, Server }) Run("ip", "netns", "delete", _name + machine);
    }

    private void Connect(string machine, string network)
    {
        Run("ip", "-n", _name + machine, "link", "add", "eth0", "type", "veth", "peer", "name", "to-" + machine, "netns", _name + Edge);
        foreach (var (at, card, host) in new[] { (Edge, "to-" + machine, "1"), (machine, "eth0", "2") })
        {
            Inside(at, "ip", "addr", "add", $"198.18.{network}.{host}/24", "dev", card);
            Inside(at, "ip", "addr", "add", $"2001:db8:{network}::{host}/64", "dev", card, "nodad");
            Inside(at, "ip", "link", "set", card, "up");
        }

        Inside(machine, "ip", "route", "add", "default", "via", $"198.18.{network}.1");
    }

    private string Inside(string machine, params string[] command) => Run("ip", ["netns", "exec", _name + machine, .. command]);

    private static string Run(string program, params string[] arguments)
    {
        using var process = Process.Start(
            new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true, RedirectStandardError = true })!;
        var error = process.StandardError.ReadToEndAsync();
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        Assert.True(process.ExitCode == 0, $"{program} {string.Join(' ', arguments)}: {error.Result}");
        return output;
    }
}
