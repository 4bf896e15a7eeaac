using Massif.Integration.Tests.BadDays;

namespace Massif.Integration.Tests.Backup;

/// <summary>Backups and restores after an erasure. The erased events share their batches with others.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class ErasedBackupTests
{
    private static readonly string[] Erase = ["erase", "mallory", "--reason", "Request 1", "--yes"];

    [ToolFact("age-keygen")]
    public async Task The_next_run_removes_the_events_from_each_backup_and_an_older_one_is_restored_without_them()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 });
        var it = rig.It;
        var (plain, encrypted, archive) = (it.At("plain"), it.At("encrypted"), it.At("archive"));
        await it.StartAllHereAsync();
        var others = await SendAsync(rig);
        await it.RunAsync("domain", "backup", rig.Backup);
        await it.RunAsync("domain", "backup", plain);
        await it.RunAsync("domain", "backup", encrypted, "--recipient", await rig.CreateRecipientAsync());
        Assert.Equal(2 * others.Length, (await BackUpArchiveAsync()).Length);
        await rig.BackUpNodesAsync();

        await it.RunAsync(Erase);
        Assert.Equal(others, await BackUpArchiveAsync());
        var (code, _, error) = await it.TryAsync("archive", "backup", archive, "--verify");
        Assert.Equal((0, ""), (code, error));
        await it.RunAsync("domain", "backup", plain);
        await it.RunAsync("domain", "backup", encrypted);
        Assert.Equal(others, await ExportAsync(plain));
        Assert.Equal(others, await ExportAsync(encrypted, "--identity", rig.Identity));
        Assert.Equal(2 * others.Length, (await ExportAsync(rig.Backup)).Length);

        await RestoreAsync(rig, rig.Backup, "Erased 20 events again", others);

        // This erasure is under another origin than the backup, whose own ledger has the first one.
        await it.RunAsync("erase", "alice and 0000020", "--reason", "Request 2", "--yes");
        var output = await RestoreAsync(rig, plain, "Erased 1 event again", others[..^1]);
        Assert.Contains("known only if this domain directory has recorded them", output, StringComparison.Ordinal);

        async Task<string[]> BackUpArchiveAsync()
        {
            await it.RunAsync("archive", "backup", archive);
            return await ExportAsync(archive);
        }
    }

    [Fact]
    public async Task The_cold_store_loses_the_old_objects_and_tells_a_restore_of_the_erasure()
    {
        await using var rig = new RestoreRig(options => options, AddColdTier);
        var it = rig.It;
        await it.StartAllHereAsync();
        var others = await SendAsync(rig);
        await it.RunAsync("archive", "offload");
        await it.RunAsync("domain", "backup", rig.Backup, "--cold-events", "refer");
        await rig.BackUpNodesAsync();
        var old = Directory.GetFiles(it.At("cold"), "*-0", SearchOption.AllDirectories);

        await it.RunAsync(Erase);
        await Wait.UntilAsync(() => Task.FromResult(!old.All(File.Exists)), () => "the old object is not deleted");
        Assert.Equal(others, await rig.SearchAsync("visitor"));

        Directory.Delete(Path.Combine(it.Home, "erasures"), recursive: true);
        await RestoreAsync(rig, rig.Backup, "Erased 20 events again", others);
    }

    /// <summary>Sends events of two users in turns, and returns those that are not to be erased.</summary>
    private static async Task<string[]> SendAsync(RestoreRig rig)
    {
        var pairs = Senders.Numbered("visitor mallory", 20).Zip(Senders.Numbered("visitor alice", 20));
        await Senders.SendAsync(rig.It.Listener("syslog-tcp"), pairs.SelectMany(two => new[] { two.First, two.Second }));
        await Wait.UntilAsync(async () => (await rig.SearchAsync("visitor")).Length == 40, () => "lines are missing");
        return await rig.SearchAsync("alice");
    }

    private static async Task<string[]> ExportAsync(params string[] backup)
    {
        var (code, output, error) = await InProcess.RunAsync(["archive", "export", backup[0], "visitor", .. backup[1..]]);
        Assert.True(code == 0, error);
        return output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    private static async Task<string> RestoreAsync(RestoreRig rig, string backup, string expected, string[] others)
    {
        await rig.LoseAsync(rig.Nodes);
        var output = await rig.It.RunAsync("domain", "restore", backup, "--yes");
        Assert.Contains(expected, output, StringComparison.Ordinal);
        rig.It.ReadDescription();
        await rig.It.ReadyAsync(rig.Nodes);
        Assert.Equal(others, await rig.SearchAsync("visitor"));
        await rig.It.RunAsync("ledger", "prove", RestoreRig.IdOf(others[0]), "--out", $"{backup}.proof");
        return output;
    }

    private static void AddColdTier(LiveDomain domain)
    {
        Directory.CreateDirectory(domain.At("cold"));
        Storage.AtomicFile.Write(domain.At("cold.key"), new string('a', 64), isPrivate: true);
        var cold = $"url: 'file://{domain.At("cold")}', key_file: {domain.At("cold.key")}";
        foreach (var core in Directory.GetDirectories(Path.Combine(domain.Home, "nodes"), "core*"))
            domain.Edit(Path.GetFileName(core), "\ncore:\n", $"\ncore:\n  archive: {{cold: {{{cold}}}}}\n");
    }
}
