using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Feeds;

namespace Massif.Mis.Core.Feeds;

/// <summary>Sends peers the records and batches of the feed that they skipped, one page for each request (F8).</summary>
internal sealed class RefillServer(IKernel kernel, Feed feed, Func<StreamIncarnation, ulong, ReadOnlyMemory<byte>?> read)
{
    /// <summary>A page ends once the <see cref="CostOf"/> its frames reaches this.</summary>
    public const int PageBytes = 1024 * 1024;

    private const int FrameCost = 1024;
    private const int PagesPerSecond = 10;

    private readonly RateCredit[] _credits = [.. kernel.Parts.Domain.Replicas.Select(_ => new RateCredit(PagesPerSecond))];

    /// <summary>Returns how much of a page a record or payload uses.</summary>
    public static int CostOf(ReadOnlyMemory<byte> content) => content.Length + FrameCost;

    public Verdict Serve(ReplicaId peer, RefillRequest request, Instant now)
    {
        if (request.Last > feed.Head) return Verdict.Early;
        ref var credit = ref _credits[peer.Index];
        credit.Refill(now);
        if (credit.Left < 1) return Verdict.Refused;
        credit.Left--;

        var to = kernel.Parts.Domain.NodeOf(peer);
        var cost = 0;
        foreach (var (type, position, content) in Responses(request))
        {
            kernel.SendLowPriority(to, RefillFrames.Build(type, position, content.Span));
            cost += CostOf(content);
            if (cost >= PageBytes) break;
        }

        return Verdict.Accepted;
    }

    private static (FrameType, ulong, ReadOnlyMemory<byte>) Lack(ulong position, bool isDeleted) =>
        (FrameType.RefillLack, position, new[] { isDeleted ? (byte)1 : (byte)0 });

    private IEnumerable<(FrameType Type, ulong Position, ReadOnlyMemory<byte> Content)> Responses(RefillRequest request)
    {
        var (last, resume) = (request.Last, request.Resume);
        foreach (var record in ReadPage(request).Reverse())
        {
            if (record.Last != last) break;
            if (resume == 0) yield return (FrameType.RefillRecord, last, record.ToBytes());
            for (var position = Math.Max(resume, record.First); request.WantsBatches && position <= last; position++)
            {
                if (record[position].Head is not { Kind: OutputItemKind.Batch } head) continue;
                if (read(head.Source, head.Seq) is not { } payload)
                {
                    yield return Lack(last, isDeleted: true);
                    yield break;
                }

                yield return (FrameType.RefillBatch, position, payload);
            }

            (last, resume) = (record.First - 1, 0);
        }

        if (last >= request.First && feed.Find(last, new()) is null) yield return Lack(last, isDeleted: last < feed.Log.Retained);
    }

    /// <summary>Returns the newest records of a request in ascending order, in which the log is quick to read.</summary>
    private Queue<FeedRecord> ReadPage(RefillRequest request)
    {
        var (records, cursor, bytes) = (new Queue<FeedRecord>(), new FeedCursor(), 0L);
        var position = request.Last - Math.Min(request.Last - request.First, PageBytes / FrameCost);
        while (position <= request.Last)
        {
            if (feed.Find(position, cursor) is not { } record)
            {
                position++;
                continue;
            }

            records.Enqueue(record);
            bytes += FeedLog.BytesOf(record);
            while (bytes - FeedLog.BytesOf(records.Peek()) >= PageBytes) bytes -= FeedLog.BytesOf(records.Dequeue());
            position = record.Last + 1;
        }

        return records;
    }
}
