using System.Buffers;
using Massif.Archive.Blocks;
using Massif.Archive.Search;
using Massif.Events;
using Massif.Query.Results;

namespace Massif.Archive.Sql;

/// <summary>Appends the row of an event, or nothing if it has none.</summary>
internal delegate void EncodeRow(ArrayBufferWriter<byte> rows, in EventView view, in PlacedBatch batch, int index);

/// <summary>Reads the rows of a scan in feed order, so that floating-point sums and ties do not depend on how blocks are cut.</summary>
/// <remarks>It holds the rows of one block. Channels with their own files have blocks that overlap, and add one each.</remarks>
internal sealed class OrderedRows(BlockScan scan, ISearchTurn? turn, CancellationToken cancel)
{
    /// <summary>The limit for the rows of all overlapping blocks.</summary>
    private const int MaxBytes = 12 * BlockBuilder.BytesMax;

    /// <summary>Returns the rows. Each is valid until the next one is read.</summary>
    public IEnumerable<ReadOnlyMemory<byte>> Read(EncodeRow encode, FieldSet fields)
    {
        var unread = new Queue<ArchiveBlock>(scan.Blocks.OrderBy(block => block.Head.First));
        var (open, spare) = (new PriorityQueue<BlockRows, FeedPlace>(), default(BlockRows));
        while (unread.Count > 0 || open.Count > 0)
        {
            if (!open.TryPeek(out var rows, out var place) || (unread.TryPeek(out var next) && next.Head.First <= place.Position))
            {
                (rows, spare) = (spare ?? new(), null);
                Fill(rows, unread.Dequeue(), encode, fields, MaxBytes - open.UnorderedItems.Sum(one => one.Element.Bytes.WrittenCount));
            }
            else
            {
                yield return open.Dequeue().Bytes.WrittenMemory[rows.Index.Dequeue().Range];
            }

            if (rows.Index.TryPeek(out var first)) open.Enqueue(rows, first.Place);
            else spare = rows;
        }
    }

    private void Fill(BlockRows rows, ArchiveBlock block, EncodeRow encode, FieldSet fields, int maxBytes)
    {
        bool Take(in EventView view, in PlacedBatch batch, int index)
        {
            var start = rows.Bytes.WrittenCount;
            encode(rows.Bytes, view, batch, index);
            if (rows.Bytes.WrittenCount > maxBytes) throw new SearchException(SqlWire.OutOfMemory);
            if (rows.Bytes.WrittenCount > start) rows.Index.Enqueue((new(batch.Position, index), start..rows.Bytes.WrittenCount));
            return true;
        }

        rows.Bytes.ResetWrittenCount();
        cancel.ThrowIfCancellationRequested();
        turn?.Yield();
        scan.Read(block, Take, cancel, needs: new(fields));
    }

    private sealed class BlockRows
    {
        public ArrayBufferWriter<byte> Bytes { get; } = new();

        public Queue<(FeedPlace Place, Range Range)> Index { get; } = [];
    }
}
