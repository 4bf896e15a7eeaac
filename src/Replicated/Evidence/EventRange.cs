using Massif.Events;

namespace Massif.Replicated.Evidence;

/// <summary>Consecutive events of one edge and incarnation, including both ends.</summary>
internal readonly record struct EventRange(EventId First, EventId Last)
{
    /// <summary>The highest index. As the end of a range, it means the end of the batch.</summary>
    public const int BatchEnd = BatchBuilder.EventsMax - 1;

    private const int MaxLength = 256;

    /// <summary>Gets how many batches it spans.</summary>
    public long Batches => int.CreateSaturating(Last.Seq - First.Seq) + 1L;

    /// <summary>Reads an ID, or <c>FIRST..LAST</c>; null if it is neither.</summary>
    public static EventRange? Parse(string text) =>
        text.Length <= MaxLength && text.Split("..") is { Length: <= 2 } ends
        && EventId.TryParse(ends[0], out var first) && EventId.TryParse(ends[^1], out var last)
        && (first.Edge, first.Incarnation) == (last.Edge, last.Incarnation)
        && (first.Seq, first.Index).CompareTo((last.Seq, last.Index)) <= 0
            ? new(first, last)
            : null;

    /// <summary>Returns the same events as sorted ranges that neither overlap nor span batches.</summary>
    public static List<EventRange> Normalize(IEnumerable<EventRange> ranges)
    {
        var merged = new List<EventRange>();
        var sorted = ranges.SelectMany(range => range.PerBatch()).OrderBy(range => range.First.Edge, StringComparer.Ordinal)
            .ThenBy(range => (range.First.Incarnation, range.First.Seq, range.First.Index));
        foreach (var range in sorted)
        {
            if (merged is not [.., var last] || last.Batch != range.Batch || last.Last.Index < range.First.Index) merged.Add(range);
            else if (last.Last.Index < range.Last.Index) merged[^1] = last with { Last = range.Last };
        }

        return merged;
    }

    /// <summary>Gets the ID of the first event in its first batch.</summary>
    public EventId Batch => First with { Index = 0 };

    public override string ToString() => First == Last ? $"{First}" : $"{First}..{Last}";

    private IEnumerable<EventRange> PerBatch()
    {
        var start = First;
        for (; start.Seq < Last.Seq; start = start with { Seq = start.Seq + 1, Index = 0 })
            yield return new(start, start with { Index = BatchEnd });
        yield return new(start, Last);
    }
}
