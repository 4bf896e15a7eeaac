using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Integration.Tests.BadDays;
using Massif.Mis.Edge.Settings;

namespace Massif.Integration.Tests.Tenants;

/// <summary>A tenant's events in backups and in the cold store need its key, which goes with the tenant.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class TenantKeyTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_removed_tenant_cannot_be_read_from_an_old_backup_or_the_cold_store_and_the_others_restore_whole()
    {
        await using var rig = new RestoreRig(options => options);
        var it = rig.It;
        var (store, old) = (it.At("store"), it.At("old"));
        await StartAsync(rig, "acme", "beta");
        await File.WriteAllTextAsync(it.At("cold.key"), new string('a', ColdKeys.Digits));
        await it.ChangeAsync("archive", "set", "--cold", $"file://{store}", "--cold-key", it.At("cold.key"));
        await SendAsync(it, "early", "acme", "beta", "default");
        await it.RunAsync("archive", "offload");
        Assert.False(Directory.Exists(Path.Combine(store, "tenants", "idle")));

        var output = await it.RunAsync("domain", "backup", rig.Backup);
        Assert.Contains($"{rig.Backup}.tenant-keys. Keep that too", output, StringComparison.Ordinal);
        Assert.Equal(0, (await Shell.RunAsync("cp", ["-r", rig.Backup, old])).Code);
        string[] exportOld = ["archive", "export", old, "early", "--tenant", "acme", "--tenant-keys", $"{rig.Backup}.tenant-keys"];
        Assert.Contains("of-acme", (await InProcess.RunAsync(exportOld)).Output, StringComparison.Ordinal);
        Assert.Contains("of-acme", await ExportColdAsync(it, "acme", KeyFileOf(it, "acme")), StringComparison.Ordinal);
        Assert.Empty(await ExportColdAsync(it, "acme", it.At("cold.key")));
        Assert.Empty(await ExportColdAsync(it, "acme", KeyFileOf(it, "beta")));
        string[] ofBeta = ["--store", store, "--tenant", "beta", "--key", KeyFileOf(it, "beta")];
        var verified = await InProcess.RunAsync(["cold", "verify", .. ofBeta, "--description", Path.Combine(it.Home, "domain.yaml")]);
        Assert.True(verified.Code == 0, verified.Output + verified.Error);
        Assert.Contains("already had", await it.RunAsync(["cold", "adopt", .. ofBeta]), StringComparison.Ordinal);

        await SendAsync(it, "late", "beta", "default");
        await it.RunAsync("archive", "offload");
        await it.StopHereAsync("acme1");
        var secret = (await File.ReadAllTextAsync(KeyFileOf(it, "acme"))).Trim();
        Assert.Equal(6, KeyFilesOf(it, "acme").Count);
        Assert.Contains("Done.", await it.RunAsync("tenant", "rm", "acme", "--yes"), StringComparison.Ordinal);
        it.ReadDescription();

        Assert.Empty(KeyFilesOf(it, "acme"));
        Assert.Empty(Directory.GetFiles(Path.Combine(store, "tenants", "acme"), "*", SearchOption.AllDirectories));
        Assert.DoesNotContain(
            Directory.GetFiles(old, "*", SearchOption.AllDirectories),
            file => File.ReadAllText(file).Contains(secret, StringComparison.Ordinal));
        var (code, events, error) = await InProcess.RunAsync(exportOld);
        Assert.Equal((1, ""), (code, events));
        Assert.Contains("its key is destroyed", error, StringComparison.Ordinal);

        // Without spools, so that only the cold store has the late events.
        foreach (var node in rig.Nodes) await InProcess.RunAsync("backup", "-c", it.NodeFile(node), it.At($"{node}.tgz"), "--no-spool");
        await rig.LoseAsync(rig.Nodes);
        Assert.Equal(2, KeyFilesOf(it, "beta").Count); // No node's backup has it.
        (code, output, error) = await it.TryAsync("domain", "restore", old, "--yes");
        Assert.True(code == 0, output + error);
        Assert.Contains("The tenant acme was removed", error, StringComparison.Ordinal);
        it.ReadDescription();
        await it.ReadyAsync(rig.Nodes);
        foreach (var tenant in new[] { "beta", "default" })
        {
            var found = await it.RunAsync(["search", $"of-{tenant}", "--tenant", tenant, "--json", .. InProcess.Patient]);
            var lines = found.Split('\n').Where(line => line.StartsWith('{')).ToList();
            Assert.True(lines is [var one, var other] && one != other, found);
        }

        var ofDefault = (await it.Client.QueryAsync(LossApi.WriteOffs, Empty.Value, default))!.WriteOffs;
        Assert.DoesNotContain(ofDefault, one => one.Loss is { Channel: HistoryLoss.AllChannels, Last: > 0 });
        Assert.Contains("Done.", await it.RunAsync("tenant", "rm", "acme", "--yes"), StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_new_core_fetches_the_keys_and_adopts_the_objects_of_a_tenant()
    {
        await using var rig = new RestoreRig(options => options);
        var it = rig.It;
        await StartAsync(rig, "acme");
        await File.WriteAllTextAsync(it.At("cold.key"), new string('a', ColdKeys.Digits));
        await it.ChangeAsync("archive", "set", "--cold", $"file://{it.At("store")}", "--cold-key", it.At("cold.key"));
        await SendAsync(it, "early", "acme");
        await it.RunAsync("archive", "offload");

        await it.StopHereAsync("core4");
        await it.RunAsync("domain", "replace", "core4", "--yes");
        it.ReadDescription();
        await it.StartHereAsync("core4");
        var path = ColdApi.Objects.PathFor(new(int.MaxValue));
        await Wait.UntilAsync(
            async () => (await new BackupClient(it.Client.In("acme")).GetAsync("core4", path, default)).As<ColdListResponse>()
                ?.Objects.Any(line => Archive.ColdObject.Parse(line)!.Events > 0) is true,
            () => "core4 lists no object of acme");
        Assert.Equal(TenantKeyring.In(it.Home).ReadAll(), TenantKeyring.In(it.DataOf("core4")).ReadAll());
        await it.MetricAsync("core4", all => all.Sum("massif_cold_adopted_objects_total") > 0, "it has adopted nothing");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_restore_names_a_missing_key_and_a_removal_names_a_key_backup_that_it_cannot_reach()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 });
        var (it, keys) = (rig.It, rig.It.At("keys"));
        await StartAsync(rig, "acme", "beta");
        await SendAsync(it, "early", "acme", "beta");

        // As in a description that was written by hand.
        foreach (var file in KeyFilesOf(it, "beta")) File.Delete(file);
        var recipient = await rig.CreateRecipientAsync();
        await rig.FailsAsync("must be outside", "domain", "backup", it.At("other"), "--tenant-keys", it.At("other/keys"));
        await it.RunAsync("domain", "backup", rig.Backup, "--recipient", recipient, "--tenant-keys", keys);
        await rig.FailsAsync("other recipients", "domain", "backup", it.At("plain"), "--tenant-keys", keys);
        Assert.Empty(TenantKeyring.In(it.Home).ReadAll().IntersectBy(new TenantKeyring(keys).ReadAll(), key => key));

        await rig.BackUpNodesAsync();
        await rig.LoseAsync(rig.Nodes);
        Directory.Delete(TenantKeyring.In(it.Home).Path, recursive: true);
        File.Delete(KeyFilesOf(it, "acme").Single());
        string[] restore = ["domain", "restore", rig.Backup, "--identity", rig.Identity, "--tenant-keys", keys, "--yes"];
        await rig.FailsAsync("the key of the tenant acme is missing", restore);
        await rig.FailsAsync("Tenant acme: Its key is missing", [.. restore, "--lost-key", "acme"]);
        it.ReadDescription();
        await it.ReadyAsync(rig.Nodes);
        Assert.Equal(("0", "1"), (await CountAsync(it, "acme", "early"), await CountAsync(it, "beta", "early")));

        await it.RunAsync("domain", "backup", it.At("next"));
        Directory.Move(it.At("next.tenant-keys"), it.At("unmounted"));
        await rig.FailsAsync("next.tenant-keys: it is missing or not mounted", "tenant", "rm", "idle", "--yes");
        Directory.Move(it.At("unmounted"), it.At("next.tenant-keys"));
        Assert.Contains("Done.", await it.RunAsync("tenant", "rm", "idle", "--yes"), StringComparison.Ordinal);
        Assert.DoesNotContain("idle", new TenantKeyring(it.At("next.tenant-keys")).ListTenants());
    }

    private static async Task StartAsync(RestoreRig rig, params string[] tenants)
    {
        var it = rig.It;
        await it.StartAllHereAsync();
        await it.RunAsync(["tenant", "add", "idle", .. tenants]);
        foreach (var tenant in tenants)
            await it.RunAsync("domain", "add", "edge", $"{tenant}1", "--address", it.Address, "--tenant", tenant, "--yes");
        it.ReadDescription();
        await it.StartHereAsync([.. tenants.Select(tenant => $"{tenant}1")]);
    }

    private static async Task SendAsync(LiveDomain it, string word, params string[] tenants)
    {
        foreach (var tenant in tenants)
        {
            var edge = tenant == "default" ? "edge1" : $"{tenant}1";
            await it.ReadyAsync(edge);
            var address = EdgeOptions.Of(it[edge]).Inputs.Single(input => input.Name == "syslog-tcp").Listens!.Address;
            await Senders.SendAsync(address, [$"<13>1 - web app - - - {word} of-{tenant}"]);
            await Wait.UntilAsync(
                async () => (await it.TryAsync("search", word, "--count", "--tenant", tenant)).Output.Trim() == "1",
                () => $"{tenant} lacks the line {word}");
        }
    }

    private static async Task<string> CountAsync(LiveDomain it, string tenant, string word) =>
        (await it.TryAsync(["search", word, "--count", "--tenant", tenant, .. InProcess.Patient])).Output.Trim();

    private static async Task<string> ExportColdAsync(LiveDomain it, string tenant, string key) =>
        (await InProcess.RunAsync("cold", "export", "--store", it.At("store"), "--tenant", tenant, "--key", key)).Output;

    private static string KeyFileOf(LiveDomain it, string tenant) => TenantKeyring.In(it.Home).ListFiles($"{tenant}.*").Single();

    /// <summary>Returns the files with a tenant's key in the domain directory, on the cores and in the key backups.</summary>
    private static List<string> KeyFilesOf(LiveDomain it, string tenant) =>
    [
        .. it.Description.Replicas.Select(core => it.DataOf(core.Id)).Append(it.Home).Select(TenantKeyring.In)
            .Concat([new(it.At("backup.tenant-keys")), new(it.At("keys"))])
            .SelectMany(keyring => keyring.ListFiles(TenantKeyring.PatternOf(tenant))),
    ];
}
