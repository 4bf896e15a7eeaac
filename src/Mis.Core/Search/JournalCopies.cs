using Massif.Archive.Blocks;
using Massif.Archive.Copies;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Healing;

namespace Massif.Mis.Core.Search;

/// <summary>Copies batches from the core's own journal, for gaps that no archive can fill.</summary>
internal static class JournalCopies
{
    private const int StepPositions = 16, MaxPositions = 4_096;
    private const long EnoughBytes = 8 * 1024 * 1024;

    /// <summary>Returns the journal as a source. The archive would have stored the same batches unchecked, so it is trusted.</summary>
    public static CopySource SourceOf(IFeedReader feed) =>
        new("the journal", (span, cancel) => Copy(feed, span, cancel)) { IsTrusted = true, IsLastResort = true };

    /// <summary>Returns an entry of the feed as the archive stores it.</summary>
    public static PlacedBatch BatchOf(in FoundEntry entry)
    {
        var (stream, seq, batch) = entry.Batch!;
        return new(entry.Position, entry.Time, stream.Edge, stream.Incarnation, seq, batch)
        {
            DeadlineMilliseconds = entry.DeadlineMilliseconds,
        };
    }

    private static CopyResult Copy(IFeedReader feed, ArchiveSpan span, CancellationToken cancel)
    {
        var (first, bytes, batches) = (span.Last + 1, 0L, new List<PlacedBatch>());
        for (var hasGap = false; !hasGap && first > span.First && span.Last + 1 - first < MaxPositions && bytes < EnoughBytes;)
        {
            var (end, step) = (first, new List<PlacedBatch>());
            first -= Math.Min(StepPositions, first - span.First);
            for (var next = first; next < end;)
            {
                var part = feed.ReadAsync(next, cancel).GetAwaiter().GetResult();
                if (part.IsGap || part.Next <= next) (hasGap, first) = (true, part.Next <= next ? end : Math.Min(part.Next, end));
                step.AddRange(part.Entries.Where(entry => entry.Position < end).Select(entry => BatchOf(entry)));
                next = Math.Max(part.Next, first);
            }

            batches.InsertRange(0, step.Where(batch => batch.Position >= first));
            bytes += step.Sum(batch => (long)Math.Max(batch.Batch.Bytes.Length, batch.Batch.UnpackedLength));
        }

        return first > span.Last ? new(null, IsAbsent: true) : new(ArchiveCopy.Of(span with { First = first }, batches));
    }
}
