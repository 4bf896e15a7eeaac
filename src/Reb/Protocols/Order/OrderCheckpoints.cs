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

    /// <summary>The same for the bare start that a replica offers beside the whole first state.</summary>
    private static readonly StreamIncarnation BareKey = new(OrderKey.Stream, 4);

    private static readonly StreamIncarnation[] OfferedKeys = [OrderKey, RestKey, PastEpoch.StartKey, BareKey];

    private const int RestMs = 1_000;
    private const int QueriesForWholeStart = 5; // With the whole state, a peer need not skip the batches of the epoch.
    private const int IntervalsPerCheckpoint = 16; // Each is the whole state of all applications, and not that of one incarnation.

    private readonly ulong _interval = (ulong)kernel.Parts.Domain.Protocol.CheckpointInterval * IntervalsPerCheckpoint; // In batches.
    private readonly CheckpointDemand? _demand =
        kernel.Parts.Domain.Has(Feature.Statements) ? new(kernel.Parts.Domain.Replicas.Count) : null;
    private readonly SharedState? _shared = kernel.Journal.Share((byte)TransferRecord.CheckpointState, (byte)TransferRecord.SharedState);
    private readonly int[] _startQueries = new int[kernel.Parts.Domain.Replicas.Count]; // Of each peer, while it had nothing.
    private ulong _lastRegular;
    private (ulong Height, Instant Since) _rest; // Where the order stood when a peer asked, and since when that counts as rest.

    /// <summary>Gets the marker that replaces the applications in a bare start.</summary>
    public static ReadOnlySpan<byte> NoApplications => "deleted"u8;

    public CheckpointStore Store => store;

    public void Write(AgreedOrder state, IBufferWriter<byte> destination)
    {
        state.Write(destination);
        kernel.Applications.CheckpointOrdered(destination);
    }

    /// <remarks>The states at both ends of an epoch share nothing, because they must outlast the older files.</remarks>
    public void Make(StreamIncarnation key, ulong seq, AgreedOrder state) =>
        store.Make(key, seq, state.Chain, destination => Write(state, destination), key == OrderKey || key == RestKey ? _shared : null);

    /// <summary>Stores a bare start: the order with which the epoch began, without the applications.</summary>
    public void MakeBare(StreamIncarnation key, AgreedOrder start) =>
        store.Make(key, CheckpointNumber.BetweenEpochs(start.Batches), start.Chain, destination =>
        {
            start.Write(destination);
            destination.Write(NoApplications);
        });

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
        var offers = regular.Concat(store.OffersFrom(RestKey, 0)).Concat(store.OffersFrom(PastEpoch.StartKey, 0));
        return batches == 0 ? offers.Union(OfferBareStart(peer)) : offers;
    }

    /// <summary>Returns the checkpoints that were made for peers. The query of one peer can replace what another is fetching.</summary>
    public IEnumerable<CheckpointOffer> OffersAtRest() => store.OffersFrom(RestKey, 0);

    /// <summary>Stops offering the checkpoints of a wrong state.</summary>
    public void Withdraw()
    {
        store.Withdraw(OrderKey);
        store.Withdraw(RestKey);
    }

    /// <summary>Returns the checkpoint that a peer fetches; null if it is gone.</summary>
    public KeptCheckpoint? OnFetch(ReplicaId peer, ulong seq, in Digest state)
    {
        foreach (var key in OfferedKeys)
        {
            if (!store.TryFind(key, seq, out var kept) || kept.Offer.State != state) continue;
            if (key == RestKey) _demand?.OnFetch(peer);
            return kept;
        }

        return null;
    }

    /// <summary>Offers a bare start to a peer that keeps asking, because after an erasure, others may have only that.</summary>
    private IEnumerable<CheckpointOffer> OfferBareStart(ReplicaId peer)
    {
        ref var queries = ref _startQueries[peer.Index];
        if (queries <= QueriesForWholeStart) queries++;
        if (queries <= QueriesForWholeStart || !kernel.Parts.Domain.Has(Feature.Erasure)) return [];

        // Before the first cut, there may be no later checkpoint that f + 1 replicas have.
        if (store.Newest(PastEpoch.StartKey) is not { } start || start.Offer.Chain == core.Agreed.Chain) return [];
        if (store.Newest(BareKey) is null && store.Read(start) is { } state)
        {
            var rest = state.Span;
            MakeBare(BareKey, AgreedOrder.Read(kernel.Parts.Domain.Quorums, ref rest));
        }

        return store.OffersFrom(BareKey, 0);
    }
}
