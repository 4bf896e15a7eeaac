namespace Massif.Integration.Tests.BadDays;

/// <summary>Senders are faster than the edge, so that its access points work and its buffers are reused.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class BusyEdgeTests
{
    private const int Connections = 4;
    private const int Lines = 20_000;

    [Fact]
    public async Task Every_line_of_every_connection_is_in_the_spool_once_and_in_order()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0 });
        await domain.StartHereAsync("edge1");
        var markers = new List<string>();
        await Wait.UntilAsync(
            async () =>
            {
                string[] round = [.. Enumerable.Range(markers.Count, Connections).Select(number => $"sender{number}x")];
                markers.AddRange(round);
                await Task.WhenAll(round.Select(marker => Senders.SendAsync(domain.Listener("syslog-tcp"), LinesOf(marker))));
                await domain.MetricAsync("edge1", all => all.Sum("massif_events_received_total") >= markers.Count * Lines, "lacks events");
                return Environment.ProcessorCount == 1 || (await domain.MetricsAsync("edge1")).Sum("massif_access_point_events_total") > 0;
            },
            () => "no access point has made an event");
        await domain.StopHereAsync("edge1");

        var stored = EventLines.InSpool(domain.DataOf("edge1"), "sender");
        foreach (var marker in markers)
            Assert.Equal(LinesOf(marker), stored.Where(line => line.Contains(marker, StringComparison.Ordinal)));
    }

    private static IEnumerable<string> LinesOf(string marker) => Senders.Numbered(marker, Lines, 100);
}
