using Massif.Domain;

namespace Massif.Reb.Links;

/// <summary>Receives one whole frame; see <see cref="ILinkObserver.OnFrameAsync"/>.</summary>
internal delegate ValueTask FrameReceiver(NodeIndex from, ReadOnlyMemory<byte> frame, CancellationToken closed);

/// <summary>
/// The link to one machine: a single connection, or one for each uplink. Until it ends, it delivers frames once and in order.
/// </summary>
internal interface IPeerLink : IAsyncDisposable
{
    /// <summary>Gets which machine of a paired edge the peer is: 1 or 2; otherwise 0.</summary>
    byte PeerMachine { get; }

    /// <summary>Gets the highest feature level that both ends support.</summary>
    int SupportedLevel { get; }

    /// <summary>Gets the start nonce of the peer.</summary>
    ulong PeerStartNonce { get; }

    /// <summary>Gets the address of the other end.</summary>
    string Remote { get; }

    /// <summary>Gets the uplink that frames take; null if there is none.</summary>
    UplinkTag? Uplink { get; }

    /// <summary>Gets how many bytes wait to be sent.</summary>
    long QueuedBytes { get; }

    /// <summary>Gets how many frames wait to be sent.</summary>
    int QueuedFrames { get; }

    /// <summary>Gets whether it has ended or is ending.</summary>
    bool IsClosed { get; }

    /// <summary>Gets the token that is cancelled when the link ends.</summary>
    CancellationToken Closed { get; }

    /// <summary>Queues a frame. Returns false if the queue is full or the link closed. Never waits.</summary>
    bool TrySend(ReadOnlyMemory<byte> frame);

    /// <summary>Ends the link; only the first reason is kept.</summary>
    void Abort(string reason);

    /// <summary>Ends the link, but leaves its connections open. Each sends what it has queued, and then this frame.</summary>
    void EndEpoch(ReadOnlyMemory<byte> frame);

    /// <summary>Reads and writes until the link ends.</summary>
    /// <returns>The reason why it ended.</returns>
    Task<string> RunAsync(FrameReceiver receiver);

    /// <summary>Called periodically: sends a Ping on an idle connection, and ends a dead one.</summary>
    /// <param name="now">Milliseconds of <see cref="LinkOptions.Now"/>.</param>
    void Tick(long now);

    /// <summary>
    /// Restarts the measurement of silence, because this process did not run for a while and could not receive anything.
    /// </summary>
    void Forgive(long now);
}
