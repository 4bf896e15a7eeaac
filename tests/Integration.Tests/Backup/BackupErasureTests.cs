using Massif.Archive;
using Massif.Client;
using Massif.Domain;
using Massif.Integration.Tests.BadDays;
using Massif.Integration.Tests.Erasures;

namespace Massif.Integration.Tests.Backup;

/// <summary><c>massif erase --backup</c>, for events that only the backups still have.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class BackupErasureTests
{
    private static readonly string[] Erase = ["erase", "bob@example.org", "--reason", "Request 1", "--yes", "--tenant", "acme"];
    private static readonly string[] Lines =
        ["<14>1 - web-1 app - - - mail for bob@example.org", "<14>1 - web-1 app - - - mail for jimbob@example.org"];

    [ToolFact("age-keygen")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Only_the_tenants_whole_values_leave_each_kind_of_backup_and_the_rest_is_restored()
    {
        await using var rig = new RestoreRig(options => options);
        var it = rig.It;
        var (archive, encrypted) = (it.At("archive"), it.At("encrypted"));
        await it.StartAllHereAsync();
        await it.AddAcmeAsync();
        await it.SendToAcmeAsync(Lines);
        await Senders.SendAsync(it.Listener("syslog-tcp"), Lines);
        await it.AwaitAsync("^4\n", "search", "example.org", "--count", "--tenant", "all");
        var earlier = new Dictionary<string, long>();
        await ChangeArchivesAsync(rig, lines: 2, (core, stored) => earlier[core] = stored.Range.Events);
        await it.RunAsync("domain", "backup", rig.Backup);
        await it.RunAsync("domain", "backup", encrypted, "--recipient", await rig.CreateRecipientAsync());
        await it.RunAsync("archive", "backup", archive);
        Assert.DoesNotContain("older events", (await it.TryAsync([.. Erase, "--dry-run"])).Error, StringComparison.Ordinal);
        await EvictAsync(rig, earlier);
        Assert.Equal("1", (await it.CommandAsync("search", "example.org", "--count", "--tenant", "acme")).Output.Trim());

        var plain = await it.TryAsync(Erase);
        Assert.True(plain.Code == 0 && plain.Error.Contains("A backup may still have older", StringComparison.Ordinal), plain.Error);
        await it.InAcmeAsync("hold", "add", "case", "--since", "1d", "--for", "1s");
        await rig.FailsAsync("The legal hold case", [.. Erase, "--backup", rig.Backup]);
        await Wait.UntilAsync(
            async () => (await it.TryAsync("hold", "lift", "case", "--yes", "--tenant", "acme")).Code == 0, () => "it is not lifted");
        await rig.FailsAsync("add --identity", [.. Erase, "--backup", encrypted]);
        await it.TryAsync([.. Erase, "--backup", rig.Backup, "--dry-run"]);
        Assert.Equal(2, (await ExportAsync("acme", rig.Backup)).Length);

        string[][] backups = [[rig.Backup], [encrypted, "--identity", rig.Identity], [archive]];
        foreach (var backup in backups)
        {
            var (code, _, error) = await it.TryAsync([.. Erase, "--backup", .. backup]);
            Assert.True(code == 0 && error.Contains($"Events removed from {backup[0]}: 1.", StringComparison.Ordinal), error);
            Assert.Contains("jimbob", Assert.Single(await ExportAsync("acme", backup)), StringComparison.Ordinal);
            Assert.Equal(2, (await ExportAsync(DomainTenant.DefaultName, backup)).Length);
        }

        await it.RunAsync("archive", "backup", archive, "--verify");
        await it.RunAsync("domain", "restore", encrypted, "--identity", rig.Identity, "--verify");
        await rig.BackUpNodesAsync();
        await rig.LoseAsync(rig.Nodes);
        await it.RunAsync("domain", "restore", rig.Backup, "--yes");
        it.ReadDescription();
        var restored = await it.AwaitAsync("jimbob", "search", "example.org", "--json", "--tenant", "acme");
        Assert.Single(restored.Split('\n', StringSplitOptions.RemoveEmptyEntries));
    }

    private static async Task<string[]> ExportAsync(string tenant, params string[] backup)
    {
        var (code, output, error) =
            await InProcess.RunAsync(["archive", "export", backup[0], "example.org", "--tenant", tenant, .. backup[1..]]);
        Assert.True(code == 0, error);
        return output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>Sends new lines to the tenant, and has the cores delete its earlier events.</summary>
    private static async Task EvictAsync(RestoreRig rig, Dictionary<string, long> earlier)
    {
        await rig.It.SendToAcmeAsync([Lines[0], "<14>1 - web-1 app - - - an erasure must not take every event"]);
        await rig.It.ChangeAsync("domain", "rotate"); // A restart then does not replay the earlier events.
        await ChangeArchivesAsync(rig, lines: 3, (core, archive) =>
        {
            var later = archive.Range.Events - earlier[core];
            while (archive.Range.Events > later) archive.Tidy(DateTimeOffset.UtcNow, archive.Range.Bytes - 1);
            foreach (var file in Directory.GetFiles(rig.It.DataOf(core), "feed-*")) File.Delete(file);
        });
    }

    // A running core closes a file only after a quarter of an hour.
    private static async Task ChangeArchivesAsync(RestoreRig rig, int lines, Action<string, EventArchive> change)
    {
        List<string> cores = [.. rig.It.Cores];
        await rig.It.AwaitAsync($"^{lines}\n", "search", "example.org", "--count", "--tenant", "acme");
        var client = new ArchiveClient(rig.It.Client.In("acme"));
        await Wait.UntilAsync(
            async () => await client.GetRangesAsync(default) is var all && all.Count(one => one.Events == all[0].Events) == cores.Count,
            () => "a core lacks events");
        await rig.StopAsync(cores);
        foreach (var core in cores)
        {
            var directory = Path.Combine(rig.It[core].Core!.Archive!.Directory, ArchiveSettings.TenantsFolder, "acme");
            using var archive = new EventArchive(new(directory, 30) { IsColumnar = true, HasSegments = true, PackedFileBytes = 1 });
            archive.EndObjectsAfter(0);
            archive.Tidy(DateTimeOffset.UtcNow, long.MaxValue);
            change(core, archive);
        }

        await rig.It.StartHereAsync(cores);
        await rig.It.ReadyAsync(rig.Nodes);
    }
}
