using System.Text.Json;
using Massif.Contracts;
using Massif.Integration.Tests.Erasures;
using Massif.Mis.Edge.Agent;

namespace Massif.Integration.Tests.Agents;

/// <summary>The life of an enrolled agent, through the command line.</summary>
public sealed class EnrollmentTests : IAsyncLifetime
{
    private LiveDomain It { get; } = FleetDomain.Create();

    public async Task InitializeAsync()
    {
        await It.StartHereAsync([.. It.Cores, "edge1"]);
        await It.ReadyAsync([.. It.Cores, "edge1"]);
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    [Trait(Tier.Name, Tier.System)]
    public async Task An_agent_joins_reads_a_central_input_and_keeps_its_queue_when_retired()
    {
        var logs = Directory.CreateDirectory(It.At("logs")).FullName;
        await File.WriteAllTextAsync($"{logs}/shop.log", "marker one\n");
        var watch = $"integrity: [{{name: watch, paths: [{logs}/authorized_keys]}}]";
        await It.ConfigureAgentsAsync($"inputs: {{files: [{{name: shop, paths: [{logs}/shop.log]}}], {watch}}}\n");
        var token = await It.InviteAgentAsync();
        await JoinAsync(token, "web-1", 0, "Enrolled as web-1", "--allow-path", logs, "--watch-files");
        var file = It.At("web-1/agent.yaml");
        Assert.Equal(["journal", "integrity"], AgentOptions.Load(file).Options!.Inputs.Select(input => input.Name));
        var lines = await File.ReadAllLinesAsync(file);
        await File.WriteAllLinesAsync(file, [.. lines[..2], .. lines[5..]]); // Without this machine's journal and files.
        await JoinAsync(token, "web-1", 2, "needs this line", "--watch-files");
        using (var agent = Start("web-1"))
        {
            await It.DeliveredAsync("marker one", 1, It.Cores);
            await Wait.UntilAsync(() => Directory.GetFiles(It.At("web-1/data/inputs"), "baseline", SearchOption.AllDirectories) is [_]);
            await File.WriteAllTextAsync($"{logs}/authorized_keys", "key");
            await It.AwaitAsync("ssh-key-file-changed", "alarm", "ls");
            await It.RunAsync("agent", "retire", "web-1", "--yes");
            await Wait.UntilAsync(() => agent.LastWords().Contains("rejected: 500 this agent was retired", StringComparison.Ordinal));
            await JoinAsync(token, "web-1", 1, "was retired");
            await File.AppendAllTextAsync($"{logs}/shop.log", "marker two\n");
            await JoinAsync(await It.InviteAgentAsync(), "web-1", 0, "Enrolled as web-1");
            Assert.Empty(await It.LinesAsync("core1", "marker two"));
            await agent.TerminateAsync();
        }

        using var again = Start("web-1");
        await It.DeliveredAsync("marker two", 1, It.Cores);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Each_bad_token_is_named_and_an_unknown_key_gets_no_message_accepted()
    {
        var (token, other) = (await It.InviteAgentAsync(), await It.InviteAgentAsync());
        var parsed = AgentToken.Parse(other)!;
        await JoinAsync(token[..^3], "a", 2, "mistyped");
        await JoinAsync(token, "a", 0, "Enrolled as a");
        Assert.Contains("\n# fleet:", await File.ReadAllTextAsync(It.At("a/agent.yaml")), StringComparison.Ordinal);
        await JoinAsync(token, "a", 0, "Already joined as a");
        await JoinAsync((parsed with { Expires = DateTimeOffset.UnixEpoch }).Encode(), "b", 1, "expired");
        await JoinAsync(token, "b", 1, "already been used");
        await JoinAsync(other, "second/a", 1, "another agent is enrolled as a");
        await JoinAsync((parsed with { Pin = new('0', 64) }).Encode(), "b", 1, "does not pin");

        var stranger = new AgentOptions(parsed.Address, []) { Identity = new(It.At("b/data"), new("b", "edge1", "default", "")) };
        await using var stream = await EdgeConnection.OpenAsync(stranger, default);
        await PollSession.OpenAsync(stream, isEnrolled: true, default);
        await stream.WriteAsync("2 syslog 6 marker\n"u8.ToArray());
        Assert.Equal("500 this agent is not enrolled"u8.ToArray(), (await PollSession.ReadAsync(stream, default))[..30]);
        await JoinAsync(other, "b", 0, "Enrolled as b");
        Assert.Empty(await It.LinesAsync("core1", "marker"));

        await It.StopHereAsync("edge1");
        await JoinAsync(token, "a", 0, "Already joined as a");
        await JoinAsync(other, "a", 0, "Already joined as a", "--if-absent");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task An_offline_agent_and_an_old_token_follow_the_epochs_to_a_replaced_edge()
    {
        Configure("web-1", "agents", "name: claimed\ncommands: {}");
        var first = await It.InviteAgentAsync();
        await It.RunAsync("domain", "rotate", "--yes");
        await JoinAsync(first, "web-1", 0, "Enrolled");
        var (second, settings) = (await It.InviteAgentAsync(), await File.ReadAllTextAsync(It.NodeFile("edge1")));
        await It.StopHereAsync("edge1");
        await It.RunAsync("domain", "rotate", "--yes");
        await It.RunAsync("domain", "replace", "edge1", "--yes");
        await File.WriteAllTextAsync(It.NodeFile("edge1"), settings);
        It.ReadDescription();
        await It.StartHereAsync("edge1");
        using var agent = Start("web-1");
        await JoinAsync(second, "web-2", 0, "Enrolled");
        await It.DeliveredAsync("marker", 1, It.Cores);
        var found = "";
        await Wait.UntilAsync(async () => (found = await It.RunAsync("search", "marker", "--json")).Length > 0, () => "the event");
        using var one = JsonDocument.Parse(found);
        Assert.Equal("CN=web-1", one.RootElement.GetProperty("log.source.tls.subject").GetString());
        Assert.Equal("web-1", one.RootElement.GetProperty("host.name").GetString());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_plain_agent_stays_listed_through_a_restart_of_the_edge()
    {
        Configure("old", "plain", "name: Old-1");
        using (Start("old")) await It.InventoryAsync(agents => agents is [{ Name: "old-1", Version: not null, Backlog: not null }]);
        await It.StopHereAsync("edge1");
        var options = Massif.Domain.NodeOptions.Load(It.NodeFile("edge1"), Mis.Edge.Settings.EdgeOptions.Read).Options!;
        Assert.Contains("inventory.json", new Massif.Admin.NodeFiles(It.NodeFile("edge1"), options).Kept.Select(Path.GetFileName));
        await It.RunAsync("domain", "rotate", "--yes"); // The cores forget the report.
        It.ReadDescription();
        await It.StartHereAsync("edge1");
        await It.InventoryAsync(agents => agents is [{ Name: "old-1", SilentSeconds: > 0 }]);
    }

    private void Configure(string name, string listener, string more)
    {
        var home = Directory.CreateDirectory(It.At(name)).FullName;
        File.WriteAllText($"{home}/app.log", "marker\n");
        File.WriteAllText(
            $"{home}/agent.yaml", $"send_to: {It.Listener(listener)}\ninputs: {{files: [{{name: a, paths: [{home}/app.log]}}]}}\n{more}\n");
    }

    private TestProcess Start(string name) => new(It.At($"{name}.log"), ["agent", "-c", It.At($"{name}/agent.yaml")]);

    private async Task JoinAsync(string token, string home, int expected, string text, params string[] more)
    {
        var (code, output, error) = await InProcess.RunAsync(
            ["agent", "join", token, "--config", It.At($"{home}/agent.yaml"), "--name", Path.GetFileName(home), .. more]);
        Assert.True(code == expected && (output + error).Contains(text, StringComparison.Ordinal), $"{code}: {output}{error}");
    }
}
