using System.Text;
using System.Text.Json;
using Massif.Backup;
using Massif.Client;
using Massif.Domain;
using Massif.Integration.Tests.Wardens;

namespace Massif.Integration.Tests.BadDays;

/// <summary>A domain loses every machine, and comes back from its backup.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class DomainRestoreTests
{
    [ToolFact("age-keygen")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Four_cores_come_back_with_events_alarms_proofs_and_evidence_and_reuse_no_event_id()
    {
        await using var rig = new RestoreRig(options => options);
        var (it, recipient) = (rig.It, await rig.CreateRecipientAsync());
        await it.StartAllHereAsync();
        var early = await rig.SendAsync("plaintext", 2_000);
        var (alarm, record) = await rig.KeepAlarmAsync();
        await it.RunAsync("alarm", "close", alarm);
        await it.RunAsync("domain", "backup", rig.Backup, "--recipient", recipient);
        var first = rig.Manifest.Parts.Where(part => part.Kind is not (Part.State or SavedMarks.Kind))
            .Select(part => part.Sha256).ToHashSet();
        var later = await rig.SendAsync("second", 100);
        var again = JsonElement.Parse(await it.RunAsync("domain", "backup", rig.Backup, "--json"));
        Assert.InRange(again.GetProperty("copied").GetInt32(), 100, 1_999);
        Assert.Subset(rig.Manifest.Parts.Select(part => part.Sha256).ToHashSet(), first);
        Assert.All(
            rig.Manifest.Parts, part => Assert.StartsWith("age-encryption", File.ReadAllText(rig.FileOf(part)), StringComparison.Ordinal));
        var alarms = await it.RunAsync("alarm", "show", alarm, "--json");
        await rig.BackUpNodesAsync();
        var lost = await rig.SendAsync("lost", 50);
        string[] restore = ["domain", "restore", rig.Backup, "--identity", rig.Identity, "--yes"];
        await rig.FailsAsync("the domain is alive", restore);

        await rig.LoseAsync(rig.Nodes);
        await Senders.SendAsync(it.Listener("syslog-tcp"), Senders.Numbered("spooled", 50));
        await rig.FailsAsync("add --identity", "domain", "restore", rig.Backup, "--yes");
        await rig.FailsAsync("Too few cores have the state", "output", "ls");
        var check = (await it.TryAsync("check")).Output;
        Assert.Matches("(?m)^history +PROBLEM .*\n.*massif domain restore DIR", check);
        Assert.DoesNotMatch("(?m)^(outputs|rules|votes) ", check);
        Assert.Contains(
            $"operator operator (admin): {KeyFingerprint.Of(it.Description.Operators[0])}", await it.RunAsync(restore),
            StringComparison.Ordinal);
        it.ReadDescription();
        await it.ReadyAsync(rig.Nodes);

        Assert.Equal(early, await rig.SearchAsync("plaintext"));
        Assert.Equal(later, await rig.SearchAsync("second"));
        Assert.Equal(alarms, await it.RunAsync("alarm", "show", alarm, "--json"));
        var fresh = await rig.SendAsync("fresh", 50);
        string[] spooled = [];
        await Wait.UntilAsync(async () => (spooled = await rig.SearchAsync("spooled")).Length == 50, () => "spooled lines are missing");
        Assert.Empty(fresh.Concat(spooled).Select(RestoreRig.IdOf).Intersect(lost.Select(RestoreRig.IdOf)));
        await it.RunAsync("ledger", "prove", RestoreRig.IdOf(early[0]), "--out", it.At("event.proof"));
        await it.RunAsync("evidence", "export", record, "--out", it.At("export"));
        await rig.FailsAsync("the domain is alive", restore);
        await it.RunAsync("domain", "backup", rig.Backup);
        var exported = await InProcess.RunAsync("archive", "export", rig.Backup, "plaintext", "--identity", rig.Identity);
        Assert.Equal(early, exported.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries));
    }

    [ToolFact("age-keygen")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_single_core_rejects_bad_backups_and_is_restored_with_new_keys()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 });
        var recipient = await rig.CreateRecipientAsync();
        await rig.It.StartAllHereAsync();
        var events = await rig.SendAsync("earlier", 300);
        var (_, record) = await rig.KeepAlarmAsync();
        await rig.It.RunAsync("domain", "backup", rig.Backup, "--recipient", recipient);
        Assert.Contains("1 kept record", await rig.It.RunAsync("domain", "backup", rig.It.At("plain")), StringComparison.Ordinal);
        await rig.FailsAsync("is not encrypted", "domain", "backup", rig.It.At("plain"), "--recipient", recipient);
        await rig.StopAsync(rig.Nodes);

        string[] restore = ["domain", "restore", rig.Backup, "--identity", rig.Identity, "--yes", "--new-keys"];
        await rig.It.RunAsync([.. restore, "--verify"]);
        var manifest = Path.Combine(rig.Backup, "manifest");
        foreach (var file in rig.Manifest.Parts.Select(rig.FileOf).Append(manifest).ToList())
        {
            await RejectsAsync(file, "truncated", bytes => bytes[..^9]);
            await RejectsAsync(file, "damaged", bytes => [.. bytes[..^9], (byte)(bytes[^9] ^ 1), .. bytes[^8..]]);
        }

        await RejectsAsync(manifest, "altered", bytes => Replace(bytes, "\"first_position\":1", "\"first_position\":2"));
        var level = $"\"feature_level\":{FeatureLevels.Newest}";
        await RejectsAsync(manifest, "use a newer version", bytes => Replace(bytes, level, "\"feature_level\":99"));
        await using var other = new RestoreRig(options => options with { Replicas = 1 });
        await other.FailsAsync("another domain", restore);

        await rig.FailsAsync("run this command again", restore);
        rig.It.ReadDescription();
        await rig.It.StartHereAsync(rig.Nodes);
        await rig.It.RunAsync(restore);
        Assert.Equal(events, await rig.SearchAsync("earlier"));
        await rig.SendAsync("fresh", 10);
        await rig.It.RunAsync("evidence", "export", record, "--out", rig.It.At("export"));

        async Task RejectsAsync(string file, string reason, Func<byte[], byte[]> damage)
        {
            var bytes = await File.ReadAllBytesAsync(file);
            await File.WriteAllBytesAsync(file, damage(bytes));
            await rig.FailsAsync(reason, restore);
            await File.WriteAllBytesAsync(file, bytes);
        }

        static byte[] Replace(byte[] bytes, string old, string next) =>
            Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(bytes).Replace(old, next, StringComparison.Ordinal));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_backup_forgets_erased_entries_replaces_damaged_parts_and_reports_a_gap()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 });
        await rig.It.StartAllHereAsync();
        await Senders.SendAsync(rig.It.Listener("syslog-tcp"), Senders.BruteForce("203.0.113.9").Take(5));
        await rig.SendAsync("earlier", 100);
        await rig.It.AgreeAsync(alarms: 1);
        await rig.It.RunAsync("domain", "backup", rig.Backup);
        var saved = Bodies();
        await rig.It.RunAsync("ledger", "erase", (await rig.It.Client.GetAlarmsAsync(default)).Alarms[0].Id, "--yes");
        File.Delete(rig.FileOf(rig.Manifest.PartsOf(Part.Events).First()));
        await rig.It.RunAsync("domain", "backup", rig.Backup);
        Assert.Contains(saved.Except(Bodies()), body => body.Contains("203.0.113.9", StringComparison.Ordinal));
        await rig.It.RunAsync("domain", "restore", rig.Backup, "--verify");

        await rig.SendAsync("unsaved", 100);
        await rig.It.ChangeAsync("domain", "rotate"); // A restart then does not replay these events.
        await rig.It.StopHereAsync("core1");
        Directory.Delete(Path.Combine(rig.It.DataOf("core1"), "archive"), recursive: true);
        foreach (var file in Directory.GetFiles(rig.It.DataOf("core1"), "feed-*")) File.Delete(file);
        await rig.It.StartHereAsync("core1");
        await rig.SendAsync("newest", 10);
        await rig.FailsAsync("The backup has a gap", "domain", "backup", rig.Backup);
        await rig.FailsAsync("The backup has a gap", "domain", "restore", rig.Backup, "--verify");
        Assert.Matches("the latest backup, of .*, has a gap", (await rig.It.TryAsync("status")).Output);
        Assert.Matches("(?m)^backup +PROBLEM ", (await rig.It.TryAsync("check")).Output);

        List<string> Bodies() =>
        [
            .. rig.Manifest.PartsOf(Part.Bodies).SelectMany(part => Ledger.Body.ReadAll(new PartFiles(rig.Backup).Read(part))!)
                .Select(body => Encoding.Latin1.GetString(body.Data.Span)),
        ];
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Restored_nodes_follow_the_epochs_that_began_after_the_backups(bool coreSkipsThem)
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 });
        await BackUpAndChangeAsync(rig);
        await rig.LoseAsync(rig.Nodes);
        if (coreSkipsThem) await CopyDescriptionAsync(rig, "core1");

        var (code, output, error) = await rig.It.TryAsync("domain", "restore", rig.Backup, "--yes");
        Assert.True(code == 0, output + error);
        Assert.DoesNotContain("domain.yaml", error, StringComparison.Ordinal);
        rig.It.ReadDescription();
        await rig.SendAsync("fresh", 10);
        Assert.All([1u, 2u, 3u], epoch => Assert.True(rig.It["core1"].Descriptions.HasAfter(epoch)));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_restore_without_the_chain_names_the_nodes_that_need_the_description()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 });
        await BackUpAndChangeAsync(rig);
        await rig.LoseAsync(rig.Nodes);
        File.Delete(Path.Combine(rig.It.Home, "descriptions", "domain-2.yaml"));
        await CopyDescriptionAsync(rig, "core1");

        var (code, output, error) = await rig.It.TryAsync("domain", "restore", rig.Backup, "--yes");
        Assert.True(code == 0, output + error);
        Assert.Contains("from epoch 1 or earlier. Not connected to the cores: edge1.", error, StringComparison.Ordinal);
        Assert.Contains($"Copy {Path.Combine(rig.It.Home, "domain.yaml")} ", error, StringComparison.Ordinal);
        rig.It.ReadDescription();
        await CopyDescriptionAsync(rig, "edge1");
        await rig.SendAsync("fresh", 10);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Cores_from_old_backups_are_restored_only_with_approval_and_a_surviving_edge_continues()
    {
        await using var rig = new RestoreRig(
            options => options, it => it.Edit("core1", "\ncore:\n", "\ncore:\n  archive: {channels: [{name: events, days: 90}]}\n"));
        var it = rig.It;
        await it.StartAllHereAsync();
        await rig.BackUpNodesAsync();
        await it.RunAsync("domain", "add", "operator", "bob", "--role", "admin", "--yes");
        await File.WriteAllTextAsync(
            it.At("new.yaml"), await it.RunAsync("domain", "show", "--yaml") + "approvals:\n  domain: {admins: 2}\n");
        await it.ChangeAsync("domain", "apply", it.At("new.yaml"));
        var events = await rig.SendAsync("archived", 500);
        await it.RunAsync("domain", "backup", rig.Backup);
        await rig.SendAsync("lost", 10);
        await rig.LoseAsync([.. it.Cores]);

        var proposed = await it.TryAsync("domain", "restore", rig.Backup, "--yes");
        Assert.True(proposed.Code == 6, proposed.Output + proposed.Error);
        var proposal = System.Text.RegularExpressions.Regex.Match(proposed.Output + proposed.Error, @"\S+\.proposal").Value;
        Assert.Equal(6, (await it.TryAsync("proposal", "submit", proposal)).Code);
        var signed = await InProcess.RunAsync("proposal", "sign", proposal, "--yes", "--domain", Path.Combine(it.Home, "clients", "bob"));
        Assert.True(signed.Code == 0 && signed.Output.Contains("whose state core", StringComparison.Ordinal), signed.Output + signed.Error);
        await it.RunAsync("proposal", "submit", proposal);
        File.Delete(proposal);
        it.ReadDescription();
        Assert.Equal(events, await rig.SearchAsync("archived"));
        await it.MetricAsync("core1", all => all.Sum("massif_archive_events") >= 500, "its channel is not restored");
        await rig.SendAsync("fresh", 10);
    }

    [ToolFact("age-keygen")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_warden_gives_its_key_share_to_the_backup_and_a_new_warden_takes_it_back()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 });
        await using var wardens = new WardedDomain(rig.It);
        var recipient = await rig.CreateRecipientAsync();
        await rig.It.StartAllHereAsync();
        await rig.It.ChangeAsync("domain", "add", "warden", "core1");
        await rig.It.StopHereAsync("core1");
        wardens.Start("core1");
        await rig.It.ReadyAsync("core1");
        var (_, record) = await rig.KeepAlarmAsync();
        await rig.It.RunAsync("domain", "backup", rig.Backup, "--recipient", recipient);
        await wardens["core1"].TerminateAsync();
        await rig.It.StopHereAsync("edge1");

        string[] restore = ["domain", "restore", rig.Backup, "--identity", rig.Identity, "--yes", "--new-keys"];
        await rig.FailsAsync("run this command again", restore);
        wardens.Start("core1");
        await rig.It.RunAsync(restore);
        await rig.It.RunAsync("evidence", "export", record, "--out", rig.It.At("export"));
    }

    private static async Task CopyDescriptionAsync(RestoreRig rig, string node)
    {
        await rig.It.StopHereAsync(node);
        File.Copy(Path.Combine(rig.It.Home, "domain.yaml"), rig.It[node].DomainFile, overwrite: true);
        await rig.It.StartHereAsync(node);
    }

    private static async Task BackUpAndChangeAsync(RestoreRig rig)
    {
        await rig.It.StartAllHereAsync();
        await rig.SendAsync("earlier", 10);
        await rig.It.RunAsync("domain", "backup", rig.Backup);
        await rig.BackUpNodesAsync();
        await rig.It.ChangeAsync("tenant", "add", "acme");
        await rig.It.ChangeAsync("domain", "rotate");
        await rig.It.ChangeAsync("domain", "rotate");
    }
}
