using System.Text.Json;
using Massif.Events;
using Massif.Query.Stages;

namespace Massif.Query.Results;

/// <summary>Merges the parts of stages, newest first. The arguments are those of <see cref="StageRun"/>.</summary>
public sealed class StageTable(StagePlan plan, int limit, string? from, Action<long> pace) : PartialResult
{
    private const int MaxUndecidedParts = 6; // So many of the smallest abridged sets decide a count, unless their values repeat.

    private readonly StageRun _run = new(plan, limit, from, pace);
    private int _undecidedParts;

    /// <summary>Gets the pass in which a slice may <see cref="StageRun.Abridge"/> its part.</summary>
    public static ReadOnlySpan<byte> AbridgingPass => [1];

    /// <summary>Gets whether the cores know that pass.</summary>
    public bool MayAbridge { get; init; }

    /// <summary>Gets the most rows that each domain contributes to the page; null for as many as it can have.</summary>
    public int? ShareLimit { get; init; }

    /// <inheritdoc />
    public override ReadOnlySpan<byte> FirstPass => MayAbridge ? AbridgingPass : [];

    /// <inheritdoc />
    public override ulong LastPosition => _run.LastPosition;

    /// <inheritdoc />
    public override bool MayEndEarly => _run.KeepsNewestRows;

    /// <inheritdoc />
    public override bool IsComplete => _run.FirstPosition > 0;

    /// <inheritdoc />
    public override TimeBounds WantedTimes => _run.FollowingTime is { } time ? new(time, long.MaxValue) : TimeBounds.All;

    /// <inheritdoc />
    public override long? PreviewSince => HasPreview ? _run.EarliestTime : null;

    private bool IsShare { get; init; }

    private bool HasPreview => plan.IsStreaming && !IsShare;

    /// <summary>Returns the cursor that means in one domain what another means in the merged result.</summary>
    /// <exception cref="StageException">The cursor is invalid.</exception>
    public string? CursorIn(DomainMark domain)
    {
        if (from is null || plan.Scope.Phases is not []) return null; // Only the merge reads it.
        var row = plan.Scope.Order.RowOf(from, plan.Scope.Slots);
        StageRow.Move(row, -domain.Offset);
        return plan.Scope.Order.CursorOf(row);
    }

    /// <inheritdoc />
    public override PartialResult ShareOf(DomainMark domain) =>
        new StageTable(plan, ShareLimit ?? limit, CursorIn(domain), pace) { MayAbridge = MayAbridge, IsShare = true };

    /// <inheritdoc />
    public override void Add(PartialResult share, DomainMark domain) => _run.Merge(((StageTable)share)._run.ToPart(), domain);

    /// <inheritdoc />
    /// <exception cref="InsufficientMemoryException">A count may be exact, so the search has to run in one piece.</exception>
    public override void Merge(ReadOnlySpan<byte> part)
    {
        _run.Merge(part);
        _undecidedParts = _run.IsUndecided ? _undecidedParts + 1 : 0;
        if (_undecidedParts > MaxUndecidedParts) throw new InsufficientMemoryException();
    }

    /// <inheritdoc />
    /// <exception cref="InsufficientMemoryException">A count may be exact, so the search has to run in one piece.</exception>
    public override byte[]? NextPass() => !IsShare && _run.IsUndecided ? throw new InsufficientMemoryException() : null;

    /// <inheritdoc />
    public override PartialResult? Preview()
    {
        if (!HasPreview) return null;
        var copy = new StageTable(plan, limit, from, pace);
        copy.Merge(_run.ToPart());
        return copy;
    }

    /// <inheritdoc />
    public override void Write(Utf8JsonWriter json, Func<bool> isFull) => _run.Write(json, isFull);
}
