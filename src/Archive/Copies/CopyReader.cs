using System.Text;
using Massif.Archive.Blocks;
using Massif.Events;

namespace Massif.Archive.Copies;

/// <summary>Makes one <see cref="ArchiveCopy"/> from blocks. Not thread-safe.</summary>
/// <param name="span">What to copy. The blocks must have all of it.</param>
/// <param name="erased">The events to leave out; null for none.</param>
internal sealed class CopyReader(ArchiveSpan span, ErasedSet? erased = null)
{
    private const int BytesEnough = 2 * 1024 * 1024, BytesMax = 8 * 1024 * 1024, BlocksEnough = 1_024;

    private readonly BatchUnpacker _unpacker = new();
    private readonly List<(PlacedBatch Part, bool IsMixed)> _parts = [];
    private long _bytes, _unpacked;

    /// <summary>Returns the channels of the events in a block.</summary>
    /// <exception cref="IOException">The block cannot be read.</exception>
    public static IReadOnlyList<string> ChannelsOf(ArchiveBlock block)
    {
        if (block.Head.Events == 0) return [];
        if (block.ReadChannels() is { } listed) return listed;
        var (unpacker, names) = (new BatchUnpacker(), new HashSet<string>());
        foreach (var (packed, length) in block.ReadBatches().Select(part => part.Batch))
        {
            if (!BatchReader.TryOpen(unpacker.Unpack(packed.Span, length), out var batch, out _)) continue;
            foreach (var view in batch) names.Add(Encoding.UTF8.GetString(view.Channel));
        }

        return [.. names];
    }

    /// <summary>Copies as much of the end of the span as is worth one response.</summary>
    /// <param name="blocks">The blocks that overlap the span, by descending last position.</param>
    /// <exception cref="IOException">A block with the last position cannot be read.</exception>
    public ArchiveCopy Read(IEnumerable<ArchiveBlock> blocks)
    {
        var (first, read) = (span.First, 0);
        foreach (var block in blocks)
        {
            var isEnough = _bytes >= BytesEnough || _unpacked >= ArchiveCopy.UnpackedBytesMax / 2 || ++read > BlocksEnough;
            if ((!isEnough || block.Head.Last >= span.Last) && TryAdd(block)) continue;
            first = block.Head.Last + 1;
            break;
        }

        return Build(first);
    }

    /// <summary>Does the same for batches that are in no block.</summary>
    public ArchiveCopy Read(IEnumerable<PlacedBatch> batches)
    {
        _parts.AddRange(batches.Where(part => (uint)part.Batch.UnpackedLength <= BatchBuilder.BytesMax)
            .Select(part => (part, !span.Channels.IsAll)));
        return Build(span.First);
    }

    private ArchiveCopy Build(ulong first)
    {
        var batches = new List<PlacedBatch>();
        (_bytes, _unpacked) = (0, 0);
        foreach (var alike in _parts.Where(one => one.Part.Position >= first).GroupBy(one => one.Part.Position)
            .OrderByDescending(one => one.Key))
        {
            var parts = (erased ?? ErasedSet.Empty).RemoveFrom(Join([.. alike])).ConvertAll(Compress);
            parts.ForEach(Count);
            if (batches.Count > 0 && (_bytes > BytesMax || _unpacked > ArchiveCopy.UnpackedBytesMax))
            {
                first = alike.Key + 1;
                break;
            }

            batches.AddRange(Enumerable.Reverse(parts));
        }

        batches.Reverse();
        return new(first, batches);
    }

    /// <summary>Returns the events of the selected channels among batches that are in order.</summary>
    public List<PlacedBatch> Narrow(IEnumerable<PlacedBatch> batches) =>
        [.. batches.GroupBy(part => part.Position).SelectMany(parts => Join([.. parts.Select(part => (part, true))])).Select(Compress)];

    private static PlacedBatch Compress(PlacedBatch part)
    {
        var (bytes, length) = part.Batch;
        if (bytes.Length != length) return part;
        var packed = new byte[length];
        return part with { Batch = new(packed.AsMemory(0, PackedBatch.Pack(bytes.Span, packed)), length) };
    }

    private void Count(PlacedBatch part) =>
        (_bytes, _unpacked) = (_bytes + part.Batch.Bytes.Length + (2 * part.Numbers.Length), _unpacked + part.Batch.UnpackedLength);

    // The copy ends before a damaged block, so that archives with different damage can still help each other.
    private bool TryAdd(ArchiveBlock block)
    {
        try
        {
            Add(block);
            return true;
        }
        catch (IOException) when (block.Head.Last < span.Last)
        {
            return false;
        }
    }

    private void Add(ArchiveBlock block)
    {
        var isMixed = !span.Channels.IsAll;
        if (block.Head.Events == 0) return;
        if (block.File.Channel != ChannelSplitter.Others)
        {
            if (!span.Channels.Has(block.File.Channel)) return;
            isMixed = false;
        }
        else if (isMixed && block.ReadChannels() is { } channels)
        {
            if (!channels.Any(span.Channels.Has)) return;
            isMixed = !channels.All(span.Channels.Has);
        }

        foreach (var part in block.ReadBatches(keepsColumns: true, span.First, span.Last))
        {
            // A malformed batch has no events, and can claim any length.
            if (part.Position < span.First || part.Position > span.Last || (uint)part.Batch.UnpackedLength > BatchBuilder.BytesMax)
                continue;
            _parts.Add((part, isMixed));
            Count(part);
        }
    }

    /// <summary>Returns the selected events of one batch in their original order. They can be in the files of several channels.</summary>
    private List<PlacedBatch> Join(List<(PlacedBatch Part, bool IsMixed)> parts)
    {
        if (parts is [(var only, false)]) return [only];
        var (events, total) = (new List<(int Number, byte[] Batch, int Index)>(), 0);
        foreach (var (part, _) in parts)
        {
            var (bytes, index) = (_unpacker.Unpack(part.Batch.Bytes.Span, part.Batch.UnpackedLength).ToArray(), 0);
            if (!BatchReader.TryOpen(bytes, out var batch, out _)) continue;
            total += batch.Count;
            foreach (var view in batch)
            {
                if (span.Channels.Has(Encoding.UTF8.GetString(view.Channel))) events.Add((part.NumberOf(index), bytes, index));
                index++;
            }
        }

        return events.Count == 0 ? [] : parts.Count == 1 && events.Count == total ? [parts[0].Part] : Build(parts[0].Part, events);
    }

    private static List<PlacedBatch> Build(PlacedBatch place, List<(int Number, byte[] Batch, int Index)> events)
    {
        var (builder, numbers, parts) = (new BatchBuilder(), new List<ushort>(), new List<PlacedBatch>());
        foreach (var (number, bytes, index) in events.OrderBy(one => one.Number))
        {
            BatchReader.TryOpenStart(bytes, out var batch);
            var view = batch[index];
            if (!builder.TryAdd(view))
            {
                EndPart();
                builder.TryAdd(view);
            }

            numbers.Add((ushort)number);
        }

        EndPart();
        return parts;

        void EndPart()
        {
            var bytes = builder.Build();
            parts.Add(place with { Batch = new(bytes, bytes.Length), Numbers = numbers.ToArray() });
            builder.Reset();
            numbers.Clear();
        }
    }
}
