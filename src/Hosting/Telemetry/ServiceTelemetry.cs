using Massif.Telemetry;

namespace Massif.Hosting;

/// <summary>Metrics and health of a node's services and of its host's mailbox.</summary>
internal static class ServiceTelemetry
{
    /// <summary>Returns the metrics of the services.</summary>
    public static Metric Of(IEnumerable<ServiceStatus> services) => Metric.By(
        "service", "massif_restarts_total", services.Select(service => KeyValuePair.Create(service.Name, service.Restarts)));

    /// <summary>Returns the metrics of the mailbox, by sender.</summary>
    public static IEnumerable<Metric> Of(IEnumerable<InboxCounters> inboxes)
    {
        var all = inboxes.ToArray();
        yield return By("massif_mailbox_depth", one => one.Depth);
        yield return By("massif_mailbox_waits_total", one => one.Waited);
        yield return By("massif_mailbox_refused_total", one => one.Refused);

        Metric By(string name, Func<InboxCounters, long> value) =>
            Metric.By("sender", name, all.Select(one => KeyValuePair.Create(one.Sender, value(one))));
    }

    /// <summary>Returns the failing services that matter for the node; null if there are none.</summary>
    public static string? Error(IEnumerable<ServiceStatus> services)
    {
        var failing = services.Where(service => service is { ShowsInHealth: true, Error: not null });
        var text = string.Join("; ", failing.Select(service => $"{service.Name} failed and will be restarted: {service.Error}"));
        return text.Length == 0 ? null : text;
    }
}
