using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Reb.Protocols.Order;
using Massif.Reb.Protocols.Presence;
using Massif.Reb.Protocols.Start;
using Massif.Reb.Protocols.Transfer;
using Massif.Reb.Protocols.Voters;
using Massif.Telemetry;

namespace Massif.Reb.Tests.Kernel;

/// <summary>A kernel with the protocols of a core replica, and additional parts of the test.</summary>
internal sealed class TestReplica
{
    private readonly ReplicaKernel _kernel;
    private readonly StartProtocol _start;
    private readonly BroadcastProtocol _broadcast;
    private readonly TransferProtocol _transfer;

    public TestReplica(ReplicaParts parts, Action<ReplicaKernel> add, bool hasOrder, in ClockReading now)
    {
        _kernel = new(parts);
        _start = _kernel.Add(new StartProtocol(_kernel));
        _broadcast = _kernel.Add(new BroadcastProtocol(_kernel, _start));
        _transfer = _kernel.Add(new TransferProtocol(_kernel, _broadcast));
        if (hasOrder)
        {
            Order = _kernel.Add(new OrderProtocol(_kernel, _start, _broadcast, _transfer, new(_kernel)));
            Voters = _kernel.Add(new VoterProtocol(_kernel, _start, _broadcast));
            if (parts.Domain.FeatureLevel >= FeatureLevels.Level2) _kernel.Add(new PresenceProtocol(_kernel, Order, static _ => default));
        }

        add(_kernel);
        if (_kernel.Applications.All.OfType<RecordingApplication>().FirstOrDefault() is { IsFeed: true } feed)
            _kernel.Add(new RollbackProtocol(_kernel, _start, () => feed.Batches));
        if (Order is not null && _kernel.Applications.All.OfType<DivergingApplication>().FirstOrDefault() is { } application)
            Divergence = _kernel.Add(new DivergenceProtocol(_kernel, Order, application.LastAlarmOf));
        _kernel.Start(now);
    }

    public OrderProtocol? Order { get; }

    public VoterProtocol? Voters { get; }

    public DivergenceProtocol? Divergence { get; }

    public ReliableBroadcast Core => _broadcast.Core;

    public BroadcastProtocol Broadcast => _broadcast;

    public TransferProtocol Transfer => _transfer;

    public ReplicaKernel Kernel => _kernel;

    public EvidenceLog Evidence => _kernel.Evidence;

    public bool IsSettled => _start.IsSettled;

    public bool EchoForbidden => _start.EchoForbidden;

    public ulong StartCounter => _start.Counter;

    public IReadOnlyCollection<StreamGap> Gaps => _transfer.Gaps;

    public long JournalBytes => _kernel.Journal.TotalBytes;

    public long PayloadBytesInMemory => _broadcast.PayloadBytesInMemory;

    public Instant? NextDeadline => _kernel.NextDeadline;

    public void Step(in HostInput input, in ClockReading now) => _kernel.Step(input, now);

    public void OnDeadline(in ClockReading now) => _kernel.OnDeadline(now);

    public void EndTurn(in ClockReading now) => _kernel.EndTurn(now);

    public void AddTo(MemoryBound bound) => _kernel.AddTo(bound);

    public bool TryRead(StreamIncarnation incarnation, ulong seq, out EncodedBatch batch) =>
        _broadcast.TryRead(incarnation, seq, out batch);

    public bool TryRead(in InstanceId instance, in Digest digest, out EncodedBatch batch) =>
        _broadcast.TryRead(instance, digest, out batch);
}
