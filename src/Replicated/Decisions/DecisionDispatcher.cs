using System.Buffers;
using System.Text;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Replicated.Decisions;

/// <summary>The one path of every decision: replay check, parse, authorize, validate, record, apply.</summary>
/// <remarks>
/// Admission is a dry run. Without <see cref="Feature.DecisionRights"/>, applying makes fewer checks than admission. The dispatcher's own
/// state is the receipts.
/// </remarks>
public sealed class DecisionDispatcher : IOrderedApplication
{
    // More than 512 KiB of plain text can have. Compressed text could have 8 million.
    private const int MaxYamlValues = 1_000_000;

    private readonly Dictionary<string, DecisionHandler> _handlers;
    private readonly Authorizer _authorizer;
    private readonly DecisionHistory _history;
    private readonly Counters _counters;
    private readonly ReceiptLog _receipts;
    private readonly IReplayCheck _replays;
    private readonly bool _isLevel1;
    private readonly bool _hasRights;

    /// <summary>Creates a dispatcher. <paramref name="level1"/> is null from feature level 2 on.</summary>
    internal DecisionDispatcher(
        IEnumerable<DecisionHandler> handlers, Authorizer authorizer, DecisionHistory history, IReplayCheck? level1, Counters counters)
    {
        _handlers = handlers.Where(handler => handler.Row.IsAt(authorizer.Domain.FeatureLevel))
            .ToDictionary(handler => handler.Kind, StringComparer.Ordinal);
        _hasRights = authorizer.Domain.Has(Feature.DecisionRights);
        _receipts = new(authorizer.Domain);
        (_authorizer, _history, _counters) = (authorizer, history, counters);
        (_replays, _isLevel1) = (level1 ?? _receipts, level1 is not null);
    }

    /// <summary>Gets the function that rejects a decision whose signer has used up its quota in the ledger.</summary>
    internal Func<DecisionContext, Rejection?> CheckQuota { get; init; } = static _ => null;

    /// <summary>Gets the rights of tokens; null without <see cref="Feature.TokenScopes"/>, where a token has no role.</summary>
    internal ITokenRights? Tokens { get; init; }

    /// <summary>Gets what follows each applied decision, with its agreed time.</summary>
    internal Action<long>? Applied { get; init; }

    /// <inheritdoc />
    public string Name => "receipts";

    /// <inheritdoc />
    public byte Version => _receipts.Version;

    /// <inheritdoc />
    public bool LeavesOutEmptyState => true;

    /// <inheritdoc />
    public bool IsStoredWhenEmpty => false;

    /// <summary>Gets the kinds that have a handler.</summary>
    internal IEnumerable<string> Kinds => _handlers.Keys;

    /// <summary>Returns the receipt for the digest of a decision; null if it has not been ordered, or long ago.</summary>
    public Receipt? FindReceipt(string digest) => _receipts.Find(digest);

    /// <summary>Returns whether this very decision has been applied. A client's request can arrive after the others ordered it.</summary>
    public bool WasApplied(SignedText decision) => _replays.WasApplied(decision, _handlers.GetValueOrDefault(decision.Kind));

    /// <summary>Returns why a decision would be rejected in the current state; null if it would be applied. Changes nothing.</summary>
    /// <param name="decision">The decision, whose signature has been verified.</param>
    /// <param name="time">This machine's time, nanoseconds since 1970 UTC.</param>
    public Rejection? Admit(SignedText decision, long time)
    {
        var (context, handler) = (ContextOf(decision, time, isStrict: true), _handlers.GetValueOrDefault(decision.Kind));
        return CheckReplay(context, handler) ?? Prepare(context with { LimitsPatterns = true }, handler, checksAll: true, out _);
    }

    /// <summary>Returns work that another thread can do, so that admitting and applying a decision are fast; null for none.</summary>
    /// <param name="decision">The decision, which need not be verified.</param>
    /// <param name="time">This machine's time, nanoseconds since 1970 UTC.</param>
    public Action? FindSlowWork(SignedText decision, long time)
    {
        if (!_handlers.TryGetValue(decision.Kind, out var handler) || decision.Verify(_authorizer.Domain) is not null) return null;
        var context = ContextOf(decision, time, isStrict: true);
        if ((CheckReplay(context, handler) ?? _authorizer.CheckKind(decision, handler.Row) ?? CheckQuota(context)) is not null) return null;
        if (RightsOf(decision)?.CheckSigner(context, handler.Row) is not null) return null;
        return handler.FindSlowWork(decision, new() { MaxYamlValues = MaxYamlValues, LimitsPatterns = true });
    }

    /// <inheritdoc />
    public void Decide(SignedText decision, long time)
    {
        if (decision.Kind is Claim.Kind or Post.Kind) return; // Claims have no receipts.
        if (decision.Tenant != _authorizer.Domain.Tenant.Name) return; // The default tenant is offered the decisions of all.
        var (context, handler) = (ContextOf(decision, time, !_isLevel1), _handlers.GetValueOrDefault(decision.Kind));
        if (!NextDomain.ExpiresByClocks(decision) && CheckReplay(context, handler) is not null) // The order has checked those (T18).
        {
            CountRejection(handler?.Application);
            return;
        }

        // The order has checked a description and its signer, and has ended the epoch with it, so nothing may reject it here.
        var isDescription = decision.Kind == DecisionKind.Domain;
        context = context with { LimitsPatterns = _authorizer.Domain.Has(Feature.BoundedPatterns) };
        if (Prepare(context, handler, _hasRights && !isDescription, out var parsed) is { } rejection)
        {
            Invariant.Holds(!isDescription);
            _replays.Record(context, null, rejection);
            CountRejection(rejection.Code == RejectionCodes.Forbidden ? "people" : handler?.Application);
            return;
        }

        var entry = _history.Record(decision, time, parsed!.Describe());
        RightsOf(decision)?.Record(context, parsed, entry);
        parsed.Apply(entry);
        _replays.Record(context, entry, null);
        Applied?.Invoke(time);
    }

    /// <inheritdoc />
    public void BeginCut(long time) => _receipts.Prune(time);

    /// <inheritdoc />
    public void ResetTime(TimeReset reset) => _receipts.Clamp(reset.To);

    /// <inheritdoc />
    public void Snapshot(IBufferWriter<byte> destination) => _receipts.Snapshot(destination);

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state) => _receipts.Restore(state);

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state, byte storedVersion) => _receipts.Restore(state, storedVersion);

    private ITokenRights? RightsOf(SignedText decision) => decision.IsOfToken() ? Tokens : null;

    private DecisionContext ContextOf(SignedText decision, long time, bool isStrict) =>
        new(decision, time, isStrict) { History = _authorizer.Domain.Has(Feature.TimeReset) ? _history.Decisions : null };

    // A domain decision ends the epoch for which it was signed, so it cannot be replayed. An expired one does not end it.
    private Rejection? CheckReplay(DecisionContext context, DecisionHandler? handler)
    {
        if (ReceiptLog.CheckExpiry(context) is { } expired) return expired;
        return context.Decision.Kind == DecisionKind.Domain ? null : _replays.Check(context, handler);
    }

    // The history truncates long values. Half a surrogate pair does not survive a snapshot, so a core that restarts would diverge.
    private static Rejection? CheckHistoryText(IReadOnlyList<Change> changes)
    {
        var broken = changes.SelectMany(change => change.Args)
            .FirstOrDefault(arg => Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(arg.Value)) != arg.Value);
        return Rejection.Invalid(broken.Key is null
            ? null
            : $"{broken.Key}: the history would cut this text inside a character, such as an emoji; add a space before it");
    }

    private Rejection? Prepare(DecisionContext context, DecisionHandler? handler, bool checksAll, out ParsedDecision? parsed)
    {
        parsed = null;
        var decision = context.Decision;
        if (handler is null) return new(RejectionCodes.Unsupported, $"there are no decisions of the kind {decision.Kind}");
        if (RightsOf(decision)?.CheckSigner(context, handler.Row) is { } invalid) return invalid;
        var forbidden = checksAll
            ? _authorizer.CheckKind(decision, handler.Row)
            : _authorizer.Check(decision, Level2Rights.BeforeParsing(handler.Row));
        if ((forbidden ?? (checksAll ? CheckQuota(context) : null)) is { } denied) return denied;
        var errors = new ConfigErrors
        {
            MaxYamlValues = checksAll ? MaxYamlValues : int.MaxValue,
            IsStrictJson = _hasRights,
            LimitsPatterns = context.LimitsPatterns,
        };
        parsed = handler.Prepare(context with { ChecksAll = checksAll }, errors);
        if (parsed is null) return Rejection.Invalid(string.Join("; ", errors.Items));
        if (RightsOf(decision)?.CheckRequest(decision, parsed) is { } outside) return outside;
        return _authorizer.Check(decision, parsed.Requires) ?? (checksAll
            ? parsed.Validate() ?? CheckHistoryText(parsed.Describe())
            : Level2Rights.AfterParsing(decision) ?? parsed.Validate());
    }

    private void CountRejection(string? by) => _counters.Of($"massif_decisions_refused_total{{by=\"{by ?? Name}\"}}").Add();
}
