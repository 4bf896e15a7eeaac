using System.Collections.ObjectModel;

namespace Massif.Archive;

/// <summary>Consecutive positions that are missing from an archive.</summary>
/// <param name="Channel">A channel with its own files, or empty for the others. In a write-off, null stands for all.</param>
/// <param name="First">The first position.</param>
/// <param name="Last">The last position.</param>
public sealed record LostSpan(string? Channel, ulong First, ulong Last)
{
    /// <summary>Gets the start of its period, in nanoseconds since 1970 UTC.</summary>
    public long Since { get; init; }

    /// <summary>Gets the end of its period.</summary>
    public long Until { get; init; }

    /// <summary>Gets the number of its lost events; null if unknown.</summary>
    public long? Events { get; init; }

    /// <summary>Joins spans that touch. If more than about a number remain, it returns the newest ones of each channel.</summary>
    /// <remarks>It never joins others, because a write-off of the result would accept a later loss between them.</remarks>
    public static LostSpanCollection Condense(IEnumerable<LostSpan> spans, int maxSpans)
    {
        var channels = spans.GroupBy(span => span.Channel).Select(JoinTouching).ToList();
        var share = Math.Max(1, maxSpans / Math.Max(1, channels.Count));
        return new([.. channels.SelectMany(own => own.TakeLast(share))], hasMore: channels.Exists(own => own.Count > share));
    }

    private static List<LostSpan> JoinTouching(IEnumerable<LostSpan> spans)
    {
        var joined = new List<LostSpan>();
        foreach (var span in spans.OrderBy(span => span.First))
        {
            if (joined is [.., var before] && span.First <= before.Last + 1) joined[^1] = before.Join(span);
            else joined.Add(span);
        }

        return joined;
    }

    private LostSpan Join(LostSpan later) => this with
    {
        Last = Math.Max(Last, later.Last),
        Since = Math.Min(Since, later.Since),
        Until = Math.Max(Until, later.Until),
        Events = Events + later.Events,
    };
}

/// <summary>Some of the losses of an archive.</summary>
/// <param name="spans">The losses.</param>
/// <param name="hasMore">Whether others have been left out.</param>
public sealed class LostSpanCollection(IList<LostSpan> spans, bool hasMore) : ReadOnlyCollection<LostSpan>(spans)
{
    /// <summary>Gets whether others have been left out.</summary>
    public bool HasMore => hasMore;
}
