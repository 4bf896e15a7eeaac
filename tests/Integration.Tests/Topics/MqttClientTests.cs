using System.Net;
using System.Text.Json.Nodes;
using Massif.Provisioning;

namespace Massif.Integration.Tests.Topics;

/// <summary>Unchanged MQTT clients against a domain of processes with two gateways.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class MqttClientTests : IAsyncLifetime
{
    private string _password = "";
    private IPEndPoint _tls = null!;

    private LiveDomain It { get; } = new(options => options with { Relays = 0, PathFaults = 0, Gateways = 2, MqttPort = 0 });

    public async Task InitializeAsync()
    {
        using (var ports = new FreePorts()) _tls = new(OwnAddress.Value, ports.Next());
        foreach (var name in new[] { "server", "plc" })
        {
            await ShellAsync("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test "
                + $"-addext subjectAltName=IP:{_tls.Address} -keyout {name}.key -out {name}.crt");
        }

        It.Edit("gateway1", "# tls:", $"tls: {{listen: \"{_tls}\", certificate: {It.At("server.crt")}, key: {It.At("server.key")}}} #");
        foreach (var node in It.Description.Nodes) It.StartProcess(node.Id);
        await It.ReadyAsync(It.Description.Nodes.Select(node => node.Id));
        _password = (string)JsonNode.Parse(await It.RunAsync("topic", "client", "add", "app", "--json"))!["password"]!;
        await It.RunAsync("topic", "client", "add", "plc", "--certificate", It.At("plc.crt"));
        await It.RunAsync("topic", "add", "plant/+", "--publish", "app", "--publish", "plc", "--subscribe", "app", "--subscribe", "plc");
        await It.RunAsync("topic", "add", "siren", "--tolerate", "crash", "--publish", "app", "--subscribe", "app");
        await It.RunAsync("topic", "grant", "$massif/alarms", "--subscribe", "app");
        foreach (var gateway in It.Description.Gateways)
            await It.MetricAsync(gateway.Id, metrics => metrics.Sum("massif_mqtt_table_version") >= 5, "lacks the table");
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [ToolFact("mosquitto_pub", also: "openssl")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Mosquitto_and_Paho_work_through_faults_of_cores_and_gateways()
    {
        await ClientsUseCertificatesAsync();
        await MessagesAreEventsAsync();
        await SubscribersAgreeWhileACoreIsKilledAsync();
        await ASessionOutlivesItsGatewayAsync();
        await CrashToleranceNeedsOneCoreAsync();
    }

    private async Task ClientsUseCertificatesAsync()
    {
        var script = Path.Combine(Checkout.Root, "tests/Integration.Tests/Topics/paho-client.py");
        var payload = Convert.ToHexStringLower([.. Enumerable.Range(0, 256).Select(one => (byte)one)]);
        foreach (var version in new[] { 4, 5 })
        {
            var lines = await ShellAsync($"/usr/bin/python3 '{script}' {_tls} {version} server.crt plc.crt plc.key");
            Assert.Equal([$"plant/paho 1 {payload}"], lines);
        }

        var tls = $"-h {_tls.Address} -p {_tls.Port} --cafile server.crt -q 1 -t plant/tls";
        await ShellAsync($"mosquitto_sub {tls} -u app -P {_password} -c -i tls -E");
        await ShellAsync($"! mosquitto_pub {tls} --cert server.crt --key server.key -m forged");
        await ShellAsync($"mosquitto_pub {tls} --cert plc.crt --key plc.key -m genuine");
        Assert.Equal(["genuine"], await ShellAsync($"mosquitto_sub {tls} -u app -P {_password} -c -i tls -C 1"));
    }

    private async Task MessagesAreEventsAsync()
    {
        var alarms = $"{Sub(1, "alarms")} -V 5 -t '$massif/alarms' -D subscribe user-property where 'source.ip == 192.0.2.7'";
        var levels = $"{Sub(1, "levels")} -V 5 -t plant/log -D subscribe user-property where 'labels.level > 5'";
        string[] lines = [.. Senders.BruteForce("192.0.2.6"), .. Senders.BruteForce("192.0.2.7"), "{\"level\":3}", "{\"level\":12}"];
        await File.WriteAllLinesAsync(It.At("lines"), lines);
        await ShellAsync($"{alarms} -E; {levels} -E; {Pub(2)} -t plant/log -l <lines");
        Assert.Equal("192.0.2.7", (string?)JsonNode.Parse((await ShellAsync($"{alarms} -C 1"))[0])!["source.ip"]);
        var message = JsonNode.Parse((await ShellAsync($"{levels} -C 1 -F %j"))[0])!;
        Assert.Equal(lines[^1], (string?)message["payload"]);

        var id = (string)message["properties"]!["user-properties"]!["massif-id"]!;
        await Wait.UntilAsync(
            async () => (await It.CommandAsync("search", "labels.level == 12", "--json")).Output.Contains(id), () => "not searchable");
        await It.RunAsync("ledger", "prove", id, "--out", It.At("proof"));
    }

    private async Task SubscribersAgreeWhileACoreIsKilledAsync()
    {
        var subscribers = Enumerable.Range(0, 4).Select(i => $"{Sub(1 + (i % 2), $"s{i}")} -V {(i < 2 ? 5 : 311)} -t plant/a -t plant/b");
        await Task.WhenAll(subscribers.Select(one => ShellAsync($"{one} -E")));
        var received = subscribers.Select(one => ShellAsync($"{one} -C 4000 -v")).ToList();
        Task PublishAsync(string range) =>
            Task.WhenAll(ShellAsync($"seq {range} | {Pub(1)} -t plant/a -l"), ShellAsync($"seq {range} | {Pub(2)} -V 5 -t plant/b -l"));
        await PublishAsync("1 1000");
        var metrics = await It.MetricsAsync("gateway1");
        var forwarder = It.Cores.MaxBy(core => metrics.Sum("massif_output_forwarder", ("core", core)))!;
        var publishing = PublishAsync("1001 2000");
        It.Process(forwarder).Kill();
        await publishing;
        var sequences = await Task.WhenAll(received);
        Assert.All(sequences, one => Assert.Equal(sequences[0], one));
        foreach (var topic in sequences[0].GroupBy(line => line.Split(' ')[0]))
            Assert.Equal(Enumerable.Range(1, 2000).Select(number => $"{topic.Key} {number}"), topic);
        It.StartProcess(forwarder);
        await It.ReadyAsync(forwarder);
        await It.AgreeAsync();
    }

    private async Task ASessionOutlivesItsGatewayAsync()
    {
        await ShellAsync($"{Sub(2, "moves")} -t plant/m -E; {Sub(2, "stays")} -t plant/m -E; seq 3 | {Pub(2)} -t plant/m -l");
        It.Process("gateway2").Kill();
        Assert.Equal(["1", "2", "3"], await ShellAsync($"{Sub(1, "moves")} -t plant/m -C 3"));

        Directory.Delete(It.DataOf("gateway2"), recursive: true);
        await It.ChangeAsync("domain", "replace", "gateway2");
        It.StartProcess("gateway2");
        await LinkedAsync();
        await ShellAsync($"{Pub(1)} -t plant/m -m 4");
        Assert.Equal(["1", "2", "3", "4"], await ShellAsync($"{Sub(2, "stays")} -t plant/m -C 4"));
    }

    private async Task CrashToleranceNeedsOneCoreAsync()
    {
        await ShellAsync($"{Sub(2, "siren")} -t siren -t plant/late -E");
        foreach (var core in It.Cores.Skip(1)) It.Process(core).Kill();
        await ShellAsync($"{Pub(1)} -t plant/late -m unattested; seq 3 | {Pub(1)} -t siren -l");
        Assert.Equal(["1", "2", "3"], await ShellAsync($"{Sub(2, "siren")} -t siren -C 3"));
    }

    private async Task LinkedAsync()
    {
        foreach (var gateway in It.Description.Gateways)
        {
            await It.MetricAsync(gateway.Id, metrics => metrics.Sum("massif_link_up") == 4, "lacks a core");
            await It.ReadyAsync(gateway.Id);
        }
    }

    private string Pub(int gateway) => $"mosquitto_pub {Login(gateway)}";

    private string Sub(int gateway, string session) => $"mosquitto_sub {Login(gateway)} -c -i {session}";

    private string Login(int gateway)
    {
        var address = It[$"gateway{gateway}"].Mqtt!.Listen!;
        return $"-h {address.Address} -p {address.Port} -u app -P {_password} -q 1";
    }

    private async Task<string[]> ShellAsync(string script)
    {
        var result = await Shell.RunAsync("bash", ["-ec", script], It.At(""));
        Assert.True(result.Code == 0, $"{script}\n{result.Error}\n{It.LastWords("gateway1")}\n{It.LastWords("gateway2")}");
        return result.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }
}
