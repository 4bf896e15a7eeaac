using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Start;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Reb.Protocols.Broadcast;

/// <summary>Reliable broadcast at a replica: checks messages for <see cref="ReliableBroadcast"/> and carries out its effects.</summary>
/// <remarks>The rules of the protocol are in the core.</remarks>
public sealed partial class BroadcastProtocol : IProtocol
{
    private readonly IKernel _kernel;
    private readonly DomainDescription _domain;
    private readonly StartProtocol _start;
    private readonly PayloadStore _payloads;
    private readonly InitialIntake _intake;
    private readonly BatchGatherer<AcceptedInitial> _gathered;
    private readonly VotePacker _packer;
    private readonly Queue<(InstanceId Instance, long Record, byte[] Body)> _notDurable = new(); // Deliveries that are not durable yet.
    private readonly Vote[] _votes = new Vote[VotesFrame.MaxVotes];
    private readonly StreamStatus[] _statuses = new StreamStatus[StatusFrame.MaxStatuses];
    private readonly StreamWatch _streams = new();
    private readonly VerdictCounters _onInitial, _onVote, _onStatus, _onFetch, _onPayload, _onGone;
    private readonly Counters.Counter _delivered;
    private readonly Counters.Counter _gatheredCount;
    private readonly Counters.Counter _unserved;
    private readonly Counters.Counter _busy;
    private ITransferEffects? _transfer;
    private IBatchQuota? _quota;
    private bool _runs;

    /// <summary>Creates the protocol for one replica. It runs while the start is settled (R13).</summary>
    public BroadcastProtocol(IKernel kernel, StartProtocol start)
    {
        (_kernel, _domain, _start) = (kernel, kernel.Parts.Domain, start);
        Core = new(kernel.Self, _domain.Quorums, OptionsOf(_domain));
        _payloads = new(kernel.Journal, _domain.Protocol.CheckpointInterval, _domain.Protocol.PayloadMemoryMebibytes * 1024L * 1024);
        kernel.Journal.Index.Add(_payloads);
        _gathered = new(_domain.Protocol.Window);
        _intake = new(kernel, _payloads, _gathered);
        _packer = new(kernel);
        _start.Reopened += Suspend;
        kernel.Evidence.Declare(Enum.GetNames<EvidenceKind>());
        (_onInitial, _onVote, _onStatus) = (kernel.VerdictsOn("initial"), kernel.VerdictsOn("votes"), kernel.VerdictsOn("status"));
        (_onFetch, _onPayload, _onGone) = (kernel.VerdictsOn("fetch"), kernel.VerdictsOn("payload"), kernel.VerdictsOn("gone"));
        _delivered = kernel.Parts.Counters.Of("massif_batches_delivered_total");
        _gatheredCount = kernel.Parts.Counters.Of("massif_batches_gathered_total");
        _busy = kernel.Parts.Counters.Of("massif_payloads_refused_total{reason=\"journal_behind\"}");
        _unserved = kernel.Parts.Counters.Of("massif_fetches_unserved_total{reason=\"unreadable\"}");
    }

    /// <inheritdoc />
    public string Name => "broadcast";

    /// <inheritdoc />
    public IReadOnlyCollection<byte> FrameTypes =>
        [(byte)FrameType.Votes, (byte)FrameType.Status, (byte)FrameType.Fetch, (byte)FrameType.Payload, (byte)FrameType.Gone];

    /// <inheritdoc />
    public IReadOnlyCollection<EnvelopeContent> Contents =>
        [EnvelopeContent.Initial, EnvelopeContent.Backlog, EnvelopeContent.DeliveredQuestion];

    /// <summary>Gets the stored batches.</summary>
    internal PayloadStore Payloads => _payloads;

    /// <summary>Gets the core, which may be read between turns.</summary>
    public ReliableBroadcast Core { get; }

    /// <inheritdoc />
    public Instant? NextDeadline => Instant.Earlier(Core.NextDeadline, _gathered.Due);

    /// <summary>Gets the function that returns for how many tenants an edge sends in rounds; null for one that need not (H11).</summary>
    public Func<ushort, int?> PacedTenants { get; init; } = static _ => null;

    /// <summary>Gets or sets an observer of the batches that are gathered. They may never be delivered.</summary>
    public Action<BatchHeader, ReadOnlyMemory<byte>>? Gathered { get; set; }

    /// <summary>
    /// Returns the last seq that a source said to have in the spool of an incarnation; 0 if it said nothing, or has a newer spool.
    /// </summary>
    /// <remarks>A source says it only while its batches wait for more than a second.</remarks>
    public ulong NewestOf(StreamIncarnation incarnation) => _streams.NewestOf(incarnation);

    /// <summary>Gets the batches for which incarnations have waited for ten seconds, although their sources have later ones.</summary>
    public IReadOnlyList<Tip> Missing => _streams.Missing;

    /// <summary>Adds a credit to every STATUS for a source (R15). Requires feature level 2.</summary>
    /// <param name="credit">Returns the current credit of one edge in bytes.</param>
    public void GrantCredit(Func<long> credit) => _packer.Credit = credit;

    /// <summary>Sends every STATUS to the sources at the end of this turn, because their credit has grown (R15).</summary>
    public void AnnounceCredit() => Core.TellSources(this);

    /// <summary>Like <see cref="AnnounceCredit()"/>, for one source.</summary>
    public void AnnounceCredit(NodeIndex edge, Instant now) => Core.OnSourceConnected(edge.Value, now, this);

    /// <summary>Applies a further quota to new batches, and to the credit of their sources.</summary>
    public void Limit(IBatchQuota quota) => _packer.Quota = _quota = _quota is null ? quota : new BothQuotas(_quota, quota);

    /// <summary>Reads a delivered batch; false if it was never here or retention has deleted it.</summary>
    public bool TryRead(StreamIncarnation incarnation, ulong seq, out EncodedBatch batch) => _payloads.TryRead(incarnation, seq, out batch);

    /// <summary>Returns where a delivered batch is; null if it was never here or retention has deleted it.</summary>
    public StoredBatch? Locate(StreamIncarnation incarnation, ulong seq) => _payloads.Locate(incarnation, seq);

    /// <summary>
    /// Reads a batch that this replica holds, delivered or not; false if it was never here or retention has deleted it.
    /// </summary>
    public bool TryRead(in InstanceId instance, in Digest digest, out EncodedBatch batch) =>
        _payloads.TryRead(instance, digest, out batch);

    /// <inheritdoc />
    public bool OnEnvelope(in Envelope envelope, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        if (envelope.Content == EnvelopeContent.Backlog) return TakeBacklog(envelope, now.Now);
        if (envelope.Content == EnvelopeContent.DeliveredQuestion) return Answer(envelope, now.Now);
        if (!_intake.TryTake(envelope, frame, out var taken)) return false;
        if (taken is not { } initial) return true;
        if (!TryGather(initial, now) && Take(initial, now.Now)) _gathered.OnPassed(initial.Header.Instance.Stream.Class, now.Now);
        TakeGathered(now.Now);
        return true;
    }

    /// <inheritdoc />
    public bool OnFrame(ReplicaId from, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        var body = Frames.BodyOf(frame.Span);
        switch ((FrameType)Frames.TypeOf(frame.Span))
        {
            case FrameType.Votes: return TakeVotes(from, body, now);
            case FrameType.Status: return TakeStatuses(from, body, now);
            case FrameType.Fetch when ReplicaFrames.TryReadFetch(body, out var wanted, out var digest):
                _onFetch.Count(Core.OnFetch(from, wanted, digest, now.Now, this));
                return true;
            case FrameType.Gone when ReplicaFrames.TryReadGone(body, out var low):
                _onGone.Count(Core.OnGone(from, low.Incarnation, low.Seq, now.Now, this));
                return true;
            case FrameType.Payload when ReplicaFrames.TryReadPayload(body, out var header):
                TakePayload(from, header, frame, now);
                return true;
            default: return false;
        }
    }

    /// <inheritdoc />
    public void OnLink(NodeIndex node, bool isUp, in ClockReading now)
    {
        if (_domain.ReplicaOf(node) is { } peer)
        {
            if (isUp) Core.OnPeerConnected(peer, now.Now, this);
            else Core.OnPeerDisconnected(peer);
            return;
        }

        // A relay leads to every edge. The link to an edge is itself a path.
        if (!isUp) return;
        foreach (var edge in _domain.Edges)
        {
            if (edge.Index == node || _domain[node].Role == NodeRole.Relay) Core.OnSourceConnected(edge.Index.Value, now.Now, this);
        }
    }

    /// <inheritdoc />
    public void OnDeadline(in ClockReading now)
    {
        TakeGathered(now.Now);
        Core.OnDeadline(now.Now, this);
    }

    /// <inheritdoc />
    public void OnDurable(long record, in ClockReading now)
    {
        while (_notDurable.TryPeek(out var delivered) && delivered.Record <= record)
        {
            _notDurable.Dequeue();
            _payloads.OnDelivered(delivered.Instance.Incarnation, delivered.Instance.Seq);
        }

        _payloads.OnDurable();
        _payloads.WritePages();
        Core.OnDurable(record, now.Now, this);
    }

    /// <inheritdoc />
    public void EndTurn(in ClockReading now)
    {
        if (_start.IsSettled && MayRun && !_runs)
        {
            _runs = true;
            Core.Start(_start.Counter, _start.EchoForbidden, now.Now, this);
        }

        Core.EndTurn(now.Now, this);
        _packer.EndTurn();
        _streams.Look(Core, now.Now);
    }

    /// <summary>
    /// Gets or sets whether delivered payloads stay in memory until <see cref="Ordered"/>, as far as the payload memory reaches: they are
    /// handed on once more soon, in the one order.
    /// </summary>
    internal bool HoldsUntilOrdered { get; set; }

    /// <summary>Gets or sets whether the state is here with which the epoch begins. Without it nothing may be voted on (T13).</summary>
    internal bool MayRun { get; set; } = true;

    /// <summary>Reads the digest of a delivered batch; false if it was never here or retention has deleted it.</summary>
    internal bool TryGetDigest(StreamIncarnation incarnation, ulong seq, out Digest digest) =>
        _payloads.TryGetDigest(incarnation, seq, out digest);

    /// <summary>A delivered batch was handed on in the one order.</summary>
    internal void Ordered(StreamIncarnation incarnation, ulong seq) =>
        _payloads.Drop(new(_domain.Epoch, incarnation.Stream, incarnation.Number, seq));

    /// <summary>
    /// Keeps the journal files that hold delivered batches of an incarnation from a seq on. Within a window they are stored in any order,
    /// so the oldest file of a window counts.
    /// </summary>
    internal void Keep(StreamIncarnation incarnation, ulong first, ulong delivered, SnapshotWriter writer)
    {
        for (var seq = first; seq <= delivered && seq < first + (ulong)_domain.Protocol.Window; seq++)
        {
            var instance = new InstanceId(_domain.Epoch, incarnation.Stream, incarnation.Number, seq);
            if (_payloads.TryGetDigest(incarnation, seq, out var digest) && _payloads.TryGetAddress(instance, digest, out var address))
                writer.Keep(address.FileIndex);
        }
    }

    /// <summary>
    /// Every STATUS to a source says from now on whether the replicas could agree on a new batch. That they cannot is said at once.
    /// </summary>
    internal void TellSources(bool canAgree)
    {
        if (_packer.CanAgree == canAgree) return;
        _packer.CanAgree = canAgree;
        if (canAgree) return;
        Core.TellSources(this);
        _packer.EndTurn();
    }

    /// <summary>Sets the receiver for the effects of state transfer.</summary>
    internal void Connect(ITransferEffects transfer) => _transfer = transfer;

    private static BroadcastOptions OptionsOf(DomainDescription domain) => new()
    {
        Epoch = domain.Epoch,
        Nodes = domain.Nodes.Count,
        Window = domain.Protocol.Window,
        PayloadBytesMax = domain.Protocol.BatchBytesMax,
        DigestMemory = domain.Protocol.DigestMemory,
        HoldingIncarnationsPerStream = domain.Protocol.HoldingIncarnationsPerStream,
        RtoMs = domain.Protocol.RtoMinMilliseconds,
        RtoMaxMs = domain.Protocol.RtoMaxMilliseconds,
        StatusPeriodMs = domain.Protocol.StatusIntervalMilliseconds,
        CheckpointInterval = domain.Protocol.CheckpointInterval,
        FetchBytesPerSecond = (int)Math.Min(int.MaxValue, domain.Protocol.FetchMebibytesPerSecond * 1024L * 1024),
    };

    private void Suspend()
    {
        _runs = false;
        Core.Suspend();
    }

    private bool TryGather(in AcceptedInitial initial, in ClockReading now)
    {
        var stream = initial.Header.Instance.Stream;
        if (stream.Class != StreamClass.Bulk || !initial.Authentic || PacedTenants(stream.Source) is not { } tenants) return false;
        if (IsTooLarge(initial.Header) || !Core.Awaits(initial.Header.Instance)) return false; // It costs no sync.
        if (!_gathered.Exceeds(stream.Source, tenants, now.Now)) return false;
        _gathered.Add(initial, initial.Digest, initial.Header.PayloadLength, now.Now, now.WallNanoseconds);
        _gatheredCount.Add();
        Gathered?.Invoke(initial.Header, initial.Batch.Payload);
        return true;
    }

    private void TakeGathered(Instant now)
    {
        while (_gathered.TryTake(now, out var initial)) Take(initial, now);
    }

    // A batch that is too long when unpacked gets no vote, so that no reader has to unpack it.
    private bool IsTooLarge(in BatchHeader header) => header.UnpackedLength > _domain.Protocol.BatchBytesMax;

    /// <summary>Passes a batch to the core, and returns whether that has accepted it.</summary>
    private bool Take(in AcceptedInitial initial, Instant now)
    {
        if (_quota?.Defers(initial.Header, now) == true) return false;
        var verdict = IsTooLarge(initial.Header)
            ? Verdict.TooLarge
            : Core.OnInitial(initial.Header.Instance, initial.Digest, initial.Batch, initial.Authentic, now, this);
        _onInitial.Count(verdict);
        if (verdict == Verdict.Accepted) _quota?.Charge(initial.Header, initial.Batch.Payload, now);
        return verdict == Verdict.Accepted;
    }

    private bool TakeBacklog(in Envelope envelope, Instant now)
    {
        if (!BacklogBody.TryRead(envelope.Body, out var incarnation, out var newest, out var isHeld)) return false;
        if (Digest.Of(envelope.Body) != envelope.BodyHash) return false;
        var isEntitled = incarnation.Stream.Source == envelope.Source.Value && incarnation.Stream.Class <= StreamClass.Urgent;
        if (isEntitled) _streams.OnBacklog(incarnation, newest, now, isHeld);

        // A recovery can forget a whole incarnation, whose source sends nothing new before it has a STATUS (R0).
        var domain = _kernel.Parts.Domain;
        if (isEntitled && _runs && domain.Has(Feature.JournalMarks) && !Core.Knows(incarnation))
            _packer.AddStatus(default, toSource: true, new(_start.Counter, incarnation, 1, 1 + (ulong)domain.Protocol.Window, 0, default));
        return true;
    }

    private bool TakeVotes(ReplicaId from, ReadOnlySpan<byte> body, in ClockReading now)
    {
        var count = VotesFrame.Read(body, _votes);
        for (var i = 0; i < count; i++) _onVote.Count(Core.OnVote(from, _votes[i], now.Now, this));
        return count > 0;
    }

    private bool TakeStatuses(ReplicaId from, ReadOnlySpan<byte> body, in ClockReading now)
    {
        var count = StatusFrame.Read(body, _statuses);
        for (var i = 0; i < count; i++) _onStatus.Count(Core.OnStatus(from, _statuses[i], now.Now, this));
        return count > 0;
    }

    private void TakePayload(ReplicaId from, in BatchHeader header, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        if (_kernel.Journal.IsBehind)
        {
            _busy.Add(); // It would wait in memory for the disk. It will be requested again.
            return;
        }

        var headerBytes = frame.Slice(Frames.HeaderLength, BatchHeader.Length);
        var payload = frame[(Frames.HeaderLength + BatchHeader.Length)..];
        // A payload that does not match the hash in its own header cannot match a decided digest.
        var digest = Digest.Of(payload.Span) == header.PayloadHash ? Digest.Of(headerBytes.Span) : default;
        _onPayload.Count(Core.OnPayload(from, header.Instance, digest, new(headerBytes, payload), now.Now, this));
    }
}
