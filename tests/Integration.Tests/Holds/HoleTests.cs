using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Integration.Tests.BadDays;

namespace Massif.Integration.Tests.Holds;

[Trait(Tier.Name, Tier.System)]
public sealed class HoleTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Held_events_before_a_hole_are_searched_backed_up_and_restored()
    {
        await using var rig = new RestoreRig(options => options);
        var it = rig.It;
        List<string> cores = [.. it.Description.Replicas.Select(core => core.Id)];
        await it.StartAllHereAsync();
        var held = await rig.SendAsync("heldline", 20);
        var hold = new HeldPeriod(null, DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow);
        await it.RunAsync("hold", "add", "case", "--since", "1d", "--until", $"{hold.Until!.Value.UtcDateTime:O}");
        await EvictAsync(events: 20);
        await rig.SendAsync("goneline", 20);
        await EvictAsync(events: 40);
        var live = await rig.SendAsync("liveline", 20);
        await RequireHoleAsync();

        await it.RunAsync("archive", "backup", it.At("events"));
        await it.RunAsync("domain", "backup", rig.Backup);
        foreach (var backup in new[] { it.At("events"), rig.Backup })
        {
            var export = await InProcess.RunAsync("archive", "export", backup, "heldline");
            Assert.Equal(20, export.Output.Count(one => one == '\n'));
        }

        await rig.BackUpNodesAsync();
        await rig.LoseAsync(rig.Nodes);
        var restored = await it.RunAsync("domain", "restore", rig.Backup, "--yes");
        Assert.Contains("The domain is restored.", restored, StringComparison.Ordinal);
        it.ReadDescription();
        await it.ReadyAsync(rig.Nodes);
        await RequireHoleAsync();

        string ArchiveOf(string core) => it[core].Core!.Archive!.Directory;

        async Task<ArchiveResponse?> RangeOfAsync(string core) =>
            (await new BackupClient(it.Client).GetAsync(core, SearchApi.Archive.Path, default)).As<ArchiveResponse>();

        async Task RequireHoleAsync()
        {
            await Wait.UntilAsync(
                async () => (await rig.SearchAsync("liveline")).SequenceEqual(live), () => "new lines are missing");
            Assert.Equal(held, await rig.SearchAsync("heldline"));
            var (_, output, error) = await it.TryAsync("search", "goneline", "--count", "--since", "2d");
            Assert.Equal("0", output.Trim());
            Assert.Contains("except for the periods of legal holds", error, StringComparison.Ordinal);
        }

        // A running core closes a file only after a quarter of an hour.
        async Task EvictAsync(int events)
        {
            foreach (var core in cores)
                await Wait.UntilAsync(async () => (await RangeOfAsync(core))?.Events >= events, () => $"{core} lacks events");
            await rig.StopAsync(cores);
            foreach (var core in cores)
            {
                var options = new ArchiveOptions(ArchiveOf(core), 30) { IsColumnar = true, HasSegments = true };
                using var archive = new EventArchive(options with { PackedFileBytes = 1 });
                archive.Held.Source = new OneHold(hold);
                archive.EndObjectsAfter(0);
                archive.Tidy(DateTimeOffset.UtcNow, limitBytes: 0);
            }

            await it.StartHereAsync(cores);
        }
    }

    private sealed record OneHold(HeldPeriod Hold) : IArchiveHolds
    {
        public IReadOnlyList<HeldPeriod> Current => [Hold];

        public bool Confirm() => true;
    }
}
