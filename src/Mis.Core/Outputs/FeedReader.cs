using Massif.Cep;
using Massif.Contracts;
using Massif.Events;
using Massif.Mis.Core.Api;
using Massif.Reb.Protocol;
using Massif.Replicated.Feeds;

namespace Massif.Mis.Core.Outputs;

/// <summary>Reads the feed for one client of the API, between the turns of the host.</summary>
/// <param name="feed">The feed.</param>
/// <param name="content">What the client wants.</param>
/// <param name="nameOf">Returns the name of a stream's incarnation.</param>
/// <param name="read">Returns the packed payload of a batch; null when it is not here any more.</param>
public sealed class FeedReader(
    Feed feed,
    OutputContent content,
    Func<StreamIncarnation, SourceStream> nameOf,
    Func<StreamIncarnation, ulong, ReadOnlyMemory<byte>?> read)
{
    /// <summary>Payloads of one part end at this number of bytes, exceeded by at most one batch.</summary>
    public const int PartBytesMax = 256 * 1024;

    // So many take a few milliseconds.
    private const int EntriesMax = 1_000;
    private const int FoundMax = 64;

    private readonly FeedCursor _cursor = new();

    /// <summary>Returns what is at a position and behind it.</summary>
    public FeedPart Read(ulong position)
    {
        var found = new List<FoundEntry>();
        var (next, isGap, bytes) = (position, default(bool?), 0L);
        for (var i = 0; i < EntriesMax && found.Count < FoundMax && bytes < PartBytesMax && next <= feed.Head; i++)
        {
            var record = feed.Log.Find(next, _cursor);
            if (record is null || record[next].IsFor(content)) // Others neither begin nor end a gap.
            {
                var entry = record is null ? null : TryRead(next, record[next]);
                if (isGap == entry is not null) break; // The next part begins here.
                isGap = entry is null;
                if (entry is { } one) found.Add(one);
                bytes += entry?.Bytes ?? 0;
            }

            next = record is null ? feed.Log.NextAbove(next) ?? feed.Head + 1 : next + 1;
        }

        return new(next, isGap ?? false, found);
    }

    /// <summary>Returns the first position whose agreed time is not before a time, and whether earlier ones may be deleted.</summary>
    public (ulong Position, bool MayLack) FindTime(long time)
    {
        var position = Math.Min(feed.Log.FirstSince(time), feed.Head + 1);
        return (position, position > 1 && feed.Log.Find(position - 1, new()) is null);
    }

    /// <summary>Returns how many events are before a position; null if it is not known any more.</summary>
    public long? CountEvents(ulong position) =>
        position > feed.Head ? feed.Events : position == 1 ? 0 : feed.Log.Find(position, new())?.CountEvents(position);

    private FoundEntry? TryRead(ulong position, in FeedEntry entry)
    {
        if (content != OutputContent.Events) return new(position, null, entry.Data) { Time = entry.Head.Time };
        if (read(entry.Head.Source, entry.Head.Seq) is not { } payload) return null;
        var batch = new PackedBatch(payload, entry.Head.UnpackedLength);
        return new(position, new(nameOf(entry.Head.Source), entry.Head.Seq, batch), default) { Time = entry.Head.Time };
    }
}
