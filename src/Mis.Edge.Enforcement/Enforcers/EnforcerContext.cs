using System.Collections.Immutable;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Enforcement.Enforcers;

/// <summary>What every enforcer gets.</summary>
/// <param name="Directory">A directory of its own for its state. It exists.</param>
/// <param name="Counters">The counters of the node.</param>
/// <param name="Logger">The log of the node.</param>
public sealed record EnforcerContext(string Directory, Counters Counters, ILogger Logger)
{
    /// <summary>
    /// Gets the callback, with the ids of the commands, for when a firewall has fetched blocks: they take effect only then.
    /// </summary>
    public Action<IReadOnlyCollection<string>> Fetched { get; init; } = _ => { };

    /// <summary>
    /// Gets the callback with which a polled enforcer publishes an immutable snapshot of the blocks that firewalls have received, each with
    /// the first firewall that fetched it.
    /// </summary>
    public Action<ImmutableDictionary<Block, string>> Delivered { get; init; } = _ => { };
}
