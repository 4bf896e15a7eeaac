using System.Buffers.Binary;
using Massif.Outputs.Gateway;

namespace Massif.Simulation;

/// <summary>One run of the writer of a sorted output: the production sorter, and a destination that works like a file.</summary>
internal sealed class SortedWriter(TimeSorter sorter, List<SortedRecord> file)
{
    private readonly List<SortedRecord> _block = [];
    private bool _hasBlock; // A block that failed comes again.
    private int? _compared; // Where the next record stands if a file without a mark has it already.

    /// <summary>Whether something has to be written although no item comes.</summary>
    public bool HasWork => _hasBlock || sorter.HasWork;

    /// <summary>Takes steps, and returns their records.</summary>
    public static List<SortedRecord> Sort(TimeSorter sorter, Queue<WriterItem> items, int steps)
    {
        var (records, leaving) = (new List<SortedRecord>(), new List<SortedEvent>());
        for (; steps > 0 && (sorter.HasWork || items.Count > 0); steps--)
        {
            if (!sorter.HasWork) sorter.Offer(items.Dequeue());
            sorter.Step(leaving);
            records.AddRange(leaving.Select(one => new SortedRecord(one.Key, one.Placement, one.Batch.Head.Time)));
        }

        return records;
    }

    /// <summary>Writes the next block, and returns the progress. If it fails, it writes a part and returns null.</summary>
    public OutputProgress? Write(Queue<WriterItem> items, OutputProgress progress, bool fails, Prng prng)
    {
        if (!_hasBlock) _block.AddRange(Sort(sorter, items, 1 + prng.Below(1 + items.Count)));
        _hasBlock = true;
        var mark = progress.Mark;
        if (!mark.IsEmpty && BinaryPrimitives.ReadInt32LittleEndian(mark.Span) is var length) file.RemoveRange(length, file.Count - length);
        if (mark.IsEmpty && _block.Count > 0) _compared ??= file.IndexOf(_block[0]) is >= 0 and var found ? found : file.Count;
        var known = mark.IsEmpty ? _block.Zip(file.Skip(_compared ?? 0)).TakeWhile(pair => pair.First == pair.Second).Count() : 0;
        file.AddRange(_block.Skip(known).Take(fails ? prng.Below(_block.Count + 1) : _block.Count));
        if (fails) return null;

        _compared += known;
        if (known < _block.Count) mark = SimulatedWriters.MarkOf(file.Count);
        progress = progress.At(sorter.Progress) with { Records = progress.Records + (ulong)_block.Count, Mark = mark };
        _block.Clear();
        _hasBlock = false;
        return progress;
    }
}
