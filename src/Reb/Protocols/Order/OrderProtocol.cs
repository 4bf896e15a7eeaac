using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Reb.Protocols.Epochs;
using Massif.Reb.Protocols.Start;
using Massif.Reb.Protocols.Transfer;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Reb.Protocols.Order;

/// <summary>Total order at a replica: checks what arrives for <see cref="TotalOrder"/> and carries out its effects.</summary>
/// <remarks>
/// It orders what reliable broadcast has delivered, and hands it to the ordered applications. It decides nothing of the protocol.
/// </remarks>
public sealed partial class OrderProtocol : IProtocol
{
    private readonly IKernel _kernel;
    private readonly StartProtocol _start;
    private readonly BroadcastProtocol _broadcast;
    private readonly PastEpochs _past;
    private readonly OperatorRequests _requests;
    private readonly OrderSignatures _signatures;
    private readonly OrderCheckpoints _checkpoints;
    private readonly CheckpointTransfer _transfer;
    private const int StandstillMs = 5_000;
    private const int LoadBytes = 256 * 1024; // Unpacked bytes in one cut that count as heavy load (T1).

    private readonly List<StreamTip> _tips = [];
    private ulong _notedHeight; // Of the cut whose tips the broadcast knows.
    private (ulong Batches, Instant At) _progress;
    private volatile string? _error;
    private readonly VerdictCounters _onReport, _onProposal, _onVote, _onChange, _onPosition, _onDecided, _onEnd;
    private readonly VerdictCounters? _onNotice; // Null at feature level 1.
    private readonly Counters.Counter _height, _ordered, _views;
    private readonly Histogram _delay;
    private ulong _heightAtStart; // Up to this cut the journal had everything, and it is only handed on again.
    private bool _isNewCut;
    private long _cutBytes; // Unpacked, of the cut that is being applied.
    private long _wall; // Of the turn, nanoseconds since 1970 UTC.

    /// <summary>Makes the protocol for one replica.</summary>
    public OrderProtocol(IKernel kernel, StartProtocol start, BroadcastProtocol broadcast, TransferProtocol transfer, PastEpochs past)
    {
        (_kernel, _start, _broadcast, _past) = (kernel, start, broadcast, past);
        broadcast.HoldsUntilOrdered = true;
        broadcast.Core.AwaitOrder();
        kernel.Journal.Index.Add(new DecisionIndex(_decisions));
        var domain = kernel.Parts.Domain;
        past.PresentStart = () => transfer.Checkpoints.Newest(PastEpoch.StartKey) is { } first ? transfer.Checkpoints.Read(first) : null;
        _requests = new(domain);
        _signatures = new(kernel.Parts, _requests);
        var options = new OrderOptions
        {
            Epoch = domain.Epoch,
            Nodes = domain.Nodes.Count,
            HasStatements = HasStatements,
            HasUrgentCuts = domain.Has(Feature.UrgentCuts),
        };
        Core = new(kernel.Self, domain.Quorums, HasStatements ? options : Level1OrderOptions.Of(options), _signatures);
        _checkpoints = new(kernel, Core, transfer.Checkpoints);
        _transfer = new(kernel, this, _checkpoints);
        Epoch = new(kernel, Core, broadcast, _checkpoints);
        Digests = new(this, _checkpoints);
        Capture = new((state, destination) => _checkpoints.Write(state.NextEpoch(domain.Quorums), destination));
        if (HasStatements) _onNotice = kernel.VerdictsOn("order_notice");
        (_onReport, _onProposal, _onVote) =
            (kernel.VerdictsOn("order_report"), kernel.VerdictsOn("order_proposal"), kernel.VerdictsOn("order_vote"));
        (_onChange, _onPosition, _onDecided) =
            (kernel.VerdictsOn("order_change"), kernel.VerdictsOn("order_position"), kernel.VerdictsOn("order_decided"));
        _onEnd = kernel.VerdictsOn("order_end");
        _height = kernel.Parts.Counters.Of("massif_order_cuts_total");
        _ordered = kernel.Parts.Counters.Of("massif_batches_ordered_total");
        _views = kernel.Parts.Counters.Of("massif_order_view_changes_total");
        _delay = kernel.Parts.Counters.HistogramOf("massif_order_delay_seconds");
    }

    /// <inheritdoc />
    public string Name => "total order";

    /// <inheritdoc />
    public IReadOnlyCollection<byte> FrameTypes =>
    [
        (byte)FrameType.OrderReport, (byte)FrameType.OrderProposal, (byte)FrameType.OrderVote, (byte)FrameType.OrderChange,
        (byte)FrameType.OrderPosition, (byte)FrameType.OrderDecided, (byte)FrameType.OrderGone, (byte)FrameType.OrderCheckpointQuery,
        (byte)FrameType.OrderCheckpointOffer, (byte)FrameType.OrderCheckpointFetch, (byte)FrameType.OrderCheckpointPart,
        (byte)FrameType.OrderEnd, (byte)FrameType.OrderNotice,
    ];

    /// <summary>Gets the core, to be looked at between turns.</summary>
    public TotalOrder Core { get; }

    /// <summary>Gets the start and the end of the epoch.</summary>
    public EpochBoundary Epoch { get; }

    /// <summary>Gets the digests by which cores compare their states.</summary>
    public StateDigests Digests { get; }

    /// <inheritdoc cref="EpochBoundary.LacksStart" />
    public bool LacksStart => Epoch.LacksStart;

    /// <summary>Gets or sets what is called with the time of each applied cut, except the last of the epoch.</summary>
    public Action<long>? CutApplied { get; set; }

    /// <summary>Gets what takes the state for a backup.</summary>
    public StateCapture Capture { get; }

    /// <summary>Gets why no batch was handed to correlation for five seconds, although some are delivered; null if all is well.</summary>
    /// <remarks>Safe on any thread.</remarks>
    public string? Error => _error;

    /// <inheritdoc />
    public Instant? NextDeadline => Instant.Earlier(
        Epoch.EndDeadline,
        _start.IsSettled || Core.Agreed.HasEnded ? Instant.Earlier(Core.NextDeadline, _transfer.NextDeadline) : null);

    /// <summary>Gets whether it waits for a checkpoint that replaces a wrong state (T21).</summary>
    public bool IsRepairing => _transfer.IsRepairing;

    private bool HasStatements => _kernel.Parts.Domain.Has(Feature.Statements);

    /// <summary>Accepts a signed decision for one of the next cuts. Returns why it is rejected, or null.</summary>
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

    /// <inheritdoc />
    public void Start(in ClockReading now)
    {
        Epoch.Start(_past);
        if (Core.Agreed.HasEnded && ReadLastDecision() is { } last) Epoch.RestoreEnd(last);
        _heightAtStart = Core.Agreed.Height;
        NoteDelivered();
        NoteOrdered();
    }

    /// <inheritdoc />
    public bool OnFrame(ReplicaId from, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        var reader = new WireReader(Frames.BodyOf(frame.Span)) { IsLevel1 = !HasStatements };
        switch ((FrameType)Frames.TypeOf(frame.Span))
        {
            case FrameType.OrderReport when OrderFrames.ReadReport(ref reader) is { } report && reader.OkAndEmpty:
                _onReport.Count(Refuse(report.At) ?? (_signatures.Verify(report) ? Core.OnReport(from, report) : Verdict.BadSignature));
                return true;
            case FrameType.OrderProposal when OrderFrames.ReadProposal(ref reader) is { } proposal && reader.OkAndEmpty:
                _onProposal.Count(Refuse(proposal.At)
                    ?? (_signatures.Verify(proposal) ? Core.OnProposal(from, proposal, now.Now) : Verdict.BadSignature));
                return true;
            case FrameType.OrderVote when OrderFrames.ReadVote(ref reader) is { } vote && reader.OkAndEmpty:
                _onVote.Count(Refuse(vote.At) ?? (_signatures.Verify(vote) ? Core.OnVote(from, vote) : Verdict.BadSignature));
                return true;
            case FrameType.OrderChange when OrderFrames.ReadChange(ref reader) is { } change:
                var certificate = OrderFrames.ReadProof(ref reader);
                if (!reader.OkAndEmpty) return false;
                _onChange.Count(Refuse(change.At) ?? (_signatures.Verify(change) && (certificate is null || _signatures.Verify(certificate))
                    ? Core.OnChange(from, change, certificate)
                    : Verdict.BadSignature));
                return true;
            case FrameType.OrderPosition when reader.UInt64() is var height && reader.OkAndEmpty:
                _onPosition.Count(Core.OnPosition(from, height, now.Now, this));
                return true;
            case FrameType.OrderEnd when reader.Digest() is var request && reader.Bytes(StatementSigner.SignatureLength) is var signature
                && reader.OkAndEmpty:
                _onEnd.Count(Epoch.OnEnd(from, request, signature));
                return true;
            case FrameType.OrderDecided when OrderFrames.ReadProof(ref reader) is { } decision && reader.OkAndEmpty:
                _onDecided.Count(Refuse(decision.Value.At)
                    ?? (_signatures.Verify(decision) ? Core.OnDecided(from, decision, now.Now, this) : Verdict.BadSignature));
                return true;
            case FrameType.OrderNotice when HasStatements && OrderFrames.ReadNotice(ref reader) is { } notice && reader.OkAndEmpty:
                _onNotice!.Count(Core.OnNotice(from, notice));
                return true;
            default: return _transfer.OnFrame(from, frame, now);
        }
    }

    /// <summary>Verifies a report or vote before the host, which then finds the signature remembered. For any thread.</summary>
    /// <remarks><see cref="OnFrame"/> still checks the frame, so a stale height here only costs time.</remarks>
    public void VerifyAhead(NodeIndex from, ReadOnlySpan<byte> frame)
    {
        var type = (FrameType)Frames.TypeOf(frame);
        if (type is not (FrameType.OrderReport or FrameType.OrderVote) || _kernel.Parts.Domain.ReplicaOf(from) is null) return;
        var reader = new WireReader(Frames.BodyOf(frame)) { IsLevel1 = !HasStatements };
        if (type == FrameType.OrderReport)
        {
            if (OrderFrames.ReadReport(ref reader) is { } report && reader.OkAndEmpty && Refuse(report.At) is null)
                _ = _signatures.Verify(report);
        }
        else if (OrderFrames.ReadVote(ref reader) is { } vote && reader.OkAndEmpty && Refuse(vote.At) is null)
        {
            _ = _signatures.Verify(vote);
        }
    }

    /// <inheritdoc />
    public void OnLink(NodeIndex node, bool isUp, in ClockReading now)
    {
        if (!isUp || _kernel.Parts.Domain.ReplicaOf(node) is not { } peer) return;
        Core.OnPeerConnected(peer, this);
        Epoch.OnPeerConnected();
    }

    /// <inheritdoc />
    public void OnDeadline(in ClockReading now) => _transfer.OnDeadline(now.Now); // The core is asked at the end of the turn.

    /// <inheritdoc />
    public void OnDurable(long record, in ClockReading now) => NoteDelivered();

    /// <inheritdoc />
    public void EndTurn(in ClockReading now)
    {
        _wall = now.WallNanoseconds;
        Epoch.WatchEnd(now.Now); // Also without a settled start: those who know it may be gone, or more than f have failed.
        if (Epoch.Restarts) return;
        if (!_start.IsSettled && !Core.Agreed.HasEnded) // Behind the last cut nobody votes.
        {
            if (!LacksStart) Core.HandOnDecided(this);
            return;
        }

        if (LacksStart)
        {
            _transfer.Begin(now.Now);
            return;
        }

        Core.MayVote = !_start.EchoForbidden; // T12: it may have voted before, and does not know how. Votes are made in this call only.
        NoteEvidence();
        Core.EndTurn(now.Now, new(now.WallNanoseconds, now.Quality == ClockQuality.Sync), this);
        if (Core.IsStranded) _transfer.Begin(now.Now);
        if (_notedHeight != Core.Agreed.Height) NoteOrdered();
        Epoch.WatchEnd(now.Now);
        Watch(now.Now);
    }

    /// <summary>Drops the checkpoints, except for the first state of the epoch, without which no peer could begin it.</summary>
    public void WithdrawCheckpoints() => _checkpoints.Withdraw();

    /// <summary>Stops applying cuts and offering the wrong state, and fetches a checkpoint (T21).</summary>
    internal void BeginRepair(Instant now)
    {
        _checkpoints.Withdraw();
        Digests.Forget();
        _transfer.BeginRepair(now);
    }

    /// <summary>Notes when batches are there and nothing is handed on: rules see no events then, whatever is delivered.</summary>
    private void Watch(Instant now)
    {
        var handedOn = Core.BatchesHandedOn;
        if (!Core.HasWork || handedOn != _progress.Batches) _progress = (handedOn, now);
        _error = now < _progress.At.PlusMilliseconds(StandstillMs) ? null
            : Core.IsStranded ? "correlation is stalled: waiting for a checkpoint from the other replicas"
            : "correlation is stalled: the replicas do not agree on the order of the batches";
    }

    /// <inheritdoc />
    public void AddTo(MemoryBound bound)
    {
        var replicas = _kernel.Parts.Domain.Replicas.Count;
        bound.Add("messages of the total order, by replica", replicas, MessagesPerReplica * Frames.MaxLength);
        bound.Add("decided cuts that wait for their batches", new OrderOptions().WaitingCutsMax, replicas * ReportBytes);
        bound.Add("where decided cuts stand in the journal", DecisionsMax, DecisionBytes);
    }

    /// <summary>Refuses what is for a cut that is decided here: most late messages, before their signatures cost anything.</summary>
    private Verdict? Refuse(OrderPosition at) => at.Height <= Core.Agreed.Height ? Verdict.Old : null;

    /// <summary>Tells the broadcast how far each incarnation is ordered: sources may then delete their copies (T13).</summary>
    private void NoteOrdered()
    {
        _notedHeight = Core.Agreed.Height;
        _tips.Clear();
        _broadcast.Core.CopyTips(_tips);
        foreach (var tip in _tips) _broadcast.Core.OnOrdered(tip.Incarnation, Core.Agreed.OrderedOf(tip.Incarnation));
    }

    /// <summary>Tells the core how far each incarnation is delivered and durable.</summary>
    private void NoteDelivered()
    {
        _tips.Clear();
        _broadcast.Core.CopyTips(_tips);
        foreach (var tip in _tips)
        {
            Core.OnDelivered(tip.Incarnation, tip.Durable);
            // Its window may be newer than the cut that ordered it.
            _broadcast.Core.OnOrdered(tip.Incarnation, Core.Agreed.OrderedOf(tip.Incarnation));
        }
    }
}
