using Massif.Events;
using Massif.Get.Audit;
using Massif.Mis.Edge.AccessPoints;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Tenants;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge;

/// <summary>Stands before the parsers, and joins the records of audit events for each tenant.</summary>
/// <param name="parse">Gets the messages.</param>
/// <param name="readClock">Returns the trusted time.</param>
internal sealed class HeldRecords(HeldRecords.Parser parse, Func<ClockReading, TrustedTime> readClock)
{
    private readonly Dictionary<TenantPath, AuditIntake<Receipt>> _ofTenant = [];
    private readonly List<(TenantPath Tenant, AuditIntake<Receipt> Intake)> _busy = [];
    private bool _hasInterrupted; // The parsers did not get the last message with its receipt.

    public delegate void Parser(ReadOnlySpan<byte> message, EventFlags flags, bool isCut, in Receipt receipt, bool isSameReceipt);

    public Instant? NextDeadline
    {
        get
        {
            Instant? next = null;
            foreach (var (_, intake) in _busy) next = Instant.Earlier(next, intake.NextDeadline);
            return next;
        }
    }

    /// <summary>Passes a message on, unless it is a record that must wait.</summary>
    public void Take(ReadOnlySpan<byte> message, EventFlags flags, bool isCut, in Receipt receipt, bool isSameReceipt, InputState input)
    {
        (isSameReceipt, _hasInterrupted) = (isSameReceipt && !_hasInterrupted, false);
        if (AuditJoiner.MayTake(message, receipt.Context.Known) && !receipt.IsReport && TryHold(message, flags, receipt, input)) return;
        // A mark also covers the earlier messages, which a crash would lose while they are held.
        var isAhead = _busy.Count > 0 && SequenceOf(receipt) is { } sequence && IntakeOf(receipt.Tenant).Records.HoldsOf(sequence);
        if (isAhead) parse(message, flags, isCut, receipt with { Mark = default }, isSameReceipt: false);
        else parse(message, flags, isCut, receipt, isSameReceipt);
    }

    /// <inheritdoc cref="AuditIntake{T}.TryDefer" />
    public bool TryDefer(TenantPath tenant, in EdgeInput question, int input, Instant now) =>
        _busy.Count > 0 && IntakeOf(tenant).TryDefer(question, input, now);

    /// <summary>Passes on the events that wait no longer, or all.</summary>
    public void Release(in ClockReading now, bool all = false)
    {
        foreach (var (_, intake) in _busy)
        {
            if (all) intake.Records.EndAll(now.Now.Nanoseconds);
            intake.EndAwaited(now.Now);
            if (intake.Records.NextRelease <= now.Now.Nanoseconds) PassReleased(intake, now, readClock(now));
        }
    }

    /// <summary>Forgets what could bring a tenant's erased text into new events.</summary>
    public void Forget(TenantPath tenant)
    {
        tenant.Earlier.Clear();
        IntakeOf(tenant).Records.ForgetReleased();
    }

    /// <inheritdoc cref="AuditIntake{T}.TryTakeQuestion" />
    public bool TryTakeQuestion(out TenantPath tenant, out EdgeInput question)
    {
        foreach (var busy in _busy)
        {
            tenant = busy.Tenant;
            if (busy.Intake.TryTakeQuestion(out question)) return true;
        }

        _busy.RemoveAll(busy => busy.Intake.IsEmpty);
        (tenant, question) = (null!, default);
        return false;
    }

    private static UInt128? SequenceOf(in Receipt receipt) => receipt.Mark.IsSet ? receipt.Mark.Origin : null;

    private AuditIntake<Receipt> IntakeOf(TenantPath tenant) =>
        _ofTenant.TryGetValue(tenant, out var known) ? known : _ofTenant[tenant] = new(tenant.Parts);

    private bool TryHold(ReadOnlySpan<byte> message, EventFlags flags, in Receipt receipt, InputState input)
    {
        var intake = IntakeOf(receipt.Tenant);
        var sender = new AuditSender(receipt.Input, receipt.Context.PeerAddress, receipt.Context.Known) { Sequence = SequenceOf(receipt) };
        var result = intake.Records.Take(message, (flags & EventFlags.Truncated) != 0, sender, receipt, receipt.Now.Now.Nanoseconds);
        if (result == JoinResult.Passed) return false;
        if (result == JoinResult.Repeated) input.Repeats.Add();
        if (!_busy.Contains((receipt.Tenant, intake))) _busy.Add((receipt.Tenant, intake));
        PassReleased(intake, receipt.Now, receipt.Context.Trusted);
        _hasInterrupted = true;
        return true;
    }

    /// <summary>They arrive now, because the times of a stream must not go back.</summary>
    private void PassReleased(AuditIntake<Receipt> intake, in ClockReading now, in TrustedTime trusted)
    {
        while (intake.Records.TryRelease(now.Now.Nanoseconds, out var joined))
        {
            var receipt = joined.Receipt with { Now = now, Context = joined.Receipt.Context with { Trusted = trusted } };
            if (!joined.CoversEarlier) receipt.Mark = default;
            parse(joined.Text, joined.IsCut ? EventFlags.Truncated : EventFlags.None, joined.IsCut, receipt, isSameReceipt: false);
        }
    }
}
