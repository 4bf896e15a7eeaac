using Massif.Cep;
using Massif.Contracts;
using Massif.Events;
using Massif.Mis.Core.Api;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Replicated.Feeds;

namespace Massif.Mis.Core.Feeds;

/// <summary>Asks the host where some batches are. The result has null for each one that it lacks.</summary>
public delegate Task<StoredBatch?[]> BatchLocator(IReadOnlyList<(StreamIncarnation Source, ulong Seq)> batches, CancellationToken cancel);

/// <summary>Reads the feed for one client or for the archive. The disk is read on the caller's thread, never on the host's.</summary>
/// <param name="feed">The feed.</param>
/// <param name="content">What the client wants.</param>
/// <param name="tenant">The number of the tenant whose entries it reads; null for those of all tenants.</param>
/// <param name="nameOf">Returns the name of a stream's incarnation.</param>
/// <param name="locate">Finds the batches.</param>
public sealed class FeedReader(
    Feed feed, OutputContent content, ushort? tenant, Func<StreamIncarnation, SourceStream> nameOf, BatchLocator locate)
{
    /// <summary>Payloads of one part end at this number of bytes, exceeded by at most one batch.</summary>
    public const int PartBytesMax = 256 * 1024;

    private const int EntriesMax = 1_000;
    private const int FoundMax = 64;
    private const long UnpackedBytesMax = 16 * PartBytesMax; // Batches beyond this would rarely fit into the part.

    private readonly FeedCursor _cursor = new();

    /// <summary>Gets whether it also reads what was fetched or kept by a purge. Those batches have no place in a journal.</summary>
    public bool ReadsFetched { get; init; }

    private RefillStore? Fetched => ReadsFetched ? feed.Refilled : null;

    private OutputBacklog? Backlog => ReadsFetched ? feed.Backlog : null;

    /// <summary>Returns what is at a position and behind it.</summary>
    public async Task<FeedPart> ReadAsync(ulong position, CancellationToken cancel)
    {
        var (view, found) = (feed.View, new List<FoundEntry>());
        if (view.IsWithdrawn) return new(position, IsGap: false, found);
        var located = new Dictionary<ulong, StoredBatch?>();
        var (next, isGap, bytes) = (position, default(bool?), 0L);
        for (var i = 0; i < EntriesMax && found.Count < FoundMax && bytes < PartBytesMax && next <= view.Head; i++)
        {
            var logged = FindLogged(view, next, _cursor);
            var carried = logged is null ? FindCarried(view, next) : null;
            var record = logged ?? carried?.Record;
            if (record is null || IsWanted(record[next])) // Others neither begin nor end a gap.
            {
                if (logged is not null && content == OutputContent.Events && !located.ContainsKey(next))
                    located = await LocateAsync(view, next, cancel);
                var entry = logged is null ? null : TryRead(next, logged[next], located.GetValueOrDefault(next));
                entry ??= TryReadCarried(next, carried ?? FindCarried(view, next)); // A purge can delete just the payload.
                if (isGap == entry is not null) break; // The next part begins here.
                isGap = entry is null;
                if (entry is { } one) found.Add(one);
                bytes += entry?.Bytes ?? 0;
            }
            else if (carried is not null)
            {
                bytes += carried.Entry.Payload?.Length ?? 0; // It had to be read too.
            }

            next = record is null ? NextAbove(view, next) : next + 1;
            // A hole in the log ends the part. No backup has the positions after a restored state, so a gap there could not be filled.
            if (record is null) break;
        }

        return new(next, isGap ?? false, found) { Generation = view.Index.Generation };
    }

    /// <summary>Returns the first position whose agreed time is not before a time, and whether earlier ones may be deleted.</summary>
    /// <param name="time">Nanoseconds since 1970 UTC; null for the position of the next entry.</param>
    public (ulong Position, bool MayLack) FindTime(long? time)
    {
        var view = feed.View;
        if (time is not { } since) return (view.Head + 1, false);
        var position = Math.Min(view.Index.FirstSince(since), view.Head + 1);
        if (Fetched?.Find(view.Head) is not null && position >= view.Index.Next) position = view.Head + 1;

        // Fetched and carried entries that are new enough lie directly before that position.
        for (var low = 1UL; low < position;)
        {
            var middle = low + ((position - low) / 2);
            if ((Fetched?.Find(middle) ?? FindCarried(view, middle)?.Record)?.Entries[0].Head.Time >= since) position = middle;
            else low = middle + 1;
        }

        return (position, position > 1 && Find(view, position - 1, new()) is null);
    }

    /// <summary>Returns how many events are before a position; null if it is not known any more.</summary>
    public long? CountEvents(ulong position)
    {
        var view = feed.View;
        return position > view.Head ? view.Events : position == 1 ? 0 : Find(view, position, new())?.CountEvents(position);
    }

    private static FoundEntry OfData(ulong position, in FeedEntry entry) =>
        new(position, null, entry.Data) { Time = entry.Head.Time, Tenant = entry.Head.Tenant };

    private bool IsWanted(in FeedEntry entry) => entry.IsFor(content) && (tenant ?? entry.Head.Tenant) == entry.Head.Tenant;

    private FeedRecord? Find(FeedView view, ulong position, FeedCursor cursor) =>
        FindLogged(view, position, cursor) ?? FindCarried(view, position)?.Record;

    private FeedRecord? FindLogged(FeedView view, ulong position, FeedCursor cursor) =>
        Fetched?.Find(position) ?? view.Index.Find(position, cursor);

    private CarriedEntry? FindCarried(FeedView view, ulong position) => Backlog?.FindRecent(position, view.LastRestart);

    private ulong NextAbove(FeedView view, ulong position)
    {
        var logged = view.Index.NextAbove(position) ?? view.Head + 1;
        ulong?[] candidates = [logged, Fetched?.NextAbove(position), Backlog?.NextRecentAbove(position)];
        return candidates.Min()!.Value;
    }

    /// <summary>Locates the batches from a position on with one request to the host.</summary>
    private async Task<Dictionary<ulong, StoredBatch?>> LocateAsync(FeedView view, ulong first, CancellationToken cancel)
    {
        var ahead = new FeedCursor { Record = _cursor.Record, Next = _cursor.Next, Generation = _cursor.Generation };
        var (positions, batches, bytes) = (new List<ulong>(), new List<(StreamIncarnation, ulong)>(), 0L);
        for (var at = first; at <= view.Head && at < first + EntriesMax && batches.Count < FoundMax && bytes < UnpackedBytesMax; at++)
        {
            if (FindLogged(view, at, ahead) is not { } record) break;
            if (!IsWanted(record[at])) continue;
            positions.Add(at);
            batches.Add((record[at].Head.Source, record[at].Head.Seq));
            bytes += record[at].Head.UnpackedLength;
        }

        return positions.Zip(await locate(batches, cancel)).ToDictionary();
    }

    private FoundEntry? TryRead(ulong position, in FeedEntry entry, StoredBatch? stored)
    {
        if (content != OutputContent.Events) return OfData(position, entry);
        var place = default(JournalPlace);
        if ((stored?.Read(out place)?.Payload ?? Fetched?.ReadPayload(entry.Head.Source, entry.Head.Seq)) is not { } payload) return null;
        return OfBatch(position, entry, payload, entry.Head.UnpackedLength) with { Place = place };
    }

    private FoundEntry? TryReadCarried(ulong position, CarriedEntry? carried)
    {
        if (carried?.Entry is not { MayQuoteErased: false } found) return null;
        if (content != OutputContent.Events) return OfData(position, found.Entry);
        if (found.Payload is not { } payload) return null;
        var length = found.Missing is null ? found.Entry.Head.UnpackedLength : payload.Length;
        return OfBatch(position, found.Entry, payload, length) with { Missing = found.Missing };
    }

    private FoundEntry OfBatch(ulong position, in FeedEntry entry, ReadOnlyMemory<byte> payload, int length)
    {
        // A batch that was ordered before its encoding's level has no events in the feed, and must stay unreadable after an upgrade.
        if (entry.Events == 0 && PackedBatch.IsColumnar(payload.Span, length)) length = 0;
        var batch = new DeliveredBatch(nameOf(entry.Head.Source), entry.Head.Seq, new(payload, length));
        return new(position, batch, default)
        {
            Time = entry.Head.Time,
            DeadlineMilliseconds = entry.Head.DeadlineMilliseconds,
            IsImport = entry.Head.IsImport,
            Tenant = entry.Head.Tenant,
        };
    }
}
