using System.Globalization;
using Massif.Telemetry;

namespace Massif.Benchmarks;

/// <summary>The times from the closing of a batch at the edge until each replica handed it on in the one order.</summary>
internal sealed class OrderDelay
{
    private readonly BenchDomain _domain;
    private readonly IReadOnlyList<MetricsText> _before;

    private OrderDelay(BenchDomain domain, IReadOnlyList<MetricsText> before) => (_domain, _before) = (domain, before);

    /// <summary>Begins to measure.</summary>
    public static async Task<OrderDelay> BeginAsync(BenchDomain domain, CancellationToken cancel) =>
        new(domain, await ReadAsync(domain, cancel));

    /// <summary>Returns p50 and p99 of the batches since the beginning, each at the slowest replica.</summary>
    public async Task<IReadOnlyList<BenchRow>> EndAsync(string name, CancellationToken cancel)
    {
        var replicas = _before.Zip(await ReadAsync(_domain, cancel)).ToList();
        return
        [
            BenchRow.OfTime($"{name}: publish to ordered, p50", replicas.Max(one => Quantile(one.First, one.Second, 0.5))),
            BenchRow.OfTime($"{name}: publish to ordered, p99", replicas.Max(one => Quantile(one.First, one.Second, 0.99))),
        ];
    }

    private static Task<MetricsText[]> ReadAsync(BenchDomain domain, CancellationToken cancel) =>
        Task.WhenAll(domain.Replicas.Select(id => domain.MetricsAsync(id, cancel)));

    /// <summary>
    /// Returns a quantile in milliseconds. Within a class of the histogram times count as evenly spread, as in Prometheus.
    /// </summary>
    private static double Quantile(MetricsText before, MetricsText after, double share)
    {
        var classes = Classes(after).Zip(Classes(before), (now, then) => (now.Limit, Count: now.Count - then.Count)).ToList();
        if (classes.Count == 0 || classes[^1].Count == 0) throw new BenchException("no batch was ordered at half load");
        var rank = share * classes[^1].Count;
        var (from, below) = (0.0, 0.0);
        foreach (var (limit, count) in classes)
        {
            if (count >= rank) return 1e3 * (double.IsInfinity(limit) ? from : from + ((limit - from) * (rank - below) / (count - below)));
            (from, below) = (limit, count);
        }

        return 1e3 * from;
    }

    private static IEnumerable<(double Limit, double Count)> Classes(MetricsText metrics) =>
        metrics.By("massif_order_delay_seconds_bucket", "le").Select(one => (
            one.Label == "+Inf" ? double.PositiveInfinity : double.Parse(one.Label, CultureInfo.InvariantCulture), one.Value));
}
