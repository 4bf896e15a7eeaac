using System.Text;
using Massif.Archive;
using Massif.Archive.Blocks;
using Massif.Cep;
using Massif.Contracts;
using Massif.Events;
using Massif.Ledger;
using Massif.Replicated.Erasures;
using static System.FormattableString;

namespace Massif.Mis.Core.Erasures;

/// <summary>
/// Checks what an erasure claims about one batch, and computes the digest of what remains. Equal on all correct cores.
/// </summary>
/// <param name="named">The events that the decision names.</param>
/// <param name="tenant">The name of its tenant.</param>
/// <param name="earlier">The redactions up to the decision, at least.</param>
public sealed class BatchVoter(ErasedEvents named, string tenant, Redactions earlier)
{
    private readonly Redaction _bare = new(named.Position, named.Channel, named.Indexes);

    /// <summary>Gets the holds of the tenant. They include all that were added before the erasure, and are still in effect.</summary>
    /// <remarks>The replicated state checks the events' arrival. Only a voter knows the own time of each.</remarks>
    public IReadOnlyList<LegalHold> Holds { get; init; } = [];

    /// <inheritdoc cref="TraceCollector.CountsByArrival"/>
    public bool CountsByArrival { get; init; }

    /// <summary>Returns the vote.</summary>
    /// <param name="stored">What the tenant's archive has at the position.</param>
    /// <param name="item">The batch as it was sealed; null if this core has no seal for the position.</param>
    /// <exception cref="InvalidDataException">The archive's copy contradicts the seal, and must be repaired first.</exception>
    public BatchVote Vote(IReadOnlyList<PlacedBatch> stored, SealedBatch? item)
    {
        if (item is not null && item.Tenant != tenant) return Without(BatchFinding.Misnamed);
        var before = earlier.At(named.Position).SelectMany(one => one.Indexes).ToHashSet();
        var wanted = named.Indexes.Where(index => !before.Contains(index)).ToHashSet();
        if (wanted.Count == 0) return Without(BatchFinding.Repeated);

        var parts = SetOf(before).RemoveFrom(stored);
        var found = ListEvents(parts, wanted);
        if (found.Events.Exists(one => one.Channel != named.Channel)) return Without(BatchFinding.Misnamed); // It may be on hold.
        if (found.Events.Exists(one => IsHeldAt(one.OwnTime) && !IsHeldAt(one.Arrival))) return Without(BatchFinding.Held);
        var current = item is null ? null : earlier.Current(item);
        if (current is null or { Channels: [{ Channel: ContentSplitter.AllChannels }] })
            return found.Count == 0 ? Absent() : With(BatchFinding.Unsealed, _bare with { Batch = ItemOf(parts[0]) }, found);
        if (current.Channels.FirstOrDefault(one => one.Channel == named.Channel) is not { Events: > 0 } channel)
            return Without(BatchFinding.Misnamed);
        if (ContentOf(parts) is not { } content) return Absent();

        // After a restore from before an erasure, the cold store has what that left. Only the count can confirm it.
        var isErasedAlready = found.Count == 0 && content.Events == channel.Events - wanted.Count;
        if (!isErasedAlready && !current.Matches(content))
            throw new InvalidDataException(Invariant($"the archive's batch at position {named.Position} contradicts its seal"));
        if (!isErasedAlready && found.Count < wanted.Count) return Without(BatchFinding.Misnamed);
        return With(BatchFinding.Sealed, _bare.CommitTo(current, ContentOf(SetOf(wanted).RemoveFrom(parts))), found);
    }

    /// <summary>Returns the vote on a position at which a seal lists no batch.</summary>
    public BatchVote VoteOnNothing() => Without(BatchFinding.Misnamed);

    private Found ListEvents(List<PlacedBatch> parts, HashSet<ushort> wanted)
    {
        var found = new Found([], new() { CountsByArrival = CountsByArrival });
        foreach (var part in parts.Select(Unpack))
        {
            if (!BatchReader.TryOpen(part.Batch.Span, out var batch, out _)) continue;
            var row = 0;
            foreach (var view in batch)
            {
                if (!wanted.Contains((ushort)part.NumberOf(row++))) continue;
                found.Events.Add((ErasedEvents.NameOf(Encoding.UTF8.GetString(view.Channel)), view.TimeObserved, view.OwnTime));
                found.Traces.Add(view);
            }
        }

        return found;
    }

    private static BatchPart Unpack(PlacedBatch part) => new(part.Batch.Unpack().Bytes, part.Numbers);

    private bool IsHeldAt(long time) => Holds.Any(hold => hold.Covers(ErasedEvents.ChannelOnHold(named.Channel), time, time));

    private SealedBatch ItemOf(PlacedBatch part) =>
        new(part.Position, part.Time, new(part.Edge, part.Incarnation, part.Seq, 0), part.DeadlineMilliseconds, [])
        { Tenant = tenant };

    private ErasedSet SetOf(IEnumerable<ushort> indexes) => ErasedSet.Of(indexes.Select(index => (named.Position, (int)index)));

    private ChannelContent? ContentOf(List<PlacedBatch> parts) =>
        new ContentSplitter().Split(parts.ConvertAll(Unpack)).FirstOrDefault(content => content.Channel == named.Channel);

    private BatchVote Without(BatchFinding finding) => new($"{named}", finding);

    private BatchVote Absent() => new($"{named}", BatchFinding.Absent, _bare.Line);

    private BatchVote With(BatchFinding finding, Redaction redaction, Found found)
    {
        var times = found.Events.Select(one => one.Arrival).Append(redaction.Batch!.Time).ToList();
        return new($"{named}", finding, redaction.Line, times.Min(), times.Max())
        {
            Traces = found.Count == 0 ? null : found.Traces.Finish(redaction.Batch.Time),
        };
    }

    private sealed record Found(List<(string Channel, long Arrival, long OwnTime)> Events, TraceCollector Traces)
    {
        public int Count => Events.Count;
    }
}
