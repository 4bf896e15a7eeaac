using System.Text.Json;
using Massif.Archive;
using Massif.Domain;
using Massif.Integration.Tests.BadDays;

namespace Massif.Integration.Tests.Cold;

/// <summary>The history comes back from a cold store that no catalog and no backup lists.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ColdAdoptionTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_restore_adopts_the_newer_objects_of_all_channels_records_what_is_missing_and_can_be_backed_up()
    {
        await using var rig = new RestoreRig(options => options, domain => Configure(domain, "channels: [{name: payments, days: 90}], "));
        var it = rig.It;
        await it.StartAllHereAsync();
        await AddPaymentsAsync(rig);
        var early = await OffloadAsync(rig, "early");
        var before = await rig.SendAsync("before", 20); // Its object also gets events from after the backup.
        await it.RunAsync("ledger", "policy", "--out", it.At("old-policy"));
        await it.RunAsync("ledger", "prove", RestoreRig.IdOf(early[0]), "--out", it.At("old.proof"));
        await it.RunAsync("domain", "backup", rig.Backup);
        await rig.BackUpNodesAsync();
        var payments = await OffloadAsync(rig, "payment");
        var known = Objects(it);
        await OffloadAsync(rig, "gone");
        var lost = Objects(it).Except(known).ToList();
        var newest = await OffloadAsync(rig, "newest");
        await rig.LoseAsync(rig.Nodes);
        lost.ForEach(File.Delete);

        Directory.Move(it.At("cold"), it.At("unmounted"));
        await rig.FailsAsync("--without-cold", "domain", "restore", rig.Backup, "--yes");
        Directory.Move(it.At("unmounted"), it.At("cold"));
        await rig.FailsAsync("Recorded as missing", "domain", "restore", rig.Backup, "--yes");
        await ExpectAllAsync();
        Assert.Equal(0, (await InProcess.RunAsync("verify", it.At("old.proof"), "--policy", it.At("old-policy"))).Code);
        await it.RunAsync("ledger", "prove", RestoreRig.IdOf(before[0]), "--out", it.At("before.proof"));
        string[] proveNewest = ["ledger", "prove", RestoreRig.IdOf(newest[0]), "--out", it.At("newest.proof")];
        await Wait.UntilAsync(
            async () => !(await it.TryAsync(proveNewest)).Error.Contains("still being checked", StringComparison.Ordinal),
            () => "the restored cores do not finish checking their ledgers");
        await rig.FailsAsync("have lost their seals", proveNewest);
        await it.RunAsync("ledger", "status");

        var fresh = await rig.SendAsync("fresh", 20);
        await it.RunAsync("domain", "backup", it.At("second"));
        await rig.LoseAsync(rig.Nodes);
        await it.RunAsync("domain", "restore", it.At("second"), "--yes");
        await ExpectAllAsync();
        Assert.Equal(fresh, await rig.SearchAsync("fresh"));

        async Task ExpectAllAsync()
        {
            it.ReadDescription();
            await it.ReadyAsync(rig.Nodes);
            string[] expected = [.. early, .. before, .. payments, .. newest];
            Assert.Equal(expected, await rig.SearchAsync("early or before or payment or newest"));
        }
    }

    [Fact]
    public async Task A_store_is_listed_verified_exported_and_adopted_after_the_loss_of_all_catalogs()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 }, domain => Configure(domain));
        var it = rig.It;
        await it.StartAllHereAsync();
        var events = (await OffloadAsync(rig, "first")).Concat(await rig.SendAsync("second", 20)).ToList();
        await it.StopHereAsync("edge1"); // An event about itself after the last offload would be lost with the archive.
        await it.RunAsync("archive", "offload");
        await it.ChangeAsync("domain", "rotate"); // A restart then does not replay these events.
        await it.StopHereAsync("core1");
        Directory.Delete(Path.Combine(it.DataOf("core1"), "archive"), recursive: true);
        foreach (var file in Directory.GetFiles(it.DataOf("core1"), "feed-*")) File.Delete(file);

        string[] store = ["--store", it.At("cold"), "--key", it.At("key")];
        string[] described = [.. store, "--description", Path.Combine(it.Home, "domain.yaml")];
        var listed = await InProcess.RunAsync(["cold", "ls", .. described]);
        Assert.Contains(" vouched", listed.Output, StringComparison.Ordinal);
        Assert.Equal(0, (await InProcess.RunAsync(["cold", "verify", .. described])).Code);
        var exported = (await InProcess.RunAsync(["cold", "export", "first or second", .. store])).Output
            .Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal(events.Select(RestoreRig.IdOf), exported.Select(RestoreRig.IdOf));
        Assert.All(exported, json => Assert.True(JsonElement.Parse(json).GetProperty("massif.unvouched").GetBoolean()));

        await it.StartAllHereAsync();
        await rig.SendAsync("later", 1);
        Assert.Empty(await rig.SearchAsync("first"));
        Assert.Contains("Adopted 2 objects", await it.RunAsync(["cold", "adopt", .. store]), StringComparison.Ordinal);
        Assert.Equal(events, await rig.SearchAsync("first or second"));

        var name = Objects(it)[0];
        await File.WriteAllTextAsync($"{name[..^34]}{new string('0', 32)}-0", "garbage");
        await rig.FailsAsync("massif cold export", ["cold", "adopt", .. store]);
        Assert.Equal(1, (await InProcess.RunAsync(["cold", "verify", .. store])).Code);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Without_signatures_a_restore_names_the_newer_objects_and_they_are_never_adopted()
    {
        await using var rig = new RestoreRig(
            options => options with { Replicas = 1, FeatureLevel = FeatureLevels.Level3 }, domain => Configure(domain));
        var it = rig.It;
        await it.StartAllHereAsync();
        await it.StoreAsync("early", 20);
        await it.OffloadAsync();
        string[] store = ["--store", it.At("cold"), "--key", it.At("key"), "--description", Path.Combine(it.Home, "domain.yaml")];
        Assert.Contains(" unvouched", (await InProcess.RunAsync(["cold", "ls", .. store])).Output, StringComparison.Ordinal);
        Assert.Equal(1, (await InProcess.RunAsync(["cold", "verify", .. store])).Code);
        await rig.FailsAsync("The keys of the cold tier are left out", "domain", "backup", rig.Backup);
        await rig.BackUpNodesAsync();
        await it.StoreAsync("newer", 20);
        await it.OffloadAsync();
        await rig.LoseAsync(rig.Nodes);
        await rig.FailsAsync("massif cold export", "domain", "restore", rig.Backup, "--yes");
        it.ReadDescription();
        await it.ReadyAsync(rig.Nodes);
        await it.UpgradeAsync();
        await rig.SendAsync("fresh", 20);
        await rig.FailsAsync("massif cold export", "cold", "adopt", "--store", it.At("cold"), "--key", it.At("key"));
        Assert.Equal(20, (await rig.SearchAsync("early")).Length);
        Assert.Empty(await rig.SearchAsync("newer"));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_restore_learns_of_later_cores_from_the_store_and_refuses_to_lose_history()
    {
        await using var rig = new RestoreRig(options => options);
        var it = rig.It;
        await it.StartAllHereAsync();
        Storage.AtomicFile.Write(it.At("key"), new string('a', 64), isPrivate: true);
        await ChangeAsync(rig, "archive", "set", "--cold", $"file://{it.At("cold")}", "--cold-key", it.At("key"));
        await it.RunAsync("domain", "backup", rig.Backup);
        await rig.BackUpNodesAsync();
        CopyDirectory(it.Home, it.At("old-home"));

        Storage.AtomicFile.Write(it.At("new-key"), new string('b', 64), isPrivate: true);
        await ChangeAsync(rig, "retention", "set", "400");
        await ChangeAsync(rig, "archive", "set", "--cold-key", it.At("new-key"));
        foreach (var core in (string[])["core1", "core2", "core3"])
        {
            await it.StopHereAsync(core);
            await it.RunAsync("domain", "replace", core, "--yes", "--force");
            it.ReadDescription();
            await it.StartHereAsync(core);
            await it.InEpochAsync();
            await it.ReadyAsync(rig.Nodes);
            await OffloadAsync(rig, $"with{core}"); // After one object, the new core cuts its objects like the others.
        }

        var newer = await OffloadAsync(rig, "newer"); // The backup knows only one of the cores that sign it.
        string[] keys = ["--key", it.At("key"), "--key", it.At("new-key")];
        string[] list = ["cold", "ls", "--store", it.At("cold"), "--description", it.At("old-home/domain.yaml"), "--json"];
        var newest = (await InProcess.RunAsync([.. list, .. keys])).Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)[^1];
        Assert.True(JsonElement.Parse(newest).GetProperty("vouched").GetBoolean(), newest);

        await rig.StopAsync(rig.Nodes);
        Directory.Move(it.Home, it.At("lost-home"));
        Directory.Move(it.At("old-home"), it.Home);
        it.ReadDescription();
        await rig.StartFromBackupsAsync(rig.Nodes);
        await rig.FailsAsync("Add it with --key FILE", "domain", "restore", rig.Backup, "--yes");
        string[] restore = ["domain", "restore", rig.Backup, "--yes", .. keys];

        Directory.Move(it.At("cold"), it.At("unmounted"));
        Directory.CreateDirectory(it.At("cold"));
        await rig.FailsAsync("is missing or not mounted", restore);
        Directory.Delete(it.At("cold"));
        Directory.Move(it.At("unmounted"), it.At("cold"));
        await rig.FailsAsync("30 days instead of 400", restore);

        var descriptions = Path.GetDirectoryName(Directory.GetFiles(it.At("cold"), "epoch.6.*", SearchOption.AllDirectories)[0])!;
        Directory.Move(descriptions, it.At("descriptions"));
        Assert.Contains("leaves out", await DryRunAsync([.. restore, "--store", it.At("cold")]), StringComparison.Ordinal);
        var described = await DryRunAsync([.. restore, "--store", it.At("cold"), "--description", it.At("lost-home/domain.yaml")]);
        Assert.DoesNotContain("leaves out", described, StringComparison.Ordinal);
        Directory.Move(it.At("descriptions"), descriptions);

        await it.RunAsync([.. restore, "--force"]);
        it.ReadDescription();
        await it.ReadyAsync(rig.Nodes);
        Assert.Equal(newer, await rig.SearchAsync("newer"));

        async Task<string> DryRunAsync(string[] arguments)
        {
            var (code, output, error) = await it.TryAsync([.. arguments, "--dry-run"]);
            Assert.True(code == 0, output + error);
            return output + error;
        }
    }

    private static async Task ChangeAsync(RestoreRig rig, params string[] arguments)
    {
        await rig.It.ChangeAsync(arguments);
        await rig.It.ReadyAsync(rig.Nodes);
    }

    /// <summary>Copies a domain directory without the data of its running nodes.</summary>
    private static void CopyDirectory(string from, string to)
    {
        Directory.CreateDirectory(to);
        foreach (var file in Directory.GetFiles(from)) File.Copy(file, Path.Combine(to, Path.GetFileName(file)));
        foreach (var folder in Directory.GetDirectories(from).Where(folder => Path.GetFileName(folder) != "data"))
            CopyDirectory(folder, Path.Combine(to, Path.GetFileName(folder)));
    }

    private static List<string> Objects(LiveDomain domain) =>
        [.. Directory.GetFiles(domain.At("cold"), "*-*", SearchOption.AllDirectories).Order().OrderBy(ColdSignature.IsName)];

    private static async Task<string[]> OffloadAsync(RestoreRig rig, string marker)
    {
        var events = await rig.SendAsync(marker, 20);
        await rig.It.RunAsync("archive", "offload");
        return events;
    }

    private static async Task AddPaymentsAsync(RestoreRig rig)
    {
        await rig.It.ChangeAsync("domain", "add", "channel", "payments");
        await rig.It.StopHereAsync("edge1");
        await File.AppendAllTextAsync(rig.It.NodeFile("edge1"), "  pipeline: [{channel: payments, if: message contains payment}]\n");
        await rig.It.StartHereAsync("edge1");
        await rig.It.ReadyAsync("edge1");
    }

    private static void Configure(LiveDomain domain, string more = "")
    {
        Storage.AtomicFile.Write(domain.At("key"), new string('a', 64), isPrivate: true);
        var archive = $"archive: {{{more}cold: {{url: 'file://{domain.At("cold")}', key_file: {domain.At("key")}}}}}";
        foreach (var core in Directory.GetDirectories(Path.Combine(domain.Home, "nodes"), "core*"))
            domain.Edit(Path.GetFileName(core), "\ncore:\n", $"\ncore:\n  {archive}\n");
    }
}
