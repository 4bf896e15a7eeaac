using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Feeds;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Replicated;
using Massif.Replicated.Alarms;

namespace Massif.Tests.Support;

/// <summary>A replica without the protocols: real batches, real rules, real alarms, a real feed.</summary>
public sealed class FakeReplica(string id, int alarmsKept = AlarmStore.CapacityDefault) : ICoreReadModel, ICorrelationOutput
{
    public static readonly SourceStream Stream = new("edge1", 0, 7);

    /// <summary>The rule of all replicas: two failed logins of one address in a minute.</summary>
    public static readonly RuleDefinition Rule = new()
    {
        Id = "logins",
        Version = 1,
        Title = "Failed logins",
        Where = "event.outcome == failure",
        Key = ["source.ip"],
        Threshold = 2,
        WindowSeconds = 60,
        CloseSeconds = 0,
    };

    private static readonly PastDecision[] OneDecision = [new(1, default, default, "ann", "domain", 2, ["core4 replaced"])];

    private readonly AlarmStore _store = new(alarmsKept, Math.Max(AlarmStore.BytesDefault, alarmsKept * 2_000L));
    private readonly AlarmTargets _targets = new();
    private readonly Feed _feed = new(new(), new MemoryDisk(), 64 * 1024 * 1024);
    private readonly ConcurrentDictionary<ulong, DeliveredBatch> _batches = new();
    private readonly List<ChainReport> _chain = [];
    private readonly Lazy<FakeOrder> _idle = new(FakeOrder.Idle);
    private Digest _tip;
    private int _alarmQuestions, _alarmsTold;
    private int _waiting;
    private volatile bool _hasOpenedFeed;

    /// <summary>Gets whether somebody follows the feed and has everything that is in it.</summary>
    public bool IsFollowed => Volatile.Read(ref _waiting) > 0;

    /// <summary>Gets whether somebody has opened the feed. Unlike <see cref="IsFollowed"/>, it holds once a stream has begun.</summary>
    public bool HasOpenedFeed => _hasOpenedFeed;

    /// <summary>Gets or sets a change of what is read from the feed, to simulate a Byzantine replica.</summary>
    public Func<FeedPart, FeedPart> LieInFeed { get; set; } = part => part;

    /// <summary>Gets or sets a change of every status, to simulate a Byzantine replica.</summary>
    public Func<ReplicaReport, ReplicaReport> Lie { get; set; } = status => status;

    /// <summary>Gets or sets the response of /v1/features.</summary>
    public CoreFeatures Features { get; set; } = new(FeatureLevels.Newest, FeatureLevels.Newest, 1, [], []);

    /// <summary>Gets or sets the definitions of outputs of this replica alone; null for those of the order.</summary>
    public (string Text, long Version)? Outputs { get; set; }

    /// <summary>Gets or sets the decisions that this replica alone tells; null for those of the order.</summary>
    public IReadOnlyList<PastDecision>? History { get; set; }

    /// <summary>Gets or sets a task that every query waits for, to simulate a silent replica.</summary>
    public Task Silence { get; set; } = Task.CompletedTask;

    /// <summary>Gets or sets what every question for a batch waits for.</summary>
    public Task SlowDisk { get; set; } = Task.CompletedTask;

    /// <summary>Gets how often one alarm was asked for.</summary>
    public int AlarmQuestions => Volatile.Read(ref _alarmQuestions);

    /// <summary>Gets how many alarms were in its answers to questions for the list, together.</summary>
    public int AlarmsTold => Volatile.Read(ref _alarmsTold);

    /// <summary>Creates a batch of failed logins, one per second from a given time on.</summary>
    public static byte[] Logins(
        long second, int count, string address = "192.0.2.1", string message = "Failed password", bool isReplayed = false,
        string? channel = null, string? host = null)
    {
        var builder = PerThread.Of<BatchBuilder>();
        builder.Reset();
        var draft = new EventDraft();
        for (var i = 0; i < count; i++)
        {
            draft.Reset(Encoding.UTF8.GetBytes(message));
            draft.TimeObserved = (second + i) * 1_000_000_000;
            draft.Outcome = EventOutcome.Failure;
            draft.Count = 1;
            if (isReplayed) (draft.Flags, draft.Time) = (EventFlags.Replayed, draft.TimeObserved);
            draft.SetText(EventField.Message, Encoding.UTF8.GetBytes(message));
            Assert.True(IpAddress.TryParse(Encoding.UTF8.GetBytes(address), out var ip));
            draft.SetAddress(EventField.SourceAddress, ip);
            if (host is not null) draft.SetText(EventField.Host, Encoding.UTF8.GetBytes(host));
            if (channel is not null) draft.Channel = EventChannel.Encode(channel);
            Assert.True(builder.TryAdd(draft));
        }

        return builder.Build();
    }

    public List<byte[]> Decisions { get; } = [];

    /// <summary>Gets or sets what takes each revision of an alarm first.</summary>
    public Func<Alarm, bool> Takes { get; set; } = static _ => true;

    /// <summary>Gets what people did with alarms, if there is no order.</summary>
    public AlarmTriage Triage => _idle.Value.Triage;

    /// <summary>Gets or sets what judges and orders decisions; null to take all and order none.</summary>
    public FakeOrder? Order { get; set; }

    /// <summary>Gets or sets whether it lists the alarms of <see cref="Order"/>, which have incidents, instead of its own.</summary>
    public bool ListsOrderedAlarms { get; set; }

    public (string Text, long Version) Rules { get; set; } = ("", 0);

    public CorrelationEngine Engine { get; set; } = new(RuleSet.Of(Rule)) { Channels = ["events", "payments"] };

    public Task<Rejection?> DecideAsync(ReadOnlyMemory<byte> decision, string sender, CancellationToken cancel)
    {
        lock (Decisions) Decisions.Add(decision.ToArray());
        var refusal = decision.Span.StartsWith("no"u8) ? "no" : null;
        return Task.FromResult(Order is { } order ? order.Decide(decision.Span) : Rejection.Invalid(refusal));
    }

    /// <summary>Queries the order, and then replaces what this replica is set up to report differently.</summary>
    public Task<T> QueryAsync<T>(Func<ReplicatedState, T> query, CancellationToken cancel)
    {
        var result = (Order ?? _idle.Value).Query(query);
        object? own = result switch
        {
            OutputsResponse when Outputs is var (text, version) => new OutputsResponse(text, version),
            RulesResponse { Version: 0 } => new RulesResponse(Rules.Text, Rules.Version),
            IReadOnlyList<PastDecision> => History ?? (Order is null ? OneDecision : null),
            null when Order is null && typeof(T) == typeof(Receipt) => new Receipt("", 1, null),
            _ => null,
        };
        return Task.FromResult(own is null ? result : (T)own);
    }

    public Task<Approval?> GetPermitAsync(string core, CancellationToken cancel) => Task.FromResult<Approval?>(null);

    public Task<RestartPoint> GetRestartPointAsync(CancellationToken cancel) =>
        Task.FromResult(new RestartPoint(new('0', 64), 7, 9, false, false));

    public Task<ReadOnlyMemory<byte>> GetRestartStateAsync(CancellationToken cancel) =>
        Task.FromResult<ReadOnlyMemory<byte>>("state"u8.ToArray());

    /// <summary>Gets the restarts that it got, and refused.</summary>
    public ConcurrentQueue<RestartRequest> Restarts { get; } = new();

    public Task<string?> RestartAsync(RestartRequest request, CancellationToken cancel)
    {
        Restarts.Enqueue(request);
        return Task.FromResult<string?>("no");
    }

    public ReadOnlyMemory<byte>? DescriptionAfter(uint epoch) => epoch == 1 ? (ReadOnlyMemory<byte>?)"name: x\n"u8.ToArray() : null;

    public FakeReplica Deliver(ulong seq, byte[] payload)
    {
        lock (_store)
        {
            var batch = new DeliveredBatch(Stream, seq, new(payload, payload.Length));
            _batches[seq] = batch;
            _tip = _tip.Chain(Digest.Of(payload));
            _chain.Add(new(seq, _tip.ToString()));
            var instance = new InstanceId(1, new(4, StreamClass.Bulk), Stream.Incarnation, seq);
            _feed.BeginCut(_chain.Count * 1_000_000_000L);
            _feed.Apply(new(instance, 0, payload.Length, payload.Length, Digest.Of(payload), 0, 0, default), payload);
            _targets.BeginBatch(Stream, seq, payload, payload.Length);
            Engine.OnBatch(Stream, seq, payload, this);
            _feed.EndCut();
        }

        return this;
    }

    /// <summary>Revises the alarms that have grown, which a core does after some time.</summary>
    public void Revise()
    {
        lock (_store)
        {
            _feed.BeginCut(_chain.Count * 1_000_000_000L);
            Engine.Finish(this, eventsCanFollow: true);
            _feed.EndCut();
        }
    }

    /// <summary>Orders the decision of an operator.</summary>
    public void Decide(PastDecision decision)
    {
        lock (_store)
        {
            _feed.BeginCut(_chain.Count * 1_000_000_000L);
            _feed.Add(decision, null, DomainTenant.Default);
            _feed.EndCut();
        }
    }

    /// <summary>Simulates retention: the payload is deleted, and the alarms remain.</summary>
    public void Forget(ulong seq) => _batches.TryRemove(seq, out _);

    public void Reject(ulong seq) => _batches[seq] = new(Stream, seq, new(new byte[] { 1, 2 }, 0));

    public void OnAlarm(Alarm alarm)
    {
        alarm = alarm.WithTarget(_store.TargetOf(alarm.Id) ?? _targets.Find(alarm));
        if (Takes(alarm) && _store.Add(alarm)) _feed.Add(alarm, DomainTenant.Default);
    }

    public IFeedReader OpenFeed(OutputContent content)
    {
        _hasOpenedFeed = true;
        return new Reader(this, content);
    }

    public Task<(uint Epoch, ulong Position)> GetFeedRestartAsync(CancellationToken cancel) => Task.FromResult((0u, 0UL));

    public async Task<ReplicaReport> GetStatusAsync(CancellationToken cancel)
    {
        await Silence.WaitAsync(cancel);
        lock (_store) return Lie(Status());
    }

    public FleetReports FleetReports { get; set; } = new([]);

    public Task<FleetReports> GetFleetReportsAsync(CancellationToken cancel) => Task.FromResult(FleetReports);

    public Task<PathsResponse> GetPathsAsync(CancellationToken cancel) => Task.FromResult(new PathsResponse(
        2, ["edge1"], [new("edge1", 0, "bulk", 1, 5, [new("core1", "relay1", false, true, true, false, 900, 0, 0, 1)])]));

    public async Task<CoreFeatures> GetFeaturesAsync(CancellationToken cancel)
    {
        await Silence.WaitAsync(cancel);
        return Features;
    }

    public async Task<AlarmPage> GetAlarmsAsync(long after, int limit, long? known, bool withMoves, CancellationToken cancel)
    {
        await Silence.WaitAsync(cancel);
        if (ListsOrderedAlarms) return Order!.Query(state => state.Triage.Store.After(after, limit, known, withMoves));
        lock (_store)
        {
            var page = _store.After(after, limit, known, withMoves);
            _alarmsTold += page.Alarms.Length;
            return page;
        }
    }

    public async Task<Alarm?> FindAlarmAsync(AlarmId id, CancellationToken cancel)
    {
        await Silence.WaitAsync(cancel);
        Interlocked.Increment(ref _alarmQuestions);
        if (ListsOrderedAlarms) return Order!.Query(state => state.Triage.Store.Find(id));
        lock (_store) return _store.Find(id);
    }

    public async Task<DeliveredBatch?> FindBatchAsync(string edge, ulong incarnation, ulong seq, CancellationToken cancel)
    {
        await Silence.WaitAsync(cancel);
        await SlowDisk.WaitAsync(cancel);
        return edge == Stream.Edge && incarnation == Stream.Incarnation ? _batches.GetValueOrDefault(seq) : null;
    }

    private ReplicaReport Status() => new()
    {
        NodeId = id,
        Version = "0.1.0",
        ProcessId = 4711,
        StartCounter = 3,
        Epoch = 1,
        VoteLog = "lost",
        RulesDigest = "d1",
        Alarms = _store.Alarms,
        AlarmsChanging = 0,
        EventsDelivered = _chain.Count,
        JournalBytes = 1_000,
        Streams =
        [
            new()
            {
                Edge = Stream.Edge,
                Class = Stream.Class,
                Incarnation = Stream.Incarnation,
                Delivered = (ulong)_chain.Count,
                Durable = (ulong)_chain.Count,
                Chain = [.. _chain.TakeLast(256)],
            },
        ],
        Peers = [new("edge1", "edge", true)],
        Reasons = [new("bad_mac", 2)],
    };

    private sealed class Reader(FakeReplica replica, OutputContent content) : IFeedReader
    {
        private readonly FeedReader _reader = new(
            replica._feed,
            content,
            tenant: 0,
            _ => Stream,
            (batches, _) => Task.FromResult(batches.Select(one => replica._batches.GetValueOrDefault(one.Seq))
                .Select(found => found is null ? null : new StoredBatch(new(default, found.Batch.Bytes))).ToArray()));

        // The locator completes at once, so nothing waits inside the lock.
        public Task<FeedPart> ReadAsync(ulong position, CancellationToken cancel) =>
            AskAsync(() => replica.LieInFeed(_reader.ReadAsync(position, cancel).GetAwaiter().GetResult()), cancel);

        public Task<(ulong Position, bool MayLack)> FindAsync(long? time, CancellationToken cancel) =>
            AskAsync(() => _reader.FindTime(time), cancel);

        public Task<long?> CountEventsAsync(ulong position, CancellationToken cancel) =>
            AskAsync(() => _reader.CountEvents(position), cancel);

        public async Task ReachAsync(ulong position, CancellationToken cancel)
        {
            Interlocked.Increment(ref replica._waiting);
            try
            {
                await replica._feed.Growth.ReachAsync(position, cancel);
            }
            finally
            {
                Interlocked.Decrement(ref replica._waiting);
            }
        }

        private async Task<T> AskAsync<T>(Func<T> question, CancellationToken cancel)
        {
            await replica.Silence.WaitAsync(cancel);
            lock (replica._store) return question();
        }
    }

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{id} at {_chain.Count}");
}
