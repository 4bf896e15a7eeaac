using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Reb.Protocols.Order;

/// <summary>Exchanges samples for <see cref="StateComparison"/>, states who has diverged, and starts repairs (T20, T21).</summary>
/// <remarks>Requires feature level 3. Add it after the order, so that it sees the cuts of the same turn.</remarks>
public sealed class DivergenceProtocol : IProtocol
{
    private const int SampleLength = sizeof(ulong) + Digest.Length;
    private const int PeriodMs = 60_000; // Of agreed time. All replicas sample the first cut of each.
    private const int IdleMs = 2_000;
    private const int IdleBytesPerMs = 1_024; // Hashing blocks the protocol thread, so a large state is sampled less often.
    private const int StatementMs = 60_000; // A statement outlasts a quick repair.
    private const long AlarmInterval = 3_600_000_000_000;

    private readonly IKernel _kernel;
    private readonly DomainDescription _domain;
    private readonly OrderProtocol _order;
    private readonly Func<ushort, long> _lastAlarmOf;
    private readonly StateComparison _comparison;
    private readonly Dictionary<CoreStatement, Instant> _statements = []; // With their expiry; at most one per peer.
    private readonly VerdictCounters _onSamples;
    private readonly Counters.Counter _diverged, _repairs;
    private long? _period;
    private StateSample? _ofPeriod; // Taken in this turn.
    private bool _maySample;
    private Instant _nextPeriodSample, _nextIdleSample;
    private Instant? _idleDue;
    private ulong? _height;
    private ReplicaSet _differing; // At any comparison in this turn.

    /// <summary>Creates the protocol for one replica.</summary>
    /// <param name="kernel">The kernel.</param>
    /// <param name="order">The total order.</param>
    /// <param name="lastAlarmOf">Returns the agreed time of the last alarm about a node; 0 for none.</param>
    public DivergenceProtocol(IKernel kernel, OrderProtocol order, Func<ushort, long> lastAlarmOf)
    {
        (_kernel, _domain, _order, _lastAlarmOf) = (kernel, kernel.Parts.Domain, order, lastAlarmOf);
        _comparison = new(kernel.Self, _domain.Quorums);
        _onSamples = kernel.VerdictsOn("state_samples");
        _diverged = kernel.Parts.Counters.Of("massif_state_diverged");
        _repairs = kernel.Parts.Counters.Of("massif_state_repairs_total");
    }

    /// <inheritdoc />
    public string Name => "divergence";

    /// <inheritdoc />
    public IReadOnlyCollection<byte> FrameTypes => [(byte)FrameType.StateSamples];

    /// <inheritdoc />
    public Instant? NextDeadline { get; private set; }

    /// <summary>Gets or sets what withdraws everything that was derived from the wrong state, when a repair begins.</summary>
    public Action? Withdraw { get; set; }

    /// <summary>Gets whether two states are attested, so that an operator must choose.</summary>
    public bool IsSplit => _comparison.IsSplit;

    /// <summary>Gets whether this replica knows that its state is wrong, and has not replaced it yet.</summary>
    public bool HasDiverged => _comparison.HasDiverged || _order.IsRepairing;

    /// <inheritdoc />
    public void Start(in ClockReading now) => _order.CutApplied += OnCut;

    /// <inheritdoc />
    public bool OnFrame(ReplicaId from, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        var reader = new WireReader(Frames.BodyOf(frame.Span));
        var epoch = reader.UInt32();
        var samples = new StateSample[Math.Min(reader.Rest.Length / SampleLength, StateComparison.MaxSamples)];
        for (var i = 0; i < samples.Length; i++) samples[i] = new(reader.UInt64(), reader.Digest());
        if (!reader.OkAndEmpty) return false;
        _onSamples.Count(epoch == _domain.Epoch ? Verdict.Accepted : Verdict.Old);
        if (epoch != _domain.Epoch) return true;
        _comparison.OnSamples(from, samples, now.Now);
        NoteDiffering();
        return true;
    }

    /// <inheritdoc />
    public void OnLink(NodeIndex node, bool isUp, in ClockReading now)
    {
        if (isUp && _comparison.Own.Count > 0 && _domain.ReplicaOf(node) is { } peer) SendSamples(ReplicaSet.Of(peer));
    }

    /// <inheritdoc />
    public void EndTurn(in ClockReading now)
    {
        if (_order.LacksStart || _order.Core.Agreed.HasEnded)
        {
            NextDeadline = null;
            return;
        }

        Sample(now.Now);
        UpdateStatements(now);
        if (now.Now >= _comparison.RepairDue)
        {
            _comparison.OnRepair(now.Now);
            _repairs.Add();
            Withdraw?.Invoke();
            _order.BeginRepair(now.Now);
        }

        _diverged.Value = HasDiverged || IsSplit ? 1 : 0;
        NextDeadline = Instant.Earlier(_idleDue, _comparison.RepairDue);
        foreach (var expiry in _statements.Values) NextDeadline = Instant.Earlier(NextDeadline, expiry);
    }

    private void OnCut(long time)
    {
        var period = time / (PeriodMs * 1_000_000L);
        if (period != (_period ?? period) && _maySample && _ofPeriod is null) _ofPeriod = Hash(out _);
        _period = period;
    }

    private void Sample(Instant now)
    {
        if (_ofPeriod is { } sample)
        {
            Publish(sample, now);
            _ofPeriod = null;
            _nextPeriodSample = now.PlusMilliseconds(PeriodMs / 4); // A replica that catches up skips most periods.
        }

        _maySample = now >= _nextPeriodSample;
        var height = _order.IsRepairing ? null : _order.Core.Applied?.Height;
        if (height != _height) _idleDue = height is null ? null : now.PlusMilliseconds(IdleMs);
        _height = height;
        if (_idleDue < _nextIdleSample) _idleDue = _nextIdleSample;
        if (_idleDue is not { } due || now < due) return;
        _idleDue = null;
        if (Hash(out var bytes) is { } idle) Publish(idle, now);
        _nextIdleSample = now.PlusMilliseconds(bytes / IdleBytesPerMs);
    }

    private StateSample? Hash(out int bytes) => _order.Digests.HashState(out bytes) is { } state
        ? new(_order.Core.Applied!.Height, Digest.Read(Convert.FromHexString(state.Digest)))
        : null;

    private void Publish(StateSample sample, Instant now)
    {
        _comparison.AddOwn(sample, now);
        NoteDiffering();
        SendSamples(ReplicaSet.FirstOf(_domain.Replicas.Count).Without(_kernel.Self));
    }

    private void NoteDiffering() => _differing = new(_differing.Bits | _comparison.Differing.Bits);

    private void SendSamples(ReplicaSet to)
    {
        var frame = ReplicaFrames.New(FrameType.StateSamples, sizeof(uint) + (SampleLength * _comparison.Own.Count), out var writer);
        writer.UInt32(_domain.Epoch);
        foreach (var sample in _comparison.Own)
        {
            writer.UInt64(sample.Height);
            writer.Digest(sample.State);
        }

        foreach (var peer in to) _kernel.Send(peer, frame);
    }

    private void UpdateStatements(in ClockReading now)
    {
        if (_differing.IsEmpty && _statements.Count == 0) return;
        foreach (var (statement, expiry) in _statements)
            if (now.Now >= expiry || statement != StatementAbout((ushort)statement.Subject)) _statements.Remove(statement);
        foreach (var peer in _differing)
        {
            var node = _domain.NodeOf(peer).Value;
            var isRecent = Math.Abs(_order.Core.Agreed.Time - _lastAlarmOf(node)) < AlarmInterval && _lastAlarmOf(node) != 0;
            if (!isRecent) _statements[StatementAbout(node)] = now.Now.PlusMilliseconds(StatementMs);
        }

        _differing = default;
        _order.Core.SetStatements(_statements.Keys, now.Now, Name);
    }

    private CoreStatement StatementAbout(ushort node) => DivergenceStatement.About(node, _lastAlarmOf(node));
}
