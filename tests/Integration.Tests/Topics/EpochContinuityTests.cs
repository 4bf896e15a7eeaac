using System.Buffers;
using System.Text;
using System.Text.Json.Nodes;
using System.Threading.Channels;
using MQTTnet;
using MQTTnet.Protocol;

namespace Massif.Integration.Tests.Topics;

/// <summary>What stays connected when an epoch ends.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class EpochContinuityTests : IAsyncLifetime
{
    private readonly Channel<string> _received = Channel.CreateUnbounded<string>();

    private LiveDomain It { get; } = new(options => options with { Gateways = 1, MqttPort = 0 });

    private List<string> Nodes => [.. It.Description.Members.Select(node => node.Id)];

    public async Task InitializeAsync()
    {
        await It.StartHereAsync(Nodes);
        await It.ReadyAsync(Nodes);
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    public async Task Links_and_an_MQTT_client_stay_connected_except_for_a_replaced_key()
    {
        using var client = await SubscribeAsync();
        await LinkedAsync(except: null);
        var before = await ConnectsAsync(except: "relay1");

        await It.RunAsync("domain", "rotate", "--yes");
        await EchoAsync(client, "after a rotation");
        await LinkedAsync(except: null);

        await It.RunAsync("domain", "replace", "relay1", "--yes"); // The old instance keeps running.
        await EchoAsync(client, "after a replacement");
        foreach (var id in It.Cores.Append("edge1"))
            await It.MetricAsync(id, metrics => metrics.Sum("massif_link_up", ("peer", "relay1")) == 0, "has a link to the old key");
        await LinkedAsync(except: "relay1");
        Assert.Equal(before, await ConnectsAsync(except: "relay1"));
    }

    [Fact]
    public async Task New_uplinks_of_an_edge_apply_at_its_restart_which_drops_no_other_link()
    {
        using var client = await SubscribeAsync();
        await LinkedAsync(except: null);
        var (all, others) = (await ConnectsAsync(except: null), await ConnectsAsync("edge1", exceptPeer: "edge1"));
        await File.AppendAllTextAsync(It.NodeFile("edge1"), "\nuplinks:\n  - {name: fiber, address: 127.0.0.1}\n");

        await It.RunAsync("domain", "rotate", "--yes");
        await EchoAsync(client, "after a rotation");
        await LinkedAsync(except: null);
        Assert.Equal(all, await ConnectsAsync(except: null));

        await It.StopHereAsync("edge1");
        await It.StartHereAsync("edge1");
        await It.MetricAsync("edge1", metrics => metrics.Sum("massif_uplink_up") > 0, "does not use its uplink");
        await LinkedAsync(except: null);
        Assert.True(client.IsConnected);
        Assert.Equal(others, await ConnectsAsync("edge1", exceptPeer: "edge1"));
    }

    private async Task<IMqttClient> SubscribeAsync()
    {
        var password = (string)JsonNode.Parse(await It.RunAsync("topic", "client", "add", "app", "--json"))!["password"]!;
        await It.RunAsync("topic", "add", "plant", "--publish", "app", "--subscribe", "app");
        await It.MetricAsync("gateway1", metrics => metrics.Sum("massif_mqtt_table_version") >= 2, "lacks the table");
        var (client, broker) = (new MqttClientFactory().CreateMqttClient(), It["gateway1"].Mqtt!.Listen!);
        client.ApplicationMessageReceivedAsync += message =>
            _received.Writer.WriteAsync(Encoding.UTF8.GetString(message.ApplicationMessage.Payload.ToArray())).AsTask();
        await client.ConnectAsync(new MqttClientOptionsBuilder()
            .WithTcpServer(broker.Address.ToString(), broker.Port).WithCredentials("app", password).WithTimeout(Wait.Hang).Build());
        await client.SubscribeAsync("plant", MqttQualityOfServiceLevel.AtLeastOnce);
        await EchoAsync(client, "before");
        return client;
    }

    /// <summary>The client does not reconnect, so this fails if it was disconnected.</summary>
    private async Task EchoAsync(IMqttClient client, string text)
    {
        await It.NextEpochAsync();
        await client.PublishStringAsync("plant", text, MqttQualityOfServiceLevel.AtLeastOnce);
        Assert.Equal(text, await _received.Reader.ReadAsync().AsTask().WaitAsync(Wait.Hang));
    }

    private Task LinkedAsync(string? except) => Task.WhenAll(Nodes.Where(id => id != except).Select(id => It.MetricAsync(
        id, metrics => metrics.By("massif_link_up", "peer").All(link => link.Value == 1 || link.Label == except), "lacks a link")));

    /// <summary>Returns the number of handshakes with each peer, for every node but one.</summary>
    private async Task<string> ConnectsAsync(string? except, string? exceptPeer = null) => string.Join("; ", await Task.WhenAll(
        Nodes.Where(id => id != except).Select(async id => $"{id}: " + string.Join(
            ", ", (await It.MetricsAsync(id)).By("massif_link_connects_total", "peer").Where(link => link.Label != exceptPeer)))));
}
