using System.Buffers.Binary;
using Massif.Events;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Outputs.Gateway;

/// <summary>The events of one item, and which of them still wait for their place in a sorted output.</summary>
internal sealed class WaitingBatch
{
    // What the tables of a batch take. They count toward the limit, so that tiny events and batches cannot exceed it.
    private const int BatchOverhead = 512, EventOverhead = 32;

    private readonly long[] _times;
    private readonly ushort[]? _indexes; // In the original batch; null if the item is all of it.
    private Queue<int> _waiting = [];

    private WaitingBatch(ulong position, in OutputItemHead head, IndexedBatch events, ushort[]? indexes)
    {
        (Position, Head, Events, _indexes) = (position, head, events, indexes);
        _times = new long[events.Count];
        for (var number = 0; number < _times.Length; number++) _times[number] = events[number].TimeObserved;
        Node = new(this);
    }

    /// <summary>The item's position in the feed.</summary>
    public ulong Position { get; }

    /// <summary>The item's head.</summary>
    public OutputItemHead Head { get; }

    /// <summary>The item's events. They are numbered from 0, also if the item has only some events of its batch.</summary>
    public IndexedBatch Events { get; }

    /// <summary>Its node in the sorter's list.</summary>
    public LinkedListNode<WaitingBatch> Node { get; }

    /// <summary>The memory that it takes, by a formula that is the same on all gateways.</summary>
    public int Bytes => BatchOverhead + Events.Length + (EventOverhead * Events.Count);

    /// <summary>Whether no event waits.</summary>
    public bool IsDone => _waiting.Count == 0;

    /// <summary>The key of the first event that waits.</summary>
    public SortKey FirstKey => KeyOf(_waiting.Peek());

    /// <summary>Reads an item; null if it has no events, or a faulty edge made it unreadable.</summary>
    public static WaitingBatch? Of(ulong position, in OutputItemHead head, ReadOnlySpan<byte> payload, BatchUnpacker unpacker)
    {
        if (head.Kind == OutputItemKind.Batch)
            return IndexedBatch.Of(unpacker.Unpack(payload, head.UnpackedLength)) is { } whole ? new(position, head, whole, null) : null;
        if (head.Kind != OutputItemKind.Selection) return null;

        var indexes = new ushort[BinaryPrimitives.ReadUInt16LittleEndian(payload)];
        for (var i = 0; i < indexes.Length; i++) indexes[i] = BinaryPrimitives.ReadUInt16LittleEndian(payload[(2 + (2 * i))..]);
        return IndexedBatch.Of(payload[(2 + (2 * indexes.Length))..]) is { } some ? new(position, head, some, indexes) : null;
    }

    /// <summary>Returns the key of an event.</summary>
    public SortKey KeyOf(int number) =>
        new(_times[number], Head.Source.Stream.Source, Head.Source.Number, Head.Seq, _indexes?[number] ?? number);

    /// <summary>Lets the events with some ascending numbers wait.</summary>
    public void Hold(IEnumerable<int> numbers) => _waiting = new(numbers.OrderBy(number => _times[number]));

    /// <summary>Removes the first event that waits, and returns its number.</summary>
    public int TakeFirst() => _waiting.Dequeue();
}

/// <summary>An event that leaves a sorter.</summary>
/// <param name="Batch">Its item.</param>
/// <param name="Number">Its number in the item.</param>
/// <param name="Placement">Whether it leaves in its place.</param>
internal readonly record struct SortedEvent(WaitingBatch Batch, int Number, EventPlacement Placement)
{
    /// <summary>The event's key.</summary>
    public SortKey Key => Batch.KeyOf(Number);
}
