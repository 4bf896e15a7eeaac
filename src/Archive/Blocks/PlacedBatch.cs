using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text;
using Massif.Events;

namespace Massif.Archive.Blocks;

/// <summary>One batch with its place in the feed.</summary>
/// <param name="Position">Its position.</param>
/// <param name="Time">When the replicas ordered it: a time on which they agreed, in nanoseconds since 1970 UTC.</param>
/// <param name="Edge">Id of its edge.</param>
/// <param name="Incarnation">Incarnation of the edge's spool.</param>
/// <param name="Seq">Its seq in the incarnation.</param>
/// <param name="Batch">The batch as agreed on, or unpacked.</param>
public readonly record struct PlacedBatch(ulong Position, long Time, string Edge, ulong Incarnation, ulong Seq, PackedBatch Batch)
{
    internal const int HeadBytes = 8 + 8 + 8 + 8 + 4 + 4 + 1;

    private const byte IsPart = 0x80; // In the length of the edge's name, which is at most 63.
    private const byte IsArranged = 0x40;
    private const int HasDeadline = int.MinValue; // In the length of the bytes. The deadline then follows them.

    /// <summary>Gets the deadline that applied when the replicas ordered it; 0 for none, as always at feature level 1.</summary>
    public int DeadlineMilliseconds { get; init; }

    /// <summary>Gets the cutoff by which its events are late or in time.</summary>
    internal long Cutoff => Lateness.CutoffOf(Time, DeadlineMilliseconds);

    /// <summary>
    /// Gets the number that each event has in the batch as agreed on. Empty if all are here: those of some channels are kept apart.
    /// </summary>
    public ReadOnlyMemory<ushort> Numbers { get; init; }

    /// <summary>Gets whether its bytes were left empty when it was read, because they are stored elsewhere in the block.</summary>
    internal bool LacksBytes { get; init; }

    /// <summary>Returns the number that an event has in the batch as agreed on.</summary>
    internal int NumberOf(int index) => Numbers.IsEmpty ? index : Numbers.Span[index];

    /// <summary>Writes the batch as a part of a block.</summary>
    /// <param name="body">Receives it.</param>
    /// <param name="isArranged">Whether its bytes are not here, but among the rearranged batches of the block.</param>
    internal void Write(IBufferWriter<byte> body, bool isArranged = false)
    {
        var edge = Encoding.UTF8.GetByteCount(Edge);
        var bytes = isArranged ? default : Batch.Bytes.Span;
        var head = body.GetSpan(HeadBytes + edge);
        BinaryPrimitives.WriteUInt64LittleEndian(head, Position);
        BinaryPrimitives.WriteInt64LittleEndian(head[8..], Time);
        BinaryPrimitives.WriteUInt64LittleEndian(head[16..], Incarnation);
        BinaryPrimitives.WriteUInt64LittleEndian(head[24..], Seq);
        BinaryPrimitives.WriteInt32LittleEndian(head[32..], bytes.Length | (DeadlineMilliseconds == 0 ? 0 : HasDeadline));
        BinaryPrimitives.WriteInt32LittleEndian(head[36..], Batch.UnpackedLength);
        head[40] = (byte)(edge | (Numbers.IsEmpty ? 0 : IsPart) | (isArranged ? IsArranged : 0));
        Encoding.UTF8.GetBytes(Edge, head[HeadBytes..]);
        body.Advance(HeadBytes + edge);
        body.Write(bytes);
        if (DeadlineMilliseconds != 0)
        {
            BinaryPrimitives.WriteInt32LittleEndian(body.GetSpan(sizeof(int)), DeadlineMilliseconds);
            body.Advance(sizeof(int));
        }

        if (Numbers.IsEmpty) return;
        BinaryPrimitives.WriteUInt16LittleEndian(body.GetSpan(2), (ushort)Numbers.Length);
        body.Advance(2);
        body.Write(MemoryMarshal.AsBytes(Numbers.Span)); // Processors that run .NET are little-endian, as the format is.
    }

    /// <summary>Reads the batches of a block, whose check value was right.</summary>
    /// <param name="body">What <see cref="Write"/> has written.</param>
    /// <param name="arranged">The batches whose bytes are not there; null to leave their bytes empty.</param>
    internal static List<PlacedBatch> ReadAll(ReadOnlyMemory<byte> body, IReadOnlyList<ReadOnlyMemory<byte>>? arranged)
    {
        var (batches, edge, restored) = (new List<PlacedBatch>(), "", 0);
        while (!body.IsEmpty)
        {
            var head = body.Span;
            var stored = BinaryPrimitives.ReadInt32LittleEndian(head[32..]);
            var (length, edgeLength) = (stored & ~HasDeadline, head[40] & ~(IsPart | IsArranged));
            var name = head.Slice(HeadBytes, edgeLength);
            if (!Ascii.Equals(name, edge)) edge = Encoding.UTF8.GetString(name);
            var batch = new PackedBatch(
                body.Slice(HeadBytes + edgeLength, length), BinaryPrimitives.ReadInt32LittleEndian(head[36..]));
            body = body[(HeadBytes + edgeLength + length)..];
            if ((head[40] & IsArranged) != 0 && arranged is not null) batch = batch with { Bytes = arranged[restored++] };
            var deadline = 0;
            if ((stored & HasDeadline) != 0)
            {
                deadline = BinaryPrimitives.ReadInt32LittleEndian(body.Span);
                body = body[sizeof(int)..];
            }

            ushort[] numbers = [];
            if ((head[40] & IsPart) != 0)
            {
                var bytes = 2 * BinaryPrimitives.ReadUInt16LittleEndian(body.Span);
                numbers = MemoryMarshal.Cast<byte, ushort>(body.Span.Slice(2, bytes)).ToArray();
                body = body[(2 + bytes)..];
            }

            batches.Add(new(
                BinaryPrimitives.ReadUInt64LittleEndian(head),
                BinaryPrimitives.ReadInt64LittleEndian(head[8..]),
                edge,
                BinaryPrimitives.ReadUInt64LittleEndian(head[16..]),
                BinaryPrimitives.ReadUInt64LittleEndian(head[24..]),
                batch)
            {
                DeadlineMilliseconds = deadline,
                Numbers = numbers,
                LacksBytes = (head[40] & IsArranged) != 0 && arranged is null,
            });
        }

        return batches;
    }
}
