using Massif.Telemetry;

namespace Massif.Hosting.Tests;

public sealed class HistogramTests
{
    [Fact]
    public void Prometheus_reads_how_many_times_were_at_most_as_long_as_each_limit()
    {
        var counters = new Counters();
        var histogram = counters.HistogramOf("massif_order_delay_seconds");
        foreach (var milliseconds in (int[])[-3, 5, 6, 60, 61, 7_000]) histogram.Add(milliseconds * 1_000_000L);
        var text = PrometheusText.Write(NodeTelemetry.Convert(counters));
        Assert.Contains("# TYPE massif_order_delay_seconds histogram\n", text, StringComparison.Ordinal);
        var metrics = MetricsText.Parse(text);
        foreach (var (limit, count) in ((string, int)[])[("0.005", 2), ("0.01", 3), ("0.06", 4), ("0.08", 5), ("5", 5), ("+Inf", 6)])
            Assert.Equal(count, metrics.Sum("massif_order_delay_seconds_bucket", ("le", limit)));
        Assert.Equal(6, metrics.Sum("massif_order_delay_seconds_count"));
        Assert.Equal(7.132, metrics.Sum("massif_order_delay_seconds_sum"), precision: 6);
    }

    [Fact]
    public void The_replica_of_each_epoch_adds_to_the_same_series()
    {
        var counters = new Counters();
        for (var epoch = 1; epoch <= 2; epoch++) counters.HistogramOf("massif_order_delay_seconds").Add(1);
        var lines = PrometheusText.Write(NodeTelemetry.Convert(counters)).Split('\n');
        var count = Assert.Single(lines, line => line.StartsWith("massif_order_delay_seconds_count", StringComparison.Ordinal));
        Assert.Equal("massif_order_delay_seconds_count 2", count);
    }
}
