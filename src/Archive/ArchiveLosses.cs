using Massif.Archive.Blocks;

namespace Massif.Archive;

/// <summary>Lists what an archive lacks within its retention, apart from what is written off. Thread-safe.</summary>
public sealed class ArchiveLosses
{
    // Beyond so many pages of a channel, only those that are lost entirely are reported, so that a listing takes about a second.
    private const int MaxPagesRead = 256;

    private readonly EventArchive _archive;
    private readonly DamageMarks _marks;
    private readonly Retention _retention;
    private readonly Lock _gate = new();
    private (long Version, WriteOffSet? WriteOffs, int MaxSpans) _listed;
    private LostSpanCollection _objects = new([], hasMore: false);
    private bool _hasSkippedPages;
    private bool _dependsOnLocalCopies; // Those can become damaged without a change of the marks.

    internal ArchiveLosses(EventArchive archive, DamageMarks marks, Retention retention)
    {
        _archive = archive;
        _marks = marks;
        _retention = retention;
    }

    /// <summary>Gets or sets the function that returns the times of the ledger's entries around a position; null if it has none.</summary>
    /// <remarks>It throws <see cref="IOException"/> while the ledger is not available.</remarks>
    public Func<ulong, (DateTimeOffset Before, DateTimeOffset After)?> FindTimes { get; set; } = static _ => null;

    /// <summary>Returns the cold objects that cannot be read and have no local copy, as at most about a number of spans.</summary>
    /// <exception cref="IOException">The catalog cannot be read.</exception>
    public LostSpanCollection ListObjects(int maxSpans)
    {
        lock (_gate)
        {
            var version = _marks.Version;
            var view = _archive.View;
            if (_listed == (version, view.WriteOffs, maxSpans) && !_dependsOnLocalCopies) return _objects;
            _listed = default;
            _dependsOnLocalCopies = false;
            _hasSkippedPages = false;
            var spans = LostSpan.Condense(view.Cold.Channels.SelectMany(channel => LostObjects(view, channel)), maxSpans);
            _objects = new(spans, spans.HasMore || _hasSkippedPages);
            _listed = (version, view.WriteOffs, maxSpans);
            return _objects;
        }
    }

    /// <summary>Returns the gaps, and the damaged blocks that are in no cold object, as at most about a number of spans.</summary>
    /// <param name="skipped">The positions that the core has skipped. Before its oldest block, only these tell a gap from expiry.</param>
    /// <param name="now">The time.</param>
    /// <param name="maxSpans">The number.</param>
    /// <exception cref="IOException">The catalog cannot be read.</exception>
    public LostSpanCollection ListGaps(IEnumerable<(ulong First, ulong Last)> skipped, DateTimeOffset now, int maxSpans)
    {
        var view = _archive.View;
        var holes = view.Reaches.Keys.SelectMany(channel => LeadingGap(view, channel, skipped, now).Concat(Holes(view, channel, now)));
        return LostSpan.Condense(holes.Concat(DamagedBlocks(view)), maxSpans);
    }

    /// <summary>Returns the last expired position of each channel; 0 if its beginning is missing for another reason.</summary>
    /// <param name="skipped">The positions that the core has skipped.</param>
    public Dictionary<string, ulong> ListExpired(IReadOnlyList<(ulong First, ulong Last)> skipped)
    {
        var view = _archive.View;
        return view.Reaches.Keys.ToDictionary(channel => channel, FindExpired);

        ulong FindExpired(string channel)
        {
            var end = view.Reaches[channel].Stored.Runs[0].First - 1;
            var isSkipped = skipped.Any(gap => gap.First <= end && gap.Last >= end);
            var isEvicted = IsEvictedUpTo(view, channel, end);
            var isWrittenOff = view.WriteOffs.Of(channel).Contains(end, end);
            return isSkipped || isEvicted || isWrittenOff ? 0 : end;
        }
    }

    /// <summary>Returns whether the archive has the end of a span, and lacks none of it within its retention.</summary>
    /// <exception cref="IOException">The catalog or the ledger cannot be read.</exception>
    public bool IsReadable(LostSpan span, DateTimeOffset now)
    {
        var view = _archive.View;
        var channels = span.Channel is null ? view.Reaches.Keys : [span.Channel];
        return span.Last <= view.Range.Last
            && channels.All(channel => IsStored(view, channel, span, now) && !IsDamaged(view, channel, span));
    }

    private static IEnumerable<LostSpan> DamagedBlocks(ArchiveView view) =>
        from block in view.DamagedBlocks
        where !view.Cold.Covers(block) && !view.WriteOffs.Covers(block)
        let head = block.Head
        select new LostSpan(block.File.Channel, head.First, head.Last)
        {
            Since = head.Events > 0 ? head.FirstTime : head.Ordered,
            Until = head.Events > 0 ? head.LastTime : head.Ordered,
            Events = head.Events,
        };

    private static LostSpan SpanOf(ColdObject entry) => new(entry.Channel, entry.First, entry.Last)
    {
        Since = entry.Events > 0 ? entry.FirstTime : entry.Ordered,
        Until = entry.Events > 0 ? entry.LastTime : entry.Ordered,
        Events = entry.Events,
    };

    // An eviction that has left a hole does not explain what is missing before that.
    private bool IsEvictedUpTo(ArchiveView view, string channel, ulong last) =>
        _archive.Evicted.GetValueOrDefault(channel) is var evicted && evicted >= last
        && !view.Range.Expired.Covers(channel, evicted, evicted);

    private bool IsStored(ArchiveView view, string channel, LostSpan span, DateTimeOffset now)
    {
        if (!view.Reaches.TryGetValue(channel, out var reach)) return false;
        var first = Math.Max(span.First, reach.Stored.Runs[0].First);
        if (first > span.Last || !reach.Stored.Contains(first, span.Last)) return false;
        return first == span.First || IsBeyondRetention(channel, first - 1, FindEndOfGap(view, first - 1, now) ?? long.MaxValue, now);
    }

    private bool IsDamaged(ArchiveView view, string channel, LostSpan span)
    {
        if (_marks.HasLost(channel, span.First, span.Last)) return true;

        // An object is marked at its last position, which is after the span if this core has cut it differently.
        return view.Cold.Find(channel, span.Last, span.Last).Any(entry => _marks.HasLost(channel, entry.Last, entry.Last))
            || view.DamagedBlocks.Any(
                block => block.File.Channel == channel && block.Head.First <= span.Last && block.Head.Last >= span.First);
    }

    // A new core also lacks what has expired on the others, and their oldest file can begin somewhat after the cutoff.
    // Then only the ledger tells when the last position of the gap was ordered.
    private bool IsBeyondRetention(string channel, ulong last, long endOfGap, DateTimeOffset now)
    {
        var cutoff = CutoffOf(channel, now);
        if (endOfGap <= cutoff) return true;
        if (endOfGap > cutoff + _retention.FileTimeOf(channel)) return false;
        try
        {
            return FindTimes(last) is not { } times || Retention.TimeOf(times.After) <= cutoff;
        }
        catch (IOException)
        {
            return true; // A new core copies the ledger first, and decides again then.
        }
    }

    private IEnumerable<LostSpan> LostObjects(ArchiveView view, string channel)
    {
        var lost = _marks.Lost(channel, view.WriteOffs, view.Cold);
        var pagesRead = 0;
        foreach (var page in view.Cold.Pages[channel].Reverse())
        {
            var count = CountBelow(page.Last + 1) - CountBelow(page.First);
            if (count == 0) continue;
            if (++pagesRead > MaxPagesRead)
            {
                if (count < page.Objects || page.Runs.Count > 1)
                {
                    _hasSkippedPages = true;
                    yield break;
                }

                yield return new(channel, page.First, page.Last)
                {
                    Since = page.Events > 0 ? Math.Min(page.Oldest, page.FirstTime) : page.Oldest,
                    Until = page.Events > 0 ? Math.Max(page.Newest, page.LastTime) : page.Newest,
                    Events = page.Events,
                };
                continue;
            }

            foreach (var entry in view.Cold.Find(channel, page.First, page.Last))
            {
                if (lost.BinarySearch(entry.Last) < 0) continue;
                if (view.LocalCopyOf(entry) is null) yield return SpanOf(entry);
                else _dependsOnLocalCopies = true;
            }
        }

        int CountBelow(ulong position) => lost.BinarySearch(position) is var index && index < 0 ? ~index : index;
    }

    private IEnumerable<LostSpan> Holes(ArchiveView view, string channel, DateTimeOffset now)
    {
        var runs = view.Reaches[channel].Stored.Runs;
        var cutoff = CutoffOf(channel, now);
        foreach (var (before, after) in runs.Zip(runs.Skip(1)))
        {
            var open = view.WriteOffs.Of(channel).Lacking(before.Last + 1, after.First - 1).ToList();
            if (open.Count == 0) continue;
            var until = view.TimeAfter(after.First - 1) ?? Retention.TimeOf(now);
            if (until <= cutoff) continue;
            var since = Math.Min(view.TimeBefore(before.Last + 1) ?? cutoff, until);
            foreach (var (first, last) in open) yield return new(channel, first, last) { Since = since, Until = until };
        }
    }

    private IEnumerable<LostSpan> LeadingGap(
        ArchiveView view, string channel, IEnumerable<(ulong First, ulong Last)> skipped, DateTimeOffset now)
    {
        var last = view.Reaches[channel].Stored.Runs[0].First - 1;
        var gap = skipped.FirstOrDefault(one => one.First <= last && one.Last >= last);
        if (gap.Last == 0 || IsEvictedUpTo(view, channel, last)) return [];

        if (FindEndOfGap(view, last, now) is not { } until || IsBeyondRetention(channel, last, until, now)) return [];
        var cutoff = CutoffOf(channel, now);
        return view.WriteOffs.Of(channel).Lacking(gap.First, last)
            .Select(run => new LostSpan(channel, run.First, run.Last)
            {
                Since = Math.Min(FindStartOfGap(run.First, cutoff), until),
                Until = until,
            });
    }

    // A channel's own first block can be much later than the end of its gap, and the shared ones may have expired.
    private long? FindEndOfGap(ArchiveView view, ulong last, DateTimeOffset now)
    {
        if (view.Reaches[ChannelSplitter.Others].Stored.Contains(last + 1, last + 1)) return view.TimeAfter(last) ?? Retention.TimeOf(now);
        return FindTimes(last) is { } times ? Retention.TimeOf(times.After) : null;
    }

    // The retention can reach back before the domain began. Without the ledger, the period is only wider.
    private long FindStartOfGap(ulong first, long cutoff)
    {
        try
        {
            return FindTimes(first) is { } times ? Math.Max(cutoff, Retention.TimeOf(times.Before)) : cutoff;
        }
        catch (IOException)
        {
            return cutoff;
        }
    }

    private long CutoffOf(string channel, DateTimeOffset now) =>
        Retention.TimeOf(_retention.Held.Limit(channel, _retention.Cutoff(now, _retention.DaysOf(channel))));
}
