using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Warden;

namespace Massif.Cli.Tests;

public sealed class WardenPartTests
{
    [Fact]
    public void A_liar_and_a_dead_output_postpone_a_renewal_for_a_limited_time_and_a_detection_not_at_all()
    {
        var schedule = RecoverySchedule.Default;
        Assert.Equal([schedule.Every, schedule.Slot], Limits(RenewalReason.Scheduled, 500, 500, 0, 0, 0, 0));
        Assert.Equal([schedule.Every, schedule.Slot], Limits(RenewalReason.Scheduled, 500, 500, 500, 0, 0, 0));
        Assert.Equal([schedule.Slot], Limits(RenewalReason.Scheduled, 500, 500, 500, 500, 0, 0));
        Assert.Equal([schedule.Slot], Limits(RenewalReason.Scheduled, 500, 0, 0, 0, 0, 0));
        Assert.Empty(Limits(RenewalReason.Detected, 500, 500, 0, 0, 0, 0));

        IEnumerable<TimeSpan> Limits(RenewalReason reason, params int[] lags)
        {
            var cores = lags.Select((lag, i) => new ReplicaStatus(
                $"core{i + 1}", default, null, new() { Outputs = [new("siem", LagEvents: lag)], Archive = new() { Backfilling = i < 2 } }));
            return RenewalGate.Holds(new("massif", 1, true, [.. cores], []), "core1", reason, schedule).Select(hold => hold.Limit);
        }
    }

    [Fact]
    public void Rules_that_name_a_model_file_are_rejected_because_the_renewed_core_would_not_start()
    {
        var file = Path.Combine(Checkout.Root, "samples", "shop", "payment.yaml");
        var errors = new ConfigErrors();
        CoreTemplate.CheckRules(file, errors);
        Assert.Contains(errors.Items, error => error.Key.EndsWith("model", StringComparison.Ordinal));
    }

    [Fact]
    public void Only_the_newest_instances_are_kept_and_their_links_are_not_followed()
    {
        using var root = new TemporaryDirectory();
        var directories = new InstanceDirectories(new(root["warden"], "core1", root["core1"], default, null, "", [], KeepInstances: 2));
        Directory.CreateDirectory(root["warden/secret"]);
        Directory.CreateSymbolicLink(root["core1"], root["warden"]);
        for (var since = 7u; since <= 10; since++)
        {
            Directory.CreateDirectory(directories.Next);
            directories.Switch();
            directories.Switch();
            directories.Retire(new(since, null), keep: true);
            Directory.CreateSymbolicLink(root["core1/data"], root["warden"]);
        }

        var kept = Directory.GetDirectories(directories.Workspace).Select(Path.GetFileName).Order(StringComparer.Ordinal);
        Assert.Equal(["kept-0000000009", "kept-0000000010"], kept);
        Assert.True(Directory.Exists(root["warden/secret"]));
    }

    [Fact]
    public void Only_a_real_archive_or_ledger_is_lent_and_a_kept_instance_gets_it_back()
    {
        using var root = new TemporaryDirectory();
        var directories = new InstanceDirectories(new(root["warden"], "core1", root["core1"], default, null, "", [], 2));
        foreach (var name in new[] { "warden", ".core1/next", "core1/data/archive", "core1/data/journal", "core1/previous-ledger" })
            Directory.CreateDirectory(root[name]);
        foreach (var name in new[] { "key.pem", "node.yaml", "data/verified-ledger.key", "data/archive/01.events" })
            File.WriteAllText(root[$"core1/{name}"], "old");
        Directory.CreateSymbolicLink(root["core1/data/ledger"], root["warden"]);

        directories.Switch();
        Assert.Equal([root["core1/previous-archive"]], Directory.GetFileSystemEntries(root["core1"]));
        var kept = directories.Retire(new(1, null), keep: true)!;
        Assert.Empty(Directory.GetFileSystemEntries(root["core1"]));
        Assert.Equal("old", File.ReadAllText(Path.Combine(kept, "data/archive/01.events")));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_archive_is_lent_from_where_the_template_puts_it_but_not_through_a_link(bool isLink)
    {
        await using var domain = new LiveDomain(options => options with { Replicas = 1, Relays = 0 });
        var warden = new WardenOptions(domain.At("warden"), "core1", domain.At("core1"), default, null, "", [], 2);
        domain.Edit("core1", "\ncore:\n", "\ncore:\n  archive: {directory: data/big/events}\n");
        File.Copy(domain.NodeFile("core1"), Path.Combine(Directory.CreateDirectory(warden.Template).FullName, "node.yaml"));
        foreach (var name in new[] { ".core1/next", "core1/data", "big/events" }) Directory.CreateDirectory(domain.At(name));
        if (isLink) Directory.CreateSymbolicLink(domain.At("core1/data/big"), domain.At("big"));
        else Directory.Move(domain.At("big"), domain.At("core1/data/big"));

        var directories = new InstanceDirectories(warden);
        directories.Switch();
        Assert.Equal(!isLink, Directory.Exists(domain.At("core1/previous-archive")));
        Assert.True(Directory.Exists(Path.Combine(directories.Retire(new(1, null), keep: true)!, "data/big/events")));
    }

    [Fact]
    public void Only_lent_files_after_the_gap_of_the_new_instance_are_deleted_for_space()
    {
        using var root = new TemporaryDirectory();
        var directories = new InstanceDirectories(new(root["warden"], "core1", root["core1"], default, null, "", [], 2));
        var lent = Directory.CreateDirectory(root["core1/previous-archive"]).FullName;
        string[] needed = ["001-99.payments.events", "050.events", "channels"];
        foreach (var name in needed.Concat(["051-60.events", "061.payments.events", "070.new"]))
            File.WriteAllText(Path.Combine(lent, name), "");
        Assert.True(directories.DeleteLentAfter(50));
        Assert.Equal(needed, Directory.GetFiles(lent).Select(Path.GetFileName).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void The_lent_index_is_deleted_for_space_because_the_new_instance_computes_its_own()
    {
        using var root = new TemporaryDirectory();
        var directories = new InstanceDirectories(new(root["warden"], "core1", root["core1"], default, null, "", [], 2));
        var index = Directory.CreateDirectory(root["core1/previous-archive/index"]).FullName;
        File.WriteAllText(Path.Combine(index, "000000000001.terms"), "");
        Assert.True(directories.DeleteLentIndex());
        Assert.False(Directory.Exists(index));
        Assert.False(directories.DeleteLentIndex());
    }

    [Fact]
    public void The_wait_for_another_core_begins_after_the_wait_for_an_output()
    {
        RenewalHold output = new("output", TimeSpan.FromHours(5), IsOutput: true), core = new("core", TimeSpan.FromHours(1));
        var progress = new RenewalProgress(RenewalStep.Idle, new(1, null));
        foreach (var (hour, expected) in new[] { (0, output), (4, output), (5, core), (6, null) })
        {
            (var hold, progress) = RenewalGate.Wait([output, core], progress, DateTimeOffset.UnixEpoch.AddHours(hour));
            Assert.Equal(expected, hold);
        }
    }

    [Fact]
    public void A_gap_that_all_cores_have_does_not_hide_another()
    {
        ArchiveGap common = new(10, 20), wider = new(1, 90);
        Assert.True(RenewalGate.CanFillGap(Status(wider, common, common, wider), "core1"));
        Assert.False(RenewalGate.CanFillGap(Status(new(1, 20), common, common, common), "core1"));
        Assert.True(RenewalGate.LacksMore([new(1, 20)], [common]));
        Assert.Equal(wider.Last, RenewalGate.SpareAfter(Status(wider, common, common, common), "core1", keepsOld: false));
        Assert.Null(RenewalGate.SpareAfter(Status(wider, common, common, common), "core1", keepsOld: true));
        Assert.Null(RenewalGate.SpareAfter(Status(common, common, wider, wider), "core1", keepsOld: false));
        Assert.True(RenewalGate.IsArchivedElsewhere(Status(wider, common, common, common), "core1", [common]));
        Assert.False(RenewalGate.IsArchivedElsewhere(Status(wider, common, common, wider), "core1", [common]));

        static DomainStatus Status(params ArchiveGap[] gaps) => new("massif", 1, true, [.. gaps.Select(Core)], []);

        static ReplicaStatus Core(ArchiveGap gap, int i) =>
            new($"core{i + 1}", default, null, new() { Archive = new() { Backfilling = false, Gaps = [gap] } });
    }

    [Fact]
    public void Pieces_that_only_the_old_instance_has_are_noticed_and_survive_a_lack_of_space()
    {
        using var root = new TemporaryDirectory();
        var directories = new InstanceDirectories(new(root["warden"], "core1", root["core1"], default, null, "", [], 2));
        foreach (var name in new[] { ".core1/old/data/evidence", ".core1/old/data/archive", "core1/data/evidence" })
            Directory.CreateDirectory(root[name]);
        File.WriteAllText(root[".core1/old/data/evidence/ab12.1.piece"], "");
        directories.ShrinkOld();
        Assert.False(Directory.Exists(root[".core1/old/data/archive"]));
        Assert.True(directories.OldHasOtherRecords());
        File.WriteAllText(root["core1/data/evidence/ab12.2.piece"], "");
        Assert.False(directories.OldHasOtherRecords());
    }

    [Theory]
    [InlineData("data: data", "data: ../elsewhere", "data")]
    [InlineData("\ncore:\n", "\ncore:\n  archive: {directory: ../elsewhere}\n", "core.archive.directory")]
    [InlineData("\ncore:\n", "\ncore:\n  archive: {cold: {url: 's3://logs', key_file: cold.key}}\n", "core.archive.cold")]
    [InlineData("id: core1", "id: core2", "id")]
    public async Task A_template_that_would_not_give_a_fresh_instance_is_rejected(string setting, string edited, string key)
    {
        await using var domain = new LiveDomain(options => options with { Replicas = 1, Relays = 0 });
        var warden = new WardenOptions(domain.At("warden"), "core1", "", default, null, "", [], 0);
        domain.Edit("core1", setting, edited);
        File.Copy(domain.NodeFile("core1"), Path.Combine(Directory.CreateDirectory(warden.Template).FullName, "node.yaml"));
        var errors = new ConfigErrors();
        CoreTemplate.CheckSettings(warden, errors);
        Assert.Equal(key, Assert.Single(errors.Items).Key);
    }
}
