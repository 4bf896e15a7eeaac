using System.Buffers;
using System.Buffers.Binary;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Detection;
using Massif.Replicated.Preparation;
using Massif.Telemetry;

namespace Massif.Replicated;

/// <summary>Passes each batch, decision and post to the state of its tenant, and to no other (docs/internals/tenants.md).</summary>
/// <remarks>
/// A tenant takes part in a cut only if the cut has something for it, if its batches wait, or at a tick. That depends on stored state
/// alone. Deadlines only cause cuts, so they may differ between cores without harm. Only a tick visits all tenants.
/// </remarks>
public sealed class AgreedTenants : IOrderedApplication
{
    /// <summary>How often idle tenants are called, in nanoseconds of agreed time. Their timers are late by at most this much.</summary>
    public const long TickNanoseconds = 1_000_000_000;

    private const int HeadBytes = sizeof(long) + sizeof(uint), EntryBytes = sizeof(ushort) + sizeof(byte);

    private readonly DomainDescription _domain;
    private readonly Func<DomainTenant, ReplicatedState> _create;
    private readonly Counters _counters;
    private readonly TenantState?[] _byNumber; // Null for the default tenant and for removed ones.
    private readonly MatcherPool _matchers;
    private readonly CutWatermarks _watermarks = new();
    private readonly List<TenantState> _inCut = [];
    private readonly List<TenantState> _waiting = []; // Those whose batches waited at the end of the last cut, by number.
    private TenantState[] _all;
    private long? _idleDeadline; // The earliest of the other tenants since the last tick.
    private long _time;
    private uint _epoch;

    /// <summary>Creates the tenants of a domain without state.</summary>
    internal AgreedTenants(
        DomainDescription domain, Func<DomainTenant, ReplicatedState> create, MatcherPool matchers, Counters counters)
    {
        _matchers = matchers;
        (_domain, _create, _counters) = (domain, create, counters);
        _byNumber = [null, .. domain.Tenants.Select(tenant => tenant.IsRemoved ? null : new TenantState(create(tenant)))];
        _all = [.. _byNumber.OfType<TenantState>()];
    }

    /// <inheritdoc />
    public string Name => "tenants";

    /// <inheritdoc />
    public byte Version => 1;

    /// <inheritdoc />
    public bool LeavesOutEmptyState => true;

    /// <inheritdoc />
    public bool IsStoredWhenEmpty => _all.Length > 0;

    /// <inheritdoc />
    /// <remarks>Within a cut, a running core has an older plan than a restored one. The end of the cut makes the next.</remarks>
    public long? Deadline { get => _inCut.Count > 0 ? null : field; private set; }

    /// <summary>Gets the states of all tenants but the default one, by number. A restore can replace them.</summary>
    public IEnumerable<ReplicatedState> States => _all.Select(one => one.State);

    /// <summary>Returns the state of a tenant; null for the default one, a removed one, or nobody.</summary>
    public ReplicatedState? Find(ushort number) => At(number)?.State;

    /// <summary>Returns whether a cut with these promises would release a waiting batch of a tenant.</summary>
    public bool WouldRelease(IEnumerable<IdlePromise> promises) => _waiting.Exists(one => one.Correlation.WouldRelease(promises));

    /// <inheritdoc />
    public void BeginCut(long time)
    {
        var isTick = time / TickNanoseconds != _time / TickNanoseconds || _epoch != _domain.Epoch;
        (_time, _epoch) = (time, _domain.Epoch);
        if (isTick) Tick();
        foreach (var tenant in _waiting) Wake(tenant);
    }

    /// <inheritdoc />
    public void ResetTime(TimeReset reset)
    {
        foreach (var tenant in _all) Wake(tenant).ResetTime(reset);
    }

    /// <inheritdoc />
    /// <remarks>A tenant hears only of the nodes that it owns, and the promises of its edges while it waits for them.</remarks>
    public void Confirm(in CoreStatement statement, long time)
    {
        if (_all.Length == 0) return;
        if (IdlePromise.From(statement) is { } promise)
            _watermarks.Add(WatermarkPolicy.KeyOf(promise), promise.Time);
        else if (statement.Subject < (ulong)_domain.Nodes.Count && At(_domain.OwnerOf((ushort)statement.Subject)) is { } owner)
            Wake(owner).Confirm(statement, time);
    }

    /// <inheritdoc />
    public bool Rejects(in BatchHeader header, ReadOnlySpan<byte> payload) => _domain.TenantOf(header) == DomainTenant.Nobody;

    /// <inheritdoc />
    public void Apply(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
        var number = _domain.TenantOf(header);
        if (At(number) is { } tenant) Wake(tenant).Order(header, payload);
        if (_all.Length > 0 && _domain.IsFromSharedEdge(header)) _watermarks.Add(header.Instance.Incarnation, header.WallNanoseconds);
        if (number != DomainTenant.Nobody) return;
        var edge = _domain.Nodes[header.Instance.Stream.Source].Id;
        _counters.Of($"massif_batches_wrong_tenant_total{{edge=\"{edge}\"}}").Add();
    }

    /// <inheritdoc />
    public void Decide(SignedText decision, long time)
    {
        if (_all.Length > 0 && _domain.TenantOf(decision) is { } named && At(named.Number) is { } tenant)
            Wake(tenant).Decide(decision, time);
    }

    /// <inheritdoc />
    public void EndCut()
    {
        if (_all.Length == 0) return;
        _inCut.Sort(static (one, other) => one.Tenant.Number.CompareTo(other.Tenant.Number)); // As after a restore.
        foreach (var tenant in _inCut)
        {
            if (tenant.HasWaitingBatches) _watermarks.PassTo(tenant);
            tenant.Applications.EndCut();
            tenant.IsInCut = false;
        }

        PlanNextCut(_inCut);
        _inCut.Clear();
        _watermarks.Clear();
    }

    /// <inheritdoc />
    public void Snapshot(IBufferWriter<byte> destination)
    {
        if (_all.Length == 0) return;
        var head = destination.GetSpan(HeadBytes);
        BinaryPrimitives.WriteInt64LittleEndian(head, _time);
        BinaryPrimitives.WriteUInt32LittleEndian(head[sizeof(long)..], _epoch);
        destination.Advance(HeadBytes);
        LengthPrefix.Write(destination, _watermarks.Write);
        foreach (var tenant in _all)
        {
            var entry = destination.GetSpan(EntryBytes);
            BinaryPrimitives.WriteUInt16LittleEndian(entry, tenant.Tenant.Number);
            entry[sizeof(ushort)] = tenant.IsInCut ? (byte)1 : (byte)0;
            destination.Advance(EntryBytes);
            LengthPrefix.Write(destination, tenant.Applications.CheckpointOrdered);
        }
    }

    /// <inheritdoc />
    /// <remarks>The state with which an epoch begins lacks the tenants that it adds, and has those that it removes.</remarks>
    public void Restore(ReadOnlySpan<byte> state)
    {
        var hasRun = _epoch != 0;
        var restored = new HashSet<ushort>();
        state = RestoreHead(state.IsEmpty ? new byte[HeadBytes + sizeof(int)] : state);
        while (!state.IsEmpty)
        {
            var number = BinaryPrimitives.ReadUInt16LittleEndian(state);
            var length = BinaryPrimitives.ReadInt32LittleEndian(state[EntryBytes..]);
            if (At(number) is { } tenant) Restore(tenant, state.Slice(EntryBytes + sizeof(int), length), state[sizeof(ushort)] != 0);
            restored.Add(number);
            state = state[(EntryBytes + sizeof(int) + length)..];
        }

        foreach (var added in _all.Where(one => !restored.Contains(one.Tenant.Number)))
        {
            added.State.Prepared.Clear();
            if (hasRun) _byNumber[added.Tenant.Number] = new(_create(added.Tenant));
            else added.Correlation.FollowShared(); // It was created before the shared rules were restored.
        }

        _all = [.. _byNumber.OfType<TenantState>()];
        _inCut.Clear();
        _inCut.AddRange(_all.Where(one => one.IsInCut));
        _idleDeadline = null;
        PlanNextCut(_all);
    }

    /// <summary>Makes all tenants take part in the cut under way, and returns their states.</summary>
    internal IEnumerable<ReplicatedState> WakeAll()
    {
        foreach (var tenant in _all) Wake(tenant);
        return States;
    }

    private static void Restore(TenantState tenant, ReadOnlySpan<byte> state, bool isInCut)
    {
        if (!tenant.Applications.TryRestoreOrdered(state))
            throw new FormatException($"This version cannot read the state of the tenant {tenant.Tenant.Name}.");
        tenant.IsInCut = isInCut;
    }

    private static long? Earlier(long? one, long? other) => one is null || other < one ? other : one;

    private ReadOnlySpan<byte> RestoreHead(ReadOnlySpan<byte> state)
    {
        _time = BinaryPrimitives.ReadInt64LittleEndian(state);
        _epoch = BinaryPrimitives.ReadUInt32LittleEndian(state[sizeof(long)..]);
        var length = BinaryPrimitives.ReadInt32LittleEndian(state[HeadBytes..]);
        _watermarks.Read(state.Slice(HeadBytes + sizeof(int), length));
        return state[(HeadBytes + sizeof(int) + length)..];
    }

    private TenantState? At(ushort number) => number < _byNumber.Length ? _byNumber[number] : null;

    private void Tick()
    {
        _idleDeadline = null;
        _matchers.Expire(_time);
        _ = WakeAll();
    }

    private Applications Wake(TenantState tenant)
    {
        if (tenant.IsInCut) return tenant.Applications;
        tenant.IsInCut = true;
        _inCut.Add(tenant);
        tenant.Applications.BeginCut(_time);
        return tenant.Applications;
    }

    /// <summary>Notes which tenants wait, and when a cut is needed. The tenants that were not called have not changed.</summary>
    private void PlanNextCut(IReadOnlyList<TenantState> called)
    {
        _waiting.Clear();
        long? next = null;
        foreach (var tenant in called)
        {
            var wanted = tenant.Applications.OrderedDeadline;
            if (tenant.HasWaitingBatches)
            {
                _waiting.Add(tenant);
                next = Earlier(next, wanted);
            }
            else
            {
                _idleDeadline = Earlier(_idleDeadline, wanted);
            }
        }

        // A cut before the next tick would not call an idle tenant, so its deadline must not cause one.
        Deadline = _idleDeadline is { } idle ? Earlier(next, TickAfter(Math.Max(_time, idle - 1))) : next;

        static long TickAfter(long time) => ((time / TickNanoseconds) + 1) * TickNanoseconds;
    }
}
