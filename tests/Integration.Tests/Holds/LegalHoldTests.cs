using System.Text.Json;
using Massif.Domain;
using Massif.Integration.Tests.BadDays;
using Massif.Mis.Edge.Settings;

namespace Massif.Integration.Tests.Holds;

[Trait(Tier.Name, Tier.System)]
public sealed class LegalHoldTests
{
    private const string Evicted = "massif_archive_evicted_events_total";

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_core_that_missed_a_hold_evicts_only_after_it_is_lifted()
    {
        await using var rig = new RestoreRig(options => options);
        var it = rig.It;
        await it.StartAllHereAsync();
        await rig.SendAsync("held", 20);
        await it.MetricAsync("core1", all => all.Sum("massif_archive_events") >= 20, "it has not archived the lines");
        await it.StopHereAsync("core1");
        await it.RunAsync("hold", "add", "case", "--since", "1d", "--for", "1s");

        // A node.yaml cannot set less than 1 GiB.
        it.BeforeStart = config => typeof(ArchiveSettings).GetProperty("LimitBytes")!.SetValue(config.Options.Core!.Archive, 2L);
        await it.StartHereAsync("core1");
        await it.MetricAsync("core1", all => all.Sum("massif_archive_held_bytes") > 0, "it holds nothing");
        await Wait.UntilAsync(
            async () => (await it.CommandAsync("status")).Output.Contains("core1: legal holds or open", StringComparison.Ordinal),
            () => "the status has no warning");
        Assert.Equal(0, (await it.MetricsAsync("core1")).Sum(Evicted));

        await it.StopHereAsync("core1");
        await Wait.UntilAsync(async () => (await it.TryAsync("hold", "lift", "case", "--yes")).Code == 0, () => "it is not lifted");
        await it.StartHereAsync("core1");
        await it.MetricAsync("core1", all => all.Sum(Evicted) >= 20, "it has evicted nothing");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_tenant_whose_hold_fills_its_archive_is_paused_at_a_shared_edge_and_stops_no_removal()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 });
        var it = rig.It;
        await it.StartAllHereAsync();
        await it.ChangeAsync("tenant", "add", "acme", "beta");
        await it.ChangeAsync("domain", "add", "edge", "hub", "--address", it.Address, "--tenant", "all");
        it.BeforeStart = config => typeof(InputOptions).GetProperty("Tenant")!.SetValue(SyslogOf(config.Options), "acme");
        await it.StartHereAsync("hub");
        await it.RunAsync("hold", "add", "case", "--since", "1d", "--tenant", "acme");
        await it.RunAsync("hold", "add", "past", "--since", "1d", "--for", "1s", "--tenant", "beta");
        await Wait.UntilAsync(
            async () => (await it.TryAsync("hold", "lift", "past", "--tenant", "beta", "--yes")).Code == 0,
            () => "it is not lifted");
        await it.ChangeAsync("tenant", "rm", "beta");
        await SendAsync("before");
        await FindAsync("before");

        await it.StopHereAsync("core1");
        it.BeforeStart = config => typeof(ArchiveSettings).GetProperty("LimitBytes")!.SetValue(config.Options.Core!.Archive, 4L);
        await it.StartHereAsync("core1");
        await it.MetricAsync("hub", all => all.Sum("massif_tenant_over_quota_total") > 0, "it has not paused the tenant");
        Assert.Contains("their senders wait: acme", (await it.TryAsync("status")).Output, StringComparison.Ordinal);
        Assert.Contains("their senders wait: acme", (await it.TryAsync("check")).Output, StringComparison.Ordinal);
        var sending = SendAsync("after");

        await it.StopHereAsync("core1");
        it.BeforeStart = _ => { };
        await it.StartHereAsync("core1");
        await sending;
        await FindAsync("after");
        await FindAsync("before");

        static InputOptions SyslogOf(NodeOptions config) =>
            EdgeOptions.Of(config).Inputs.Single(input => input.Name == "syslog-tcp");

        Task SendAsync(string marker) => Senders.SendAsync(SyslogOf(it["hub"]).Listens!.Address, Senders.Numbered(marker, 5));

        Task FindAsync(string marker) => Wait.UntilAsync(
            async () => (await it.TryAsync("search", marker, "--count", "--tenant", "acme")).Output.Trim() == "5",
            () => $"lines of {marker} are missing");
    }

    [Fact]
    public async Task One_table_shows_the_retention_and_the_holds_of_each_tenant_and_channel()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 });
        var it = rig.It;
        await it.StartAllHereAsync();
        await rig.SendAsync("kept", 20);
        await it.ChangeAsync("tenant", "add", "acme");
        await it.RunAsync("hold", "add", "audit", "--since", "1d", "--tenant", "acme");
        await rig.FailsAsync("requires an approval rule of at least two", "hold", "lift", "audit", "--tenant", "acme", "--yes");
        await rig.FailsAsync("pass --yes", "retention", "set", "7", "--tenant", "acme");
        await it.ChangeAsync("retention", "set", "7", "--tenant", "acme");
        await it.RunAsync("retention", "set", "365", "--channel", "events");
        await it.NextEpochAsync();

        string[] expected = ["default  30 ", "default events 365 ", "acme  7 audit"];
        JsonElement[] rows = [];
        await Wait.UntilAsync(async () =>
        {
            var (_, output, _) = await it.TryAsync("retention", "ls", "--tenant", "all", "--json");
            rows = [.. output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => JsonElement.Parse(line))];
            return rows.Select(Summarize).SequenceEqual(expected);
        }, () => string.Join('\n', rows));
        Assert.True(rows[0].GetProperty("bytes").GetInt64() > 0);
        Assert.Contains(rows[1].GetProperty("sources").EnumerateArray(), source => source.GetProperty("events").GetInt64() >= 20);
        Assert.InRange(rows[1].GetProperty("oldest").GetDateTimeOffset(), DateTimeOffset.UtcNow.AddHours(-1), DateTimeOffset.UtcNow);
        Assert.Empty(rows[2].GetProperty("sources").EnumerateArray());
        Assert.Matches(@"(?m)^acme +audit +all ", await it.RunAsync("hold", "ls", "--tenant", "all"));
    }

    private static string Summarize(JsonElement row) => string.Join(
        ' ', row.GetProperty("tenant"), row.TryGetProperty("channel", out var channel) ? $"{channel}" : "", row.GetProperty("days"),
        string.Join(',', row.GetProperty("holds").EnumerateArray()));
}
