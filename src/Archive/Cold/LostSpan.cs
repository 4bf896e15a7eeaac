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

    /// <summary>Joins spans that touch. If more than a number remain, it also joins the closest ones, so that all stay covered.</summary>
    public static List<LostSpan> Condense(IEnumerable<LostSpan> spans, int maxSpans)
    {
        var channels = spans.GroupBy(span => span.Channel).ToList();
        var condensed = new List<LostSpan>();
        foreach (var channel in channels)
        {
            var sorted = channel.OrderBy(span => span.First).ToList();
            var starts = Enumerable.Range(1, sorted.Count - 1)
                .Where(i => sorted[i].First > sorted[i - 1].Last + 1)
                .OrderByDescending(i => sorted[i].First - sorted[i - 1].Last)
                .Take((maxSpans / channels.Count) - 1)
                .Append(0)
                .ToHashSet();
            for (var i = 0; i < sorted.Count; i++)
            {
                if (starts.Contains(i)) condensed.Add(sorted[i]);
                else condensed[^1] = condensed[^1].Join(sorted[i]);
            }
        }

        return condensed;
    }

    private LostSpan Join(LostSpan later) => this with
    {
        Last = Math.Max(Last, later.Last),
        Since = Math.Min(Since, later.Since),
        Until = Math.Max(Until, later.Until),
        Events = Events + later.Events,
    };
}
