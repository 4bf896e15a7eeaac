using System.Collections.Immutable;
using System.Globalization;
using System.Runtime;
using Massif.Telemetry;

namespace Massif.Hosting;

/// <summary>Provides the metrics of a node: the counters of its host, and values of the process, the services and the links.</summary>
/// <param name="counters">The host's counters.</param>
/// <param name="turn">Waits for one turn of the host, so that a host that hangs does not answer.</param>
/// <param name="services">Returns the state of the services.</param>
/// <param name="more">Adds metrics that are not counters of the host.</param>
/// <param name="health">Returns whether the node works.</param>
public sealed class NodeTelemetry(
    Counters counters,
    Func<CancellationToken, ValueTask> turn,
    Func<CancellationToken, Task<ServiceStatus[]>> services,
    Func<IEnumerable<Metric>> more,
    Func<NodeHealth> health) : ITelemetrySource
{
    /// <inheritdoc />
    public async ValueTask<IReadOnlyList<Metric>> CollectAsync(CancellationToken cancel)
    {
        await turn(cancel);
        return [.. Convert(counters), .. more(), ServiceTelemetry.Of(await services(cancel)), .. ProcessMetrics()];
    }

    /// <summary>Gets the other pages of this node, by path; each returns JSON.</summary>
    public IReadOnlyDictionary<string, Func<CancellationToken, Task<byte[]>>> Pages { get; init; } =
        new Dictionary<string, Func<CancellationToken, Task<byte[]>>>();

    /// <inheritdoc />
    public async ValueTask<byte[]?> ReadPageAsync(string path, CancellationToken cancel) =>
        Pages.TryGetValue(path, out var read) ? await read(cancel) : null;

    /// <inheritdoc />
    public async ValueTask<NodeHealth> CheckAsync(CancellationToken cancel)
    {
        await turn(cancel);
        return ServiceTelemetry.Error(await services(cancel)) is { } error ? new(false, error) : health();
    }

    /// <summary>
    /// Returns the counters grouped by name, and the histograms; <c>NAME{label="value",...}</c> becomes a sample with labels.
    /// </summary>
    public static IEnumerable<Metric> Convert(Counters counters)
    {
        foreach (var group in counters.All().GroupBy(counter => counter.Name.Split('{')[0], StringComparer.Ordinal))
        {
            var samples = group.Select(counter => new MetricSample(counter.Value, LabelsOf(counter.Name)));
            yield return Metric.Of(group.Key, samples);
        }

        foreach (var histogram in counters.Histograms()) yield return histogram.ToMetric();
    }

    private static ImmutableArray<MetricLabel> LabelsOf(string name)
    {
        var open = name.IndexOf('{', StringComparison.Ordinal);
        if (open < 0) return [];
        return [.. name[(open + 1)..^1].Split("\",", StringSplitOptions.RemoveEmptyEntries).Select(part =>
        {
            var equals = part.IndexOf('=', StringComparison.Ordinal);
            return new MetricLabel(part[..equals], part[(equals + 1)..].Trim('"'));
        })];
    }

    private static IEnumerable<Metric> ProcessMetrics()
    {
        yield return Metric.Of("process_resident_memory_bytes", Environment.WorkingSet);
        yield return Metric.Of("process_id", Environment.ProcessId);
        yield return Metric.Of("process_cpu_seconds_total", Environment.CpuUsage.TotalTime.TotalSeconds);
        yield return Metric.Of("dotnet_jit_compilation_seconds_total", JitInfo.GetCompilationTime().TotalSeconds);
        var heap = GC.GetGCMemoryInfo(GCKind.Any);
        yield return Metric.Of("dotnet_gc_committed_bytes", heap.TotalCommittedBytes);
        yield return Metric.Of("dotnet_gc_gen0_budget_max_bytes", Gen0BudgetMax());
        yield return Metric.Of(
            "dotnet_gc_survived_bytes",
            [.. heap.GenerationInfo.ToArray().Select(
                (generation, index) => new MetricSample(generation.SizeAfterBytes, Generation(index)))]);
        yield return Metric.Of("dotnet_gc_allocated_bytes_total", GC.GetTotalAllocatedBytes());
        yield return Metric.Of("dotnet_gc_pause_seconds_total", GC.GetTotalPauseDuration().TotalSeconds);
        yield return Metric.Of(
            "dotnet_gc_collections_total",
            [.. Enumerable.Range(0, GC.MaxGeneration + 1).Select(generation => new MetricSample(
                GC.CollectionCount(generation) - (generation < GC.MaxGeneration ? GC.CollectionCount(generation + 1) : 0),
                Generation(generation)))]);
    }

    private static MetricLabel Generation(int number) => new("generation", number.ToString(CultureInfo.InvariantCulture));

    /// <summary>
    /// Returns the effective value of <c>System.GC.Gen0MaxBudget</c>, because the runtime ignores settings with an unknown name.
    /// </summary>
    private static long Gen0BudgetMax() =>
        GC.GetConfigurationVariables().TryGetValue("GCGen0MaxBudget", out var value)
            ? System.Convert.ToInt64(value, CultureInfo.InvariantCulture)
            : 0;
}
