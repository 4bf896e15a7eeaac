using System.Text.Json;
using Massif.Integration.Tests.BadDays;

namespace Massif.Integration.Tests.Cold;

/// <summary>Four cores share a directory, from which an object disappears.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ColdLossTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_lost_object_fails_status_and_check_until_it_is_written_off_and_is_found_again_when_it_is_back()
    {
        await using var rig = new RestoreRig(options => options, Configure);
        var it = rig.It;
        await it.StartAllHereAsync();
        await rig.SendAsync("early", 10);
        await it.RunAsync("archive", "offload");
        var before = Objects();
        await rig.SendAsync("middle", 20);
        await it.RunAsync("archive", "offload");
        var lost = Objects().Except(before).ToDictionary(path => path, File.ReadAllBytes);
        await rig.SendAsync("late", 30);
        await it.ChangeAsync("domain", "rotate"); // The cores then cannot repair the object from their journals.
        await rig.StopAsync(it.Cores);
        foreach (var file in it.Cores.SelectMany(core => Directory.GetFiles(it.DataOf(core), "feed-*")).Concat(lost.Keys))
            File.Delete(file);
        await it.StartHereAsync(it.Cores);
        await it.ReadyAsync(rig.Nodes);

        foreach (var core in it.Cores) await it.MetricAsync(core, all => all.Sum("massif_archive_losses") > 0, "it reports no loss");
        var status = await it.TryAsync("status");
        Assert.True(status.Code == 1 && status.Output.Contains("HISTORY IS LOST", StringComparison.Ordinal), status.Output);
        Assert.Matches("(?m)^history +PROBLEM +history is lost", (await it.TryAsync("check")).Output);
        await it.RunAsync("archive", "write-off", "--reason", "deleted by mistake", "--merge", "--dry-run");
        var listed = await it.TryAsync("archive", "losses", "--json");
        Assert.Equal(1, listed.Code);
        Assert.InRange(JsonElement.Parse(listed.Output).GetProperty("open")[0].GetProperty("events").GetInt32(), 20, 29);

        await it.RunAsync("archive", "write-off", "--reason", "deleted by mistake", "--yes");
        await it.RunAsync("status");
        Assert.Contains("written off: deleted by mistake", await it.RunAsync("history"), StringComparison.Ordinal);
        Assert.Contains("deleted by mistake", await it.RunAsync("archive", "losses"), StringComparison.Ordinal);
        var search = await it.TryAsync("search", "early or middle or late", "--count");
        Assert.Equal((0, "40\n"), (search.Code, search.Output));
        Assert.Contains("their loss has been written off", search.Error, StringComparison.Ordinal);
        await it.RunAsync("archive", "offload");
        await it.RunAsync("archive", "backup", it.At("events"));
        await it.RunAsync("domain", "backup", rig.Backup);

        await it.StopHereAsync("core1");
        Directory.Delete(Path.Combine(it.DataOf("core1"), "archive"), recursive: true);
        await it.StartHereAsync("core1");
        await it.MetricAsync(
            "core1", all => all.Sum("massif_cold_written_off_objects") > 0 && all.Sum("massif_archive_backfilling") == 0,
            "a core with a new archive has not adopted the history around the loss");

        foreach (var (path, bytes) in lost) await File.WriteAllBytesAsync(path, bytes);
        Assert.Equal("60\n", await it.RunAsync("search", "early or middle or late", "--count"));

        string[] Objects() => Directory.GetFiles(it.At("store"), "*-0", SearchOption.AllDirectories);
    }

    private static void Configure(LiveDomain domain)
    {
        Storage.AtomicFile.Write(domain.At("key"), new string('a', 64), isPrivate: true);
        var cold = $"url: 'file://{domain.At("store")}', key_file: {domain.At("key")}, scrub_seconds: 86400";
        foreach (var core in (string[])["core1", "core2", "core3", "core4"])
            domain.Edit(core, "\ncore:\n", $"\ncore:\n  archive: {{cold: {{{cold}}}}}\n");
    }
}
