using Massif.Integration.Tests.BadDays;

namespace Massif.Integration.Tests.Agents;

/// <summary>Enrolled agents go on by themselves after their domain has lost its cores.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class AgentRecoveryTests : IAsyncLifetime
{
    private const string OptIn = "fleet: {paths: [/var/log]}";
    private const string Central = "pipeline: [{drop: noise, if: process.name == CRON}]\n";

    private RestoreRig Rig { get; } = new(options => options, FleetDomain.AddListeners);

    private LiveDomain It => Rig.It;

    public Task InitializeAsync() => It.StartAllHereAsync();

    public async Task DisposeAsync() => await Rig.DisposeAsync();

    [Fact]
    public async Task After_a_restore_with_a_lost_edge_an_agent_sends_what_it_read_meanwhile_and_a_retired_one_stays_out()
    {
        await It.JoinAgentAsync("web-1", OptIn);
        await It.JoinAgentAsync("gone");
        await BackUpAsync();
        await It.RunAsync("agent", "retire", "gone", "--yes");
        await Rig.StopAsync(Rig.Nodes);

        await WriteAsync("web-1");
        using var agent = It.StartAgent("web-1");
        await Wait.UntilAsync(() => QueueHas("web-1"));

        await Rig.StartFromBackupsAsync(It.Cores.ToList());
        var restored = await It.RunAsync("domain", "restore", Rig.Backup, "--yes", "--lost", "edge1");
        Assert.Contains("Retired these agents again: gone.", restored, StringComparison.Ordinal);
        It.ReadDescription();
        await It.StartHereAsync("edge1");
        await It.DeliveredAsync("marker web-1", 1, It.Cores);
        using var gone = It.StartAgent("gone");
        await LogsAsync(gone, "this agent was retired");
    }

    [Fact]
    public async Task A_surviving_edge_admits_an_agent_that_enrolled_after_the_backup_until_it_is_retired()
    {
        await BackUpAsync();
        await It.JoinAgentAsync("later", OptIn);
        using var agent = It.StartAgent("later");
        await Rig.LoseAsync(It.Cores.ToList());
        await It.RunAsync("domain", "restore", Rig.Backup, "--yes");
        It.ReadDescription();

        await It.InventoryAsync(agents => agents is [{ Name: "later", CarriedIn: "default" }]);
        await It.ConfigureAgentsAsync(Central);
        await It.InventoryAsync(agents => agents is [{ Configuration.Revision: 1 }]);
        await WriteAsync("later");
        await Wait.UntilAsync(async () => await Rig.SearchAsync("\"marker later\"") is [_], agent.LastWords);
        Assert.Equal("Retired later.", (await It.RunAsync("agent", "retire", "later", "--yes")).Trim());
        await LogsAsync(agent, "is not enrolled");
    }

    [Fact]
    public async Task After_a_recovery_an_agent_takes_configurations_again()
    {
        await It.JoinAgentAsync("web-1", OptIn);
        await Rig.SendAsync("earlier", 10);
        using var agent = It.StartAgent("web-1");
        string[] wiped = ["core3", "core4"];
        await Rig.StopAsync(wiped);
        foreach (var core in wiped) Directory.Delete(It.DataOf(core), recursive: true);
        await It.StartHereAsync(wiped);
        await It.RunAsync("domain", "recover", "--yes");
        It.ReadDescription();
        await It.ReadyAsync(It.Cores);
        await It.ConfigureAgentsAsync(Central);
        await It.InventoryAsync(agents => agents is [{ Configuration.Revision: 1 }]);
    }

    private static Task LogsAsync(TestProcess agent, string text) =>
        Wait.UntilAsync(() => Task.FromResult(agent.LastWords().Contains(text, StringComparison.Ordinal)), agent.LastWords);

    private async Task BackUpAsync()
    {
        await Rig.SendAsync("earlier", 10);
        await It.RunAsync("domain", "backup", Rig.Backup);
        await Rig.BackUpNodesAsync();
    }

    private Task WriteAsync(string agent) => File.AppendAllTextAsync(It.At($"{agent}/app.log"), $"marker {agent}\n");

    private bool QueueHas(string agent) => Directory.GetFiles(It.At($"{agent}/data"), "queue-*").Any(file =>
    {
        using var reader = new StreamReader(new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        return reader.ReadToEnd().Contains($"marker {agent}", StringComparison.Ordinal);
    });
}
