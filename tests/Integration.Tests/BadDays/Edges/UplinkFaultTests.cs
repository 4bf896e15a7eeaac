using System.Diagnostics;
using System.Net;
using Xunit.Abstractions;

namespace Massif.Integration.Tests.BadDays;

/// <summary>edge1 runs in a network namespace with two interfaces, routed as in docs/operate/network.md.</summary>
[Collection(Collections.Network)]
[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.Deep)]
public sealed class UplinkFaultTests(ITestOutputHelper output)
{
    private const int Count = 500;

    [ToolFact("ip", asRoot: true)]
    public async Task An_edge_waits_for_its_address_survives_a_silent_cut_and_returns_to_the_cheap_uplink()
    {
        using var network = new OwnNetwork();
        await network.StartAsync();
        var wan = await network.AddAsync();
        var lte = await network.AddInterfaceAsync(wan);
        await using var domain = new LiveDomain(options => options with { Address = OwnNetwork.Here, Relays = 0 });
        var syslog = new IPEndPoint(IPAddress.Parse(lte.Address), domain.Listener("syslog-tcp").Port);
        domain.Edit("edge1", $"{OwnNetwork.Here}:", "0.0.0.0:");
        await File.AppendAllTextAsync(
            domain.NodeFile("edge1"),
            $"\nuplinks:\n  - {{name: wan, address: {wan.Address}}}\n  - {{name: lte, address: {lte.Address}, cost: 10}}\n");
        await domain.StartHereAsync(domain.Cores);
        using var edge = new TestProcess(domain.At("edge1.log"), ["edge", "-c", domain.NodeFile("edge1")], wan.Enter);

        await LoggedAsync(edge, $"over uplink lte: the local address {lte.Address} does not exist on this machine; retrying", 4);
        await OwnNetwork.IpAsync("-n", lte.Name, "addr", "add", $"{lte.Address}/32", "dev", "eth1");
        await OwnNetwork.IpAsync("-n", lte.Name, "route", "add", "default", "dev", "eth1", "table", "102");
        await OwnNetwork.IpAsync("-n", lte.Name, "rule", "add", "from", lte.Address, "table", "102");
        await UplinksAsync("up", "lte");
        await UplinksAsync("active", "wan");
        await Senders.SendAsync(syslog, Senders.Numbered("before", Count));
        await domain.DeliveredAsync("before", Count, domain.Cores);

        await wan.SetCutAsync(true);
        var watch = Stopwatch.StartNew();
        await Senders.SendAsync(syslog, Senders.Numbered("during", Count));
        await LoggedAsync(edge, "switched from uplink wan to lte with cost 10", 4);
        output.WriteLine($"all links had switched after {watch.ElapsedMilliseconds} ms");
        Assert.All(await domain.DeliveredAsync("during", Count, domain.Cores), lines => Assert.Equal(Count, lines.Count));
        await UplinksAsync("active", "lte");

        await wan.SetCutAsync(false);
        await UplinksAsync("active", "wan");
        await Senders.SendAsync(syslog, Senders.Numbered("after", Count));
        await domain.DeliveredAsync("after", Count, domain.Cores);
        output.WriteLine(await File.ReadAllTextAsync(edge.LogFile));
        Assert.Equal(0, await edge.TerminateAsync());

        Task UplinksAsync(string state, string uplink) => Wait.UntilAsync(
            async () =>
            {
                var page = await Shell.RunAsync("ip", [.. wan.Enter.Skip(1), "curl", "-s", $"http://{domain["edge1"].HttpListen}/metrics"]);
                return domain.Cores.All(core =>
                    page.Output.Contains($"massif_uplink_{state}{{uplink=\"{uplink}\",peer=\"{core}\"}} 1", StringComparison.Ordinal));
            },
            () => $"{uplink} is not {state} for all cores: {edge.LastWords()}");
    }

    private static Task LoggedAsync(TestProcess node, string text, int times) => Wait.UntilAsync(
        () => Task.FromResult(File.Exists(node.LogFile)
            && File.ReadLines(node.LogFile).Count(line => line.Contains(text, StringComparison.Ordinal)) >= times),
        () => $"not logged: {text}. {node.LastWords()}");
}
