using System.Buffers;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Replicated.Decisions;
using Massif.Replicated.Framework;
using Massif.Replicated.Level2;
using Massif.Replicated.Outages;
using Massif.Replicated.Posts;

namespace Massif.Replicated.Renewals;

/// <summary>Grants renewals to wardens, and tracks them until they finish (docs/internals/protocols/recovery.md).</summary>
public sealed class AgreedRenewals : StoredState, IOrderedApplication, IPostHandler
{
    private static readonly StateFormat Format = new StateFormat(Level2Json.Api)
        .With<RenewalState>("epoch version cores")
        .With<CoreRenewal>("core keys_since fresh_at grant last renewals attempts requested detected suspected reactive alarmed")
        .With<RenewalGrant>("number reason granted deadline new_epoch finished")
        .With<RenewalReason>("scheduled detected suspected requested")
        .With<Accusation>("time causes");

    private readonly DomainDescription _domain;
    private readonly DecisionHistory _history;
    private readonly OutageAlarms _outages;
    private readonly ICorrelationOutput _alarms;
    private RenewalState? _stored; // Unlike Current, it changes only in a cut: an epoch must begin with the bytes that the last one left.

    /// <summary>Creates the application without state.</summary>
    public AgreedRenewals(DomainDescription domain, DecisionHistory history, OutageAlarms outages, ICorrelationOutput alarms)
        : base("renewals", Format, domain.FeatureLevel)
    {
        (_domain, _history, _outages, _alarms) = (domain, history, outages, alarms);
        Restore([]);
    }

    /// <summary>Gets the state, which is immutable.</summary>
    public RenewalState Current { get; private set; } = null!;

    /// <summary>Gets the rules for that state.</summary>
    public RenewalRules Rules { get; private set; } = null!;

    /// <summary>Gets the function that says why kept evidence still depends on a core; it returns null if none does.</summary>
    internal Func<string, string?> StorageBlocker { get; init; } = static _ => null;

    /// <inheritdoc />
    public long? Deadline { get; private set; }

    /// <inheritdoc />
    public string Topic => RenewalApi.Topic;

    /// <summary>Converts nanoseconds since 1970 UTC.</summary>
    public static DateTimeOffset TimeOf(long time) => DateTimeOffset.UnixEpoch.AddTicks(time / 100);

    /// <summary>Returns the statement that permits new keys for a core; null unless it has an unused grant (W8).</summary>
    public byte[]? PermitFor(string core) =>
        Current.Find(core)?.Grant is { NewEpoch: null } grant ? Renewal.PermitStatement(core, grant.Deadline) : null;

    /// <inheritdoc />
    public Rejection? Check(Post post, long time)
    {
        if (!post.IsFromWarden || Current.Find(post.Node.Id) is not { } core)
            return new(RejectionCodes.Forbidden, "only the warden of a core can renew it");
        if (post.Body != RenewalApi.Ask)
        {
            return core.Grant is { NewEpoch: not null } grant && post.Body == RenewalApi.Done(grant.Number)
                ? null
                : Rejection.Invalid($"{core.Core} has no such renewal with new keys");
        }

        if (Rules.ReasonFor(core, TimeOf(time)) is null) return Rejection.Invalid($"no renewal of {core.Core} is due");
        var down = _domain.Replicas.Where(node => _outages.PhaseOf(node.Index.Value).IsDown).Select(node => node.Id);
        var blocker = Rules.Blocker(core, TimeOf(time), down) ?? StorageBlocker(core.Core);
        return blocker is null ? null : new(RejectionCodes.Conflict, blocker);
    }

    /// <inheritdoc />
    public void Apply(Post post, long time)
    {
        var (core, now) = (Current.Find(post.Node.Id)!, TimeOf(time));
        if (post.Body != RenewalApi.Ask)
        {
            var finished = core.Grant! with { Finished = now };
            Set(core with { Grant = null, Last = finished, Renewals = core.Renewals + 1, Attempts = 0, Alarmed = false });
            Record(core, time, "renewal.finished", finished);
            return;
        }

        var grant = new RenewalGrant(Current.Version + 1, Rules.ReasonFor(core, now)!.Value, now, now + Rules.Settings.Slot);
        var reactive = core.Reactive.Where(earlier => earlier.Granted >= now - Rules.Settings.Every).ToList();
        var isLimited = core.Requested is not null && _domain.Has(Feature.RenewalLimit); // A warden's retry is no request.
        if (isLimited || grant.Reason is RenewalReason.Detected or RenewalReason.Suspected) reactive.Add(grant);
        Set(core with { Grant = grant, Attempts = core.Attempts + 1, Requested = null, Reactive = reactive });
        Record(core, time, "renewal.granted", grant);
    }

    /// <inheritdoc />
    public void Decide(SignedText decision, long time)
    {
        if (decision.Kind != DecisionKind.Domain || Current.Cores.Count == 0) return;
        if (time > decision.ExpiresAt && !NextDomain.ExpiresByClocks(decision)) return; // The order has checked those (T18).
        if (Renewal.CoreOf(decision) is { } id && Current.Find(id) is { } renewed)
        {
            var epoch = _domain.Epoch + 1;
            var grant = renewed.Grant is { } open ? open with { NewEpoch = epoch } : null;
            Set(renewed with { KeysSince = epoch, FreshAt = TimeOf(time), Grant = grant, Detected = null, Suspected = null });
        }
        else if (DomainDescription.Parse(decision.Text).Domain is { } next && !HasSameSlots(next))
        {
            // The slots of the new schedule that lie in the past were not missed.
            foreach (var core in Current.Cores) Set(core with { FreshAt = TimeOf(time) });
        }
    }

    /// <inheritdoc />
    public void Accuse(NodeFault fault)
    {
        if (!fault.IsProved || Current.Find(fault.Node) is not { } core) return;
        Set(core with { Detected = With(core.Detected ?? new(TimeOf(fault.Time), []), fault.Kind) });
    }

    /// <inheritdoc />
    public void Confirm(in CoreStatement statement, long time)
    {
        if (statement.Subject >= (ulong)_domain.Nodes.Count) return;
        var node = _domain.Nodes[(int)statement.Subject];
        if (Current.Find(node.Id) is not { } core) return;
        if (statement == Suspicion.Against(node, core)) Set(core with { Suspected = new(TimeOf(time), []) });
        if (core.Suspected is not { } suspected) return;
        foreach (var cause in Enum.GetValues<SuspicionCause>())
        {
            if (statement == Suspicion.Because(node, cause))
                Set(core with { Suspected = With(suspected, NodeFault.WordOf(cause.ToString())) });
        }
    }

    /// <inheritdoc />
    public void BeginCut(long time)
    {
        if (_stored is not null) _stored = Current;
        if (Deadline is not { } due || time < due) return;
        foreach (var core in Current.Cores)
        {
            if (core.FreshAt is null) Set(core with { FreshAt = TimeOf(time) });
            else if (DeadlineOf(core) <= time)
            {
                Set(core with { Alarmed = true });
                _alarms.OnAlarm(Alarm.Of(BuiltInRule.RenewalOverdue, core.Core, time));
            }
        }
    }

    /// <inheritdoc />
    public void ResetTime(TimeReset reset)
    {
        foreach (var core in Current.Cores)
        {
            Set(core with
            {
                FreshAt = core.FreshAt is { } fresh ? reset.Clamp(fresh) : null,
                Requested = core.Requested is { } requested ? reset.Clamp(requested) : null,
                Grant = core.Grant is { } grant ? Moved(grant) : null,
                Detected = core.Detected is { } detected ? detected with { Time = reset.Clamp(detected.Time) } : null,
                Suspected = core.Suspected?.Time > reset.Now ? null : core.Suspected,
                Reactive = [.. core.Reactive.Select(Moved)],
                Alarmed = core.Alarmed && core.Grant is not null,
            });
        }

        RenewalGrant Moved(RenewalGrant grant) =>
            grant with { Granted = reset.Clamp(grant.Granted), Deadline = reset.Move(grant.Deadline) };
    }

    /// <inheritdoc />
    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (_stored is not null) Json.Write(destination, _stored);
    }

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        _stored = state.IsEmpty ? null : json.Read<RenewalState>(state);
        // A core that an administrator has replaced starts afresh.
        var cores = _domain.Replicas.Where(node => node.Warden is not null)
            .Select(node => _stored?.Find(node.Id) is { } known && known.KeysSince >= node.Since ? known : new(node.Id, node.Since));
        Use(new(_domain.Epoch, _stored?.Version ?? 0, [.. cores]));
    }

    /// <summary>Notes an administrator's request (W5).</summary>
    internal void Request(CoreRenewal core, long time) => Set(core with { Requested = core.Requested ?? TimeOf(time) });

    private static Accusation With(Accusation accusation, string cause) =>
        accusation with { Causes = [.. accusation.Causes.Union([cause])] };

    private bool HasSameSlots(DomainDescription next) => next.Recovery == _domain.Recovery && next.Quorums == _domain.Quorums
        && next.Replicas.Select(node => node.Id).SequenceEqual(_domain.Replicas.Select(node => node.Id));

    private void Record(CoreRenewal core, long time, string code, RenewalGrant grant) => _history.RecordAutomatic(
        Claim.NameOfWarden(core.Core), time, [Change.Of(code, ("core", core.Core), ("reason", NodeFault.WordOf(grant.Reason.ToString())))],
        DecisionKind.Renewal);

    private void Set(CoreRenewal changed) =>
        Use(_stored = new(_domain.Epoch, Current.Version + 1, [.. Current.Cores.Select(old => old.Core == changed.Core ? changed : old)]));

    private void Use(RenewalState state)
    {
        (Current, Rules) = (state, new(_domain, state));
        Deadline = state.Cores.Min(DeadlineOf);
    }

    /// <summary>Returns when a core needs a cut: at once to start its schedule, and then when it becomes overdue.</summary>
    private long? DeadlineOf(CoreRenewal core)
    {
        if (core.FreshAt is null) return 0;
        return core.Alarmed ? null : ((Rules.OverdueAfter(core) - DateTimeOffset.UnixEpoch)?.Ticks + 1) * 100;
    }
}
