using System.Buffers;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Kernel;

/// <summary>State above the protocols at a replica: a section of snapshots and checkpoints.</summary>
public interface IApplicationState
{
    /// <summary>Gets the name of its section: at most 255 bytes of UTF-8.</summary>
    string Name { get; }

    /// <summary>Gets the version of the state that it writes at its domain's feature level. It never gets a newer one.</summary>
    byte Version { get; }

    /// <summary>
    /// Gets whether journal snapshots name it even while its state is empty. An application that is newer than release 0.1.0 must return
    /// false, because that release rejects a journal with an unknown application.
    /// </summary>
    bool IsStoredWhenEmpty => true;

    /// <summary>Writes the whole state.</summary>
    void Snapshot(IBufferWriter<byte> destination);

    /// <summary>Restores a state that <see cref="Snapshot"/> wrote.</summary>
    /// <exception cref="FormatException">The bytes are no such state; nothing is changed then.</exception>
    void Restore(ReadOnlySpan<byte> state);

    /// <summary>Restores a state of any version up to <see cref="Version"/>. By default, it reads only its own.</summary>
    /// <remarks>An earlier version arrives when an epoch begins at a higher level. Equal states must migrate to equal states.</remarks>
    /// <exception cref="FormatException">The bytes are no such state.</exception>
    void Restore(ReadOnlySpan<byte> state, byte storedVersion)
    {
        if (storedVersion != Version) throw new FormatException($"{Name} has no migration from version {storedVersion} to {Version}.");
        Restore(state);
    }
}

/// <summary>
/// An application that takes all batches in the one order of all replicas, which is agreed on some milliseconds after delivery.
/// </summary>
/// <remarks>Deterministic: its state is a function of the calls, and after equal cuts it writes equal bytes at all correct
/// replicas.</remarks>
public interface IOrderedApplication : IApplicationState
{
    /// <summary>
    /// Gets when it wants a cut although nothing arrives, in agreed time, nanoseconds since 1970 UTC; null while it waits for nothing.
    /// </summary>
    long? Deadline => null;

    /// <summary>
    /// Gets whether an empty state is left out where replicas compare their states. So an application can be added while some replicas run
    /// an earlier version without it, as long as it has nothing to say.
    /// </summary>
    bool LeavesOutEmptyState => false;

    /// <summary>The batches of the next cut follow.</summary>
    /// <param name="time">Agreed time of the cut, nanoseconds since 1970 UTC; higher than that of the cut before.</param>
    void BeginCut(long time)
    {
    }

    /// <summary>Agreed time was reset in the cut that has just begun (T18). Nothing that has ended may come back.</summary>
    void ResetTime(TimeReset reset)
    {
    }

    /// <summary>Takes a fault of a node that replicas have reported; it comes before the batches of its cut.</summary>
    void Accuse(NodeFault fault)
    {
    }

    /// <summary>
    /// Applies a statement that f + 1 replicas have made, before the batches of its cut (T15). It can come again in later cuts, until the
    /// replicas withdraw it.
    /// </summary>
    /// <param name="statement">The statement.</param>
    /// <param name="time">Agreed time of the cut, nanoseconds since 1970 UTC.</param>
    void Confirm(in CoreStatement statement, long time)
    {
    }

    /// <summary>Returns whether nobody may decode a batch. All applications then get one zero byte in place of its payload.</summary>
    bool Rejects(in BatchHeader header, ReadOnlySpan<byte> payload) => false;

    /// <summary>Takes the next batch of the order: none is skipped, none comes twice.</summary>
    /// <param name="header">What is agreed beside the payload.</param>
    /// <param name="payload">The agreed payload; the source may be Byzantine.</param>
    void Apply(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
    }

    /// <summary>
    /// Receives an operator's decision, which follows the batches of its cut. Only its signature has been verified, and a Byzantine leader
    /// may propose it again. One application, the decision dispatcher, implements this.
    /// </summary>
    /// <param name="decision">The decision.</param>
    /// <param name="time">Agreed time of the cut, nanoseconds since 1970 UTC.</param>
    void Decide(SignedText decision, long time)
    {
    }

    /// <summary>All batches of a cut were taken.</summary>
    void EndCut()
    {
    }
}

/// <summary>
/// An application that takes batches as soon as they are delivered, in FIFO order per incarnation. Equal batches make equal state of an
/// incarnation at all correct replicas.
/// </summary>
public interface IApplication : IApplicationState
{
    /// <summary>
    /// Processes one delivered batch. Each comes once, in FIFO order per incarnation, and without gaps except after <see
    /// cref="TryJump"/>.
    /// </summary>
    /// <param name="header">The agreed header.</param>
    /// <param name="digest">d, the digest of the header.</param>
    /// <param name="payload">The agreed payload; the source may be Byzantine.</param>
    void Apply(in BatchHeader header, in Digest digest, ReadOnlyMemory<byte> payload);

    /// <summary>
    /// Writes the state of one incarnation. It must depend only on the batches up to the last applied one, so that all correct
    /// replicas write equal bytes (R11).
    /// </summary>
    void Checkpoint(StreamIncarnation incarnation, IBufferWriter<byte> destination);

    /// <summary>
    /// Accepts a state that <see cref="Checkpoint"/> wrote at another replica. The incarnation continues after <paramref
    /// name="seq"/>, which is above the last applied one. False if the bytes are not such a state; then nothing is changed.
    /// </summary>
    bool TryJump(StreamIncarnation incarnation, ulong seq, in Digest chain, ReadOnlySpan<byte> state);

    /// <summary>
    /// An epoch begins, and the incarnation continues after <paramref name="seq"/>. State of the epoch before is not carried over, because
    /// replicas may have delivered different batches at its end.
    /// </summary>
    void Begin(StreamIncarnation incarnation, ulong seq, in Digest chain)
    {
    }
}
