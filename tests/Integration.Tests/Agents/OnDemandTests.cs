using System.Net;
using System.Security.Cryptography;
using Massif.Provisioning;

namespace Massif.Integration.Tests.Agents;

/// <summary>Details and collections, from the command line through the cores and an edge to an agent process, and back as events.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class OnDemandTests : IAsyncLifetime
{
    private const string Script = "#!/bin/sh\necho \"collected on $1\"\n";

    private LiveDomain It { get; } = new(options => options with { Relays = 0 }, domain =>
    {
        using var ports = new FreePorts();
        var address = new IPEndPoint(OwnAddress.Value, ports.Next());
        File.WriteAllText(domain.At("collect"), Script);
        File.AppendAllText(
            domain.NodeFile("edge1"),
            $"  relp: [{{name: agents, address: \"{address}\", commands: true}}]\n  collections: [{CollectionOf(domain, "edge")}]\n");
    });

    public async Task InitializeAsync()
    {
        await It.StartHereAsync([.. It.Cores, "edge1"]);
        await It.ReadyAsync([.. It.Cores, "edge1"]);
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task An_agent_of_an_earlier_epoch_collects_and_reads_a_file_only_while_its_detail_is_on()
    {
        var (log, position) = (It.At("debug.log"), It.At("agent/inputs/debug-log/position"));
        File.Copy(Path.Combine(It.Home, "domain.yaml"), It.At("first-epoch.yaml"));
        await File.WriteAllTextAsync(log, "marker before\n");
        await File.WriteAllTextAsync(It.At("agent.yaml"), $$"""
            send_to: "{{It.Listener("agents")}}"
            data: {{It.At("agent")}}
            commands: {domain: first-epoch.yaml, edge: edge1, name: web1}
            inputs:
              files: [{name: debug-log, paths: [{{log}}], on_demand: debug}]
              collections: [{{CollectionOf(It, "agent")}}]

            """);
        await It.RunAsync("domain", "add", "channel", "staff", "--yes");
        using var agent = new TestProcess(It.At("agent.log"), ["agent", "-c", It.At("agent.yaml")]);

        await It.RunAsync("command", "collect", "ports");
        await It.DeliveredAsync("collected on edge", 1, It.Cores);
        await It.RunAsync("command", "collect", "ports", "--agent", "web1");
        await It.DeliveredAsync("collected on agent", 1, It.Cores);

        foreach (var round in Enumerable.Range(1, 2))
        {
            var id = (await It.RunAsync("command", "detail", "debug", "--agent", "web1"))[..16];
            await Wait.UntilAsync(() => File.Exists(position));
            await File.AppendAllTextAsync(log, "marker wanted\n");
            await It.DeliveredAsync("marker wanted", round, It.Cores);
            await It.RunAsync("command", "undo", id);
            await Wait.UntilAsync(() => !File.Exists(position));
            await File.AppendAllTextAsync(log, "marker between\n");
        }

        Assert.Equal(2, (await It.LinesAsync("core1", "marker ")).Count);
    }

    private static string CollectionOf(LiveDomain domain, string node)
    {
        var hash = Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(domain.At("collect"))));
        return $"{{name: ports, run: {domain.At("collect")}, sha256: {hash}, arguments: [{node}]}}";
    }
}
