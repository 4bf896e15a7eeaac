using Massif.Domain;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>What <see cref="CommandHost"/> needs from the edge or agent in which it runs.</summary>
/// <param name="Domain">The domain in its present epoch.</param>
/// <param name="Edge">The edge whose command state is followed.</param>
/// <param name="Disk">Stores the state.</param>
/// <param name="Counters">The counters of the node.</param>
/// <param name="Nonce">A random number for this run.</param>
internal sealed record CommandParts(DomainDescription Domain, NodeIndex Edge, IDisk Disk, Counters Counters, ulong Nonce)
{
    /// <summary>Gets what requests a sync of the disk and returns its ticket.</summary>
    public required Func<long> RequestSync { get; init; }

    /// <summary>Gets what asks for the newest state.</summary>
    public required Action<CommandQuestion> Ask { get; init; }

    /// <summary>Gets what returns whether this node executes a command.</summary>
    public required Func<EdgeCommand, bool> IsOwn { get; init; }

    /// <summary>Gets the details and collections of this node.</summary>
    public required OnDemandCommands OnDemand { get; init; }

    /// <summary>Gets the sources of an edge; null on an agent, where no setting is in force.</summary>
    public IParserHost? Sources { get; init; }

    /// <summary>Gets the conditions of an edge that keep their meaning from before an upgrade.</summary>
    public EarlierConditions Earlier { get; init; } = EarlierConditions.None;

    /// <summary>Gets the most addresses that this machine reports as its own.</summary>
    public int AddressesMax { get; init; }
}
