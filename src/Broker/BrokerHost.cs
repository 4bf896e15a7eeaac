using Massif.Broker.Clients;
using Massif.Broker.Cores;
using Massif.Broker.Packets;
using Massif.Broker.Queues;
using Massif.Broker.Sessions;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Broker;

/// <summary>The MQTT broker of a gateway (docs/internals/protocols/broker.md).</summary>
/// <remarks>Synchronous and deterministic. It runs in the turns of the gateway, which calls <see cref="SetTime"/> first.</remarks>
public sealed class BrokerHost
{
    private const int TickMs = 1_000, TicksPerQuery = 5;
    private const int TicksUntilStoredTable = 3; // The stored table may be outdated, so the cores get a moment to send theirs.

    private readonly BrokerContext _context;
    private readonly TableVote _table;
    private readonly MessageStore _store;
    private readonly DirectIntake _direct;
    private readonly DirectLosses _losses;
    private readonly Outbox _outbox;
    private readonly SessionTable _sessions;
    private readonly Retention _retention;
    private readonly ConnectionTable _connections;
    private QueueErasure? _erasure;
    private bool _awaitsCores;
    private Instant _tickAt;
    private long _ticks;
    private bool _isDeleting, _isStopped;

    /// <summary>Opens the table, the queues and the sessions on the disk.</summary>
    /// <exception cref="Storage.StorageFormatException">A file has another format version.</exception>
    public BrokerHost(BrokerParts parts, in ClockReading now)
    {
        _context = new(parts) { Clock = now };
        _table = new(_context);
        _store = new(_context);
        _losses = new(_context, _store);
        (Feed, _direct) = (new(_context, _store, _losses), new(_context, _store, _losses));
        (_outbox, _sessions) = (new(_context), new(_context, _store));
        (_retention, _connections, _tickAt) = (new(_context, _store, _sessions), new(_context, _store, _sessions, _outbox), now.Now);
    }

    /// <summary>Gets the handler for the events of the clients' connections.</summary>
    public IClientEvents Clients => _connections;

    /// <summary>Gets the handler for the items that the cores attest.</summary>
    public FeedIntake Feed { get; }

    /// <summary>Gets the retained messages; null while they are fetched from the cores.</summary>
    public RetainedSet? Retained => _context.Retained.Ready ? _context.Retained.Agreed : null;

    /// <summary>Gets whether clients can connect.</summary>
    public bool IsServing => _connections.IsServing;

    /// <summary>Gets whether the gateway must sync its disk at the end of this turn.</summary>
    public bool MustSync => _context.MustSync;

    /// <summary>Gets whether <see cref="Erase"/> has yet to finish.</summary>
    public bool IsErasing => _erasure is not null;

    /// <summary>Gets when a turn is due although no input arrives.</summary>
    public Instant NextDeadline => _connections.HasWork || _isDeleting || _erasure?.HasWork == true ? _context.Now : _tickAt;

    /// <summary>Adds the memory that clients and cores can make a broker use.</summary>
    public static void AddTo(MemoryBound bound, MqttOptions limits)
    {
        bound.Add("buffers of MQTT connections", limits.ConnectionsMax, (3 * limits.PacketBytesMax) + (2 * ClientWire.BytesMax));
        bound.Add(
            "MQTT sessions", limits.ConnectionsMax + SessionTable.PersistentMax, 96 * (InFlight.MessagesMax + Publisher.ReceiveMaximum));
        bound.Add("subscriptions of large sessions", SubscriptionRequests.LargeSessionsMax, 1024 * SubscriptionRequests.SubscriptionsMax);
        bound.Add("published messages waiting for an edge", Outbox.BytesMax + Outbox.PauseBytes);
        bound.Add("cached and unsynced blocks of the queues", Lane.Count + 8, BlockCache.BytesMax);
        bound.Add("digests of crash-tolerant messages", DirectIntake.RememberedMax, 112);
        bound.Add("retained messages, with their index and votes", 8, RetainedSet.BytesMax);
    }

    /// <summary>Sets the time for the calls that follow.</summary>
    public void SetTime(in ClockReading now) => _context.Clock = now;

    /// <summary>Continues in the next epoch, with all clients and sessions.</summary>
    public void ChangeDomain(DomainDescription next)
    {
        _context.Parts = _context.Parts with { Domain = next };
        _table.ForgetVotes();
        if (_context.Retained.Fetch is not null) _context.Retained.Refetch();
    }

    /// <summary>The link to a core was established.</summary>
    public void OnLinkUp(ReplicaId core)
    {
        _table.Query(core);
        _context.Retained.Fetch?.Query(core);
    }

    /// <summary>Processes a table or crash-tolerant messages. Returns false for any other frame, and for a malformed one.</summary>
    public bool OnFrame(ReplicaId from, ReadOnlyMemory<byte> frame)
    {
        var type = (FrameType)Frames.TypeOf(frame.Span);
        if (type == FrameType.RetainedPage) return _context.Retained.Fetch?.OnPage(from, Frames.BodyOf(frame.Span)) != false;
        if (type != FrameType.TopicTable) return type == FrameType.TopicDirect && _direct.OnFrame(frame);
        if (_table.OnTable(from, frame[Frames.HeaderLength..])) OnTable();
        return true;
    }

    /// <summary>The domain was restarted from an earlier state.</summary>
    public void OnRecovery()
    {
        if (_table.OnRecovery()) OnTable();
    }

    /// <summary>Removes erased messages and alarms from the queues, and sends nothing meanwhile.</summary>
    /// <remarks>The caller first opens <see cref="Feed"/> again, which drops the items that wait and the retained messages.</remarks>
    public void Erase(ErasedIds erased) => _erasure = new(_context, _store, erased);

    /// <summary>Sets whether the gateway may have missed an erasure. Crash-tolerant messages wait only if the cores can tell.</summary>
    public void Withhold(bool isUnconfirmed, bool hasQuorum)
    {
        _store.HasNews |= _context.WithholdsOrdered && !isUnconfirmed;
        (_context.WithholdsOrdered, _awaitsCores) = (isUnconfirmed, isUnconfirmed && hasQuorum);
    }

    /// <summary>So many of the bundles that were passed to <see cref="IEdgeLink.Send"/> are durable.</summary>
    public void OnDurable(long bundles)
    {
        _connections.WakeAll(static connection => connection.WaitsForEdge);
        _outbox.OnDurable(bundles);
    }

    /// <summary>The gateway has requested a sync of everything appended so far.</summary>
    public void OnSyncRequested(long ticket)
    {
        _context.MustSync = false;
        Feed.OnSyncRequested(ticket);
        _erasure?.OnSyncRequested(ticket);
        foreach (var log in _store.Logs) log.Cache.OnSyncRequested(ticket);
    }

    /// <summary>The disk has completed a sync.</summary>
    public void OnSynced(long ticket)
    {
        Feed.OnSynced(ticket);
        _erasure?.OnSynced(ticket);
        foreach (var log in _store.Logs) log.Cache.OnSynced(ticket);
    }

    /// <summary>Disconnects all clients and saves their sessions.</summary>
    public void Stop()
    {
        _connections.Advance();
        (_isStopped, _connections.IsServing) = (true, false);
        foreach (var connection in _connections.All) connection.Disconnect(Reason.ShuttingDown);
    }

    /// <summary>Ends a turn, and does what is due.</summary>
    public void EndTurn()
    {
        var hasTable = _table.IsKnown && (_table.IsConfirmed || _ticks >= TicksUntilStoredTable);
        AdvanceErasure();
        _connections.Groups.Refresh();
        _isDeleting = hasTable && _retention.Advance();
        if (hasTable) Feed.Advance();
        _losses.ReportOverdue();
        if (!IsServing && !_isStopped && hasTable && _store.IsOpen)
        {
            _connections.IsServing = true;
            _connections.WakeAll(static _ => true);
        }

        if (_store.HasNews) _connections.WakeAll(static connection => connection.IsSubscribed);
        _store.HasNews = false;
        _connections.Advance();
        if (_context.Now >= _tickAt) Tick();
        _outbox.Flush();
        _context.SaveClock();
    }

    private void AdvanceErasure()
    {
        _erasure?.Advance();
        if (_erasure?.IsDone == true) _erasure = null;
        var withholds = IsErasing || _awaitsCores;
        _store.HasNews |= _context.WithholdsAll && !withholds;
        _context.WithholdsAll = withholds;
    }

    private void OnTable()
    {
        foreach (var connection in _connections.All) connection.OnTable();
        _sessions.OnTable();
    }

    private void Tick()
    {
        _tickAt = _context.Now.PlusMilliseconds(TickMs);
        if (_ticks++ % TicksPerQuery == 0)
            for (byte core = 0; core < _context.Parts.Domain.Replicas.Count; core++) _table.Query(new(core));
        foreach (var connection in _connections.All) connection.Tick();
        _connections.WakeAll(static connection => connection.IsSubscribed); // Their cursors follow the feed.
        _connections.Groups.IsStale = true;
        if (IsServing) _sessions.Tick();
        _context.Retained.Tick();
        _outbox.SendHeartbeat();
        _context.MustSync |= _store.Logs[Lane.Direct].Cache.NeedsSync;
        _context.Parts.Counters.Of("massif_mqtt_sessions").Value = _sessions.All.Count;
        _context.Parts.Counters.Of("massif_mqtt_queue_bytes").Value = _store.Bytes;
    }
}
