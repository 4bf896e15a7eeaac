using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Protocols.Start;

/// <summary>The start of a replica (R13): frames, records and signatures around <see cref="ReplicaStart"/>.</summary>
public sealed class StartProtocol : IProtocol, IStartEffects
{
    private readonly IKernel _kernel;
    private readonly ReplicaStart _core;
    private readonly VerdictCounters _announcements;
    private readonly VerdictCounters _answers;
    private readonly MarkExchange? _marks; // Null below feature level 3, and without peers.

    // The last two starts of each peer: the current one, and the earlier one that is shown in an answer.
    private readonly SignedStart[][] _proofs;

    /// <summary>Creates the protocol for one replica.</summary>
    public StartProtocol(IKernel kernel)
    {
        var domain = kernel.Parts.Domain;
        _kernel = kernel;
        IsHeld = kernel.Parts.IsRestored && domain.Epoch == 1;
        _core = new(kernel.Self, domain.Quorums, domain.Protocol.RtoMinMilliseconds, domain.Protocol.RtoMaxMilliseconds);
        _proofs = [.. domain.Replicas.Select(_ => new SignedStart[2])];
        _announcements = kernel.VerdictsOn("start");
        _answers = kernel.VerdictsOn("start_answer");
        if (domain.Has(Feature.JournalMarks) && domain.Replicas.Count > 1) _marks = new(kernel);
    }

    /// <summary>Raised immediately when a settled start is open again. From then on no vote may be made.</summary>
    public event Action? Reopened;

    /// <inheritdoc />
    public string Name => "start";

    /// <inheritdoc />
    public IReadOnlyCollection<byte> FrameTypes =>
        [(byte)FrameType.Start, (byte)FrameType.StartAnswer, (byte)FrameType.JournalMark, (byte)FrameType.JournalMarkResponse];

    /// <inheritdoc />
    public IReadOnlyCollection<RecordKind> RecordKinds => [.. Enum.GetValues<StartRecord>().Select(kind => new RecordKind((byte)kind))];

    /// <summary>Gets whether votes may be sent (R13).</summary>
    public bool IsSettled => _core.IsSettled;

    /// <summary>Gets whether this replica has lost its vote log and sends no ECHO in this epoch (R13).</summary>
    public bool EchoForbidden => _core.EchoForbidden || IsHeld;

    /// <summary>Gets or sets whether its votes count as lost although no peer says so.</summary>
    /// <remarks>If all replicas are restored, none remembers another's start. In epoch 1 they would found an empty domain.</remarks>
    public bool IsHeld { get; set; }

    /// <summary>Gets what returns whether the journal has a cut. Then it has survived, or peers have judged its votes.</summary>
    public Func<bool> HasHistory { get; init; } = static () => false;

    /// <summary>Gets the counter of this start.</summary>
    public ulong Counter => _core.Mark.Counter;

    /// <inheritdoc />
    public Instant? NextDeadline => Instant.Earlier(_core.NextDeadline, _marks?.NextDeadline);

    /// <inheritdoc />
    public void Start(in ClockReading now)
    {
        IsHeld &= !HasHistory();
        if (_kernel.Journal.WasDamaged) _core.RestoreEchoForbidden(); // A vote may be missing.
        _core.Begin(_kernel.Parts.NextNonce(), now.Now, this);
    }

    /// <inheritdoc />
    public bool OnFrame(ReplicaId from, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        var body = Frames.BodyOf(frame.Span);
        switch ((FrameType)Frames.TypeOf(frame.Span))
        {
            case FrameType.Start when StartFrames.TryReadStart(body, out var mark, out var signature):
                _announcements.Count(OnAnnouncement(from, mark, signature, now.Now));
                return true;
            case FrameType.StartAnswer when StartFrames.TryReadAnswer(body, out var mine, out var earlier, out var proof):
                _answers.Count(OnAnswer(from, mine, earlier, proof, now.Now));
                return true;
            case FrameType.JournalMark when _marks is not null:
                _marks.OnMark(from, body);
                return true;
            case FrameType.JournalMarkResponse when _marks is not null:
                if (_marks.ProvesLoss(from, body)) OnLoss(now.Now);
                return true;
            default: return false;
        }
    }

    /// <inheritdoc />
    public void OnLink(NodeIndex node, bool isUp, in ClockReading now)
    {
        if (!isUp || _kernel.Parts.Domain.ReplicaOf(node) is not { } peer) return;
        _marks?.Respond(peer); // A machine that resumes from a snapshot with its memory announces no start.
        _core.OnPeerConnected(peer, this);
    }

    /// <inheritdoc />
    public void OnDeadline(in ClockReading now) => _core.OnDeadline(now.Now, this);

    /// <inheritdoc />
    public void EndTurn(in ClockReading now) => _marks?.EndTurn(now.Now, endsRound: false);

    /// <inheritdoc />
    public void EndRound(in ClockReading now) => _marks?.EndTurn(now.Now, endsRound: true);

    /// <inheritdoc />
    public void Restore(in JournalRecord record)
    {
        switch ((StartRecord)record.Kind)
        {
            case StartRecord.Open: _core.RestoreStart(StartRecords.ReadStart(record.Body), settled: false); break;
            case StartRecord.Settled: _core.RestoreStart(StartRecords.ReadStart(record.Body), settled: true); break;
            case StartRecord.EchoForbidden: _core.RestoreEchoForbidden(); break;
            case StartRecord.Mark: _marks?.RestoreOwn(record.Body); break;
            case StartRecord.PeerMark: _marks?.RestorePeer(record.Body); break;
            case StartRecord.Peer:
                var (peer, start, earlier) = StartRecords.ReadPeerStart(record.Body);
                Remember(peer, earlier.Mark, earlier.Signature);
                Remember(peer, start.Mark, start.Signature);
                _core.RestorePeerStart(peer, start.Mark, earlier.Mark);
                break;
            default: throw new InvariantViolationException($"No rule to restore a record of kind {record.Kind}.");
        }
    }

    /// <inheritdoc />
    public void Snapshot(SnapshotWriter writer)
    {
        _core.Snapshot(this);
        _marks?.Snapshot();
    }

    void IStartEffects.SendStart(ReplicaSet to, StartMark mark)
    {
        Span<byte> statement = stackalloc byte[StartFrames.StatementLength];
        StartFrames.WriteStatement(_kernel.Self, mark, statement);
        var frame = StartFrames.BuildStart(mark, _kernel.Parts.Signer.Sign(statement));
        foreach (var peer in to) _kernel.Send(peer, frame);
    }

    void IStartEffects.SendStartAnswer(ReplicaId to, StartMark answered, StartMark earlier)
    {
        _marks?.Respond(to); // First, so that the peer knows of a loss before its start is settled.
        _kernel.Send(to, StartFrames.BuildAnswer(answered, earlier, ProofOf(to, earlier)));
    }

    void IStartRecords.LogStart(StartMark mark, bool settled) =>
        Append(settled ? StartRecord.Settled : StartRecord.Open, StartRecords.Start(mark));

    void IStartRecords.LogPeerStart(ReplicaId peer, StartMark mark, StartMark earlier) =>
        Append(StartRecord.Peer, StartRecords.PeerStart(peer, mark, ProofOf(peer, mark), earlier, ProofOf(peer, earlier)));

    void IStartRecords.LogEchoForbidden() => Append(StartRecord.EchoForbidden, []);

    private Verdict OnAnnouncement(ReplicaId peer, StartMark mark, ReadOnlySpan<byte> signature, Instant now)
    {
        var valid = IsSignedBy(peer, mark, signature);
        if (valid) Remember(peer, mark, signature);
        return _core.OnAnnouncement(peer, new(peer, mark), valid, now, this);
    }

    private Verdict OnAnswer(ReplicaId peer, StartMark answered, StartMark earlier, ReadOnlySpan<byte> proof, Instant now)
    {
        var wasSettled = _core.IsSettled;
        var valid = earlier.IsNone || IsSignedBy(_kernel.Self, earlier, proof);
        var answer = new StartAnswer(new(_kernel.Self, answered), earlier);
        var verdict = _core.OnAnswer(peer, answer, valid, _kernel.Parts.NextNonce(), now, this);
        if (wasSettled && !_core.IsSettled) Reopened?.Invoke(); // Immediately, because the rest of this turn must not cause an ECHO.
        return verdict;
    }

    /// <summary>A node has proved that the journal has lost its end.</summary>
    internal void OnLoss(Instant now)
    {
        if (_core.EchoForbidden) return;
        var wasSettled = _core.IsSettled;
        _core.OnLoss(_kernel.Parts.NextNonce(), now, this);
        if (wasSettled) Reopened?.Invoke();
    }

    private bool IsSignedBy(ReplicaId replica, StartMark mark, ReadOnlySpan<byte> signature)
    {
        Span<byte> statement = stackalloc byte[StartFrames.StatementLength];
        StartFrames.WriteStatement(replica, mark, statement);
        return _kernel.Parts.Verifier.Verify(_kernel.Parts.Domain.NodeOf(replica), statement, signature);
    }

    /// <summary>Returns the signature of a peer's start; empty if there is no start.</summary>
    private ReadOnlySpan<byte> ProofOf(ReplicaId peer, StartMark mark)
    {
        foreach (var (known, signature) in _proofs[peer.Index])
        {
            if (!mark.IsNone && known == mark) return signature;
        }

        return [];
    }

    private void Remember(ReplicaId peer, StartMark mark, ReadOnlySpan<byte> signature)
    {
        var proofs = _proofs[peer.Index];
        if (mark.IsNone || !ProofOf(peer, mark).IsEmpty) return;
        if (proofs[1].Signature is not null && mark.Counter <= proofs[1].Mark.Counter) return; // The core refuses such a mark too.
        (proofs[0], proofs[1]) = (proofs[1], new(mark, signature.ToArray()));
    }

    private void Append(StartRecord kind, byte[] body) => _kernel.Journal.Append((byte)kind, body);
}
