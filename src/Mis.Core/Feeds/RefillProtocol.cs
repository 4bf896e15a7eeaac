using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Feeds;
using Massif.Telemetry;

namespace Massif.Mis.Core.Feeds;

/// <summary>Fetches the part of the feed that a replica skipped (F8 to F10 in docs/internals/protocols/forwarding.md).</summary>
/// <remarks>It follows the hash chain backward, so it can verify each response on its own, whoever sent it.</remarks>
internal sealed class RefillProtocol : IProtocol
{
    private const byte SyncKind = 200; // A journal record without meaning: when it is durable, so is the store.
    private const int RetryMs = 500;
    private const int TimeoutMs = 30_000;
    private const int BytesPerMs = 256; // A peer that sends faster than this never reaches the timeout.

    private readonly IKernel _kernel;
    private readonly DomainDescription _domain;
    private readonly Feed _feed;
    private readonly Func<StreamIncarnation, ulong, ReadOnlyMemory<byte>?> _read;
    private readonly RefillServer _server;
    private readonly VerdictCounters _onRequest, _onResponse;
    private readonly Counters.Counter _fetched, _abandoned;
    private readonly Queue<FeedHole> _holes = new(); // Those after the current one, newest first.
    private readonly Queue<(FeedHole Hole, long Record)> _unsynced = new(); // Each is one stored record.
    private FeedHole? _hole;
    private (FeedRecord Record, ReadOnlyMemory<byte> Bytes, ulong Batch)? _open; // A verified record, and the next batch that it lacks.
    private ReplicaSet _lacking, _deleted; // Who has reported that about the last record of the hole.
    private Instant? _timeout; // From then on the end of the epoch does not wait for f silent peers.
    private Instant? _giveUp;
    private bool _isOverdue;
    private ulong _needed = ulong.MaxValue; // The lowest missing position that a gateway has needed.
    private int _restores = -1;
    private int _peer;
    private int _pageCost;
    private bool _wantsBatches;

    public RefillProtocol(IKernel kernel, Feed feed, Func<StreamIncarnation, ulong, ReadOnlyMemory<byte>?> read)
    {
        (_kernel, _domain, _feed, _read) = (kernel, kernel.Parts.Domain, feed, read);
        _server = new(kernel, feed, read);
        _peer = kernel.Self.Index;
        feed.Await = Await;
        feed.IsFetching = IsFetching;
        (_onRequest, _onResponse) = (kernel.VerdictsOn("refill_request"), kernel.VerdictsOn("refill_response"));
        _fetched = kernel.Parts.Counters.Of("massif_feed_refilled_entries_total");
        _abandoned = kernel.Parts.Counters.Of("massif_feed_refills_abandoned_total");
    }

    public string Name => "feed refill";

    public IReadOnlyCollection<byte> FrameTypes { get; } =
        [(byte)FrameType.RefillRequest, (byte)FrameType.RefillRecord, (byte)FrameType.RefillBatch, (byte)FrameType.RefillLack];

    public IReadOnlyCollection<RecordKind> RecordKinds { get; } = [new(SyncKind)];

    public Instant? NextDeadline { get; private set; }

    /// <summary>Gets whether what this replica skipped as a member is durable here, or only silent peers can still have it (F9).</summary>
    public bool MaySignEnd =>
        KnowsHoles && (_hole is not { } hole || IsBeforeJoining(hole) || _isOverdue) && _unsynced.Count == 0;

    private bool KnowsHoles => _restores == _feed.Restores && !_feed.IsWithdrawn;

    /// <summary>Gets the hole that is being fetched. Entries from before this replica joined wait until a gateway needs them.</summary>
    private FeedHole? Wanted => _hole is { } hole && (!IsBeforeJoining(hole) || hole.Last >= _needed) ? hole : null;

    public bool OnFrame(ReplicaId from, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        var (type, body) = ((FrameType)Frames.TypeOf(frame.Span), frame[Frames.HeaderLength..]);
        if (type == FrameType.RefillRequest)
        {
            if (RefillFrames.ReadRequest(body.Span) is not { } request) return false;
            _onRequest.Count(_server.Serve(from, request, now.Now));
            return true;
        }

        if (!RefillFrames.TryRead(body, out var position, out var content)) return false;
        if (type == FrameType.RefillLack && content.Length != 1) return false;
        var verdict = Wanted is not { } hole || _kernel.Journal.IsBehind ? Verdict.NotWanted
            : type == FrameType.RefillRecord ? TakeRecord(hole, position, content)
            : type == FrameType.RefillBatch ? TakeBatch(hole, position, content)
            : TakeLack(hole, from, position, isDeleted: content.Span[0] != 0, now.Now);
        _onResponse.Count(verdict);
        if (verdict == Verdict.Accepted && type != FrameType.RefillLack) OnProgress(RefillServer.CostOf(content), now.Now);
        return true;
    }

    public void OnLink(NodeIndex node, bool isUp, in ClockReading now)
    {
        if (isUp && !_kernel.Parts.Links.IsUp(_domain.Replicas[_peer].Index)) NextDeadline = null;
    }

    public void OnDurable(long record, in ClockReading now)
    {
        while (_unsynced.TryPeek(out var first) && first.Record <= record) _feed.Refilled.Publish(_unsynced.Dequeue().Hole);
    }

    public void EndTurn(in ClockReading now)
    {
        if (!KnowsHoles) FindHoles();
        while (_hole?.Last < _feed.Log.Retained) MoveTo(null);
        _isOverdue = now.Now >= _timeout && _lacking.Count >= _domain.Replicas.Count - 1 - _domain.Quorums.Faults;
        if (Wanted is { } due && now.Now >= NextDeadline && IsUnavailable(due, now.Now)) Abandon();
        while (Wanted is { } hole && !_feed.Refilled.TryReserve(hole.Last)) Abandon();
        if (Wanted is null) (NextDeadline, _timeout) = (null, null);
        else if (NextDeadline is null || now.Now >= NextDeadline) Request(isOtherPeer: true, now.Now);
        _feed.Refilled.DropBelow(_feed.Log.Retained);
    }

    public void AddTo(MemoryBound bound) =>
        bound.Add("index of fetched entries of the feed", RefillStore.MaxEntries, RefillStore.IndexBytes);

    private bool Await(ulong position)
    {
        var highest = !KnowsHoles ? _feed.Head : _unsynced.TryPeek(out var first) ? first.Hole.Last : _hole?.Last ?? 0;
        if (position > highest) return false;
        _needed = Math.Min(_needed, position);
        return true;
    }

    private bool IsFetching(ulong position) => !KnowsHoles
        || (_unsynced.TryPeek(out var first) ? position <= first.Hole.Last : position <= Wanted?.Last && !_isOverdue);

    private bool IsBeforeJoining(FeedHole hole) => hole.Link.Epoch < _domain[_kernel.Parts.Self].Since;

    private void FindHoles()
    {
        _hole = null;
        _holes.Clear();
        if (_unsynced.Count > 0 || _feed.IsWithdrawn) return; // A wrong state has a wrong chain.
        _restores = _feed.Restores;
        _feed.Refilled.Unpublish();
        foreach (var hole in _feed.Log.FindHoles(_feed.Head, _feed.Link)) _holes.Enqueue(_feed.Refilled.Publish(hole));
        MoveTo(null);
    }

    /// <summary>Continues with the rest of the current hole, or else with the next one.</summary>
    private void MoveTo(FeedHole? rest)
    {
        var since = Math.Max(1, _feed.LastRestart.Epoch); // The chain does not reach behind a disaster recovery.
        while (rest is not { } hole || hole.First > hole.Last || hole.Link.Epoch < since)
        {
            (NextDeadline, _wantsBatches) = (null, true);
            rest = _holes.Count > 0 ? _holes.Dequeue() : null;
            if (rest is null) break;
        }

        _hole = rest;
        _open = null;
        _lacking = _deleted = default;
        _giveUp = null;
        _isOverdue = false;
    }

    private Verdict TakeRecord(FeedHole hole, ulong position, ReadOnlyMemory<byte> bytes)
    {
        if (position != hole.Last || _open is not null) return Verdict.NotWanted;
        if (Digest.Of(bytes.Span) != hole.Link.Digest) return Verdict.Unauthentic;
        var record = FeedRecord.Read(bytes.Span);
        Advance(hole, record, bytes, record.First);
        return Verdict.Accepted;
    }

    private Verdict TakeBatch(FeedHole hole, ulong position, ReadOnlyMemory<byte> payload)
    {
        if (_open is not var (record, bytes, wanted) || position != wanted) return Verdict.NotWanted;
        var hash = record[position].Head.PayloadHash;
        if (Digest.Of(payload.Span) != hash) return Verdict.Unauthentic;
        _feed.Refilled.AddBatch(position, hash, payload.Span);
        _kernel.Journal.CountAppended(payload.Length);
        _giveUp = null;
        Advance(hole, record, bytes, position + 1);
        return Verdict.Accepted;
    }

    /// <summary>Waits for the next batch of a record from a position on, or stores the record if there is none.</summary>
    private void Advance(FeedHole hole, FeedRecord record, ReadOnlyMemory<byte> bytes, ulong position)
    {
        while (position <= record.Last && record[position].Head.Kind != OutputItemKind.Batch) position++;
        if (_wantsBatches && position <= record.Last)
        {
            _open = (record, bytes, position);
            return;
        }

        _feed.Refilled.AddRecord(bytes);
        _kernel.Journal.CountAppended(bytes.Length);
        _kernel.Journal.Append(SyncKind, new byte[1]);
        _unsynced.Enqueue((hole with { First = record.First }, _kernel.Journal.LastRecord));
        _fetched.Add(record.Entries.Count);
        MoveTo(hole.Before(record.First, record.Previous.GetValueOrDefault()));
    }

    private Verdict TakeLack(FeedHole hole, ReplicaId from, ulong position, bool isDeleted, Instant now)
    {
        if (position != hole.Last) return Verdict.NotWanted;
        if (isDeleted) _deleted = _deleted.With(from);
        if (_lacking.Contains(from)) return Verdict.Duplicate;
        _lacking = _lacking.With(from);
        _timeout ??= now.PlusMilliseconds(TimeoutMs);
        if (from.Index == _peer) NextDeadline = null; // The next peer is asked in this turn.
        return Verdict.Accepted;
    }

    private void OnProgress(int cost, Instant now)
    {
        if (_timeout is { } timeout)
            _timeout = Instant.Earlier(timeout.PlusMilliseconds(cost / BytesPerMs), now.PlusMilliseconds(TimeoutMs));
        _pageCost += cost;
        if (_pageCost >= RefillServer.PageBytes && Wanted is not null) Request(isOtherPeer: false, now);
    }

    /// <summary>Returns whether a correct replica has deleted the next record or batch, or no peer has it (F10).</summary>
    /// <remarks>Time alone is no reason: a silent peer may be the one correct replica that has it.</remarks>
    private bool IsUnavailable(FeedHole hole, Instant now)
    {
        var others = _domain.Replicas.Count - 1;
        if (_deleted.Count >= _domain.Quorums.OneCorrect || _lacking.Count == others)
            _giveUp ??= now.PlusMilliseconds(others * RetryMs); // Each peer is asked once more.
        return now >= _giveUp || (_isOverdue && IsPastRetention(hole));
    }

    /// <summary>Returns whether this replica has deleted the first batch that it stored after a hole.</summary>
    private bool IsPastRetention(FeedHole hole)
    {
        var cursor = new FeedCursor();
        for (var position = _feed.Log.Index.NextAbove(hole.Last) ?? 0; _feed.Log.Find(position, cursor) is { } record; position++)
            if (record[position].Head is { Kind: OutputItemKind.Batch } head) return _read(head.Source, head.Seq) is null;
        return false;
    }

    /// <summary>Gives up the batches of a hole, or then the hole. Alarms and decisions are retained longer than batches.</summary>
    private void Abandon()
    {
        _abandoned.Add();
        NextDeadline = null;
        _wantsBatches = false;
        if (_open is var (record, bytes, position)) Advance(_hole!.Value, record, bytes, position);
        else MoveTo(null);
    }

    private void Request(bool isOtherPeer, Instant now)
    {
        for (var i = 0; isOtherPeer && i < _domain.Replicas.Count; i++)
        {
            _peer = (_peer + 1) % _domain.Replicas.Count;
            if (_peer != _kernel.Self.Index && _kernel.Parts.Links.IsUp(_domain.Replicas[_peer].Index)) break;
        }

        NextDeadline = now.PlusMilliseconds(RetryMs);
        _pageCost = 0;
        if (_peer == _kernel.Self.Index || _kernel.Journal.IsBehind) return;
        var hole = _hole!.Value;
        _kernel.Send(new((byte)_peer), RefillFrames.Build(new(hole.First, hole.Last, _open?.Batch ?? 0, _wantsBatches)));
    }
}
