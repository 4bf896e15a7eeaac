using System.Buffers;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;

namespace Massif.Reb.Protocols.Order;

/// <content>Digests of the replicated state, which reveal a core whose state has diverged.</content>
public sealed partial class OrderProtocol
{
    private const int DigestsKept = 8;

    /// <summary>Limits the work that clients can cause: hashing the state blocks the core's only protocol thread.</summary>
    private const int HashedBytesPerSecond = 4 * 1024 * 1024;

    private readonly Queue<StateDigest> _idleDigests = [];
    private ulong? _hashedHeight;
    private Instant _nextHash;

    /// <summary>Gets or sets what is called with the time of each applied cut, except the last of the epoch.</summary>
    public Action<long>? CutApplied { get; set; }

    /// <summary>Returns the digests of the latest checkpoints and of the latest idle states that were requested, oldest first.</summary>
    /// <remarks>Checkpoints are rare in a quiet domain, so an idle core also hashes its current state.</remarks>
    public IReadOnlyList<StateDigest> RecentDigests(Instant now)
    {
        if (!Core.HasWork && Core.Agreed.Height != _hashedHeight && now >= _nextHash && HashState(out var bytes) is { } current)
        {
            (_hashedHeight, _nextHash) = (Core.Agreed.Height, now.PlusMilliseconds(bytes * 1_000L / HashedBytesPerSecond));
            if (_idleDigests.Count == DigestsKept) _idleDigests.Dequeue();
            _idleDigests.Enqueue(current);
        }

        var checkpoints = _checkpoints.OffersFrom(OrderKey, 0).TakeLast(DigestsKept)
            .Select(offer => new StateDigest(CheckpointNumber.BatchesOf(offer.Seq), offer.Chain.ToString(), offer.State.ToString()));
        return [.. checkpoints.Concat(_idleDigests).OrderBy(digest => digest.Batches)];
    }

    /// <summary>Hashes the bytes that a checkpoint would contain. Null during a cut, or before the epoch's first state arrived.</summary>
    /// <param name="bytes">The size of the state.</param>
    public StateDigest? HashState(out int bytes)
    {
        bytes = 0;
        if (LacksStart || Core.Applied is not { } applied) return null;
        var digest = PartWriter.DigestOf(Write, out bytes);
        return new(applied.Batches, applied.Chain.ToString(), digest.ToString());

        void Write(IBufferWriter<byte> state)
        {
            applied.Write(state);
            _kernel.Applications.CheckpointOrdered(state);
        }
    }
}
