using Massif.Domain;
using Massif.Reb.Links;
using Massif.Telemetry;

namespace Massif.Hosting;

/// <summary>Metrics and health of a node's links.</summary>
public static class LinkTelemetry
{
    /// <summary>Returns the metrics of all links of a node.</summary>
    public static IEnumerable<Metric> Of(DomainDescription domain, NodeIndex self, LinkManager links)
    {
        var statuses = Neighbours(domain, self).Select(node => (node.Id, Status: links.StatusOf(node.Index))).ToArray();
        yield return By("massif_link_up", s => s.Up ? 1 : 0);
        yield return By("massif_link_connects_total", s => s.Connects);
        yield return By("massif_link_received_bytes_total", s => s.BytesIn);
        yield return By("massif_link_sent_bytes_total", s => s.BytesOut);
        yield return By("massif_link_queued_bytes", s => s.QueuedBytes);
        yield return By("massif_link_dropped_frames_total", s => s.Dropped);
        yield return By("massif_link_uplink_switches_total", s => s.Switches);
        var uplinks = links.Uplinks;
        if (uplinks.Count > 0)
        {
            yield return ByUplink("massif_uplink_up", s => s.Up ? 1 : 0);
            yield return ByUplink("massif_uplink_active", s => s.Active ? 1 : 0);
            yield return ByUplink("massif_uplink_received_bytes_total", s => s.BytesIn);
            yield return ByUplink("massif_uplink_sent_bytes_total", s => s.BytesOut);
        }

        yield return Metric.By(
            "reason",
            "massif_connections_refused_total",
            links.Refusals.Select(pair => KeyValuePair.Create(pair.Key.ToString(), pair.Value)));

        Metric By(string name, Func<LinkStatus, long> value) =>
            Metric.By("peer", name, statuses.Select(s => KeyValuePair.Create(s.Id, value(s.Status))));

        Metric ByUplink(string name, Func<UplinkStatus, long> value) => Metric.Of(
            name, uplinks.Select(s => new MetricSample(value(s), new MetricLabel("uplink", s.Uplink), new("peer", domain[s.Peer].Id))));
    }

    /// <summary>Returns the health of the links: a node needs at least one.</summary>
    public static NodeHealth Health(DomainDescription domain, NodeIndex self, ILinks links) =>
        Neighbours(domain, self).Any(node => links.IsUp(node.Index)) ? new(true, "ok") : new(false, "no link to any neighbor");

    private static IEnumerable<DomainNode> Neighbours(DomainDescription domain, NodeIndex self) =>
        domain.Nodes.Where(node => domain.Dials(self, node.Index) || domain.Dials(node.Index, self));
}
