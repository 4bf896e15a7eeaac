using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Start;
using Massif.Reb.Wire;
using Massif.Storage;
using Massif.Telemetry;

namespace Massif.Reb.Registers;

/// <summary>A core's quorum registers: frames and storage for <see cref="RegisterReplica"/> and <see cref="RegisterCopy"/>.</summary>
public sealed class RegisterProtocol : IProtocol, IRegisterReplicaEffects
{
    private const int ExpiryIntervalMs = 60_000;

    private readonly IKernel _kernel;
    private readonly StartProtocol _start;
    private readonly DomainDescription _domain;
    private readonly RegisterMembership _membership;
    private readonly RegisterStore _store = new();
    private readonly RegisterReplica _replica;
    private readonly RegisterLog _log;
    private readonly ExpiryClockLog _expiry;
    private readonly RegisterErrors _errors;
    private readonly Counters.Counter _count;
    private readonly Counters.Counter _copying;
    private RegisterCopy? _copy;
    private Instant? _expiryDue;
    private bool _hasSeenDataLoss;

    /// <summary>Creates the protocol and reads the registers from the disk.</summary>
    public RegisterProtocol(IKernel kernel, StartProtocol start)
    {
        var parts = kernel.Parts;
        (_kernel, _start, _domain, _errors) = (kernel, start, parts.Domain, new(parts.Counters));
        (_count, _copying) = (parts.Counters.Of("massif_registers"), parts.Counters.Of("massif_registers_copying"));
        _membership = new(_domain[parts.Self].Since, (byte)_domain.Quorums.Replicas, (byte)_domain.Quorums.Faults);
        _log = new(parts.Disk, kernel.Journal, _membership.Since == 1 ? _membership : default);
        _replica = new(_store, _domain.Gateways.Count, this);
        foreach (var stored in _log.Values) _store.Restore(stored);
        _expiry = new(parts.Disk, "expiry", hasData: _store.Count > 0);
    }

    /// <inheritdoc />
    public string Name => "registers";

    /// <inheritdoc />
    public IReadOnlyCollection<byte> FrameTypes => [(byte)FrameType.RegisterPageRequest, (byte)FrameType.RegisterPage];

    /// <inheritdoc />
    public IReadOnlyCollection<byte> GatewayFrameTypes { get; } = [(byte)FrameType.RegisterRequest];

    /// <inheritdoc />
    public Instant? NextDeadline => Instant.Earlier(_expiryDue, _copy?.NextDeadline);

    bool IRegisterReplicaEffects.CanPersist => !_kernel.Journal.IsBehind;

    /// <inheritdoc />
    public void Start(in ClockReading now)
    {
        // The registers are older than the file of their clock. If all of them seem to have expired, the wall clock is suspect.
        if (_expiry.Clock.IsNew && _log.Values.Max(stored => (long?)stored.KeepUntil) is { } last && last <= now.WallNanoseconds)
            _expiry.Clock.Note(last - RegisterStore.LifetimeNanosecondsMax, now.Now.Nanoseconds);
        _log.Forget(_store.Expire(ExpiryTime(now)));
    }

    /// <inheritdoc />
    public bool OnGatewayFrame(NodeIndex from, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        if (RegisterFrames.ReadRequest(Frames.BodyOf(frame.Span)) is not { } request) return false;
        UpdateReadiness(now.Now);
        if (_replica.OnRequest(from.Value, request, now.Now, now.WallNanoseconds) is { } response)
            _kernel.SendLowPriority(from, RegisterFrames.Build(response));
        return true;
    }

    /// <inheritdoc />
    public bool OnFrame(ReplicaId from, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        var body = Frames.BodyOf(frame.Span);
        if (Frames.TypeOf(frame.Span) == (byte)FrameType.RegisterPage)
        {
            if (RegisterFrames.ReadPage(body) is not { } received) return false;
            _copy?.OnPage(from, received, now.Now, ExpiryTime(now));
            return true;
        }

        if (RegisterFrames.ReadPageRequest(body) is not { } request) return false;
        UpdateReadiness(now.Now);
        if (!_start.IsSettled) return true; // It is not known yet whether this replica is ready. The request will be repeated.
        if (_replica.OnPageRequest(from, request, now.Now) is { } page)
            _kernel.SendLowPriority(_domain.NodeOf(from), RegisterFrames.Build(page));
        return true;
    }

    /// <inheritdoc />
    public void OnDeadline(in ClockReading now)
    {
        _copy?.OnDeadline(now.Now);
        if (_expiryDue is not { } due || now.Now < due) return;
        _expiryDue = null;
        _log.Forget(_store.Expire(ExpiryTime(now)));
    }

    /// <inheritdoc />
    public void EndTurn(in ClockReading now)
    {
        UpdateReadiness(now.Now);
        _log.Compact();
        _expiry.Clock.Advance(now.WallNanoseconds, now.Now.Nanoseconds);
        if (_store.Count > 0) _kernel.Journal.CountAppended(_expiry.SaveIfDue());
        if (_store.Count > 0) _expiryDue ??= now.Now.PlusMilliseconds(ExpiryIntervalMs);
        (_count.Value, _copying.Value) = (_store.Count, _copy is null ? 0 : 1);
    }

    /// <inheritdoc />
    public void AddTo(MemoryBound bound)
    {
        if (_domain.Gateways.Count == 0) return;
        bound.Add("quorum registers", _store.Capacity, RegisterValue.DataBytesMax + 640);
        bound.Add("digests of registers being copied", 2L * _store.Capacity * (_domain.Replicas.Count - 1), 128);
    }

    bool IRegisterEffects.Verify(SignedRegister value) =>
        _kernel.Parts.Verifier.VerifyRegister(new(value.Signer), value.Id, value.Signature.Span);

    void IRegisterEffects.Count(RegisterError error) => _errors.Add(error);

    void IRegisterReplicaEffects.Persist(StoredRegister stored) => _log.Append(stored);

    void IRegisterReplicaEffects.Send(ReplicaId to, RegisterPageRequest request)
    {
        if (_kernel.Parts.Links.IsUp(_domain.NodeOf(to))) _kernel.SendAtOnce(to, RegisterFrames.Build(request));
    }

    private long ExpiryTime(in ClockReading now)
    {
        _expiry.Clock.Advance(now.WallNanoseconds, now.Now.Nanoseconds);
        return _expiry.Clock.TimeFor(RegisterStore.LifetimeNanosecondsMax);
    }

    /// <summary>Begins and ends the copy (Q9). Whether the disk is empty or outdated is known once the start has settled (R13).</summary>
    private void UpdateReadiness(Instant now)
    {
        if (_domain.Gateways.Count == 0) return;
        if (_start.EchoForbidden && !_hasSeenDataLoss)
        {
            _hasSeenDataLoss = true;
            _log.Append(default(RegisterMembership));
        }

        if (_log.Membership != _membership && _start.IsSettled)
            _copy ??= new(_domain.Quorums, _kernel.Self, _store, _kernel.Parts.NextNonce(), this, now) { SolePredecessor = SoleCore() };
        if (_copy is { IsDone: true })
        {
            _copy = null;
            _log.Append(_membership);
        }

        // If only n or f has changed, the core has all that it acknowledged, and responds while it copies.
        _replica.IsReady = _start.IsSettled && _log.Membership.Since == _membership.Since;
    }

    private ReplicaId? SoleCore() =>
        _domain.PreviousFaults == 0 && _domain.Replicas.Where(core => core.Since < _domain.Epoch).ToList() is [var sole]
            ? _domain.ReplicaOf(sole.Index)
            : null;
}
