namespace Massif.Reb.Protocol;

/// <summary>Sends STATUS, and announces votes to peers according to their STATUS (R9).</summary>
/// <remarks>
/// New votes are sent at once. This class repeats them for peers that missed them, because their window was closed or a link lost the
/// frame. It announces an instance when it enters the window of a peer, and the whole window when it counts as newly opened. If the
/// low of a peer does not rise although this replica has votes at or above it, the votes are repeated, at most once per RTO. The
/// timer checks only incarnations in which a connected peer is behind.
/// </remarks>
internal sealed class Announcer(PeerTable peers, StreamTable streams, FetchServer served, BroadcastOptions options)
{
    /// <summary>
    /// If a low does not rise, only the first few instances are the cause. So one frame of votes is repeated, not the whole window.
    /// </summary>
    private const int RepeatedInstances = 64;

    private readonly List<StreamWindow> _active = [];
    private readonly List<StreamWindow> _changed = [];
    private Instant? _nextTick, _nextFull;

    /// <summary>Gets or sets this replica's start counter (R13).</summary>
    public ulong StartCounter { get; set; }

    public Instant? NextDeadline { get; private set; }

    public Instant? NextFullStatus => _nextFull;

    /// <summary>The replica starts. All windows count as newly opened, in both directions.</summary>
    public void Start(Instant now, IBroadcastEffects effects)
    {
        foreach (var window in streams.Incarnations) Activate(window, now);
        SendAll(peers.Connected, source: null, effects, alsoSources: true);
        _nextFull = now.PlusMilliseconds(options.StatusPeriodMs);
        Schedule();
    }

    /// <summary>A peer connected. It gets every STATUS, and its windows count as newly opened.</summary>
    public void PeerConnected(ReplicaId peer, Instant now, IBroadcastEffects effects)
    {
        foreach (var window in streams.Incarnations) Activate(window, now);
        SendAll(ReplicaSet.Of(peer), source: null, effects);
        Schedule();
    }

    public void SourceConnected(ushort source, IBroadcastEffects effects) => SendAll(default, source, effects);

    public void TellSources(IBroadcastEffects effects) => SendAll(default, source: null, effects, alsoSources: true);

    /// <summary>This replica has voted. The votes are repeated to peers that make no progress.</summary>
    public void Voted(StreamWindow window, ulong seq, Instant now)
    {
        window.RaiseTop(seq);
        if (!window.IsActive) Activate(window, now);
    }

    /// <summary>The STATUS of an incarnation has changed. Peers need to know only about a new low.</summary>
    public void Changed(StreamWindow window, bool tellPeers)
    {
        window.TellSource = true;
        window.TellPeers |= tellPeers;
        if (window.IsListed) return;
        window.IsListed = true;
        _changed.Add(window);
    }

    /// <summary>The total order has ordered more of an incarnation: its source may delete that much.</summary>
    public void Ordered(StreamWindow window, ulong seq)
    {
        if (window.Ordered == seq) return;
        window.Ordered = seq;
        Changed(window, tellPeers: false);
        Schedule();
    }

    /// <summary>Processes the STATUS of a peer, and announces the instances that are new in its window.</summary>
    public void StatusArrived(StreamWindow window, ReplicaId from, in StreamStatus status, Instant now, IBroadcastEffects effects)
    {
        ref var view = ref window.Peers[from.Index];
        var session = peers.SessionOf(from);
        var opened = view.Session != session || status.Low < view.Low;
        view.Low = status.Low;
        view.High = Math.Clamp(status.High, status.Low + 1, status.Low + HaveBits.Capacity);
        if (view.Low < window.Top) Activate(window, now);
        if (opened && now < view.NextWhole)
        {
            view.Session = session - 1; // The whole window was announced recently, so the timer repeats it after the RTO.
            view.Deferred = session;
            view.Due = view.NextWhole;
            return;
        }

        if (opened) view.AnnouncedTo = view.Low;
        if (opened) view.NextWhole = now.PlusMilliseconds(options.RtoMs);
        view.Session = session;
        view.AnnouncedTo = Math.Max(view.Low, view.AnnouncedTo);
        if (view.AnnouncedTo < view.High) view.AnnouncedTo = Announce(window, from, view.AnnouncedTo, view.High, now, effects);
    }

    /// <summary>
    /// Sends the STATUS of the incarnations that changed, limited by the minimum time between two STATUS of one incarnation.
    /// </summary>
    public void EndTurn(Instant now, IBroadcastEffects effects)
    {
        var kept = 0;
        for (var i = 0; i < _changed.Count; i++)
        {
            var window = _changed[i];
            if (now < window.NextStatus)
            {
                _changed[kept++] = window;
                continue;
            }

            effects.SendStatus(window.TellPeers ? peers.Connected : default, window.TellSource, StatusOf(window));
            window.TellPeers = window.TellSource = window.IsListed = false;
            window.NextStatus = now.PlusMilliseconds(options.StatusSpacingMs);
        }

        _changed.RemoveRange(kept, _changed.Count - kept);
        if (streams.Incarnations.Count > 0) _nextFull ??= now.PlusMilliseconds(options.StatusPeriodMs);
        Schedule();
    }

    public void OnDeadline(Instant now, IBroadcastEffects effects)
    {
        if (now >= _nextFull)
        {
            SendAll(peers.Connected, source: null, effects, alsoSources: true);
            _nextFull = now.PlusMilliseconds(options.StatusPeriodMs);
        }

        if (now >= _nextTick) Tick(now, effects);
        EndTurn(now, effects);
    }

    /// <summary>
    /// Repeats votes to the peers whose low does not rise. Incarnations in which no peer is behind are removed from the list.
    /// </summary>
    private void Tick(Instant now, IBroadcastEffects effects)
    {
        var kept = 0;
        for (var i = 0; i < _active.Count; i++)
        {
            var window = _active[i];
            window.IsActive = false;
            foreach (var peer in peers.Connected) window.IsActive |= TellIfLagging(window, peer, now, effects);
            if (window.IsActive) _active[kept++] = window;
        }

        _active.RemoveRange(kept, _active.Count - kept);
        _nextTick = kept == 0 ? null : now.PlusMilliseconds(options.RtoMs);
    }

    private bool TellIfLagging(StreamWindow window, ReplicaId peer, Instant now, IBroadcastEffects effects)
    {
        ref var view = ref window.Peers[peer.Index];
        var unheard = view.Session != peers.SessionOf(peer);
        var lags = unheard || view.Low < window.Top;
        if (!unheard && (!lags || view.Low != view.LowAtTick))
        {
            (view.LowAtTick, view.Backoff) = (view.Low, 0);
            view.Due = now.PlusMilliseconds(options.RtoMs);
            return lags;
        }

        if (now < view.Due) return true;
        var end = unheard ? view.High : Math.Min(view.High, view.Low + RepeatedInstances);
        var announcedTo = Announce(window, peer, view.Low, end, now, effects);
        if (view.Deferred == peers.SessionOf(peer))
        {
            // Everything requested by that STATUS is now sent. Otherwise every later instance would wait for the timer, up to a
            // second each.
            (view.Session, view.AnnouncedTo, view.Deferred, view.Backoff) = (view.Deferred, announcedTo, 0, 0);
        }

        view.Due = view.NextWhole = now.PlusMilliseconds(Math.Min(options.RtoMaxMs, options.RtoMs << ++view.Backoff));
        view.Backoff = Math.Min(view.Backoff, 10);
        return true;
    }

    /// <summary>Announces the instances of a range to one peer: GONE, DONE, or the ECHO and READY of this replica (R9).</summary>
    /// <remarks>
    /// If only the payload was deleted, it sends GONE and READY: another replica may still have the payload, and its DONE alone would
    /// not decide. Digests that are no longer in memory are read from the journal. The number of announced digests per second is
    /// limited, so the method returns the end of the range that was announced. The rest follows when the low of the peer rises, or
    /// does not rise for some time.
    /// </remarks>
    private ulong Announce(StreamWindow window, ReplicaId peer, ulong from, ulong end, Instant now, IBroadcastEffects effects)
    {
        var only = ReplicaSet.Of(peer);
        var to = Math.Min(end, window.Top);
        if (from < to && from < window.Floor) effects.SendGone(peer, window.Id(options.Epoch, window.Floor));
        var first = Math.Max(from, Math.Min(window.Floor, window.Memory.Floor));
        if (first < Math.Min(to, window.Low))
        {
            var wanted = (int)(Math.Min(to, window.Low) - first);
            var allowed = served.AllowDigests(peer, wanted, now);
            if (allowed < wanted) to = end = first + (ulong)allowed;
        }

        var inMemory = Math.Max(from, window.Memory.Floor);
        var inJournal = Math.Max(from, window.Floor);
        if (inJournal < Math.Min(inMemory, to))
            effects.SendDones(peer, window.Id(options.Epoch, inJournal), (int)(Math.Min(inMemory, to) - inJournal));
        for (var seq = inMemory; seq < to; seq++)
        {
            if (window.Memory.TryGet(seq, out var delivered, out _))
            {
                effects.SendVote(only, new(seq < window.Floor ? VoteKind.Ready : VoteKind.Done, window.Id(options.Epoch, seq), delivered));
                continue;
            }

            if (window.Find(seq) is not { } instance) continue;
            if (instance.OwnEcho is { } echo) effects.SendVote(only, new(VoteKind.Echo, window.Id(options.Epoch, seq), echo));
            if (instance.OwnReady is { } ready) effects.SendVote(only, new(VoteKind.Ready, window.Id(options.Epoch, seq), ready));
        }

        return end;
    }

    private void Activate(StreamWindow window, Instant now)
    {
        if (window.IsActive) return;
        window.IsActive = true;
        _active.Add(window);
        foreach (ref var view in window.Peers.AsSpan())
            (view.Due, view.Backoff, view.LowAtTick) = (now.PlusMilliseconds(options.RtoMs), 0, view.Low);
        _nextTick ??= now.PlusMilliseconds(options.RtoMs);
    }

    private void SendAll(ReplicaSet to, ushort? source, IBroadcastEffects effects, bool alsoSources = false)
    {
        foreach (var window in streams.Incarnations)
        {
            if (source is null || window.Incarnation.Stream.Source == source)
                effects.SendStatus(to, alsoSources || source is not null, StatusOf(window));
        }
    }

    private StreamStatus StatusOf(StreamWindow window)
    {
        var have = default(HaveBits);
        for (var offset = 0; offset < options.Window && window.Open > 0; offset++)
            if (window.Find(window.Low + (ulong)offset) is { NeedsInitial: false }) have.Set(offset);
        return new(StartCounter, window.Incarnation, window.Low, window.High, Math.Min(window.Confirmed, window.Ordered), have);
    }

    private void Schedule()
    {
        NextDeadline = Instant.Earlier(_nextTick, _nextFull);
        foreach (var window in _changed) NextDeadline = Instant.Earlier(NextDeadline, window.NextStatus);
    }
}
