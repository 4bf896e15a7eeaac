using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Source;

namespace Massif.Simulation;

/// <summary>Sends something instead of a frame of a Byzantine core. Returns the result of sending, or null to let the frame pass.</summary>
internal delegate bool? Lie(NodeIndex to, ReadOnlyMemory<byte> frame);

/// <summary>The faults, operations and checks that a plan adds to a run. Each method does nothing by default.</summary>
/// <remarks>A driver is created after the nodes and before they start. The world disposes of it if it is disposable.</remarks>
internal abstract class Driver
{
    /// <summary>Gets whether operators may sign a change of members and keys at present.</summary>
    public virtual bool AllowsEpochChange => true;

    /// <summary>Gets whether it is time for such a change. The last driver with a value decides; by default, while faults last.</summary>
    public virtual bool? IsEpochChangeDue => null;

    /// <summary>The nodes have started.</summary>
    public virtual void Begin()
    {
    }

    /// <summary>The turn has come that the driver has planned with <see cref="DomainWorld.ScheduleTurn"/>.</summary>
    public virtual void Next()
    {
    }

    /// <summary>The faults are about to heal.</summary>
    public virtual void BeforeHealing()
    {
    }

    /// <summary>Returns what the run still waits for, or null. It is called only after everything has been delivered.</summary>
    public virtual string? Missing() => null;

    /// <summary>Checks the end of the run, when nothing is missing.</summary>
    public virtual void CheckEnd()
    {
    }

    /// <summary>The operators have a turn, in which they may submit decisions.</summary>
    public virtual void OnOperatorTurn()
    {
    }

    /// <summary>Returns the nodes of the next epoch; null leaves the choice to the operators.</summary>
    public virtual IReadOnlyList<DomainNode>? NextNodes(DomainDescription current) => null;

    /// <summary>Returns the description that the operators sign instead of the one that they have prepared.</summary>
    public virtual DomainDescription Amend(DomainDescription next) => next;

    /// <summary>The first correct core has added a decision to its feed.</summary>
    public virtual void OnDecided(ulong position, PastDecision decision)
    {
    }

    /// <summary>A node has been started after a crash.</summary>
    public virtual void OnRestarted(SimulatedNode node)
    {
    }

    /// <summary>A core has restored its host from its disk.</summary>
    public virtual void OnOpened(CoreProcess core)
    {
    }

    /// <summary>A core has ended a turn. It may be Byzantine.</summary>
    public virtual void OnTurnEnded(CoreProcess core)
    {
    }

    /// <summary>An edge that receives lines has ended a turn.</summary>
    public virtual void OnTurnEnded(LineEdge edge)
    {
    }

    /// <summary>An edge publishes an opaque batch.</summary>
    public virtual void OnPublished(ulong seq, int bytes)
    {
    }

    /// <summary>A correct edge sends a frame.</summary>
    public virtual void OnEdgeSent(NodeIndex to, int bytes)
    {
    }

    /// <summary>An edge that publishes opaque batches reports on a path.</summary>
    public virtual void OnPathEvent(PathEvent news)
    {
    }

    /// <summary>A correct core delivers a batch.</summary>
    public virtual void OnDelivered(CoreProcess core, ulong seq)
    {
    }

    /// <summary>Returns what arrives instead of a frame; null if it is lost.</summary>
    public virtual ReadOnlyMemory<byte>? Intercept(SimulatedNode from, SimulatedNode to, ReadOnlyMemory<byte> frame) => frame;

    /// <summary>Returns whether a relay discards a frame that it has received.</summary>
    public virtual bool Drops(RelayProcess relay, int frameBytes) => false;

    /// <summary>Returns how a Byzantine core lies until its process ends, besides the tactics of the plan; null for not at all.</summary>
    public virtual Lie? CreateLie(ByzantineLinks links, Prng liar) => null;

    /// <summary>A Byzantine core has a turn, in which it may act on its own.</summary>
    public virtual void OnByzantineTurn(ByzantineReplica core)
    {
    }

    /// <summary>Returns what a Byzantine core presents to a node as the end of that node's epoch; null for nothing.</summary>
    public virtual SignedText? FalseDescription(uint epoch) => null;
}
