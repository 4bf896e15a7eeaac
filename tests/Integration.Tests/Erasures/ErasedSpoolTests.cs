using Massif.Integration.Tests.BadDays;

namespace Massif.Integration.Tests.Erasures;

/// <summary>The backup of an edge's spool has events that were delivered, and then erased.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class ErasedSpoolTests
{
    private static readonly string[] Erase = ["erase", "mallory", "--reason", "Request 1", "--yes"];

    [Fact]
    public async Task A_restored_edge_repeats_nothing_after_the_cores_have_purged_their_journals()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 });
        await rig.It.StartAllHereAsync();
        var others = await SendAndBackUpNodesAsync(rig);
        await rig.SendAsync("later", 1);
        await rig.It.RunAsync(Erase);
        await rig.It.AwaitAsync("2 +done", "erase", "status");

        await rig.LoseAsync(["edge1"]);
        await rig.It.ReadyAsync("edge1");
        await rig.SendAsync("restored", 1);
        Assert.Equal(others, await rig.SearchAsync("visitor"));
    }

    [Fact]
    public async Task A_restore_erases_again_what_an_edge_resends_from_after_the_backup()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 });
        await rig.It.StartAllHereAsync();
        await rig.SendAsync("earlier", 1);
        await rig.It.RunAsync("domain", "backup", rig.Backup);
        var others = await SendAndBackUpNodesAsync(rig);
        await rig.It.RunAsync(Erase);

        await rig.LoseAsync(rig.Nodes);
        var (code, output, error) = await rig.It.TryAsync("domain", "restore", rig.Backup, "--yes");
        Assert.True(code == 0, error);
        Assert.DoesNotContain("run that erasure again", error, StringComparison.Ordinal);
        rig.It.ReadDescription();
        await rig.It.ReadyAsync(rig.Nodes);
        await rig.SendAsync("restored", 1);
        Assert.Equal(others.Select(RestoreRig.IdOf), (await rig.SearchAsync("visitor")).Select(RestoreRig.IdOf));
        Assert.Contains("Erased 2 events again", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_restore_names_the_tenant_whose_erased_events_it_has_not_seen_again()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 });
        await rig.It.StartAllHereAsync();
        await rig.SendAsync("earlier", 1);
        await rig.It.RunAsync("domain", "backup", rig.Backup);
        await rig.BackUpNodesAsync();
        await rig.SendAsync("mallory", 1);
        await rig.It.RunAsync(Erase);

        await rig.LoseAsync(rig.Nodes);
        var (code, _, error) = await rig.It.TryAsync("domain", "restore", rig.Backup, "--yes");
        Assert.True(code == 0, error);
        Assert.Contains("erasure of the tenant default named events that were not erased again", error, StringComparison.Ordinal);
    }

    /// <summary>Returns the events that are not to be erased.</summary>
    private static async Task<string[]> SendAndBackUpNodesAsync(RestoreRig rig)
    {
        string[] lines = [.. Senders.Numbered("visitor mallory", 2), .. Senders.Numbered("visitor alice", 3)];
        await Senders.SendAsync(rig.It.Listener("syslog-tcp"), lines);
        await rig.It.AwaitAsync("^5\n", "search", "visitor", "--count");
        await rig.BackUpNodesAsync();
        return await rig.SearchAsync("alice");
    }
}
