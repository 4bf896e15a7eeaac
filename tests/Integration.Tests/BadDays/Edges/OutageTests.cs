using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using Massif.Client;
using Massif.Provisioning;

namespace Massif.Integration.Tests.BadDays;

/// <summary>Stopped processes raise alarms and notifications with the default settings, in an otherwise idle domain.</summary>
[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.Deep)]
public sealed class OutageTests : IAsyncLifetime
{
    private LiveDomain It { get; } = new(options => options with { Edges = 2, Relays = 1, Gateways = 1 }, domain =>
    {
        using var ports = new FreePorts();
        var address = new IPEndPoint(OwnAddress.Value, ports.Next());
        File.AppendAllText(domain.NodeFile("edge1"), $"  relp: [{{name: agents, address: \"{address}\"}}]\n");
    });

    public async Task InitializeAsync()
    {
        await It.StartHereAsync([.. It.Cores, "gateway1", "edge1"]);
        It.StartProcess("edge2");
        It.StartProcess("relay1");
        await It.ReadyAsync(It.Description.Nodes.Select(node => node.Id));
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    public async Task A_killed_edge_a_frozen_relay_and_a_killed_agent_raise_alarms_within_90_seconds()
    {
        await AddPagerAsync();
        await File.WriteAllTextAsync(It.At("agent.yaml"), $$"""
            send_to: "{{It.Listener("agents")}}"
            data: {{It.At("agent")}}
            inputs: {files: [{name: logs, paths: [{{It.At("none/*.log")}}]}]}

            """);
        using var process = new TestProcess(It.At("agent.log"), ["agent", "-c", It.At("agent.yaml")]);
        await It.MetricAsync("edge1", metrics => metrics.Sum("massif_agents_watched") == 1, "watches no agent");
        await It.MetricAsync("core1", metrics => metrics.Sum("massif_link_up") == 7, "lacks a link");

        It.Process("edge2").Kill();
        It.Process("relay1").Freeze();
        process.Kill();
        var stopped = Stopwatch.StartNew();
        await It.StopHereAsync("edge1"); // It must still miss the agent, and its short restart must raise nothing.
        await It.StartHereAsync("edge1");

        string[] names = ["edge2", "relay1", System.Net.Dns.GetHostName()];
        await Wait.UntilAsync(() => Task.FromResult(names.All(Paged().Contains)), () => $"notified of {string.Join(", ", Paged())}");
        Assert.InRange(stopped.Elapsed.TotalSeconds, 55, 90);
        await It.AgreeAsync(alarms: 3);
        var alarms = (await It.Client.GetAlarmsAsync(CancellationToken.None)).Alarms;
        Assert.Equal(names.Order(), alarms.Select(KeyOf).Order());

        var edge = alarms.Single(alarm => KeyOf(alarm) == "edge2").Id;
        Assert.Contains("Run massif check", await It.RunAsync("alarm", "show", edge), StringComparison.Ordinal);
        Assert.Contains("host.name=edge2", await It.RunAsync("incident", "show", edge), StringComparison.Ordinal);
        await It.RunAsync("alarm", "ack", edge);
        await It.RunAsync("alarm", "except", edge, "--for", "1d", "--reason", "maintenance");
        Assert.Contains("massif-node-down", await It.RunAsync("alarm", "exceptions"), StringComparison.Ordinal);
        var agent = alarms.Single(alarm => alarm.Rule == "massif-agent-down").Id;
        Assert.Contains("no heartbeat", await It.RunAsync("alarm", "show", agent), StringComparison.Ordinal);
    }

    private static string KeyOf(AlarmInfo alarm) => alarm.Key.Single().Value;

    private async Task AddPagerAsync()
    {
        var pager = It.At("pager");
        Scripts.Write(pager, $"#!/bin/sh\nf=$(mktemp {It.At("new.XXXXXX")}) && cat >\"$f\" && mv \"$f\" \"$f.page\"\n");
        var hash = Convert.ToHexStringLower(SHA256.HashData(await File.ReadAllBytesAsync(pager)));
        await It.RunAsync("output", "add", "pager", "--to", "program", $"path={pager}", $"sha256={hash}");
    }

    /// <summary>Returns the hosts that the notifications so far are about.</summary>
    private List<string> Paged() =>
    [
        .. Directory.GetFiles(It.At("."), "*.page").Select(file => JsonSerializer.Deserialize<JsonElement>(File.ReadAllText(file)))
            .SelectMany(message => message.GetProperty("incidents").EnumerateArray())
            .Select(incident => incident.GetProperty("title").GetString()!.Split(':')[0]),
    ];
}
