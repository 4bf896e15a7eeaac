using System.Collections.Immutable;

namespace Massif.Telemetry;

/// <summary>The kind of a metric.</summary>
public enum MetricKind : byte
{
    /// <summary>It only increases, from 0 at the start of the process.</summary>
    Counter,

    /// <summary>It increases and decreases.</summary>
    Gauge,

    /// <summary>Counts values by their size; its samples have suffixes.</summary>
    Histogram,
}

/// <summary>One label of a sample.</summary>
/// <param name="Name">Letters, digits and underscores.</param>
/// <param name="Value">Any text.</param>
public readonly record struct MetricLabel(string Name, string Value);

/// <summary>One value of a metric.</summary>
/// <param name="Value">The value.</param>
/// <param name="Labels">The labels that distinguish it from other values of the metric.</param>
public readonly record struct MetricSample(double Value, params ImmutableArray<MetricLabel> Labels)
{
    /// <summary>Gets what follows the name of the metric; null for nothing. Only histograms have it.</summary>
    public string? Suffix { get; init; }
}

/// <summary>A metric with its values at one moment.</summary>
/// <param name="Name">Letters, digits and underscores, with the unit at the end; a counter ends in <c>_total</c>.</param>
/// <param name="Kind">The kind.</param>
/// <param name="Help">One sentence that explains the metric.</param>
/// <param name="Samples">The values.</param>
public sealed record Metric(string Name, MetricKind Kind, string Help, params ImmutableArray<MetricSample> Samples)
{
    /// <summary>Returns a counter or gauge of the catalog (<see cref="MetricHelp"/>) with one value.</summary>
    public static Metric Of(string name, double value) => Of(name, [new MetricSample(value, [])]);

    /// <summary>Returns a counter or gauge of the catalog with the given samples.</summary>
    public static Metric Of(string name, IEnumerable<MetricSample> samples) => new(name, KindOf(name), MetricHelp.Of(name), [.. samples]);

    /// <summary>Returns a counter or gauge of the catalog with one label, and one sample for each value of the label.</summary>
    public static Metric By(string label, string name, IEnumerable<KeyValuePair<string, long>> values) =>
        Of(name, values.Select(v => new MetricSample(v.Value, new MetricLabel(label, v.Key))));

    /// <summary>Returns whether a name is that of a counter or of a gauge.</summary>
    public static MetricKind KindOf(string name) =>
        name.EndsWith("_total", StringComparison.Ordinal) ? MetricKind.Counter : MetricKind.Gauge;
}
