using System.Globalization;
using System.Security.Cryptography;
using Massif.Domain;

namespace Massif.Reb.Links;

/// <summary>
/// A link that consists of one connection for each uplink, of which one carries the traffic. Frames are kept until they are acknowledged
/// and are resent after a switch, so a switch neither loses nor reorders any. The link ends with its last connection.
/// </summary>
/// <remarks>See docs/internals/protocols/uplinks.md. Thread-safe.</remarks>
internal sealed class MultiLink : IPeerLink
{
    private const int AckBytes = 256 * 1024;
    private const int RoundTripSamples = 3;

    private readonly Lock _lock = new();
    private readonly ulong _id = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)));
    private readonly NodeIndex _peer;
    private readonly bool _isDialler;
    private readonly LinkOptions _options;
    private readonly LinkCounters _counters;
    private readonly Action<UplinkSwitch> _onSwitch;
    private readonly UplinkSelector _selector;
    private readonly ResendQueue _queue;
    private readonly ITimer _timer; // Runs only while there is traffic.
    private readonly TaskCompletionSource<FrameReceiver> _receiver = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<string> _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

    // Not disposed: they have no timer or handle, and connections may still use them while they end.
    private readonly CancellationTokenSource _closed = new();
    private readonly SemaphoreSlim _delivery = new(1);
    private ulong? _peerId;
    private ulong _delivered;
    private uint _generation;
    private long _waitingSince;
    private bool _isTimerSet;

    /// <summary>Prepares a link. Its first connection must be added with <see cref="TryAdd"/>.</summary>
    public MultiLink(AuthenticatedConnection first, LinkOptions options, LinkCounters counters, Action<UplinkSwitch> onSwitch)
    {
        (_peer, PeerMachine, PeerStartNonce, _isDialler) = (first.Peer.Index, first.PeerMachine, first.PeerStartNonce, first.IsDialled);
        (_options, _counters, _onSwitch) = (options, counters, onSwitch);
        SupportedLevel = LevelNegotiation.LevelOf(first.Tls.NegotiatedApplicationProtocol);
        _selector = new(_isDialler, Probe);
        _queue = new(options.QueueBytesMax, options.QueueFramesMax);
        _timer = options.Time.CreateTimer(_ => OnTimer(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <inheritdoc />
    public byte PeerMachine { get; }

    /// <inheritdoc />
    public int SupportedLevel { get; }

    /// <inheritdoc />
    public ulong PeerStartNonce { get; }

    /// <inheritdoc />
    public string Remote => _selector.Active?.Link.Remote ?? "";

    /// <inheritdoc />
    public UplinkTag? Uplink => _selector.Active?.Tag;

    /// <inheritdoc />
    public long QueuedBytes => _queue.Bytes;

    /// <inheritdoc />
    public int QueuedFrames => _queue.Count;

    /// <inheritdoc />
    public bool IsClosed => _ended.Task.IsCompleted;

    /// <inheritdoc />
    public CancellationToken Closed => _closed.Token;

    /// <summary>Adds a connection, which must then be served. Returns null if it cannot belong to this link.</summary>
    /// <param name="connection">The connection. It replaces an older one of the same uplink.</param>
    /// <param name="counters">The counters of its uplink.</param>
    public UplinkConnection? TryAdd(AuthenticatedConnection connection, LinkCounters counters)
    {
        lock (_lock)
        {
            if (IsClosed || connection.PeerStartNonce != PeerStartNonce || connection.PeerMachine != PeerMachine) return null;
            var added = new UplinkConnection(connection, _options, counters, OnWritten, OnPartialFrame);
            var older = _selector.Connections.FirstOrDefault(one => one.Tag.Index == added.Tag.Index);
            _selector.Add(added, _options.Now);
            Probe(added);
            if (older is not null) Drop(older, "replaced by a newer connection");
            if (_isDialler && _selector.Active is null) SwitchTo(added, _generation + 1, "");
            return added;
        }
    }

    /// <summary>Reads and writes on a connection until it ends.</summary>
    public async Task ServeAsync(UplinkConnection connection)
    {
        await using var link = connection.Link;
        await ((Task)_receiver.Task).WaitAsync(link.Closed).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var reason = await link.RunAsync((_, frame, closed) => ReceiveAsync(connection, frame, closed));
        await Task.Yield(); // The connection may have been aborted on this thread, under the lock.
        if (link.IsCarried) EndEpoch(Link.EndResponse);
        if (link.Offence is not null) Abort(reason);
        lock (_lock) Drop(connection, reason);
    }

    /// <inheritdoc />
    public async Task<string> RunAsync(FrameReceiver receiver)
    {
        _receiver.SetResult(receiver);
        var reason = await _ended.Task;
        await _delivery.WaitAsync(CancellationToken.None); // Never released, because no frame may follow the end of the link.
        return reason;
    }

    /// <inheritdoc />
    public bool TrySend(ReadOnlyMemory<byte> frame)
    {
        lock (_lock)
        {
            if (IsClosed || !_queue.TryAdd(frame)) return false;
            if (_queue.Count == 1) _waitingSince = _options.Now;
            Feed();
            SetTimer();
            return true;
        }
    }

    /// <inheritdoc />
    public void Abort(string reason)
    {
        lock (_lock)
        {
            if (!_ended.TrySetResult(reason)) return;
            foreach (var connection in _selector.Connections) connection.Link.Abort(reason);
            _ = _closed.CancelAsync(); // Its callbacks must not run under the lock.
        }
    }

    /// <inheritdoc />
    public void EndEpoch(ReadOnlyMemory<byte> frame)
    {
        lock (_lock)
        {
            if (IsClosed) return;
            foreach (var connection in _selector.Connections) connection.Link.EndEpoch(frame);
            Abort(Link.Carried);
        }
    }

    /// <inheritdoc />
    public void Tick(long now)
    {
        lock (_lock)
        {
            foreach (var connection in _selector.Connections)
            {
                // A metered connection may be silent for long, but not after a probe.
                if (connection.ProbedAt is { } at && connection.Link.SilenceSince(at, now) > _options.SilenceMax.TotalMilliseconds)
                    connection.Link.Abort("the peer timed out");
                connection.Link.Tick(now);
            }

            Select(now);
        }
    }

    /// <inheritdoc />
    public void Forgive(long now)
    {
        lock (_lock)
        {
            foreach (var connection in _selector.Connections) connection.Link.Forgive(now);
        }
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync()
    {
        Abort("closed");
        return _timer.DisposeAsync();
    }

    private async ValueTask ReceiveAsync(UplinkConnection from, ReadOnlyMemory<byte> frame, CancellationToken closed)
    {
        if (Frames.TypeOf(frame.Span) == Frames.Ping)
        {
            lock (_lock) OnControl(from, UplinkControl.Read(Frames.BodyOf(frame.Span)));
            return;
        }

        lock (_lock)
        {
            if (from.Next is null) from.Link.Reject(LinkRefusal.BadUplink);
            from.IsDelivering = true;
            SetTimer();
        }

        await _delivery.WaitAsync(closed);
        try
        {
            // Only the end of the whole link cancels a delivery. Otherwise it would be unknown whether the frame counts.
            var isNew = from.Next++ == _delivered;
            if (isNew) await (await _receiver.Task)(_peer, frame, _closed.Token);
            lock (_lock) OnDelivered(from, frame.Length, isNew);
        }
        finally
        {
            _delivery.Release();
        }
    }

    private void OnDelivered(UplinkConnection from, int bytes, bool isNew)
    {
        if (isNew)
        {
            _delivered++;
            _counters.FramesIn++;
            _counters.BytesIn += bytes;
        }

        from.IsDelivering = false;
        from.UnacknowledgedBytes += bytes;
        AcknowledgeSoon(from);
    }

    private void OnPartialFrame(UplinkConnection from)
    {
        lock (_lock) AcknowledgeSoon(from); // On a slow uplink, a large frame takes longer than the silence that causes a switch.
    }

    private void OnWritten()
    {
        lock (_lock) Feed();
    }

    private void OnControl(UplinkConnection from, UplinkControl? message)
    {
        if (from.Link.IsClosed) return;
        if (message is { } any && (_peerId ??= any.LinkId) != any.LinkId)
        {
            Abort("the peer has started a new link");
            return;
        }

        // Before the first reply, these numbers may be those of a link that this end has lost. The peer then detects the new id.
        if (message is not { } control || control.Delivered > _queue.Acknowledged + (ulong)_queue.Count || control.Next > _delivered)
        {
            if (message is null || from.Replies > 0) from.Link.Reject(LinkRefusal.BadUplink);
            else Abort("the peer continues a link that has ended");
            return;
        }

        OnAcknowledged(control.Delivered);
        if (control.Kind == UplinkControlKind.Probe) Send(from, UplinkControlKind.Reply);
        if (control.Kind == UplinkControlKind.Resume) OnResume(from, control);
        if (control.Kind != UplinkControlKind.Reply) return;
        from.OnReply(_options.Now);
        if (from.Replies < RoundTripSamples) Probe(from);
        Select(_options.Now);
    }

    private void OnAcknowledged(ulong delivered)
    {
        var hasSkipped = false;
        while (_queue.Acknowledged < delivered)
        {
            _counters.BytesOut += _queue.RemoveOldest(out var wasUnsent);
            _counters.FramesOut++;
            hasSkipped |= wasUnsent;
        }

        // They arrived over the previous connection, so the numbers on the active one jump.
        if (hasSkipped && _selector.Active is { } active) Send(active, UplinkControlKind.Resume);
    }

    /// <summary>Follows a switch of the peer. If both ends switch at the same time, the choice of the dialler wins.</summary>
    private void OnResume(UplinkConnection from, UplinkControl resume)
    {
        from.Next = resume.Next;
        if (resume.Generation < _generation || (resume.Generation == _generation && _isDialler)) return;
        _generation = resume.Generation;
        var before = _selector.Active;
        if (from == before) return;
        if (before is not null && before.Rank < from.Rank) FailOver(from, _generation, "the peer got no response");
        else SwitchTo(from, _generation, "the peer switched");
    }

    private void OnTimer()
    {
        lock (_lock)
        {
            _isTimerSet = false;
            // While the receiver is busy nothing is read, so the peer must be told that the connection still works.
            foreach (var connection in _selector.Connections.Where(one => one.OwesAck || one.IsDelivering)) Acknowledge(connection);
            Select(_options.Now);
            if (_queue.Count > 0 || _selector.Connections.Any(one => one.IsDelivering)) SetTimer();
        }
    }

    private void SetTimer()
    {
        if (_isTimerSet || IsClosed) return;
        _isTimerSet = true;
        _timer.Change(TimeSpan.FromMilliseconds(UplinkSelector.CheckMs), Timeout.InfiniteTimeSpan);
    }

    private void Select(long now)
    {
        if (IsClosed) return;
        if (_selector.FailoverTarget(_queue.Count > 0 ? _waitingSince : null, now) is { } working)
            FailOver(working, _generation + 1, "no response");
        else if (_selector.FailbackTarget(now) is { } better) SwitchTo(better, _generation + 1, "a preferred uplink is available");
    }

    /// <summary>Closes the silent connection. A new one notices a recovery sooner than TCP's retransmissions would.</summary>
    private void FailOver(UplinkConnection next, uint generation, string reason)
    {
        var silent = _selector.Active!;
        _selector.Remove(silent, _options.Now);
        silent.Link.Abort(reason);
        SwitchTo(next, generation, reason);
    }

    private void Drop(UplinkConnection connection, string reason)
    {
        if (IsClosed || !_selector.Remove(connection, _options.Now)) return;
        connection.Link.Abort(reason);
        if (_selector.Connections.Count == 0) Abort(reason);
        else if (connection == _selector.Active) SwitchTo(_selector.Successor(_options.Now), _generation + 1, reason);
    }

    private void SwitchTo(UplinkConnection next, uint generation, string reason)
    {
        var before = _selector.Active;
        _selector.Activate(next, _options.Now);
        _generation = generation;
        _queue.Rewind();
        Send(next, UplinkControlKind.Resume);
        Probe(next); // So that a dead connection times out even without traffic.
        Feed();
        if (before is null || before.Tag.Index == next.Tag.Index) return;
        _counters.Switches++;
        _onSwitch(new(_peer, NameOf(before), NameOf(next), next.Tag.Cost, reason));
    }

    private string NameOf(UplinkConnection connection) => _isDialler
        ? _options.Uplinks[connection.Tag.Index].Name
        : string.Create(CultureInfo.InvariantCulture, $"#{connection.Tag.Index + 1}");

    private void Feed()
    {
        if (_selector.Active is not { Link: var link }) return;
        while (!link.IsClosed && link.QueuedBytes < UplinkConnection.FeedBytes && _queue.TryTake(out var frame)) Enqueue(link, frame);
    }

    private void AcknowledgeSoon(UplinkConnection connection)
    {
        connection.OwesAck = true;
        var isRecent = _options.Now - connection.AcknowledgedAt < UplinkSelector.CheckMs;
        if (isRecent && connection.UnacknowledgedBytes < AckBytes) SetTimer();
        else Acknowledge(connection);
    }

    private void Acknowledge(UplinkConnection connection)
    {
        (connection.OwesAck, connection.UnacknowledgedBytes, connection.AcknowledgedAt) = (false, 0, _options.Now);
        Send(connection, UplinkControlKind.Ack);
    }

    private void Probe(UplinkConnection connection)
    {
        if (connection.ProbedAt is not null) return;
        connection.ProbedAt = _options.Now;
        Send(connection, UplinkControlKind.Probe);
    }

    private void Send(UplinkConnection connection, UplinkControlKind kind) =>
        Enqueue(connection.Link, new UplinkControl(kind, _id, _delivered, _queue.Acknowledged, _generation).ToFrame());

    // A connection must not skip a frame, because frames are numbered by their position.
    private static void Enqueue(Link link, ReadOnlyMemory<byte> frame)
    {
        if (!link.TrySend(frame)) link.Abort("the peer is not reading");
    }
}
