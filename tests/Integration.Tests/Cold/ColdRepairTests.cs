using Massif.Integration.Tests.BadDays;

namespace Massif.Integration.Tests.Cold;

[Trait(Tier.Name, Tier.System)]
public sealed class ColdRepairTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_running_domain_gets_a_lost_object_back_from_its_backup()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 }, Configure);
        var it = rig.It;
        await it.StartAllHereAsync();
        var events = await rig.SendAsync("early", 20);
        await it.RunAsync("archive", "offload");
        await it.RunAsync("domain", "backup", rig.Backup);
        await it.ChangeAsync("domain", "rotate"); // The core then cannot repair the object from its journal.
        await rig.SendAsync("late", 1); // So that the archive has stored the end of the old epoch.
        await it.StopHereAsync("core1");
        var objects = Directory.GetFiles(it.At("store"), "*-0", SearchOption.AllDirectories);
        foreach (var file in Directory.GetFiles(it.DataOf("core1"), "feed-*").Concat(objects)) File.Delete(file);
        await it.StartHereAsync("core1");
        await it.ReadyAsync(rig.Nodes);
        await it.MetricAsync("core1", all => all.Sum("massif_archive_losses") > 0, "it reports no loss");

        await it.RunAsync("archive", "backup", it.At("events"), "--from", rig.Backup);
        await it.StopHereAsync("core1");
        it.Edit("core1", "archive: {", $"archive: {{restore_from: {it.At("events")}, ");
        await it.StartHereAsync("core1");
        await Wait.UntilAsync(async () => (await rig.SearchAsync("early")).SequenceEqual(events), () => "the events are not back");
        await it.MetricAsync("core1", all => all.Sum("massif_archive_losses") == 0, "it still reports the loss");
    }

    private static void Configure(LiveDomain domain)
    {
        Storage.AtomicFile.Write(domain.At("key"), new string('a', 64), isPrivate: true);
        var cold = $"url: 'file://{domain.At("store")}', key_file: {domain.At("key")}";
        domain.Edit("core1", "\ncore:\n", $"\ncore:\n  archive: {{cold: {{{cold}}}}}\n");
    }
}
