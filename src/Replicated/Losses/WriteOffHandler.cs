using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Losses;

/// <summary>Records write-offs. It cannot know whether something is lost, which is safe because a write-off deletes nothing.</summary>
/// <param name="writeOffs">The state.</param>
/// <param name="position">Returns the last position of the feed.</param>
/// <param name="ledgerSize">Returns the number of the ledger's entries.</param>
/// <param name="retentionDays">The longest retention of the domain; null if only the cores know it, so that only the limit applies.</param>
internal sealed class WriteOffHandler(AgreedWriteOffs writeOffs, Func<ulong> position, Func<ulong> ledgerSize, int? retentionDays)
    : DecisionHandler<WriteOffRequest>(DecisionKind.WriteOff, writeOffs.Name)
{
    // An archive deletes whole files, and its expiry lags after downtime. A write-off must outlast what it covers.
    private const int RetentionFactor = 2;

    /// <summary>Gets the function that returns whether a legal hold is in effect, under which losses outlast their retention.</summary>
    public Func<bool> IsHeld { get; init; } = static () => false;

    protected override WriteOffRequest? Parse(string text, ConfigErrors errors) => WriteOffRequest.Parse(text, errors);

    protected override Rejection? Validate(WriteOffRequest request, DecisionContext context)
    {
        // Otherwise one signature would silence every later loss.
        if (request.Losses.Any(loss => loss.Last > LastPositionOf(loss)))
            return Rejection.Invalid("a write-off cannot name positions that the domain has not reached");
        return null;
    }

    protected override IReadOnlyList<Change> Describe(WriteOffRequest request) => request.Describe();

    protected override void Apply(WriteOffRequest request, DecisionContext context, PastDecision entry)
    {
        var kept = Unexpired(context);
        var added = NewLosses(request, kept)
            .ConvertAll(loss => new WriteOff(loss, request.Reason, entry.Signers(), entry.Time, entry.Number));
        writeOffs.Current = new([.. MakeRoom(kept, added.Count), .. added], writeOffs.Current.Version + 1);
    }

    // A loss whose write-off is dropped is reported again while it is within its retention. A period without positions would not be.
    private static List<WriteOff> MakeRoom(List<WriteOff> kept, int added)
    {
        var excess = kept.Count + added - LossApi.MaxWriteOffs;
        var dropped = kept.OrderBy(one => one.Loss.Last == 0).Take(excess).ToList();
        return kept.FindAll(one => !dropped.Contains(one));
    }

    // A restore that is repeated signs the same losses again.
    private static List<HistoryLoss> NewLosses(WriteOffRequest request, List<WriteOff> kept) =>
        [.. request.Losses.Except(kept.Select(one => one.Loss))];

    private ulong LastPositionOf(HistoryLoss loss) => loss.Channel == HistoryLoss.Seals ? ledgerSize() : position();

    // Only a write-off removes others, so a wrong agreed time alone cannot erase the record of a missing period.
    private List<WriteOff> Unexpired(DecisionContext context)
    {
        var now = DateTimeOffset.UnixEpoch.AddTicks(context.Time / TimeSpan.NanosecondsPerTick);
        var lifetime = retentionDays is { } days && !IsHeld() ? TimeSpan.FromDays(RetentionFactor * days) : TimeSpan.MaxValue;
        return [.. writeOffs.Current.WriteOffs.Where(one => now - one.Time <= lifetime)];
    }
}
