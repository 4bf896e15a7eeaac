using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;

namespace Massif.Reb.Protocols.Order;

/// <summary>Digests of the replicated state, which reveal a core whose state has diverged.</summary>
public sealed class StateDigests
{
    private const int DigestsKept = 8;

    /// <summary>Limits the work that clients can cause: hashing the state blocks the core's only protocol thread.</summary>
    private const int HashedBytesPerSecond = 4 * 1024 * 1024;

    private readonly OrderProtocol _order;
    private readonly OrderCheckpoints _checkpoints;
    private readonly Queue<StateDigest> _idleDigests = [];
    private ulong? _hashedHeight;
    private Instant _nextHash;

    internal StateDigests(OrderProtocol order, OrderCheckpoints checkpoints) => (_order, _checkpoints) = (order, checkpoints);

    /// <summary>Returns the digests of the latest checkpoints and of the latest idle states that were requested, oldest first.</summary>
    /// <remarks>Checkpoints are rare in a quiet domain, so an idle core also hashes its current state.</remarks>
    public IReadOnlyList<StateDigest> Recent(Instant now)
    {
        var core = _order.Core;
        var isIdle = !core.HasWork && !_order.IsRepairing;
        if (isIdle && core.Agreed.Height != _hashedHeight && now >= _nextHash && HashState(out var bytes) is { } current)
        {
            (_hashedHeight, _nextHash) = (core.Agreed.Height, now.PlusMilliseconds(bytes * 1_000L / HashedBytesPerSecond));
            if (_idleDigests.Count == DigestsKept) _idleDigests.Dequeue();
            _idleDigests.Enqueue(current);
        }

        var checkpoints = _checkpoints.Store.OffersFrom(OrderCheckpoints.OrderKey, 0).TakeLast(DigestsKept)
            .Select(offer => new StateDigest(CheckpointNumber.BatchesOf(offer.Seq), offer.Chain.ToString(), offer.State.ToString()));
        return [.. checkpoints.Concat(_idleDigests).OrderBy(digest => digest.Batches)];
    }

    /// <summary>Hashes the bytes that a checkpoint would contain. Null during a cut, or before the epoch's first state arrived.</summary>
    /// <param name="bytes">The size of the state.</param>
    public StateDigest? HashState(out int bytes)
    {
        bytes = 0;
        if (_order.LacksStart || _order.Core.Applied is not { } applied) return null;
        var digest = PartWriter.DigestOf(destination => _checkpoints.Write(applied, destination), out bytes);
        return new(applied.Batches, applied.Chain.ToString(), digest.ToString());
    }

    /// <summary>Forgets the digests of a state that is being replaced.</summary>
    internal void Forget()
    {
        _idleDigests.Clear();
        _hashedHeight = null;
    }
}
