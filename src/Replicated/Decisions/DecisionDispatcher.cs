using System.Buffers;
using System.Text;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Replicated.Decisions;

/// <summary>The one path of every decision: replay check, parse, authorize, validate, record, apply.</summary>
/// <remarks>Admission is a dry run of the same checks, and of some stricter ones. The dispatcher's own state is the receipts.</remarks>
public sealed class DecisionDispatcher : IOrderedApplication
{
    // More than 512 KiB of plain text can have. Compressed text could have 8 million.
    private const int MaxAdmittedValues = 1_000_000;

    private readonly Dictionary<string, DecisionHandler> _handlers;
    private readonly Authorizer _authorizer;
    private readonly DecisionHistory _history;
    private readonly Counters _counters;
    private readonly ReceiptLog _receipts = new();
    private readonly IReplayCheck _replays;
    private readonly bool _isLevel1;

    /// <summary>Creates a dispatcher. <paramref name="level1"/> is null from feature level 2 on.</summary>
    internal DecisionDispatcher(
        IEnumerable<DecisionHandler> handlers, Authorizer authorizer, DecisionHistory history, IReplayCheck? level1, Counters counters)
    {
        _handlers = handlers.ToDictionary(handler => handler.Kind, StringComparer.Ordinal);
        (_authorizer, _history, _counters) = (authorizer, history, counters);
        (_replays, _isLevel1) = (level1 ?? _receipts, level1 is not null);
    }

    /// <inheritdoc />
    public string Name => "receipts";

    /// <inheritdoc />
    public byte Version => 1;

    /// <inheritdoc />
    public bool LeavesOutEmptyState => true;

    /// <inheritdoc />
    public bool IsStoredWhenEmpty => false;

    /// <summary>Gets the kinds that have a handler.</summary>
    internal IEnumerable<string> Kinds => _handlers.Keys;

    /// <summary>Returns the receipt for the digest of a decision; null if it has not been ordered, or long ago.</summary>
    public Receipt? FindReceipt(string digest) => _receipts.Find(digest);

    /// <summary>Returns whether this very decision has been applied. A client's request can arrive after the others ordered it.</summary>
    public bool WasApplied(SignedText decision)
    {
        ArgumentNullException.ThrowIfNull(decision);
        return _replays.WasApplied(decision, _handlers.GetValueOrDefault(decision.Kind));
    }

    /// <summary>Returns why a decision would be rejected in the current state; null if it would be applied. Changes nothing.</summary>
    /// <param name="decision">The decision, whose signature has been verified.</param>
    /// <param name="time">This machine's time, nanoseconds since 1970 UTC.</param>
    public Rejection? Admit(SignedText decision, long time)
    {
        ArgumentNullException.ThrowIfNull(decision);
        var (context, handler) = (new DecisionContext(decision, time, IsStrict: true), _handlers.GetValueOrDefault(decision.Kind));
        if (CheckReplay(context, handler) is { } replayed) return replayed;
        if (handler is not null && _authorizer.CheckKind(decision, MinimumOf(handler)) is { } forbidden) return forbidden;
        return Prepare(context, handler, new() { MaxYamlValues = MaxAdmittedValues }, out var parsed)
            ?? CheckHistoryText(parsed!.Describe());
    }

    /// <inheritdoc />
    public void Decide(SignedText decision, long time)
    {
        ArgumentNullException.ThrowIfNull(decision);
        if (decision.Kind is Claim.Kind or Post.Kind) return; // Claims have no receipts.
        var (context, handler) = (new DecisionContext(decision, time, !_isLevel1), _handlers.GetValueOrDefault(decision.Kind));
        if (CheckReplay(context, handler) is not null)
        {
            CountRejection(handler?.Application);
            return;
        }

        if (Prepare(context, handler, new(), out var parsed) is { } rejection)
        {
            Invariant.Holds(decision.Kind != DecisionKind.Domain); // The order has ended the epoch with it.
            _replays.Record(context, null, rejection);
            CountRejection(rejection.Code == RejectionCodes.Forbidden ? "people" : handler?.Application);
            return;
        }

        var entry = _history.Record(decision, time, parsed!.Describe());
        parsed.Apply(entry);
        _replays.Record(context, entry, null);
    }

    /// <inheritdoc />
    public void BeginCut(long time) => _receipts.Prune(time);

    /// <inheritdoc />
    public void Apply(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
    }

    /// <inheritdoc />
    public void EndCut()
    {
    }

    /// <inheritdoc />
    public void Snapshot(IBufferWriter<byte> destination) => _receipts.Snapshot(destination);

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state) => _receipts.Restore(state);

    // A domain decision ends the epoch for which it was signed, so it cannot be replayed. An expired one does not end it.
    private Rejection? CheckReplay(DecisionContext context, DecisionHandler? handler)
    {
        if (ReceiptLog.CheckExpiry(context) is { } expired) return expired;
        return context.Decision.Kind == DecisionKind.Domain ? null : _replays.Check(context, handler);
    }

    private static Permission? MinimumOf(DecisionHandler handler) =>
        handler.MinimumRole is { } role ? new(role, $"this requires the role {YamlMap.Word(role)}") : null;

    // The history truncates long values. Half a surrogate pair does not survive a snapshot, so a core that restarts would diverge.
    private static Rejection? CheckHistoryText(IReadOnlyList<Change> changes)
    {
        var broken = changes.SelectMany(change => change.Args)
            .FirstOrDefault(arg => Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(arg.Value)) != arg.Value);
        return Rejection.Invalid(broken.Key is null
            ? null
            : $"{broken.Key}: the history would cut this text inside a character, such as an emoji; add a space before it");
    }

    private Rejection? Prepare(DecisionContext context, DecisionHandler? handler, ConfigErrors errors, out ParsedDecision? parsed)
    {
        parsed = null;
        if (handler is null) return new(RejectionCodes.Unsupported, $"there are no decisions of the kind {context.Decision.Kind}");
        if (_authorizer.Check(context.Decision, MinimumOf(handler)) is { } forbidden) return forbidden;
        parsed = handler.Prepare(context, errors);
        if (parsed is null) return Rejection.Invalid(string.Join("; ", errors.Items));
        return _authorizer.Check(context.Decision, parsed.Requires) ?? parsed.Validate();
    }

    private void CountRejection(string? by) => _counters.Of($"massif_decisions_refused_total{{by=\"{by ?? Name}\"}}").Add();
}
