using System.Globalization;
using Massif.Client;

namespace Massif.Integration.Tests.BadDays;

/// <summary>Archives stall while senders write twice as much as the journals hold.</summary>
[Collection(Collections.Heavy)]
[Trait(Tier.Name, Tier.Deep)]
public sealed class OverloadTests
{
    private const int Lines = 20_000;
    private const int LineBytes = 2_500;

    [Fact]
    public async Task The_edge_holds_back_for_two_stalled_archives_but_not_for_one_and_every_line_becomes_searchable()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0, DiskLimitMebibytes = 16 }, edit =>
            edit.Edit("edge1", "\nedge:\n", "\nedge:\n  pipeline:\n    - {channel: urgent, if: message contains Failed}\n"));
        string ArchiveOf(string core) => Path.Combine(domain.DataOf(core), "archive");
        foreach (var core in new[] { "core3", "core4" })
        {
            Directory.CreateDirectory(domain.DataOf(core));
            await File.WriteAllTextAsync(ArchiveOf(core), ""); // The archive cannot be opened until this file is deleted.
        }

        string[] nodes = [.. domain.Cores, "edge1"];
        foreach (var node in nodes) domain.StartProcess(node);
        await domain.ReadyAsync(nodes);
        var sending = Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.Numbered("flood", Lines, LineBytes));
        await domain.MetricAsync(
            "edge1", all => all.Sum("massif_edge_holding_back") == 1 && all.Sum("massif_spool_bytes") >= 16 << 20, "does not hold back");

        await Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.BruteForce("192.0.2.1"));
        await domain.AgreeAsync(alarms: 1);
        Assert.False(sending.IsCompleted);
        var status = await domain.Client.GetStatusAsync(CancellationToken.None);
        Assert.Null(status.Error);
        Assert.Contains(status.Warnings, warning => warning.Contains("archives", StringComparison.Ordinal));
        Assert.All(status.Replicas.Skip(2), core => Assert.InRange(core.Report!.Archive!.LagBytes, 6 << 20, 12 << 20));

        File.Delete(ArchiveOf("core3"));
        await sending.WaitAsync(Wait.Hang);
        var (expected, counted) = (Lines.ToString(CultureInfo.InvariantCulture), "");
        await Wait.UntilAsync(
            async () => (counted = (await domain.CommandAsync("search", "flood", "--count")).Output.Trim()) == expected,
            () => $"a search counts {counted} of {expected} lines");

        File.Delete(ArchiveOf("core4"));
        await domain.MetricAsync("core4", all => all.Sum("massif_archive_events") > 0, "has no archive");
        await domain.MetricAsync("core4", all => all.Sum("massif_archive_lag_events") == 0, "does not catch up");
        await domain.MetricAsync("edge1", all => all.Sum("massif_edge_holding_back") == 0, "still holds back");
        await domain.MetricAsync(
            "core4",
            all => all.Sum("massif_archive_skipped_positions_total") > 0 && all.Sum("massif_archive_gaps") == 0
                && all.Sum("massif_archive_events") >= Lines,
            "does not fill its gap");
        foreach (var core in domain.Cores.Take(3))
            Assert.Equal(0, (await domain.MetricsAsync(core)).Sum("massif_archive_skipped_positions_total"));
        Assert.Equal(expected, (await domain.CommandAsync("search", "flood", "--count")).Output.Trim());
    }
}
