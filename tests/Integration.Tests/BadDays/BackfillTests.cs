namespace Massif.Integration.Tests.BadDays;

/// <summary>The searchable history outlives the cores that received it.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class BackfillTests
{
    private const int Lines = 3_000;

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Events_of_both_levels_survive_the_replacement_of_all_cores_and_the_loss_of_all_archives()
    {
        await using var domain = await StartAsync(replicas: 4);
        var before = await SendAtBothLevelsAsync(domain);
        foreach (var core in domain.Cores.ToList())
        {
            await domain.StopHereAsync(core);
            await domain.RunAsync("domain", "replace", core, "--yes");
            domain.ReadDescription();
            await domain.StartHereAsync(core);
            await domain.InEpochAsync();
        }

        await FilledAsync(domain);
        Assert.Equal((0, before, ""), await domain.CommandAsync("search", "history", "--json"));
        var id = System.Text.Json.JsonElement.Parse(before.Split('\n')[^2]).GetProperty("event.id").GetString()!;
        await domain.RunAsync("ledger", "prove", id, "--out", domain.At("proof")); // No journal has its batch.

        var backup = domain.At("backup");
        Assert.DoesNotContain("Copied 0 ", await domain.RunAsync("archive", "backup", backup), StringComparison.Ordinal);
        var largest = Directory.GetFiles(backup, "*.events").MaxBy(file => new FileInfo(file).Length)!;
        await File.WriteAllBytesAsync(largest, (await File.ReadAllBytesAsync(largest))[..100]);
        Assert.Equal(1, (await InProcess.RunAsync("archive", "export", backup)).Code);
        await domain.RunAsync("archive", "backup", backup);
        Assert.Equal((0, before, ""), await InProcess.RunAsync("archive", "export", backup, "history"));
        foreach (var core in domain.Cores)
        {
            await domain.StopHereAsync(core);
            Directory.Delete(Path.Combine(domain.DataOf(core), "archive"), recursive: true);
        }

        await domain.StartHereAsync(domain.Cores);
        await Wait.UntilAsync(
            async () => await domain.CommandAsync("search", "--count") is (1, _, var error)
                && error.Contains("have a gap there", StringComparison.Ordinal),
            () => "a search does not fail with the loss");
        foreach (var core in domain.Cores.Take(2))
        {
            await domain.StopHereAsync(core);
            domain.Edit(core, "\ncore:\n", $"\ncore:\n  archive: {{restore_from: {backup}}}\n");
            await domain.StartHereAsync(core);
        }

        await FilledAsync(domain);
        Assert.Equal((0, before, ""), await domain.CommandAsync("search", "history", "--json"));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task After_a_single_core_has_grown_to_four_a_search_gives_the_same_result_and_says_who_vouches()
    {
        await using var domain = await StartAsync(replicas: 1);
        var before = await SendAtBothLevelsAsync(domain);
        await domain.RunAsync("domain", "add", "core", "core2", "core3", "core4", "--address", domain.Address, "--yes");
        domain.ReadDescription();
        await domain.StartHereAsync(["core2", "core3", "core4"]);
        await FilledAsync(domain);
        await domain.StopHereAsync("core1");
        var (code, output, error) = await domain.CommandAsync("search", "history", "--json");
        Assert.Equal((0, before), (code, output));
        Assert.Contains("Only one core vouches for the events up to 20", error, StringComparison.Ordinal);
        var later = await domain.CommandAsync("search", "--since", $"{DateTime.UtcNow.AddYears(2):O}");
        Assert.DoesNotContain("vouches", later.Error, StringComparison.Ordinal);
    }

    private static async Task<LiveDomain> StartAsync(int replicas)
    {
        var domain = new LiveDomain(options => options with { FeatureLevel = 1, Replicas = replicas, Relays = 0, PathFaults = 0 });
        await domain.StartAllHereAsync();
        return domain;
    }

    private static async Task<string> SendAtBothLevelsAsync(LiveDomain domain)
    {
        await domain.StoreAsync("history", Lines);
        await domain.UpgradeAsync();
        await Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.Numbered("history", Lines));
        await domain.ArchivedAsync("history", 2 * Lines);
        return await domain.RunAsync("search", "history", "--json");
    }

    private static Task FilledAsync(LiveDomain domain) => Task.WhenAll(domain.Cores.Select(core => domain.MetricAsync(
        core,
        all => all.Sum("massif_archive_events") >= 2 * Lines && all.Sum("massif_archive_gaps") == 0
            && all.Sum("massif_archive_backfilling") == 0,
        "its archive is not complete")));
}
