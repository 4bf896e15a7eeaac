namespace Massif.Reb.Protocol;

/// <summary>
/// Reliable broadcast of batches at one replica, for all streams: Bracha broadcast with ECHO of digests and windows
/// (docs/internals/protocols/broadcast.md).
/// </summary>
/// <remarks>
/// <para>
/// Guarantees agreement, integrity, totality and, for a correct source, validity, with f Byzantine replicas and without assumptions
/// about timing. Sources: Bracha 1987, fig. 1; ECHO on INITIAL only is from Cachin, Guerraoui and Rodrigues 2011, algorithm 3.18.
/// DONE, windows, announcements and FETCH let it run without end with limited memory, over links that lose messages, and across
/// restarts.
/// </para>
/// <para>
/// The host checks MACs and hashes and carries out the effects in order. It appends every record to one journal, syncs once per
/// turn, and sends the messages of a turn only after that sync. A vote costs a dictionary look-up and a few set operations and
/// allocates nothing. <see cref="Bound"/> returns the limit of the memory.
/// </para>
/// </remarks>
public sealed partial class ReliableBroadcast
{
    /// <summary>Bytes that each batch adds to a page of the journal.</summary>
    private const int JournalEntryBytes = 44;

    /// <summary>Additional cost of a look-up in the journal, in bytes: the disk reads at least one block.</summary>
    private const int JournalBlockBytes = 4 * 1024;

    private readonly ReplicaId _self;
    private readonly Quorums _quorums;
    private readonly BroadcastOptions _options;
    private readonly PeerTable _peers;
    private readonly StreamTable _streams;
    private readonly Announcer _announcer;
    private readonly Fetcher _fetcher;
    private readonly FetchServer _fetchServer;
    private readonly ChainCatchUp _catchUp;
    private readonly StateTransfer _transfer;
    private readonly Queue<(long Record, StreamWindow Window, ulong Seq)> _notDurable = [];
    private bool _started;

    /// <summary>Creates the core. Restore its state, then call <see cref="Start"/>.</summary>
    public ReliableBroadcast(ReplicaId self, Quorums quorums, BroadcastOptions options)
    {
        options.Validate();
        Invariant.Holds(self.Index < quorums.Replicas);
        (_self, _quorums, _options) = (self, quorums, options);
        _peers = new(self, quorums.Replicas);
        _streams = new(self, quorums, options);
        _fetchServer = new(quorums.Replicas, options);
        _announcer = new(_peers, _streams, _fetchServer, options);
        _fetcher = new(self, _peers, options);
        _catchUp = new(quorums.Replicas, _peers, options);
        _transfer = new(quorums, _peers, _catchUp, options);
    }

    /// <summary>Gets whether this replica sends no ECHO in this epoch (R13).</summary>
    public bool EchoForbidden { get; private set; }

    /// <summary>Gets when <see cref="OnDeadline"/> is due; null if there is no deadline.</summary>
    public Instant? NextDeadline => _started
        ? Instant.Earlier(
            Instant.Earlier(_announcer.NextDeadline, _fetcher.NextDeadline),
            Instant.Earlier(_transfer.NextDeadline, _catchUp.NextDeadline))
        : null;

    /// <summary>Gets when every STATUS is repeated next.</summary>
    public Instant? NextFullStatus => _announcer.NextFullStatus;

    /// <summary>Gets the numbers of objects that this core holds.</summary>
    public Footprint Footprint => _streams.Footprint;

    /// <summary>Gets the cost of reading one page of the journal, in bytes.</summary>
    private int LookUpBytes => JournalBlockBytes + (_options.CheckpointInterval * JournalEntryBytes);

    /// <summary>Returns the largest numbers of objects that this core can hold for this number of streams.</summary>
    public Footprint Bound(int streams) => _streams.Bound(streams);

    /// <summary>Returns whether this replica has a window for an incarnation.</summary>
    public bool Knows(StreamIncarnation incarnation) => _streams.Find(incarnation) is not null;

    /// <summary>Adds the progress of every incarnation, in order of enrolment.</summary>
    public void CopyTips(ICollection<StreamTip> tips)
    {
        foreach (var incarnation in _streams.Incarnations)
        {
            var pending = incarnation.Open - (int)(incarnation.Low - 1 - incarnation.Durable);
            tips.Add(new(incarnation.Incarnation, incarnation.Low - 1, incarnation.Confirmed, incarnation.Chain, pending));
        }
    }

    /// <summary>
    /// Returns for each incarnation the lowest seq that not yet <see cref="Quorums.CorrectMajority"/> replicas have delivered, as far as
    /// they said so: the journal must not lose it.
    /// </summary>
    /// <remarks>So at least f + 1 correct replicas always have everything themselves, and can name a checkpoint to one that has
    /// not.</remarks>
    public IEnumerable<Tip> NotYetAtEnough()
    {
        foreach (var window in _streams.Incarnations)
        {
            var lows = new ulong[_quorums.Replicas];
            for (var i = 0; i < lows.Length; i++) lows[i] = i == _self.Index ? window.Low : window.Peers[i].Low;
            Array.Sort(lows);
            var lowest = lows[^_quorums.CorrectMajority];
            if (lowest < window.Low) yield return new(window.Incarnation, lowest);
        }
    }

    /// <summary>
    /// An INITIAL whose payload matches the hash in its header. <paramref name="digest"/> is the hash of the header, and <paramref
    /// name="authentic"/> says whether the MAC entry for this replica is valid (R2, R3, R12).
    /// </summary>
    public Verdict OnInitial(
        in InstanceId instance, in Digest digest, in EncodedBatch batch, bool authentic, Instant now, IBroadcastEffects effects)
    {
        if (Refuse(instance) is { } refused) return refused;
        if (batch.Payload.Length > _options.PayloadBytesMax) return Verdict.TooLarge;
        var window = _streams.Find(instance.Incarnation);
        if (window is null && !authentic) return Verdict.Unauthentic;
        window ??= Enrolled(_streams.EnrolByInitial(instance.Incarnation));
        if (window is null) return Verdict.TooManyIncarnations;
        if (OutsideWindow(window, instance.Seq) is { } outside) return outside;

        var known = window.Find(instance.Seq);
        if (!authentic && known is null) return Verdict.Unauthentic;
        if (WouldHold(known, digest, authentic) && !MayHold(window, instance.Seq, now, effects)) return Verdict.Early;
        var open = window.FindOrOpen(instance.Seq);
        if (authentic && open.Initial is null)
        {
            open.Initial = digest;
            Hold(open, digest, batch, effects); // Payload and ECHO are records of one turn, so of one sync (R3).
            EchoOnce(open, digest, now, effects);
            Filled(open, asAnswer: false, now, effects);
            return Verdict.Accepted;
        }

        if (authentic && open.Initial != digest && open.AccuseOnce(_self))
            effects.Accuse(EvidenceKind.SourceEquivocation, default, instance, open.Initial.GetValueOrDefault(), digest);
        if (FillsDecision(open, digest))
        {
            Hold(open, digest, batch, effects); // R12: correct replicas have verified a decided batch.
            Filled(open, asAnswer: false, now, effects);
            return Verdict.Accepted;
        }

        if (!authentic) return Verdict.Unauthentic;
        return open.Initial == digest ? Verdict.Duplicate : Verdict.Equivocation;
    }

    /// <summary>Returns whether an instance is in the window of a known incarnation, and has had no INITIAL.</summary>
    public bool Awaits(in InstanceId instance) =>
        Refuse(instance) is null && _streams.Find(instance.Incarnation) is { } window && OutsideWindow(window, instance.Seq) is null
        && window.Find(instance.Seq)?.Initial is null;

    /// <summary>A vote that arrived over the direct link of <paramref name="from"/> (R1).</summary>
    public Verdict OnVote(ReplicaId from, in Vote vote, Instant now, IBroadcastEffects effects)
    {
        if (Refuse(from, vote.Instance) is { } refused) return refused;
        if (vote.Kind > VoteKind.Done) return Verdict.NotEntitled;
        var window = FindOrName(from, vote.Instance.Incarnation);
        if (window is null) return Verdict.UnknownIncarnation;
        if (OutsideWindow(window, vote.Instance.Seq) is { } outside) return outside;

        var open = window.FindOrOpen(vote.Instance.Seq);
        var verdict = open.Record(from, vote.Kind, vote.Digest);
        if (verdict == Verdict.Accepted) Counted(open, vote.Digest, now, effects);
        else if (verdict == Verdict.Equivocation && open.AccuseOnce(from)) AccuseVoter(open, from, vote, effects);
        return verdict;
    }

    /// <summary>GONE: the peer has deleted everything of the incarnation below <paramref name="low"/>.</summary>
    public Verdict OnGone(ReplicaId from, StreamIncarnation incarnation, ulong low, Instant now, IBroadcastEffects effects)
    {
        if (Refuse(from, new(_options.Epoch, incarnation.Stream, incarnation.Number, low)) is { } refused) return refused;
        var window = FindOrName(from, incarnation);
        if (window is null) return Verdict.UnknownIncarnation;
        _fetcher.Gone(from, window, low, now, effects);
        _transfer.Gone(from, window, low, now, effects.Transfer);
        return Verdict.Accepted;
    }

    /// <summary>STATUS of a peer (R9).</summary>
    public Verdict OnStatus(ReplicaId from, in StreamStatus status, Instant now, IBroadcastEffects effects)
    {
        if (Refuse(from, new(_options.Epoch, status.Incarnation.Stream, status.Incarnation.Number, status.Low)) is { } refused)
            return refused;
        if (!_peers.NoteStart(from, status.StartCounter)) return Verdict.Old;
        var window = FindOrName(from, status.Incarnation);
        if (window is null) return Verdict.UnknownIncarnation;
        _announcer.StatusArrived(window, from, status, now, effects);
        return Verdict.Accepted;
    }

    /// <summary>FETCH of a peer (R7).</summary>
    public Verdict OnFetch(ReplicaId from, in InstanceId instance, in Digest digest, Instant now, IBroadcastEffects effects)
    {
        if (Refuse(from, instance) is { } refused) return refused;
        var window = FindOrName(from, instance.Incarnation);
        if (window is null) return Verdict.UnknownIncarnation;
        if (instance.Seq < window.Floor)
        {
            if (!_fetchServer.Allow(from, instance, 0, now)) return Verdict.Refused;
            var floor = new InstanceId(_options.Epoch, instance.Stream, instance.IncarnationNumber, window.Floor);
            effects.SendGone(from, floor);
            return Verdict.Accepted;
        }

        var isInJournal = instance.Seq < window.Memory.Floor; // Digest and length are known only after reading.
        var length = 0;
        if (!isInJournal && !IsHeld(window, instance.Seq, digest, out length)) return Verdict.Refused;
        var cost = isInJournal ? LookUpBytes : length; // The amount to read.
        if (!_fetchServer.Allow(from, instance, cost, now)) return Verdict.Refused;
        var sent = effects.SendPayload(from, instance, digest);
        if (isInJournal) _fetchServer.Charge(from, sent);
        return Verdict.Accepted;
    }

    /// <summary>
    /// A peer's answer to FETCH; <paramref name="digest"/> is the hash of the header that the host has calculated (R7).
    /// </summary>
    public Verdict OnPayload(
        ReplicaId from, in InstanceId instance, in Digest digest, in EncodedBatch batch, Instant now, IBroadcastEffects effects)
    {
        if (Refuse(from, instance) is { } refused) return refused;
        if (_streams.Find(instance.Incarnation)?.Find(instance.Seq) is not { } open || !open.IsDecided) return Verdict.NotWanted;
        if (open.IsComplete) return Verdict.Duplicate;
        var asked = Fetcher.Awaits(open, from);
        if (FillsDecision(open, digest) && MayHold(open.Window, instance.Seq, now, effects))
        {
            Hold(open, digest, batch, effects);
            Filled(open, asked, now, effects);
            return Verdict.Accepted;
        }

        if (!asked || FillsDecision(open, digest)) return Verdict.NotWanted;
        effects.Accuse(EvidenceKind.WrongPayload, ReplicaSet.Of(from), instance, open.Decided.Digest, digest);
        _fetcher.Rotate(open, now, effects);
        return Verdict.NotWanted;
    }

    /// <summary>The direct link to a peer is up or was replaced, so frames in flight may be lost (R9).</summary>
    public void OnPeerConnected(ReplicaId peer, Instant now, IBroadcastEffects effects)
    {
        Invariant.Holds(peer != _self && peer.Index < _quorums.Replicas);
        _peers.Connect(peer);
        if (_started) _announcer.PeerConnected(peer, now, effects);
    }

    /// <summary>The direct link to a peer is down. Nothing is sent to it until the link is up again.</summary>
    public void OnPeerDisconnected(ReplicaId peer) => _peers.Disconnect(peer);

    /// <summary>A source became reachable. It gets the STATUS of all its incarnations.</summary>
    public void OnSourceConnected(ushort source, Instant now, IBroadcastEffects effects)
    {
        if (_started) _announcer.SourceConnected(source, effects);
    }

    /// <summary>Sends every source the STATUS of its incarnations.</summary>
    public void TellSources(IBroadcastEffects effects)
    {
        if (_started) _announcer.TellSources(effects);
    }

    /// <summary>
    /// Tells the core that the journal has all delivered digests and payloads of an incarnation from this seq on. Retention has
    /// deleted the older ones, and requests for them are answered GONE (R11). Before <see cref="Start"/> the seq may be lower than
    /// the restored state; after it, the seq only rises.
    /// </summary>
    public void OnRetention(StreamIncarnation incarnation, ulong oldest)
    {
        if (_streams.Find(incarnation) is { } window) window.Retain(_started ? Math.Max(oldest, window.Floor) : oldest);
    }

    /// <summary>Tells the core, before anything is restored, that batches are also ordered: sources keep them until then.</summary>
    public void AwaitOrder() => _streams.AwaitsOrder = true;

    /// <summary>The total order has ordered an incarnation up to this seq.</summary>
    public void OnOrdered(StreamIncarnation incarnation, ulong seq)
    {
        if (_streams.Find(incarnation) is { } window) _announcer.Ordered(window, seq);
    }

    /// <summary>All journal records up to this number are durable (R11).</summary>
    public void OnDurable(long record, Instant now, IBroadcastEffects effects)
    {
        while (_notDurable.TryPeek(out var next) && next.Record <= record)
        {
            _notDurable.Dequeue();
            if (next.Seq <= next.Window.Durable) // The record of a jump, or of a delivery before a jump.
            {
                next.Window.Confirm(next.Seq);
                _announcer.Changed(next.Window, tellPeers: false);
                continue;
            }

            var delivered = next.Window.Find(next.Seq);
            Invariant.Holds(delivered is not null);
            next.Window.ForgetDurable(next.Seq, delivered.Chain);
            _announcer.Changed(next.Window, tellPeers: false);
            DeliverInOrder(next.Window, now, effects);
        }
    }

    /// <summary>
    /// Ends a turn and reports the streams that changed (R9, R14). The host calls it after every turn, even if the turn consisted
    /// only of <see cref="OnDurable"/>, and then reads <see cref="NextDeadline"/>.
    /// </summary>
    public void EndTurn(Instant now, IBroadcastEffects effects)
    {
        if (!_started) return;
        _catchUp.EndTurn(now, effects.Transfer);
        _announcer.EndTurn(now, effects);
    }

    /// <summary>Processes expired deadlines. Late and early calls are harmless, because the state is checked first.</summary>
    public void OnDeadline(Instant now, IBroadcastEffects effects)
    {
        if (!_started) return;
        _fetcher.OnDeadline(now, effects);
        _transfer.OnDeadline(now, effects.Transfer);
        _catchUp.OnDeadline(now, effects.Transfer);
        _announcer.OnDeadline(now, effects);
    }
}
