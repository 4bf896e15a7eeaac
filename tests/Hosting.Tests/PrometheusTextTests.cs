using Massif.Telemetry;

namespace Massif.Hosting.Tests;

public sealed class PrometheusTextTests
{
    [Fact]
    public void The_text_is_what_prometheus_reads()
    {
        Metric[] metrics =
        [
            new("massif_events_total", MetricKind.Counter, "Events taken in.", new MetricSample(1_234_567_890_123, [])),
            new("massif_load", MetricKind.Gauge, "A \\ and a\nline end.", new MetricSample(0.25, [])),
            Metric.By("reason", "massif_drops_total", [new("a\"b\\c\nd", 1), new("late", 2)]) with { Help = "Drops." },
            new("massif_none", MetricKind.Gauge, "Nothing yet."),
            new("massif_far", MetricKind.Gauge, "Far.", new MetricSample(double.PositiveInfinity, [])),
        ];
        Assert.Equal(
            """
            # HELP massif_events_total Events taken in.
            # TYPE massif_events_total counter
            massif_events_total 1234567890123
            # HELP massif_load A \\ and a\nline end.
            # TYPE massif_load gauge
            massif_load 0.25
            # HELP massif_drops_total Drops.
            # TYPE massif_drops_total counter
            massif_drops_total{reason="a\"b\\c\nd"} 1
            massif_drops_total{reason="late"} 2
            # HELP massif_none Nothing yet.
            # TYPE massif_none gauge
            # HELP massif_far Far.
            # TYPE massif_far gauge
            massif_far +Inf

            """.ReplaceLineEndings("\n"),
            PrometheusText.Write(metrics));
    }

    [Theory]
    [InlineData("")]
    [InlineData("1st")]
    [InlineData("with-hyphen")]
    public void A_name_that_the_format_does_not_allow_is_our_own_error(string name) =>
        Assert.Throws<ArgumentException>(() => PrometheusText.Write([Metric.Of(name, 1)]));
}
