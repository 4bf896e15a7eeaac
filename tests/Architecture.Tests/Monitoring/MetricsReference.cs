using Massif.Telemetry;

namespace Massif.Architecture.Tests.Monitoring;

/// <summary>Renders docs/reference/metrics.md from the catalog.</summary>
internal static class MetricsReference
{
    private const string Introduction = """
        # Metrics

        <!-- Generated from src/Telemetry/MetricHelp.cs. Regenerate with: MASSIF_REWRITE=1 ./massif test MetricCatalogTests -->

        Every node serves these metrics at `/metrics` in the Prometheus text format, as does an agent with an `http` section.
        [Monitoring](../operate/monitor.md) explains how to scrape them.

        - A metric is a counter if its name ends in `_total`, and otherwise a gauge, unless its description gives another type.
          Its labels are in braces.
        - Counters restart with the process unless the description states otherwise. Some, such as `massif_order_cuts_total`, then resume
          from a stored position.
        - The metrics of a listener, enforcer, output, probe, pipeline step or paired edge exist only where it is configured.
        - Some counters appear only with their first increment, such as `massif_path_faults_total` and `massif_batches_lost_total`.
          `rate()` and `increase()` miss that increment.
        - A histogram consists of the series `NAME_bucket` (with the label `le`), `NAME_sum` and `NAME_count`.
        - "All nodes" means cores, edges, relays and gateways.
        """;

    public static string Render() => string.Join('\n', [Introduction, .. MetricHelp.Groups.SelectMany(Section), ""]);

    private static IEnumerable<string> Section(MetricGroup group)
    {
        var usual = group.Metrics.CountBy(Roles).MaxBy(count => count.Value).Key;
        var exceptions = group.Metrics.Any(metric => Roles(metric) != usual) ? " Exceptions are in parentheses." : "";
        return
        [
            "",
            $"## {group.Title}",
            "",
            $"Exported by: {usual}.{exceptions}",
            "",
            "| Metric | Description |",
            "|---|---|",
            .. group.Metrics.Select(metric => Row(metric, usual)),
        ];
    }

    private static string Row(MetricDefinition metric, string usualRoles)
    {
        var labels = metric.Labels.Count > 0 ? $"{{{string.Join(", ", metric.Labels)}}}" : "";
        var implied = metric.Name.EndsWith("_total", StringComparison.Ordinal) ? MetricKind.Counter : MetricKind.Gauge;
        var kind = metric.Kind == implied ? "" : $"{metric.Kind}. ";
        var roles = Roles(metric) == usualRoles ? "" : $" ({Roles(metric)})";
        return $"| `{metric.Name}{labels}` | {kind}{metric.Help}{roles} |";
    }

    private static string Roles(MetricDefinition metric) =>
        metric.Roles.ToString().ToLowerInvariant().Replace("nodes", "all nodes", StringComparison.Ordinal);
}
