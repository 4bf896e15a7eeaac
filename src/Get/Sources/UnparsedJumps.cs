namespace Massif.Get.Sources;

/// <summary>The share of a source's lines that no parser understood has jumped.</summary>
/// <param name="Source">The source.</param>
/// <param name="Percent">The share after the jump.</param>
/// <param name="UsualPercent">The share before it.</param>
/// <param name="Others">The number of other sources whose share also jumped, and that have no report of their own.</param>
public sealed record UnparsedJump(Source Source, int Percent, int UsualPercent, int Others);

/// <summary>Collects the jumps of all sources and limits the rate of their reports. Not thread-safe.</summary>
public sealed class UnparsedJumps
{
    /// <summary>After a burst of <see cref="SourceList.ReportsMax"/> reports, the time until the next one: 5 minutes.</summary>
    public const long RefillInterval = 300_000_000_000;

    private long _refilledAt = long.MinValue; // When a whole burst is allowed again.

    /// <summary>Returns the jumps to report. While no report is allowed, they wait for a later call.</summary>
    /// <param name="sources">All sources.</param>
    /// <param name="now">Monotonic time in nanoseconds.</param>
    public IReadOnlyList<UnparsedJump> Take(IEnumerable<Source> sources, long now)
    {
        _refilledAt = Math.Max(_refilledAt, now);
        var allowed = SourceList.ReportsMax - (int)((_refilledAt - now + RefillInterval - 1) / RefillInterval);
        if (allowed <= 0) return [];
        var jumps = new List<UnparsedJump>();
        foreach (var source in sources)
        {
            if (!source.Input.IsLive || source.Unparsed.JumpAt(now) is not { } percent) continue;
            source.Unparsed.Reported(now);
            if (jumps.Count < allowed) jumps.Add(new(source, percent, source.Unparsed.UsualPercent.GetValueOrDefault(), 0));
            else jumps[^1] = jumps[^1] with { Others = jumps[^1].Others + 1 };
        }

        _refilledAt += jumps.Count * RefillInterval;
        return jumps;
    }
}
