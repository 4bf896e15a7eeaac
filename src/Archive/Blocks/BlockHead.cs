using System.Buffers.Binary;
using Massif.Events;
using Massif.Storage;

namespace Massif.Archive.Blocks;

/// <summary>The head of a block: what it has, so that a search can pass over it without reading the rest.</summary>
/// <remarks>
/// <code>
///  0  u32 magic                      40  i64 earliest time of an event, as rules use it
///  4  u32 check value of 8..71       48  i64 latest time
///  8  u32 number of events           56  u32 length of the index
/// 12  u32 version                    60  u32 length of the body in the file
/// 16  u64 first position             64  u32 unpacked length of the body; 0: it is not packed
/// 24  u64 last position              68  u32 check value of index and body
/// 32  i64 when the replicas ordered its last batch
/// </code>
/// Numbers are little-endian, times are nanoseconds since 1970 UTC, check values are CRC-32C.
/// </remarks>
/// <param name="Events">How many events it has; if it is not packed, as many as the batches claim.</param>
/// <param name="First">The first position of the feed that it covers.</param>
/// <param name="Last">The last one.</param>
/// <param name="Ordered">When the replicas ordered its last batch. No edge can choose this time.</param>
/// <param name="FirstTime">The earliest time of an event; the least number if the block is not packed.</param>
/// <param name="LastTime">The latest time; the greatest number if the block is not packed.</param>
/// <param name="IndexLength">Length of the index in bytes; 0 if it has none.</param>
/// <param name="BodyLength">Length of the body in the file, in bytes.</param>
/// <param name="UnpackedLength">Length of the unpacked body in bytes; 0 if it is not packed.</param>
/// <param name="Check">Check value of index and body.</param>
/// <param name="Version">Version of the format.</param>
internal sealed record BlockHead(
    int Events,
    ulong First,
    ulong Last,
    long Ordered,
    long FirstTime,
    long LastTime,
    int IndexLength,
    int BodyLength,
    int UnpackedLength,
    uint Check,
    uint Version = BlockHead.ArrangedVersion)
{
    public const int Length = 72;

    /// <summary>
    /// The version of new blocks, and of packed blocks at feature level 1: with <see cref="Massif.Events.ArrangedBatches"/>, and with
    /// channels in the index. No release had version 3.
    /// </summary>
    public const uint ArrangedVersion = 4;

    /// <summary>The version of packed blocks at feature level 2: a <see cref="ColumnIndex"/> and a <see cref="ColumnBody"/>.</summary>
    public const uint ColumnVersion = 5;

    /// <summary>The version of packed blocks from feature level 3: a <see cref="Segment"/>.</summary>
    public const uint SegmentVersion = 6;

    private const uint Magic = 0x4B4C_424D; // "MBLK"
    private const uint EarlierVersion = 2;

    /// <summary>Gets the earliest and the latest time of an event.</summary>
    public TimeBounds Times => new(FirstTime, LastTime);

    /// <summary>Gets the length of the whole block in the file.</summary>
    public long TotalLength => (long)Length + IndexLength + BodyLength;

    /// <summary>Returns a whole block with this head, whose lengths and check value are set from the contents.</summary>
    public byte[] ToBlock(ReadOnlySpan<byte> index, ReadOnlySpan<byte> body, ReadOnlySpan<byte> summary = default)
    {
        var bodyLength = summary.Length + body.Length;
        var block = GC.AllocateUninitializedArray<byte>(Length + index.Length + bodyLength); // Completely written below.
        index.CopyTo(block.AsSpan(Length));
        summary.CopyTo(block.AsSpan(Length + index.Length));
        body.CopyTo(block.AsSpan(Length + index.Length + summary.Length));
        (this with { IndexLength = index.Length, BodyLength = bodyLength, Check = Crc32C.Of(block.AsSpan(Length)) }).Write(block);
        return block;
    }

    public void Write(Span<byte> bytes)
    {
        BinaryPrimitives.WriteUInt32LittleEndian(bytes, Magic);
        BinaryPrimitives.WriteInt32LittleEndian(bytes[8..], Events);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes[12..], Version);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[16..], First);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[24..], Last);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[32..], Ordered);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[40..], FirstTime);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[48..], LastTime);
        BinaryPrimitives.WriteInt32LittleEndian(bytes[56..], IndexLength);
        BinaryPrimitives.WriteInt32LittleEndian(bytes[60..], BodyLength);
        BinaryPrimitives.WriteInt32LittleEndian(bytes[64..], UnpackedLength);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes[68..], Check);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes[4..], Crc32C.Of(bytes[8..Length]));
    }

    /// <summary>Reads a head. Null if the bytes are not what was written.</summary>
    /// <exception cref="IOException">Another version wrote it.</exception>
    public static BlockHead? Read(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < Length || BinaryPrimitives.ReadUInt32LittleEndian(bytes) != Magic) return null;
        if (BinaryPrimitives.ReadUInt32LittleEndian(bytes[4..]) != Crc32C.Of(bytes[8..Length])) return null;
        var version = BinaryPrimitives.ReadUInt32LittleEndian(bytes[12..]);
        if (version is not (EarlierVersion or ArrangedVersion or ColumnVersion or SegmentVersion))
        {
            throw new IOException(
                $"The archive has format {version}, and this program reads {EarlierVersion} and {ArrangedVersion} to {SegmentVersion}.");
        }

        return new(
            BinaryPrimitives.ReadInt32LittleEndian(bytes[8..]),
            BinaryPrimitives.ReadUInt64LittleEndian(bytes[16..]),
            BinaryPrimitives.ReadUInt64LittleEndian(bytes[24..]),
            BinaryPrimitives.ReadInt64LittleEndian(bytes[32..]),
            BinaryPrimitives.ReadInt64LittleEndian(bytes[40..]),
            BinaryPrimitives.ReadInt64LittleEndian(bytes[48..]),
            BinaryPrimitives.ReadInt32LittleEndian(bytes[56..]),
            BinaryPrimitives.ReadInt32LittleEndian(bytes[60..]),
            BinaryPrimitives.ReadInt32LittleEndian(bytes[64..]),
            BinaryPrimitives.ReadUInt32LittleEndian(bytes[68..]),
            version);
    }
}
