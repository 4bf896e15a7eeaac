using System.Collections.Immutable;
using Massif.Configuration;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Enforcers;

/// <summary>What every enforcer gets.</summary>
/// <param name="Directory">A directory of its own for its state. It exists.</param>
/// <param name="Counters">The counters of the node.</param>
/// <param name="Logger">The log of the node.</param>
public sealed record EnforcerContext(string Directory, Counters Counters, ILogger Logger)
{
    /// <summary>
    /// Gets what an enforcer calls, with the ids of the commands, when a firewall has fetched blocks: they take effect only then.
    /// </summary>
    public Action<IReadOnlyCollection<string>> Fetched { get; init; } = _ => { };

    /// <summary>
    /// Gets the callback with which a polled enforcer publishes an immutable snapshot of the blocks that firewalls have received, each with
    /// the first firewall that fetched it.
    /// </summary>
    public Action<ImmutableDictionary<Block, string>> Delivered { get; init; } = _ => { };
}

/// <summary>The settings of one enforcer: an entry in <c>edge.commands</c> of <c>node.yaml</c>.</summary>
/// <param name="Name">Its name in messages, events and metrics.</param>
public abstract record EnforcerOptions(string Name)
{
    /// <summary>Gets the address on which it listens; null if it does not.</summary>
    public virtual ListenAddress? Listens => null;

    /// <summary>Gets whether the enforcer only serves a list, so that a block has no effect until a firewall fetches it.</summary>
    public virtual bool IsPolled => false;

    /// <summary>Returns whether the enforcer applies commands of a kind: deny, restrict or suspend.</summary>
    public virtual bool Applies(CommandKind kind) => kind == CommandKind.Deny;

    /// <summary>Opens the enforcer.</summary>
    /// <exception cref="IOException">An address or a file is not available.</exception>
    public abstract Task<IEnforcer> OpenAsync(EnforcerContext context);
}

/// <summary>A kind of enforcer: the key of its settings, and the function that reads them.</summary>
/// <param name="Section">The key under <c>edge.commands</c>.</param>
/// <param name="Read">
/// Reads the settings of one enforcer. Mistakes are reported in the map. The reader of the section reports unknown keys.
/// </param>
public sealed record EnforcerKind(string Section, Func<YamlMap, EnforcerOptions> Read)
{
    /// <summary>Gets the most enforcers of this kind. If it is above 1, the value is a list with an entry for each.</summary>
    public int Most { get; init; } = 1;
}
