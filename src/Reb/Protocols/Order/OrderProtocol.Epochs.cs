using System.Buffers;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Epochs;
using Massif.Reb.Wire;

namespace Massif.Reb.Protocols.Order;

/// <content>Decisions of operators, the end of an epoch, and the begin of the next (T13).</content>
/// <remarks>
/// The cut that orders a new description is the last of its epoch. When everything up to it is handed on, its state becomes durable in the
/// journal of the old epoch. Then the node starts again with the new description and a new journal, which begins with this state. A replica
/// that did not see the end gets the state from others.
/// </remarks>
public sealed partial class OrderProtocol
{
    /// <summary>
    /// How long a replica stays in an epoch that has ended, for peers that lack its last cut, in milliseconds. They can also go on with a
    /// checkpoint of the next epoch, but then lack batches. Such a peer waits as long for them.
    /// </summary>
    private const int LingerMs = 2_000;

    /// <summary>The same with scheduled renewals, once at most f peers are missing. A faulty peer can cause it each time.</summary>
    private const int RenewalLingerMs = 500;

    private const int SayEndMs = 300;

    private readonly OperatorRequests _requests;
    private readonly PastEpochs _past;
    private readonly (Digest Request, byte[] Signature)?[] _ends; // By replica: what it signed when it had everything.
    private RestartPoint? _restartPoint;
    private SignedText? _lastDecision; // The description of the next epoch.
    private Digest? _lastRequest; // Its digest.
    private SignedText? _shown; // The same, from somebody who is there already.
    private Instant? _endedAt; // When everything of the epoch was handed on here, or when others were seen in the next one.
    private Instant? _sayEnd; // When the end is said again.

    /// <summary>Gets when <see cref="WatchEnd"/> has to look again although nothing arrives.</summary>
    private Instant? EndDeadline { get; set; }
    private bool _restarts; // An operator ended the epoch, without a cut.

    /// <summary>Gets the description of the next epoch, when this one has ended and the node can start again with it; else null.</summary>
    public SignedText? Next { get; private set; }

    /// <summary>Gets whether this replica still lacks the state with which the epoch began.</summary>
    public bool LacksStart => _kernel.Parts.Domain.Epoch > 1 && Core.Agreed.Height == 0;

    /// <summary>
    /// Takes the signed decision of an operator for one of the next cuts. Returns why it does not count; null if it does.
    /// </summary>
    public Rejection? Submit(ReadOnlySpan<byte> decision)
    {
        if (_requests.Read(decision, out var refusal) is not { } request) return Rejection.Invalid(refusal);
        if (SignedText.TryParse(decision, out var text) && OperatorRequests.RestartOf(text) is not null)
            return Rejection.Invalid("a restart requires an initial state; use massif domain recover");
        var domain = _kernel.Parts.Domain;
        return (Claim.Is(text!, domain) ? Core.OnClaim(Claim.QueueOf(text!, domain), request) : Core.OnRequest(request)) switch
        {
            Verdict.Old => new(RejectionCodes.WrongEpoch, "the epoch has just ended; fetch the current description and sign again"),
            Verdict.Refused => new(RejectionCodes.Busy, "too many decisions wait to be ordered; try again later"),
            _ => null,
        };
    }

    /// <summary>A core that is in the next epoch has shown its description.</summary>
    public void OnShown(ShownDescription shown)
    {
        ArgumentNullException.ThrowIfNull(shown);
        if (shown.IsTrue) _shown = shown.Text;
    }

    /// <summary>
    /// Returns whether a checkpoint is that of a correct replica. For the first state of an epoch, f + 1 of the cores are enough that were
    /// there in the epoch before, with its f: when a single core becomes four, it alone has the state. After a restart the operator has
    /// signed the hash.
    /// </summary>
    private bool IsTrue(CheckpointOffer offer, ReplicaSet who)
    {
        var domain = _kernel.Parts.Domain;
        if (LacksStart && !CheckpointNumber.IsBetweenEpochs(offer.Seq)) return false; // What came later needs the start before it.
        if (who.Count >= domain.Quorums.OneCorrect || (LacksStart && offer.State == domain.RestartState)) return true;
        var stayed = 0;
        foreach (var replica in who)
            if (domain.Replicas[replica.Index].Since < domain.Epoch) stayed++;
        return LacksStart && stayed > domain.PreviousFaults;
    }

    /// <summary>Begins the epoch with the state at the end of the last one, if this replica has it.</summary>
    private void BeginEpoch()
    {
        var restart = _kernel.Parts.Domain.RestartState;
        if (LacksStart && _past.ReadStart() is { } state && (restart is null || Digest.Of(state.Span) == restart)) Begin(state);
        if (!LacksStart) _broadcast.MayRun = true;
        if (Core.Agreed.HasEnded) RestoreEnd();
    }

    /// <summary>Begins the epoch with the state that its description names, if this replica lacks it. False for any other state.</summary>
    public bool BeginWith(ReadOnlyMemory<byte> state) =>
        !LacksStart || (Digest.Of(state.Span) == _kernel.Parts.Domain.RestartState && Begin(state));

    /// <summary>Restores and migrates the first state of the epoch. False if it has other applications or newer versions.</summary>
    private bool Begin(ReadOnlyMemory<byte> state)
    {
        var rest = state.Span;
        var agreed = AgreedOrder.Read(_kernel.Parts.Domain.Quorums, ref rest);
        if (!_kernel.Applications.TryRestoreOrdered(rest)) return false;
        foreach (var tip in agreed.Tips)
        {
            _broadcast.Core.RestoreIncarnation(new(tip.Incarnation, tip.Seq, agreed.Chain, ByInitial: false));
            _kernel.Applications.Begin(tip.Incarnation, tip.Seq, agreed.Chain);
        }

        Core.Jump(agreed);
        _lastCheckpoint = agreed.Batches / _interval;

        // Peers get the migrated form, which is equal even where the old one was not. A restart's state is known by its hash, and stays.
        var isRewritten = _kernel.Parts.Domain.RestartState is null && _kernel.Applications.Migrates(rest);
        var number = CheckpointNumber.BetweenEpochs(agreed.Batches);
        if (isRewritten) MakeCheckpoint(PastEpoch.StartKey, number, agreed);
        else _checkpoints.Make(PastEpoch.StartKey, number, agreed.Chain, destination => destination.Write(state.Span));
        _kernel.Journal.RequestSnapshot();
        _broadcast.MayRun = true;
        return true;
    }

    /// <summary>Returns with which state an operator could restart the domain here; null while this replica has none.</summary>
    public RestartPoint? StateForRestart()
    {
        if (LacksStart) return null;
        var (height, batches, waits) = (Core.Agreed.Height, Core.BatchesHandedOn, Core.WaitingCuts > 0);
        if (_restartPoint is { } known && (known.Height, known.Batches, known.Waits) == (height, batches, waits))
            return known; // Whoever asks often must not cause much work.
        var bytes = new ArrayBufferWriter<byte>();
        WriteStateForRestart(bytes);
        return _restartPoint = new(Digest.Of(bytes.WrittenSpan), height, batches, waits);
    }

    /// <summary>Writes that state: everything up to the last batch that was handed on here, also in the middle of a cut.</summary>
    public void WriteStateForRestart(IBufferWriter<byte> destination)
    {
        Core.NextEpoch(_kernel.Parts.Domain.Quorums).Write(destination);
        _kernel.Applications.CheckpointOrdered(destination);
    }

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
        ArgumentNullException.ThrowIfNull(decision);
        if (_restarts) return decision.Digest == _lastDecision!.Digest ? null : "this core has started a different restart";
        if (_requests.Read(decision.ToBytes(), out var refusal) is null) return refusal;
        if (OperatorRequests.RestartOf(decision) != Digest.Of(state.Span)) return "the description refers to a different state";
        if (StateForRestart()?.State != seen) return "the state of this core has changed; run the command again";
        var rest = state.Span;
        var agreed = AgreedOrder.Read(_kernel.Parts.Domain.Quorums, ref rest); // A restart keeps the number of cores.
        _checkpoints.Make(
            PastEpoch.EndKey, CheckpointNumber.BetweenEpochs(agreed.Batches), agreed.Chain, destination => destination.Write(state.Span));
        (_lastDecision, _restarts) = (decision, true);
        return null;
    }

    /// <summary>Hands on the request that a cut has. If it ends the epoch, writes the state with which the next one begins.</summary>
    private void Decide(Cut cut, AgreedOrder state)
    {
        if (cut.Request is not { } request) return;
        var isSigned = SignedText.TryParse(request.Bytes.AsSpan(), out var decision);
        Invariant.Holds(isSigned); // Checked before anybody voted for it.
        _kernel.Applications.Decide(decision!, cut.Time);
        if (state.HasEnded) _lastDecision = decision;
    }

    private void EndEpoch(AgreedOrder state)
    {
        var next = NextDomain.Read(_kernel.Parts.Domain, _lastDecision!).Domain!.Quorums;
        _checkpoints.Make(PastEpoch.EndKey, CheckpointNumber.BetweenEpochs(state.Batches), state.Chain, destination =>
        {
            state.NextEpoch(next).Write(destination);
            _kernel.Applications.CheckpointOrdered(destination);
        });
    }

    /// <summary>The process ended between the last cut and the next epoch: what is still needed stands in the journal.</summary>
    private void RestoreEnd()
    {
        if (!_decisions.TryGetValue(Core.Agreed.Height, out var last) || _kernel.Journal.Read(last.Address) is not { } body) return;
        var reader = new WireReader(body);
        if (OrderFrames.ReadProof(ref reader)?.Value.Request is not { } request) return;
        if (!SignedText.TryParse(request.Bytes.AsSpan(), out _lastDecision)) return;
        if (_checkpoints.Newest(PastEpoch.EndKey) is null && Core.Applied is { } state && Core.WaitingCuts == 0) EndEpoch(state);
    }

    /// <summary>Lets the node go on when the epoch is over for it.</summary>
    /// <remarks>
    /// 2f + 1 replicas must have the end first. So f + 1 correct ones have the state with which the next epoch begins, and can name it to
    /// the others. Their signatures go along with the description: replicas that are still here could not find out otherwise, because those
    /// who left do not vote here any more.
    /// </remarks>
    private void WatchEnd(Instant now)
    {
        EndDeadline = null;
        if (Next is not null || (_lastDecision ?? _shown) is null) return;
        if (_restarts)
        {
            var mine = _checkpoints.Newest(PastEpoch.EndKey);
            if (mine is null || mine.Record <= _kernel.Journal.DurableRecord) Next = _lastDecision;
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
        if (_shown is null && Ends().Count < _kernel.Parts.Domain.Quorums.CorrectMajority) return;
        var domain = _kernel.Parts.Domain;
        var isBrief = HasEnd && domain.Recovery is not null && Ends().Count >= domain.Replicas.Count - domain.Quorums.Faults;
        var leaves = _endedAt.Value.PlusMilliseconds(isBrief ? RenewalLingerMs : LingerMs);
        EndDeadline = Instant.Earlier(leaves, again);
        if (AwaitsOthers() && now < leaves) return;
        EndDeadline = null;
        Next = _shown ?? _lastDecision! with { Ends = Ends() };
    }

    /// <summary>Gets whether everything of the epoch is handed on here, and the state behind it is durable.</summary>
    private bool HasEnd => Core.Agreed.HasEnded && Core.Applied is not null && Core.WaitingCuts == 0
        && _checkpoints.Newest(PastEpoch.EndKey) is { } end && end.Record <= _kernel.Journal.DurableRecord;

    /// <summary>Returns whether peers of this epoch are here that lack the end, or could give it to this replica.</summary>
    private bool AwaitsOthers()
    {
        var domain = _kernel.Parts.Domain;
        for (byte peer = 0; peer < _ends.Length; peer++)
        {
            if (peer == _kernel.Self.Index || !_kernel.Parts.Links.IsUp(domain.NodeOf(new(peer)))) continue;
            if (!HasEnd || _ends[peer] is null) return true;
        }

        return false;
    }

    private void SayEnd(Instant now)
    {
        _sayEnd = now.PlusMilliseconds(SayEndMs);
        var request = _lastRequest ??= _lastDecision!.Digest;
        var signature = _kernel.Parts.Signer.Sign(OrderStatements.OfEnd(_kernel.Parts.Domain.Epoch, request));
        _ends[_kernel.Self.Index] = (request, signature);
        var frame = ReplicaFrames.New(FrameType.OrderEnd, Digest.Length + signature.Length, out var writer);
        writer.Digest(request);
        writer.Bytes(signature);
        for (byte peer = 0; peer < _ends.Length; peer++)
            if (peer != _kernel.Self.Index) _kernel.Send(new(peer), frame);
    }

    private Verdict OnEnd(ReplicaId from, in Digest request, ReadOnlySpan<byte> signature)
    {
        if (_ends[from.Index]?.Request == request) return Verdict.Duplicate;
        var domain = _kernel.Parts.Domain;
        if (!_kernel.Parts.Verifier.Verify(domain.NodeOf(from), OrderStatements.OfEnd(domain.Epoch, request), signature))
            return Verdict.BadSignature;
        _ends[from.Index] = (request, signature.ToArray());
        return Verdict.Accepted;
    }

    /// <summary>Returns the signatures of all who are at the same end.</summary>
    private List<EndSignature> Ends()
    {
        var (found, request) = (new List<EndSignature>(), _lastRequest);
        for (var i = 0; i < _ends.Length; i++)
            if (_ends[i] is { } end && end.Request == request) found.Add(new(_kernel.Parts.Domain.Replicas[i].Id, end.Signature));
        return found;
    }
}

/// <summary>The state with which an operator could restart the domain at a replica.</summary>
/// <param name="State">Its hash.</param>
/// <param name="Height">The last cut that the replica knows.</param>
/// <param name="Batches">How many batches were handed on up to it.</param>
/// <param name="Waits">Whether decided cuts order more, which is not here.</param>
public sealed record RestartPoint(Digest State, ulong Height, ulong Batches, bool Waits);
