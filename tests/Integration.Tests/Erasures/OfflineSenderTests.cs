using System.Text;
using System.Text.Json;
using Massif.Get.Sources;
using Massif.Integration.Tests.Agents;
using static Massif.Integration.Tests.Erasures.ErasureCommands;

namespace Massif.Integration.Tests.Erasures;

/// <summary>An edge, an enrolled agent and a plain one are killed with delivered lines, and are down while these are erased.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class OfflineSenderTests : IAsyncLifetime
{
    private static readonly NameScan Scan = new(Subject);
    private static readonly string[] Agents = ["enrolled", "plain"];

    private readonly List<TestProcess> _agents = [];

    private LiveDomain It { get; } = FleetDomain.Create();

    public async Task InitializeAsync()
    {
        await It.StartHereAsync(It.Cores);
        await StartEdgeAsync();
        await It.JoinAgentAsync("enrolled");
        var home = Directory.CreateDirectory(It.At("plain")).FullName;
        await File.WriteAllTextAsync(
            $"{home}/agent.yaml",
            $"send_to: {It.Listener("plain")}\nname: plain\ndata: data\ninputs: {{files: [{{name: app, paths: [{home}/app.log]}}]}}\n");
    }

    public async Task DisposeAsync()
    {
        KillAgents();
        await It.DisposeAsync();
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task They_revive_no_line_keep_no_copy_and_lose_no_other_line()
    {
        It.Process("edge1").Kill();
        Write($"visitor {Subject}", "visitor alice");
        StartAgents();
        await Wait.UntilAsync(() => Agents.All(agent => Scan.FindBelow(It.At($"{agent}/data")).Count > 0));
        KillAgents();
        foreach (var agent in Agents) Copy(It.At($"{agent}/data"), It.At($"{agent}/unacknowledged"));
        await StartEdgeAsync();
        StartAgents();
        await Senders.SendAsync(It.Listener("syslog-tcp"), [$"<14>1 - {Subject} shop - - - visitor"]);
        await It.AwaitAsync("^5\n", "search", "visitor", "--count");
        KillAgents();
        It.Process("edge1").Kill();
        SaveSource();

        // As if each agent had been killed before it stored the acknowledgments.
        foreach (var agent in Agents) Directory.Delete(It.At($"{agent}/data"), recursive: true);
        foreach (var agent in Agents) Directory.Move(It.At($"{agent}/unacknowledged"), It.At($"{agent}/data"));
        await It.RunAsync("erase", Subject, "--reason", "Request 1", "--yes");
        await It.AwaitAsync("edge1 does not respond", "erase", "status");
        Write("visitor unsent");
        await StartEdgeAsync();
        await It.AwaitAsync("agents that may have copies: enrolled", "erase", "status");
        await Wait.UntilAsync(() => Scan.FindBelow(It.DataOf("edge1")).Count == 0);
        It.Process("edge1").Kill(); // Its marks must outlast the files that it has deleted.
        StartAgents();
        await StartEdgeAsync();

        await It.AwaitAsync("^2\n", "search", "unsent", "--count");
        await It.AwaitAsync(" done", "erase", "status");
        Assert.Equal(0, (await It.MetricsAsync("edge1")).Sum("massif_listener_repeated_messages_total")); // No line was sent again.
        Assert.Equal("4\n", await It.RunAsync("search", "visitor", "--count"));
        await Wait.UntilAsync(() => Scan.FindBelow(It.At("plain/data")).Count == 0); // The killed edge had yet to save its inventory.
        Assert.Equal(["enrolled/app.log", "plain/app.log"], Scan.FindBelow(It.At("")));
        Assert.DoesNotContain(Subject, (await It.AskAsync("edge1", "/sources")).Text, StringComparison.Ordinal);
    }

    private static void Copy(string from, string to)
    {
        foreach (var file in Directory.GetFiles(from, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }

    /// <summary>An edge saves a source only after it has learned its rhythm, which takes minutes.</summary>
    private void SaveSource()
    {
        var seen = DateTimeOffset.UtcNow.AddMinutes(-1).ToUnixTimeSeconds() * 1_000_000_000;
        var source = new SavedSource(
            "syslog-tcp", "", [], Encoding.UTF8.GetBytes(Subject), [], "syslog", 0, 0, 0, seen, SourceRhythm.Unknown, WasReported: false);
        File.WriteAllText(Path.Combine(It.DataOf("edge1"), "sources/state.json"), JsonSerializer.Serialize(new SavedSources([], [source])));
    }

    private void Write(params string[] lines)
    {
        foreach (var agent in Agents) File.AppendAllLines(It.At($"{agent}/app.log"), lines);
    }

    private Task StartEdgeAsync()
    {
        It.StartProcess("edge1");
        return It.ReadyAsync([.. It.Cores, "edge1"]);
    }

    private void StartAgents() => _agents.AddRange(Agents.Select(It.StartAgent));

    private void KillAgents()
    {
        foreach (var agent in _agents)
        {
            agent.Kill();
            agent.Dispose();
        }

        _agents.Clear();
    }
}
