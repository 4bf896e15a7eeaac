using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using Massif.Integration.Tests.Erasures;
using Massif.Provisioning;

namespace Massif.Integration.Tests.BadDays;

/// <summary>A real Docker engine sends with the options of the manual.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class DockerSenderTests
{
    private const int Lines = 3_000;

    [ToolFact("dockerd", asRoot: true, also: "busybox")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task The_burst_of_a_container_arrives_whole_although_the_container_exits_before_the_first_acknowledgment()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0 });
        var forward = FreeAddress(domain.Address);
        await File.AppendAllTextAsync(domain.NodeFile("edge1"), $"  forward: [{{name: docker, address: \"{forward}\"}}]\n");
        await domain.StartAllHereAsync();
        using var directory = new TemporaryDirectory();
        await using var docker = await OwnDocker.StartAsync(directory.Path);

        // The engine has its own network, so it reaches the edge through a socket file.
        using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        listener.Bind(new UnixDomainSocketEndPoint(directory["forward.sock"]));
        listener.Listen();
        var done = Directory.CreateDirectory(directory["done"]).FullName;
        await docker.RunAsync(
        [
            "run", "--detach", "--name", "web", "--network", "none", "--volume", $"{done}:/done",
            .. OptionsOfManual($"unix://{directory["forward.sock"]}"),
            OwnDocker.Image, "/busybox", "sh", "-c", $"/busybox seq {Lines} | /busybox sed 's/^/burst /'; /busybox touch /done/it",
        ]);
        await Wait.UntilAsync(() => File.Exists(Path.Combine(done, "it")));
        await Wait.ForAsync(RelayAsync(listener, forward));

        var delivered = await domain.DeliveredAsync("burst ", Lines, "core1");
        Assert.Equal(Enumerable.Range(1, Lines).Select(number => $"burst {number}").Order(), delivered[0].Order());
        var found = await domain.AwaitAsync("burst", "search", "labels.container == web and process.name == shop", "--json");
        Assert.Contains(Dns.GetHostName(), found, StringComparison.Ordinal);
        Assert.Contains(OwnDocker.Image, found, StringComparison.Ordinal);
    }

    private static IEnumerable<string> OptionsOfManual(string address)
    {
        var page = File.ReadAllText(Path.Combine(Checkout.Root, "docs/collect/inputs/shippers.md"));
        var options = Regex.Matches(page.Split("```sh")[1].Split("```")[0], @"(--log-\w+) '?([^ ']+)");
        return options.SelectMany(option => option.Groups.Values.Skip(1))
            .Select(word => word.Value.Replace("edge1.example", address, StringComparison.Ordinal));
    }

    private static IPEndPoint FreeAddress(string host)
    {
        using var ports = new FreePorts();
        return new(IPAddress.Parse(host), ports.Next());
    }

    private static async Task RelayAsync(Socket listener, IPEndPoint edge)
    {
        await using var engine = new NetworkStream(await listener.AcceptAsync(), ownsSocket: true);
        using var client = new TcpClient { NoDelay = true };
        await client.ConnectAsync(edge);
        await Task.WhenAny(engine.CopyToAsync(client.GetStream()), client.GetStream().CopyToAsync(engine));
    }
}
