using System.Buffers;
using System.Runtime.InteropServices;
using Massif.Events;
using Massif.Events.Shaped;
using Massif.Storage;

namespace Massif.Archive.Blocks;

/// <summary>A packed block with shaped columns, in parts that are read and checked singly.</summary>
/// <remarks>
/// <code>
/// index  u32 CRC-32C of the rest, then one zstd frame with: i64 when the first batch was ordered; i32 count and the names of the
///        channels; i32 count and, for each part, i32 stored length, i32 length and u32 CRC-32C; the directory of the columns
/// body   the parts of <see cref="SegmentBuilder"/>, and one with each <see cref="PlacedBatch"/>. Each is a zstd frame unless its
///        lengths are equal. A batch that has no shaped encoding keeps its bytes in the last part
/// </code>
/// </remarks>
internal sealed class Segment
{
    private const int Level = 3, PartBytesMax = 64 * 1024 * 1024;

    [ThreadStatic]
    private static ZstdSharp.Compressor? _compressor;

    private readonly List<Part> _parts = [];
    private readonly ArraySegment<byte> _directory;
    private readonly ISegmentSource _source;

    /// <summary>Reads the index of a block.</summary>
    /// <param name="head">Its head.</param>
    /// <param name="source">Its bytes.</param>
    /// <param name="room">Returns memory of at least some length for the index; null for new memory.</param>
    /// <exception cref="IOException">It cannot be read, or is damaged.</exception>
    public Segment(BlockHead head, ISegmentSource source, Func<int, byte[]>? room = null)
    {
        _source = source;
        var stored = new byte[head.IndexLength];
        source.Read(0, stored);
        if (Crc32C.Of(stored.AsSpan(sizeof(uint))) != BitConverter.ToUInt32(stored)) throw source.Damaged();
        var index = Unpack(stored.AsSpan(sizeof(uint)), head.UnpackedLength, room);
        using var reader = new BinaryReader(new MemoryStream(index.Array!));
        Began = reader.ReadInt64();
        for (var left = reader.ReadInt32(); left > 0; left--) Channels.Add(reader.ReadString());
        for (var (left, at) = (reader.ReadInt32(), head.IndexLength); left > 0; left--, at += _parts[^1].Stored)
            _parts.Add(new(at, reader.ReadInt32(), reader.ReadInt32(), reader.ReadUInt32()));
        _directory = index[(int)reader.BaseStream.Position..];
    }

    /// <summary>Gets when the replicas ordered its first batch.</summary>
    public long Began { get; }

    public List<string> Channels { get; } = [];

    public IEnumerable<int> PartLengths => _parts.Select(part => part.Stored);

    /// <summary>Returns a whole block.</summary>
    public static byte[] Write(
        BlockHead head, long began, ICollection<string> channels, ReadOnlySpan<byte> directory, List<SegmentPart> parts)
    {
        var (compressor, body) = (_compressor ??= new(Level), ArrayPool<byte>.Shared.Rent(parts.Sum(part => part.Bytes.Length)));
        using var index = new MemoryStream();
        using var writer = new BinaryWriter(index);
        writer.Write(began);
        writer.Write(channels.Count);
        foreach (var channel in channels) writer.Write(channel);
        writer.Write(parts.Count);
        var length = 0;
        foreach (var (bytes, isText) in parts)
        {
            var room = body.AsSpan(length, bytes.Length);
            if (!isText || !compressor.TryWrap(bytes.Span, room[..^1], out var stored)) bytes.Span.CopyTo(room[..(stored = bytes.Length)]);
            writer.Write(MemoryMarshal.AsBytes<int>([stored, bytes.Length, (int)Crc32C.Of(room[..stored])]));
            length += stored;
        }

        writer.Write(directory);
        var packed = compressor.Wrap(index.GetBuffer().AsSpan(0, (int)index.Length));
        var block = (head with { UnpackedLength = (int)index.Length, Version = BlockHead.SegmentVersion })
            .ToBlock([.. BitConverter.GetBytes(Crc32C.Of(packed)), .. packed], body.AsSpan(0, length));
        ArrayPool<byte>.Shared.Return(body);
        return block;
    }

    /// <summary>Makes a table read its columns.</summary>
    public void OpenIn(ColumnTable table) => table.Open(_directory, ReadPart);

    /// <summary>Returns its batches in order, each with its number in the table; -1 for one that has its own bytes.</summary>
    public List<(PlacedBatch Placed, int Number)> ReadPlaces()
    {
        var number = 0;
        return PlacedBatch.ReadAll(ReadPart(_parts.Count - 1), null).ConvertAll(placed => (placed, placed.LacksBytes ? number++ : -1));
    }

    /// <summary>Restores the batches at some positions, and compresses each: as shaped columns, or more quickly.</summary>
    public List<PlacedBatch> Restore(ulong first, ulong last, bool isShaped)
    {
        var (table, packer) = (new ColumnTable(), new BatchPacker { IsForSegments = true });
        OpenIn(table);
        return ReadPlaces().FindAll(one => one.Placed.Position >= first && one.Placed.Position <= last).ConvertAll(one =>
        {
            var batch = one.Number < 0 ? [] : table.ReadBatch(one.Number);
            _source.Charge(Math.Clamp(one.Placed.Batch.UnpackedLength, batch.Length, 2 * BatchBuilder.BytesMax));
            var packed = new PackedBatch(packer.Pack(batch, isShaped, allowsShapes: isShaped).ToArray(), batch.Length);
            return one.Number < 0 ? one.Placed : one.Placed with { Batch = packed, LacksBytes = false };
        });
    }

    private ArraySegment<byte> ReadPart(int number)
    {
        var (at, stored, length, check) = _parts[number];
        var bytes = Allocate(stored);
        _source.Read(at, bytes);
        return Crc32C.Of(bytes) != check ? throw _source.Damaged() : stored == length ? bytes : Unpack(bytes, length);
    }

    private ArraySegment<byte> Unpack(ReadOnlySpan<byte> frame, int length, Func<int, byte[]>? room = null)
    {
        var bytes = Allocate(length, room);
        Zstd.Unpack(frame, bytes);
        return bytes;
    }

    private ArraySegment<byte> Allocate(int length, Func<int, byte[]>? room = null)
    {
        if ((uint)length > PartBytesMax) throw _source.Damaged();
        _source.Charge(length);
        var padded = length + ColumnTable.Padding;
        return new(room?.Invoke(padded) ?? GC.AllocateUninitializedArray<byte>(padded), 0, length);
    }

    private sealed record Part(int At, int Stored, int Length, uint Check);
}

/// <summary>Where a segment is stored.</summary>
internal interface ISegmentSource
{
    /// <summary>Fills a buffer from an offset after the head.</summary>
    void Read(int offset, Span<byte> bytes);

    /// <summary>Announces that some bytes will be unpacked. An untrusted source throws if they are too many.</summary>
    void Charge(long bytes);

    /// <summary>Marks the segment as damaged, and returns the error.</summary>
    IOException Damaged();
}
