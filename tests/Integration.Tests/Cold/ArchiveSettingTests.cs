using System.Text.Json;
using Massif.Admin;
using Massif.Client;
using Massif.Domain;
using Massif.Integration.Tests.BadDays;

namespace Massif.Integration.Tests.Cold;

/// <summary>Four cores get their retention and a shared directory from the domain.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ArchiveSettingTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task The_history_outlasts_a_new_key_and_the_replacement_of_every_core()
    {
        await using var rig = new RestoreRig(options => options);
        var it = rig.It;
        await it.StartAllHereAsync();
        var (store, first, second) = ($"file://{it.At("store")}", WriteKey(it, 'a'), WriteKey(it, 'b'));
        await rig.FailsAsync("did not confirm access", "archive", "set", "--cold", $"file://{first}/x", "--cold-key", first, "--yes");
        await ChangeAsync(rig, "retention", "set", "400");
        await ChangeAsync(rig, "archive", "set", "--cold", store, "--cold-key", first);
        var early = await rig.SendAsync("early", 100);
        await it.RunAsync("archive", "offload");
        await ChangeAsync(rig, "archive", "set", "--cold-key", second);

        var moved = await it.RunAsync("archive", "set", "--cold", $"file://{it.At("empty")}", "--dry-run");
        Assert.Matches(@"will lack the store or key of 1\d\d events .*\(cold objects: \d+\)", moved);
        await rig.FailsAsync("pass --yes", "archive", "set", "--no-cold");

        foreach (var core in it.Cores.ToList())
        {
            await it.StopHereAsync(core);
            await it.RunAsync("domain", "replace", core, "--yes");
            it.ReadDescription();
            await it.StartHereAsync(core);
            await it.InEpochAsync();
            await it.MetricAsync(core, all => all.Sum("massif_cold_adopted_objects_total") > 0, "it has adopted nothing");
        }

        await Wait.UntilAsync(async () => (await rig.SearchAsync("early")).SequenceEqual(early), () => "the history is not searchable");
        var cores = JsonElement.Parse(await it.RunAsync("archive", "show", "--json")).GetProperty("cores").EnumerateArray();
        Assert.All(cores, core => Assert.Equal(400, core.GetProperty("keeps").GetProperty("days").GetInt32()));
        Assert.Contains(ColdKeyring.In(it.DataOf("core1")).Path, new NodeFiles(it.NodeFile("core1"), it["core1"]).Paths);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task An_upgrade_takes_the_settings_of_the_cores_and_a_replacement_gets_them()
    {
        string? original = null;
        await using var rig = new RestoreRig(options => options with { FeatureLevel = FeatureLevels.Level3 }, domain =>
        {
            original = File.ReadAllText(domain.NodeFile("core4"));
            var cold = $"cold: {{url: 'file://{domain.At("store")}', key_file: {WriteKey(domain, 'a')}}}";
            foreach (var (core, days) in new[] { ("core1", 400), ("core2", 400), ("core3", 500), ("core4", 400) })
                domain.Edit(core, "\ncore:\n", FormattableString.Invariant($"\ncore:\n  archive: {{days: {days}, {cold}}}\n"));
        });
        var it = rig.It;
        await it.StartAllHereAsync();
        await it.StoreAsync("early", 100);
        await it.OffloadAsync();

        // Without the description's consent, a core gives its key only to an administrator.
        Assert.All(await new ColdKeyClient(it.Client).GetAsync(default), core => Assert.Single(core.Keys));
        using (var peer = NodeConfig.Load(it.NodeFile("core1"), Mis.Edge.Settings.EdgeOptions.Read).Config!)
        using (var asCore = new VotingClient(it.ClientOf(peer.Identity.Certificate)))
        {
            var response = await new ColdKeyClient(asCore).GetAsync("core2", default);
            Assert.Equal((0, null), (response.Keys.Count, response.Error));
        }

        await it.StopHereAsync("core4");
        await File.WriteAllTextAsync(it.NodeFile("core4"), original);

        var upgrade = await it.RunAsync("domain", "upgrade", "--yes", "--force");
        Assert.Contains("the longest retention of any core: 500 days", upgrade, StringComparison.Ordinal);
        it.ReadDescription();
        await it.ReadyAsync("core1", "core2", "core3");
        var early = await rig.SearchAsync("early");
        Assert.Equal(100, early.Length);
        await it.RunAsync("domain", "replace", "core4", "--yes");
        it.ReadDescription();
        await it.StartHereAsync("core4");
        await it.InEpochAsync();
        await it.MetricAsync("core4", all => all.Sum("massif_cold_adopted_objects_total") > 0, "it has adopted nothing");
        Assert.Equal(early, await rig.SearchAsync("early"));

        var shortened = await it.RunAsync("retention", "set", "7", "--dry-run");
        Assert.Contains("core1, core2: node.yaml still keeps 400 days", shortened, StringComparison.Ordinal);
        Assert.Contains("the archives give up: days from 500 to 7", shortened, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_channel_gets_its_own_retention_and_loses_it_again()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 });
        var it = rig.It;
        await it.StartAllHereAsync();
        await ChangeAsync(rig, "retention", "set", "365", "--channel", "events");
        Assert.Equal(365, it.Description.Archive!.Channels["events"]);
        await rig.FailsAsync("pass --yes", "retention", "set", "--channel", "events", "--default");
        var plan = JsonElement.Parse(await it.RunAsync("retention", "set", "--channel", "events", "--default", "--json", "--yes"));
        Assert.Equal("days of events from 365 to 30", plan.GetProperty("shortened")[0].GetString());
        it.ReadDescription();
        Assert.Empty(it.Description.Archive!.Channels);
    }

    [Fact]
    public async Task An_addition_warns_and_a_restore_fails_if_the_new_cores_keep_less()
    {
        const string Archive = "  archive: {days: 400}\n";
        await using var rig = new RestoreRig(
            options => options with { Replicas = 1 }, domain => domain.Edit("core1", "\ncore:\n", $"\ncore:\n{Archive}"));
        var it = rig.It;
        await it.StartAllHereAsync();
        var added = await it.TryAsync("domain", "add", "core", "core2", "core3", "core4", "--address", "127.0.0.1", "--dry-run");
        Assert.Contains("core2, core3, core4 would keep 30 days instead of 400", added.Error, StringComparison.Ordinal);

        await it.RunAsync("domain", "backup", rig.Backup);
        await rig.StopAsync(rig.Nodes);
        it.Edit("core1", Archive, "");
        await rig.FailsAsync("core1 would keep 30 days instead of 400", "domain", "restore", rig.Backup, "--new-keys", "--yes");
    }

    [Fact]
    public async Task Under_an_approval_rule_the_cores_touch_a_new_store_only_for_a_proposal_with_all_signatures()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 });
        var it = rig.It;
        await it.StartAllHereAsync();
        await ChangeAsync(rig, "domain", "add", "operator", "bob", "--role", "admin");
        await File.WriteAllTextAsync(it.At("new.yaml"), DomainText.Of(it.Description) + "approvals:\n  domain: {admins: 2}\n");
        await ChangeAsync(rig, "domain", "apply", it.At("new.yaml"));

        var (code, output, error) = await it.TryAsync(
            "archive", "set", "--cold", $"file://{it.At("mount/store")}", "--cold-key", WriteKey(it, 'a'), "--yes");
        Assert.True(code == 6, output + error);
        Assert.False(Directory.Exists(it.At("mount")));
        var proposal = Directory.GetFiles(Path.Combine(it.Home, "proposals")).Single();
        var signed = await InProcess.RunAsync(
            "proposal", "sign", proposal, "--yes", "--domain", Path.Combine(it.Home, "clients", "bob"));
        Assert.True(signed.Code == 0, signed.Error);

        await File.WriteAllTextAsync(it.At("mount"), "");
        await rig.FailsAsync("did not confirm access", "proposal", "submit", proposal);
        File.Delete(it.At("mount"));
        await it.RunAsync("proposal", "submit", proposal);
        Assert.True(Directory.Exists(it.At("mount/store")));
    }

    private static string WriteKey(LiveDomain domain, char digit)
    {
        var file = domain.At($"{digit}.key");
        File.WriteAllText(file, new string(digit, 64));
        return file;
    }

    private static async Task ChangeAsync(RestoreRig rig, params string[] arguments)
    {
        await rig.It.ChangeAsync(arguments);
        await rig.It.ReadyAsync(rig.Nodes);
    }
}
