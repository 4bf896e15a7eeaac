using System.Buffers.Binary;

namespace Massif.Reb.Protocol;

/// <summary>The place of an event in a sorted output: its trusted time, and then its ID.</summary>
/// <param name="Time">The trusted time, nanoseconds since 1970 UTC.</param>
/// <param name="Edge">The index of the edge in the domain.</param>
/// <param name="Incarnation">The incarnation of the batch.</param>
/// <param name="Seq">The seq of the batch.</param>
/// <param name="Index">The index of the event in the batch.</param>
public readonly record struct SortKey(long Time, ushort Edge = 0, ulong Incarnation = 0, ulong Seq = 0, int Index = 0)
{
    /// <summary>The order of the keys.</summary>
    public static IComparer<SortKey> Order { get; } = Comparer<SortKey>.Create(static (x, y) => x.Time != y.Time
        ? x.Time.CompareTo(y.Time)
        : (x.Edge, x.Incarnation, x.Seq, x.Index).CompareTo((y.Edge, y.Incarnation, y.Seq, y.Index)));

    /// <summary>Returns whether this key comes before another one.</summary>
    public bool IsBefore(SortKey other) => Order.Compare(this, other) < 0;
}

/// <summary>What a sorted output has written beyond its last complete position (F13).</summary>
/// <param name="Through">The last position that was sorted. No event after it is written.</param>
/// <param name="Next">The frontier. Of the events up to that position, those before it and the early ones are written.</param>
public readonly record struct SortCursor(ulong Through, SortKey Next)
{
    /// <summary>The length in bytes.</summary>
    public const int Length = 8 + 8 + 2 + 8 + 8 + 4;

    /// <summary>The most positions that a sorted output holds. A core visits each of them after an erasure.</summary>
    public const int MaxSpan = 16_384;

    /// <summary>How far an event may be ahead of its cut's agreed time and still be sorted, in nanoseconds.</summary>
    /// <remarks>It is no setting, because a cursor must keep its meaning when the settings change.</remarks>
    public const long LeadNanoseconds = 1_000_000_000;

    /// <summary>Reads the first <see cref="Length"/> bytes.</summary>
    public static SortCursor Read(ReadOnlySpan<byte> bytes) => new(
        BinaryPrimitives.ReadUInt64LittleEndian(bytes),
        new(
            BinaryPrimitives.ReadInt64LittleEndian(bytes[8..]),
            BinaryPrimitives.ReadUInt16LittleEndian(bytes[16..]),
            BinaryPrimitives.ReadUInt64LittleEndian(bytes[18..]),
            BinaryPrimitives.ReadUInt64LittleEndian(bytes[26..]),
            BinaryPrimitives.ReadInt32LittleEndian(bytes[34..])));

    /// <summary>Returns a cursor that claims no more than one correct replica does, if at most some of the replicas lie.</summary>
    public static SortCursor Vote(IReadOnlyCollection<SortCursor> cursors, int faults)
    {
        var through = cursors.Select(one => one.Through).OrderDescending().ElementAt(faults);
        // After a reset of time, a later cursor has an earlier frontier.
        var frontiers = cursors.Where(one => one.Through >= through).Select(one => one.Next);
        return new(through, frontiers.OrderDescending(SortKey.Order).ElementAt(faults));
    }

    /// <summary>Returns whether an output had this cursor before another one.</summary>
    public bool IsBefore(SortCursor other) => Through == other.Through ? Next.IsBefore(other.Next) : Through < other.Through;

    /// <summary>Encodes the cursor.</summary>
    public byte[] ToBytes()
    {
        var bytes = new byte[Length];
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, Through);
        BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(8), Next.Time);
        BinaryPrimitives.WriteUInt16LittleEndian(bytes.AsSpan(16), Next.Edge);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(18), Next.Incarnation);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(26), Next.Seq);
        BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(34), Next.Index);
        return bytes;
    }
}
