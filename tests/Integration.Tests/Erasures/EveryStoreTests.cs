using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Massif.Integration.Tests.Agents;
using Massif.Provisioning;
using static Massif.Integration.Tests.Erasures.ErasureCommands;

namespace Massif.Integration.Tests.Erasures;

/// <summary>A name arrives by every route, and is erased. No file of any node has it afterward, and nothing that is sent.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class EveryStoreTests : IAsyncLifetime
{
    private const string Bystander = "bystander";
    private const int Planted = 13; // Six logins, and a line by each other route.

    private const string Rules = """
        rules:
          - {id: by-user, version: 1, title: By user, severity: high, where: event.outcome == failure, key: [user.name], threshold: 3}

        """;

    private static readonly NameScan Scan = new(Subject);

    private volatile bool _isWebhookUp;

    private LiveDomain It { get; } = new(options => options with { Relays = 0, PathFaults = 0, Gateways = 1, MqttPort = 0 }, AddInputs);

    private MockService Webhook { get; } = new();

    private string[] MqttLogin => ["--user", "till", "--password-file", It.At("till.password")];

    public Task InitializeAsync() => It.StartAllHereAsync();

    public async Task DisposeAsync()
    {
        await It.DisposeAsync();
        await Webhook.DisposeAsync();
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task No_node_has_or_sends_an_erased_name()
    {
        await ConfigureAsync();
        using (var agent = It.StartAgent("web"))
        {
            await PlantAsync();
            await WriteAsync();
            await It.StopHereAsync("gateway1");
            Assert.Equal(0, await agent.TerminateAsync());
        }

        await It.RunAsync("archive", "offload");
        await It.RunAsync("domain", "backup", It.At("backup"));
        Assert.All(
            ["core1/data/journal", "core1/data/ledger", "edge1/data/spool", "gateway1/data/mqtt", "web/data/queue", "backup/parts"],
            store => Assert.Contains(FindName(), file => file.Contains(store, StringComparison.Ordinal)));
        Assert.Contains(Subject, await ExportColdAsync(), StringComparison.Ordinal);

        await EraseAsync();
        await EditAndEraseAgainAsync();
        await It.AwaitAsync("gateway1", "erase", "status");
        Webhook.Requests.Clear();
        _isWebhookUp = true;
        await It.StartHereAsync("gateway1");
        await It.AwaitAsync("agent.*web", "erase", "status");
        using var restarted = It.StartAgent("web");
        await Wait.UntilAsync(IsDoneAsync, () => "the erasure is not done");

        await It.RunAsync("erase", Subject, "--reason", "Request 14", "--backup", It.At("backup"), "--yes");
        await CheckSentAsync();
        Assert.Equal("", string.Join(' ', FindName()));
        Assert.DoesNotContain(Subject, await ExportColdAsync(), StringComparison.Ordinal);
        foreach (var node in It.Description.Members) StoreList.AssertDeclared($"{node.Role}", It.DataOf(node.Id));
        StoreList.AssertDeclared("agent", It.At("web/data"));
    }

    private static void AddInputs(LiveDomain domain)
    {
        FleetDomain.AddListeners(domain);
        using var ports = new FreePorts();
        File.WriteAllText(domain.At("app.log"), "");
        File.AppendAllText(domain.NodeFile("edge1"), $$"""
              http: [{name: http, address: "{{new IPEndPoint(OwnAddress.Value, ports.Next())}}"}]
              files: [{name: app, paths: ["{{domain.At("app.log")}}"]}]

            """);
    }

    private static string Line(string route, string user = Subject) => $"<14>1 - web-1 shop - - - {route} order of {user}";

    private async Task ConfigureAsync()
    {
        Directory.CreateDirectory(It.At("cold"));
        Storage.AtomicFile.Write(It.At("cold.key"), new string('a', 64), isPrivate: true);
        await It.ChangeAsync("archive", "set", "--cold", $"file://{It.At("cold")}", "--cold-key", It.At("cold.key"));
        await File.WriteAllTextAsync(It.At("rules.yaml"), Rules);
        await It.RunAsync("rules", "add", It.At("rules.yaml"), "--yes");
        await It.JoinAgentAsync("web");

        Webhook.Fault = Respond;
        await It.RunAsync("output", "add", "changes", "--send", "changes", "--to", "webhook", $"url={Webhook.Url}/changes", "gzip=false");
        foreach (var (name, content) in new[] { ("events", "events"), ("alarms", "alarms"), ("notices", "incidents"), ("picky", "events") })
            await It.RunAsync("output", "add", name, "--send", content, "--to", "webhook", $"url={Webhook.Url}/{name}", "gzip=false");

        var client = JsonElement.Parse(await It.RunAsync("topic", "client", "add", "till", "--json"));
        await File.WriteAllTextAsync(It.At("till.password"), client.GetProperty("password").GetString());
        await It.RunAsync("topic", "add", "shop/#", "--publish", "till", "--subscribe", "till");
        await RepeatAsync(["pub", "shop/ready", "x", "--timeout", "5s", .. MqttLogin]);
        await RepeatAsync(["sub", "shop/#", "--session", "panel", "--timeout", "2s", .. MqttLogin]);
    }

    // The gateway gets the table of topics a little later than the cores.
    private async Task RepeatAsync(string[] arguments)
    {
        (int Code, string Output, string Error) last = default;
        await Wait.UntilAsync(async () => (last = await It.TryAsync(arguments)).Code == 0, () => $"massif {arguments[0]}: {last}");
    }

    // Until it is up, it stalls all outputs but one, whose records with the name it rejects.
    private MockResponse Respond(MockRequest request)
    {
        if (_isWebhookUp) return new(200, "");
        if (request.Url.AbsolutePath != "/picky") return new(503, "");
        return new(request.Body.Contains(Subject, StringComparison.Ordinal) ? 400 : 200, "");
    }

    private async Task PlantAsync()
    {
        await Senders.SendAsync(It.Listener("syslog-tcp"), [.. Attack("203.0.113.9", Subject, 6), Line("tcp", Bystander)]);
        await Senders.SendDatagramAsync(It.Listener("syslog-udp"), Line("udp"));
        await Senders.SendAsync(It.Listener("replay"), [Line("replay")]);
        await File.AppendAllTextAsync(It.At("app.log"), Line("file") + "\n");
        await File.AppendAllTextAsync(It.At("web/app.log"), Line("agent") + "\n");
        using var http = new HttpClient(new HttpClientHandler { UseProxy = false }) { Timeout = Wait.Hang };
        using var json = new StringContent($$$"""{"message":"http order","user":{"name":"{{{Subject}}}"}}""");
        (await http.PostAsync(new Uri($"http://{It.Listener("http")}/"), json)).EnsureSuccessStatusCode();
        await It.RunAsync(["pub", "shop/order", $"order of {Subject}", .. MqttLogin]);
        await It.RunAsync(["pub", "shop/customer", Subject, "--retain", .. MqttLogin]);

        // These searches put the name into the audit log.
        await It.AwaitAsync($"^{Planted}\n", "search", Subject, "--count");
        await Wait.UntilAsync(
            () => Task.FromResult(Scan.FindBelow(It.DataOf("gateway1")) is var files
                && files.Contains("notices.notified.json") && files.Contains("picky.refused.jsonl")),
            () => $"the gateway has the name only in: {string.Join(' ', Scan.FindBelow(It.DataOf("gateway1")))}");
    }

    private async Task EraseAsync()
    {
        var (code, output, error) = await It.TryAsync("erase", Subject, "--reason", "Request 14", "--yes");
        Assert.True(output.Contains($"Events erased: {Planted}.", StringComparison.Ordinal), output + error);
        Assert.Matches("(?s)erased too:.*a note of.*an attached search of.*in the history.*in the ledger.*still have", error);
        var remaining = error[error.IndexOf("still have the value:", StringComparison.Ordinal)..];
        Assert.True(code == 1 && remaining.Contains("the table owners", StringComparison.Ordinal), error);
        Assert.DoesNotContain("incident", remaining, StringComparison.Ordinal);
    }

    private async Task EditAndEraseAgainAsync()
    {
        await SetOwnerAsync(Bystander);
        await It.RunAsync("erase", Subject, "--reason", "Request 14", "--yes");
    }

    /// <summary>An analyst puts the name into a case, which is then closed, and into a table.</summary>
    private async Task WriteAsync()
    {
        var alarms = await It.AwaitAsync("by-user", "alarm", "ls", "--json");
        var alarm = JsonElement.Parse(alarms.Split('\n').First(line => line.Contains("by-user", StringComparison.Ordinal)));
        var (id, incident) = (alarm.GetProperty("id").GetString()!, alarm.GetProperty("incident").GetString()!);
        await It.RunAsync("alarm", "comment", id, "--text", $"Called {Subject}");
        await It.RunAsync("incident", "attach", incident, "--search", $"user.name:{Subject}", "--yes");
        await It.RunAsync("incident", "close", incident, "--text", $"It was {Subject}", "--yes");
        await SetOwnerAsync(Subject);
    }

    private async Task SetOwnerAsync(string user)
    {
        await File.WriteAllTextAsync(It.At("owners.csv"), $"host,owner\nweb-1,{user}\n");
        await It.RunAsync("table", "set", "owners", It.At("owners.csv"), "--key", "host");
    }

    // An erased block stays until its segment is offloaded.
    private async Task<bool> IsDoneAsync()
    {
        await It.TryAsync("archive", "offload");
        var status = (await It.TryAsync("erase", "status", "--json")).Output;
        return status.Contains("\"stage\":\"done\"", StringComparison.Ordinal) && !Regex.IsMatch(status, "\"(hidden|verifying)\"[,}]");
    }

    private async Task CheckSentAsync()
    {
        await It.TryAsync("output", "retry", "picky");
        await Senders.SendAsync(It.Listener("syslog-tcp"), Attack("203.0.113.10", "afterward", 3));
        await It.RunAsync(["pub", "shop/order", "afterward", .. MqttLogin]);
        foreach (var output in new[] { "events", "alarms", "notices", "picky" })
            await Wait.UntilAsync(() => Task.FromResult(WasSent(output, "afterward")), () => $"{output} has not caught up");

        Assert.True(WasSent("events", Bystander));
        Assert.DoesNotContain(Webhook.Requests, request => Scan.IsIn(Encoding.Latin1.GetBytes(request.Body)));
        Assert.Equal("afterward\n", await It.RunAsync(["sub", "shop/#", "--session", "panel", "--count", "1", .. MqttLogin]));
    }

    private bool WasSent(string output, string text) =>
        Webhook.Requests.Any(request => request.Url.AbsolutePath == $"/{output}" && request.Body.Contains(text, StringComparison.Ordinal));

    // The objects are encrypted.
    private async Task<string> ExportColdAsync()
    {
        var (code, output, error) = await InProcess.RunAsync("cold", "export", "--store", It.At("cold"), "--key", It.At("cold.key"));
        Assert.True(code == 0, error);
        return output;
    }

    /// <summary>Returns the files of the test that have the name, apart from the logs that are its sources.</summary>
    private List<string> FindName() => Scan.FindBelow(It.At("")).FindAll(file => Path.GetFileName(file) != "app.log");
}
