using System.Buffers;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Reb.Protocols.Epochs;
using Massif.Reb.Protocols.Transfer;
using Massif.Reb.Wire;

namespace Massif.Reb.Protocols.Order;

/// <summary>The start and the end of an epoch at a replica (T13).</summary>
/// <remarks>
/// The cut that orders a new description is the last of its epoch. When everything up to it is handed on, its state becomes durable in the
/// journal of the old epoch. Then the node starts again with the new description and a new journal, which begins with this state. A replica
/// that did not see the end gets the state from others.
/// </remarks>
public sealed class EpochBoundary
{
    /// <summary>
    /// How long a replica stays in an epoch that has ended, for peers that lack its last cut, in milliseconds. They can also go on with a
    /// checkpoint of the next epoch, but then lack batches. Such a peer waits as long for them.
    /// </summary>
    private const int LingerMs = 2_000;

    /// <summary>The same with scheduled renewals, once at most f peers are missing. A faulty peer can cause it each time.</summary>
    private const int RenewalLingerMs = 500;

    private const int SayEndMs = 300;

    private readonly IKernel _kernel;
    private readonly DomainDescription _domain;
    private readonly TotalOrder _core;
    private readonly BroadcastProtocol _broadcast;
    private readonly OrderCheckpoints _checkpoints;
    private readonly (Digest Request, byte[] Signature)?[] _ends; // By replica: what it signed when it had everything.
    private RestartPoint? _restartPoint;
    private SignedText? _lastDecision; // The description of the next epoch.
    private Digest? _lastRequest; // Its digest.
    private SignedText? _shown; // The same, from somebody who is there already.
    private Instant? _endedAt; // When everything of the epoch was handed on here, or when others were seen in the next one.
    private Instant? _sayEnd; // When the end is said again.
    private AgreedOrder? _bareStart; // From peers that have deleted the rest of the first state.

    internal EpochBoundary(IKernel kernel, TotalOrder core, BroadcastProtocol broadcast, OrderCheckpoints checkpoints)
    {
        (_kernel, _domain, _core, _broadcast, _checkpoints) = (kernel, kernel.Parts.Domain, core, broadcast, checkpoints);
        _ends = new (Digest, byte[])?[_domain.Replicas.Count];
        broadcast.MayRun = _domain.Epoch == 1; // Later ones begin with a state.
    }

    /// <summary>Gets the description of the next epoch, when this one has ended and the node can start again with it; else null.</summary>
    public SignedText? Next { get; private set; }

    /// <summary>Gets whether this replica still lacks the state with which the epoch began.</summary>
    public bool LacksStart => _domain.Epoch > 1 && _core.Agreed.Height == 0;

    /// <summary>Gets or sets what returns false while this replica fetches what it skipped. It signs no end until then (F9).</summary>
    public Func<bool> HasHistory { get; set; } = static () => true;

    /// <summary>Gets when <see cref="WatchEnd"/> has to look again although nothing arrives.</summary>
    internal Instant? EndDeadline { get; private set; }

    /// <summary>Gets whether an operator ended the epoch, without a cut.</summary>
    internal bool Restarts { get; private set; }

    /// <summary>Gets whether it lacks the first state, but knows where the order began, so that any checkpoint will do.</summary>
    internal bool HasBareStart => LacksStart && _bareStart is not null;

    private KeptCheckpoint? EndState => _checkpoints.Store.Newest(PastEpoch.EndKey);

    /// <summary>A core that is in the next epoch has shown its description.</summary>
    public void OnShown(ShownDescription shown)
    {
        if (shown.IsTrue) _shown = shown.Text;
    }

    /// <summary>Begins the epoch with the state at the end of the last one, if this replica has it.</summary>
    internal void Start(PastEpochs past)
    {
        var restart = _domain.RestartState;
        if (LacksStart && past.ReadStart() is { } state && (restart is null || Digest.Of(state.Span) == restart)) Begin(state);
        if (!LacksStart) _broadcast.MayRun = true;
    }

    /// <summary>Begins the epoch with the state that its description names, if this replica lacks it. False for any other state.</summary>
    public bool BeginWith(ReadOnlyMemory<byte> state) =>
        !LacksStart || (Digest.Of(state.Span) == _domain.RestartState && Begin(state));

    /// <summary>Restores and migrates the first state of the epoch. False if it has other applications or newer versions.</summary>
    internal bool Begin(ReadOnlyMemory<byte> state)
    {
        var rest = state.Span;
        var agreed = AgreedOrder.Read(_domain.Quorums, ref rest);
        if (rest.SequenceEqual(OrderCheckpoints.NoApplications))
        {
            _bareStart = agreed;
            return true;
        }

        if (!_kernel.Applications.TryRestoreOrdered(rest)) return false;
        BeginStreams(agreed);
        _core.Jump(agreed);
        _checkpoints.ContinueAfter(agreed);

        // Peers get the migrated form, which is equal even where the old one was not. A restart's state is known by its hash, and stays.
        if (_domain.RestartState is null && _kernel.Applications.Migrates(rest))
            _checkpoints.Make(PastEpoch.StartKey, CheckpointNumber.BetweenEpochs(agreed.Batches), agreed);
        else StoreUnchanged(PastEpoch.StartKey, agreed, state);
        _kernel.Journal.RequestSnapshot();
        _broadcast.MayRun = true;
        return true;
    }

    /// <summary>Begins the epoch with a later checkpoint, after a bare start. False if it cannot be read.</summary>
    internal bool BeginLater(ReadOnlyMemory<byte> checkpoint)
    {
        var rest = checkpoint.Span;
        var agreed = AgreedOrder.Read(_domain.Quorums, ref rest);
        if (!_kernel.Applications.TryRestoreOrdered(rest)) return false;
        BeginStreams(_bareStart!);
        _core.Jump(agreed);
        _checkpoints.ContinueAfter(agreed);
        _checkpoints.MakeBare(PastEpoch.StartKey, _bareStart!);
        _kernel.Journal.RequestSnapshot();
        _broadcast.MayRun = true;
        return true;
    }

    /// <summary>Replaces the epoch's first state with a bare start, which has only the order. False if it must wait.</summary>
    /// <remarks>
    /// A bare start helps a peer only if f + 1 replicas offer a later checkpoint. Until a cut of the epoch is decided, this
    /// replica may be the only one with a state.
    /// </remarks>
    public bool DropStartState()
    {
        if (_checkpoints.Store.Newest(PastEpoch.StartKey) is not { } start) return true;
        if (start.Offer.Chain == _core.Agreed.Chain) return false;
        if (start.Record > _kernel.Journal.DurableRecord) return false;
        if (_checkpoints.Store.Read(start) is not { } state)
        {
            _checkpoints.Store.Withdraw(PastEpoch.StartKey); // It is damaged, so it helps no peer.
            return true;
        }

        var rest = state.Span;
        _checkpoints.MakeBare(PastEpoch.StartKey, AgreedOrder.Read(_domain.Quorums, ref rest));
        return true;
    }

    private void BeginStreams(AgreedOrder start)
    {
        foreach (var tip in start.Tips)
        {
            _broadcast.Core.RestoreIncarnation(new(tip.Incarnation, tip.Seq, start.Chain, ByInitial: false));
            _kernel.Applications.Begin(tip.Incarnation, tip.Seq, start.Chain);
        }
    }

    private void StoreUnchanged(StreamIncarnation key, AgreedOrder agreed, ReadOnlyMemory<byte> state) => _checkpoints.Store.Make(
        key, CheckpointNumber.BetweenEpochs(agreed.Batches), agreed.Chain, destination => destination.Write(state.Span));

    /// <summary>Returns with which state an operator could restart the domain here; null while this replica has none.</summary>
    public RestartPoint? StateForRestart()
    {
        if (LacksStart) return null;
        var (height, batches, waits) = (_core.Agreed.Height, _core.BatchesHandedOn, _core.WaitingCuts > 0);
        if (_restartPoint is { } known && (known.Height, known.Batches, known.Waits) == (height, batches, waits))
            return known; // Whoever asks often must not cause much work.
        var bytes = new ArrayBufferWriter<byte>();
        WriteStateForRestart(bytes);
        return _restartPoint = new(Digest.Of(bytes.WrittenSpan), height, batches, waits);
    }

    /// <summary>Writes that state: everything up to the last batch that was handed on here, also in the middle of a cut.</summary>
    public void WriteStateForRestart(IBufferWriter<byte> destination) => _checkpoints.Write(_core.NextEpoch(_domain.Quorums), destination);

    /// <summary>
    /// The operator who signed a restart gives it to this replica, because the replicas cannot agree any more. This one leaves the epoch
    /// for good, so it never helps to decide another cut in it. Returns why it stays; null if it leaves.
    /// </summary>
    /// <remarks>
    /// It leaves only with the state that the next epoch begins with. Otherwise all could leave when nobody has it any more.
    /// </remarks>
    /// <param name="decision">The description of the next epoch.</param>
    /// <param name="state">The state that it names.</param>
    /// <param name="seen">The hash of the state that the operator saw here before; null for none.</param>
    public string? Restart(SignedText decision, ReadOnlyMemory<byte> state, Digest? seen)
    {
        if (Restarts) return decision.Digest == _lastDecision!.Digest ? null : "this core has started a different restart";
        if (new OperatorRequests(_domain).Read(decision.ToBytes(), out var refusal) is null) return refusal;
        if (OperatorRequests.RestartOf(decision) != Digest.Of(state.Span)) return "the description refers to a different state";
        if (StateForRestart()?.State != seen) return "the state of this core has changed; run the command again";
        var rest = state.Span;
        StoreUnchanged(PastEpoch.EndKey, AgreedOrder.Read(_domain.Quorums, ref rest), state); // A restart keeps the number of cores.
        (_lastDecision, Restarts) = (decision, true);
        return null;
    }

    /// <summary>Notes the decision in the last cut of the epoch.</summary>
    internal void OnLastDecision(SignedText decision) => _lastDecision = decision;

    /// <summary>Writes the state with which the next epoch begins.</summary>
    internal void WriteEnd(AgreedOrder state)
    {
        var following = NextDomain.Read(_domain, _lastDecision!).Domain!;
        var next = state.NextEpoch(following.Quorums);
        next.ResetsTime = following.ResetsTime;
        _checkpoints.Make(PastEpoch.EndKey, CheckpointNumber.BetweenEpochs(state.Batches), next);
    }

    /// <summary>Continues after the process stopped between the last cut and the next epoch.</summary>
    internal void RestoreEnd(SignedText decision)
    {
        _lastDecision = decision;
        if (EndState is null && _core.Applied is { } state && _core.WaitingCuts == 0) WriteEnd(state);
    }

    /// <summary>Repeats the end signature at once, for a peer that has connected.</summary>
    internal void OnPeerConnected() => _sayEnd = null;

    /// <summary>Lets the node go on when the epoch is over for it.</summary>
    /// <remarks>
    /// 2f + 1 replicas must have the end first. So f + 1 correct ones have the state with which the next epoch begins, and can name it to
    /// the others. Their signatures go along with the description: replicas that are still here could not find out otherwise, because those
    /// who left do not vote here any more.
    /// </remarks>
    internal void WatchEnd(Instant now)
    {
        EndDeadline = null;
        if (Next is not null || (_lastDecision ?? _shown) is null) return;
        if (Restarts)
        {
            if (EndState is not { } mine || mine.Record <= _kernel.Journal.DurableRecord) Next = _lastDecision;
            return;
        }

        if (HasEnd)
        {
            _endedAt ??= now;
            if (_sayEnd is null || now >= _sayEnd) SayEnd(now);
        }
        else if (_shown is null) return; // A sync wakes it: a snapshot may have written the state again, to another place.
        else _endedAt ??= now;

        var again = HasEnd ? _sayEnd : null;
        EndDeadline = again;
        if (_shown is null && Ends().Count < _domain.Quorums.CorrectMajority) return;
        var isBrief = HasEnd && _domain.Recovery is not null && Ends().Count >= _domain.Replicas.Count - _domain.Quorums.Faults;
        var leaves = _endedAt.Value.PlusMilliseconds(isBrief ? RenewalLingerMs : LingerMs);
        EndDeadline = Instant.Earlier(leaves, again);
        if (AwaitsOthers() && now < leaves) return;
        EndDeadline = null;
        Next = _shown ?? _lastDecision! with { Ends = Ends() };
    }

    /// <summary>Gets whether everything of the epoch is handed on here, and the state behind it is durable.</summary>
    private bool HasEnd => _core.Agreed.HasEnded && _core.Applied is not null && _core.WaitingCuts == 0
        && EndState is { } end && end.Record <= _kernel.Journal.DurableRecord && HasHistory();

    /// <summary>Returns whether peers of this epoch are here that lack the end, or could give it to this replica.</summary>
    private bool AwaitsOthers()
    {
        for (byte peer = 0; peer < _ends.Length; peer++)
        {
            if (peer == _kernel.Self.Index || !_kernel.Parts.Links.IsUp(_domain.NodeOf(new(peer)))) continue;
            if (!HasEnd || _ends[peer] is null) return true;
        }

        return false;
    }

    private void SayEnd(Instant now)
    {
        _sayEnd = now.PlusMilliseconds(SayEndMs);
        var request = _lastRequest ??= _lastDecision!.Digest;
        var signature = _kernel.Parts.Signer.Sign(OrderStatements.OfEnd(_domain.Epoch, request));
        _ends[_kernel.Self.Index] = (request, signature);
        var frame = ReplicaFrames.New(FrameType.OrderEnd, Digest.Length + signature.Length, out var writer);
        writer.Digest(request);
        writer.Bytes(signature);
        for (byte peer = 0; peer < _ends.Length; peer++)
            if (peer != _kernel.Self.Index) _kernel.Send(new(peer), frame);
    }

    internal Verdict OnEnd(ReplicaId from, in Digest request, ReadOnlySpan<byte> signature)
    {
        if (_ends[from.Index]?.Request == request) return Verdict.Duplicate;
        if (!_kernel.Parts.Verifier.Verify(_domain.NodeOf(from), OrderStatements.OfEnd(_domain.Epoch, request), signature))
            return Verdict.BadSignature;
        _ends[from.Index] = (request, signature.ToArray());
        return Verdict.Accepted;
    }

    /// <summary>Returns the signatures of all who are at the same end.</summary>
    private List<EndSignature> Ends()
    {
        var (found, request) = (new List<EndSignature>(), _lastRequest);
        for (var i = 0; i < _ends.Length; i++)
            if (_ends[i] is { } end && end.Request == request) found.Add(new(_domain.Replicas[i].Id, end.Signature));
        return found;
    }
}

/// <summary>The state with which an operator could restart the domain at a replica.</summary>
/// <param name="State">Its hash.</param>
/// <param name="Height">The last cut that the replica knows.</param>
/// <param name="Batches">How many batches were handed on up to it.</param>
/// <param name="Waits">Whether decided cuts order more, which is not here.</param>
public sealed record RestartPoint(Digest State, ulong Height, ulong Batches, bool Waits);
