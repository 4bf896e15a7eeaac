using Massif.Client;
using Massif.Contracts;

namespace Massif.Integration.Tests.Following;

[Trait(Tier.Name, Tier.System)]
public sealed class DivergedCoreTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_repaired_core_has_the_true_archive_feed_and_ledger(bool restarts)
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0, PathFaults = 0 });
        var rules = domain["core4"].Core!.RulesFile;
        File.WriteAllText(rules, File.ReadAllText(rules).Replace("threshold: 5", "threshold: 50", StringComparison.Ordinal));
        await domain.StartHereAsync([.. domain.Cores, "edge1"]);
        await domain.ReadyAsync([.. domain.Cores, "edge1"]);

        // core4 misses the alarm, so it archives the later events one position early.
        await Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.BruteForce("203.0.113.7"));
        await Wait.UntilAsync(async () => (await domain.Client.GetAlarmsAsync(default)).Alarms.Count > 0, () => "no alarm");
        await Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.Numbered("later", 10));
        await domain.DeliveredAsync("later", 10, domain.Cores);
        await domain.MetricAsync("core4", all => all.Sum("massif_state_repairs_total") > 0, "does not repair its state");
        if (restarts)
        {
            File.Copy(domain["core1"].Core!.RulesFile, rules, overwrite: true);
            await domain.StopHereAsync("core4");
            await domain.StartHereAsync("core4");
        }
        else
        {
            // Then the checkpoints contain the rules.
            File.Copy(Path.Combine(Checkout.Root, "configs", "rules", "ssh-bruteforce.yaml"), rules, overwrite: true);
            File.WriteAllText(rules, File.ReadAllText(rules).Replace("version: 2", "version: 3", StringComparison.Ordinal));
            var (code, output, error) = await InProcess.RunAsync("rules", "apply", rules, "--yes", "--domain", domain.Home);
            Assert.True(code == 0, output + error);
        }

        await domain.AgreeAsync(alarms: 1);

        await Wait.UntilAsync(
            async () => await DescribeAsync(domain, "core1") is { } right && right == await DescribeAsync(domain, "core4"),
            () => "core4 has other events than core1");
        await domain.MetricAsync(
            "core4",
            all => all.Sum("massif_archive_suspect_positions") + all.Sum("massif_ledger_incomplete_files") == 0,
            "has not verified its archive and ledger");
    }

    /// <summary>Returns the positions of the events in a core's feed and archive; null while they are not available.</summary>
    private static async Task<string?> DescribeAsync(LiveDomain domain, string core)
    {
        using var alone = new VotingClient(
            domain.Options with { Faults = 0, Replicas = [.. domain.Options.Replicas.Where(one => one.Id == core)] });
        var page = await alone.QueryAsync(FeedApi.Page, new FeedRequest("beginning"), default);
        if (page is not { Gap: null } || await alone.QueryAsync(SearchApi.Archive, new(), default) is not { } range) return null;
        var (bytes, _) = await new ArchiveClient(alone).GetCopyAsync(core, new(1, (long)range.Last), default);
        return bytes is not null && Massif.Archive.Copies.ArchiveCopy.Read(bytes, new(new(null, []), 1, range.Last)) is { First: 1 } copy
            ? string.Join(' ', page.Items.Select(item => item.Next).Concat(copy.Batches.Select(batch => $"{batch.Position}:{batch.Seq}")))
            : null;
    }
}
