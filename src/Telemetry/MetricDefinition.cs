namespace Massif.Telemetry;

/// <summary>The kinds of process that export a metric.</summary>
[Flags]
public enum MetricRoles
{
    /// <summary>No process.</summary>
    None = 0,

    /// <summary>Cores.</summary>
    Core = 1,

    /// <summary>Edges.</summary>
    Edge = 2,

    /// <summary>Relays.</summary>
    Relay = 4,

    /// <summary>Gateways.</summary>
    Gateway = 8,

    /// <summary>Every node of a domain. Agents are not nodes.</summary>
    Nodes = Core | Edge | Relay | Gateway,

    /// <summary>Agents.</summary>
    Agent = 16,

    /// <summary>Holders of the ledger.</summary>
    Holder = 32,
}

/// <summary>The catalog entry of a metric.</summary>
/// <param name="Name">The metric name.</param>
/// <param name="Roles">The processes that export it.</param>
/// <param name="Labels">The names of its labels.</param>
/// <param name="Help">Its description.</param>
public sealed record MetricDefinition(string Name, MetricRoles Roles, IReadOnlyList<string> Labels, string Help)
{
    /// <summary>Gets the type. It follows from the name, except for histograms.</summary>
    public MetricKind Kind { get; init; } = Metric.KindOf(Name);
}

/// <summary>The metrics of one topic.</summary>
/// <param name="Title">The heading in the reference.</param>
/// <param name="Metrics">The metrics.</param>
public sealed record MetricGroup(string Title, IReadOnlyList<MetricDefinition> Metrics);
