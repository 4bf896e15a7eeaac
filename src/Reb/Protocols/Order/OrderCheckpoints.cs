using System.Buffers;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Epochs;
using Massif.Reb.Protocols.Transfer;

namespace Massif.Reb.Protocols.Order;

/// <summary>Creates the checkpoints of the order and its applications, and selects those that help a peer (T11).</summary>
internal sealed class OrderCheckpoints(IKernel kernel, TotalOrder core, CheckpointStore store)
{
    /// <summary>The name of the order among the incarnations in the store of checkpoints: no source has this number.</summary>
    public static readonly StreamIncarnation OrderKey = new(new(ushort.MaxValue, StreamClass.Bulk), 0);

    /// <summary>The same for the one checkpoint that is made on request.</summary>
    private static readonly StreamIncarnation RestKey = new(OrderKey.Stream, 1);

    private const int RestMs = 1_000;
    private const int IntervalsPerCheckpoint = 16; // Each is the whole state of all applications, and not that of one incarnation.

    private readonly ulong _interval = (ulong)kernel.Parts.Domain.Protocol.CheckpointInterval * IntervalsPerCheckpoint; // In batches.
    private readonly CheckpointDemand? _demand =
        kernel.Parts.Domain.Has(Feature.Statements) ? new(kernel.Parts.Domain.Replicas.Count) : null;
    private readonly SharedState? _shared = kernel.Journal.Share((byte)TransferRecord.CheckpointState, (byte)TransferRecord.SharedState);
    private ulong _lastRegular;
    private (ulong Height, Instant Since) _rest; // Where the order stood when a peer asked, and since when that counts as rest.

    public CheckpointStore Store => store;

    public void Write(AgreedOrder state, IBufferWriter<byte> destination)
    {
        state.Write(destination);
        kernel.Applications.CheckpointOrdered(destination);
    }

    /// <remarks>The states at both ends of an epoch share nothing, because they must outlast the older files.</remarks>
    public void Make(StreamIncarnation key, ulong seq, AgreedOrder state) =>
        store.Make(key, seq, state.Chain, destination => Write(state, destination), key == OrderKey || key == RestKey ? _shared : null);

    public void ContinueAfter(AgreedOrder restored) => _lastRegular = restored.Batches / _interval;

    /// <summary>Creates the checkpoints that are due after a cut: one that a peer waits for, and the regular one.</summary>
    public void OnCut(long time, AgreedOrder state)
    {
        var number = state.Batches / _interval;
        var isDue = number != _lastRegular && state.CheckpointDebt == 0;
        _lastRegular = number;
        if (isDue && kernel.Parts.Domain.Has(Feature.SparseCheckpoints))
        {
            // The debt is a part of the state, so it is set before any checkpoint of this cut is written.
            var stateBytes = PartWriter.LengthOf(destination => Write(state, destination));
            state.CheckpointDebt = CheckpointPace.DebtOf(stateBytes, _interval);
        }

        if (!state.HasEnded && _demand?.OnCut(time) == true) Make(RestKey, CheckpointNumber.AtRest(state.Batches), state);
        if (isDue) Make(OrderKey, CheckpointNumber.Regular(number * _interval), state);
    }

    /// <summary>Returns the checkpoints for a peer that has applied so many batches.</summary>
    /// <remarks>The next regular one may be far away in an idle domain. Where the order rests, all replicas have the same state.</remarks>
    public IEnumerable<CheckpointOffer> OffersFor(ReplicaId peer, ulong batches, Instant now)
    {
        if (core.Applied is { } state && state.Batches >= batches && core.WaitingCuts == 0 && !core.IsStranded)
        {
            if (_rest.Height != state.Height) _rest = (state.Height, now.PlusMilliseconds(RestMs));
            else if (now >= _rest.Since && store.Newest(RestKey)?.Offer.Chain != state.Chain)
                Make(RestKey, CheckpointNumber.AtRest(state.Batches), state);
        }

        var above = CheckpointNumber.Regular(batches) + 1;
        var regular = store.OffersFrom(OrderKey, above).Where(offer => offer.Seq >= above).ToList();
        _demand?.OnQuery(peer, batches, core.Agreed.Height, regular.Count > 0);
        return regular.Concat(store.OffersFrom(RestKey, 0)).Concat(store.OffersFrom(PastEpoch.StartKey, 0));
    }

    /// <summary>Stops offering the checkpoints of a wrong state.</summary>
    public void Withdraw()
    {
        store.Withdraw(OrderKey);
        store.Withdraw(RestKey);
    }

    /// <summary>Returns the checkpoint that a peer fetches; null if it is gone.</summary>
    public KeptCheckpoint? OnFetch(ReplicaId peer, ulong seq, in Digest state)
    {
        var isFound = store.TryFind(OrderKey, seq, out var kept) || store.TryFind(RestKey, seq, out kept)
            || store.TryFind(PastEpoch.StartKey, seq, out kept);
        if (!isFound || kept.Offer.State != state) return null;
        if (kept.Incarnation == RestKey) _demand?.OnFetch(peer);
        return kept;
    }
}
