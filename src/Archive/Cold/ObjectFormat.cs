using System.Buffers.Binary;
using System.Security.Cryptography;
using Massif.Archive.Blocks;

namespace Massif.Archive;

/// <summary>An encrypted part: where it is in its object, and the length and SHA-256 of its plaintext.</summary>
internal readonly record struct ColdPart(long Offset, int Length, string Hash)
{
    public long End => Offset + Length + ColdKey.Overhead;
}

/// <summary>A block in an object. Its front has the list of its other parts, followed by its first part.</summary>
internal sealed record ColdRow(BlockHead Head, ColdPart Front);

/// <summary>The layout of a cold object (docs/internals/cold-tier.md). It reads only bytes whose hash has been verified.</summary>
internal static class ObjectFormat
{
    public const int HeaderBytes = 8, RowBytes = BlockHead.Length + EntryBytes + sizeof(int);

    private const int EntryBytes = sizeof(int) + SHA256.HashSizeInBytes, MaxPartBytes = 256 * 1024;

    public static byte[] HeaderOf(int blocks) => [.. "MCL1"u8, .. BitConverter.GetBytes(blocks)];

    public static ColdPart TableOf(ColdObject entry) => new(HeaderBytes, entry.Blocks * RowBytes, entry.Hash);

    /// <summary>Reads a local block, and returns the plaintext of its front and its other parts.</summary>
    /// <exception cref="IOException">It cannot be read, or is damaged.</exception>
    public static List<ReadOnlyMemory<byte>> Split(ArchiveBlock block)
    {
        var bytes = block.File.Read(block.Offset, (int)block.Head.TotalLength);
        if (Storage.Crc32C.Of(bytes.AsSpan(BlockHead.Length)) != block.Head.Check) throw block.File.DamagedAt(block.Offset);
        block.Head.Write(bytes);
        var (parts, at) = (new List<ReadOnlyMemory<byte>>(), 0);
        foreach (var length in block.PartLengths())
            for (var end = at + length; at < end; at += parts[^1].Length) parts.Add(bytes.AsMemory(at, Math.Min(MaxPartBytes, end - at)));
        if (at != bytes.Length) throw block.File.DamagedAt(block.Offset);
        var front = new byte[sizeof(int) + ((parts.Count - 1) * EntryBytes) + parts[0].Length];
        BinaryPrimitives.WriteInt32LittleEndian(front, parts.Count - 1);
        for (var i = 1; i < parts.Count; i++) WriteEntry(parts[i].Span, front.AsSpan(sizeof(int) + ((i - 1) * EntryBytes)));
        parts[0].CopyTo(front.AsMemory(front.Length - parts[0].Length));
        parts[0] = front;
        return parts;
    }

    /// <summary>Writes the row of a block in the table, and returns the stored length of the block.</summary>
    public static int WriteRow(BlockHead head, List<ReadOnlyMemory<byte>> parts, Span<byte> row)
    {
        var stored = parts.Sum(part => part.Length + ColdKey.Overhead);
        head.Write(row);
        WriteEntry(parts[0].Span, row[BlockHead.Length..]);
        BinaryPrimitives.WriteInt32LittleEndian(row[(BlockHead.Length + EntryBytes)..], stored);
        return stored;
    }

    public static List<ColdRow> ReadTable(ReadOnlySpan<byte> table)
    {
        var rows = new List<ColdRow>();
        for (long offset = HeaderBytes + table.Length + ColdKey.Overhead; !table.IsEmpty; table = table[RowBytes..])
        {
            var head = BlockHead.Read(table) ?? throw new IOException("its table is malformed");
            rows.Add(new(head, ReadEntry(table[BlockHead.Length..], offset)));
            offset += BinaryPrimitives.ReadInt32LittleEndian(table[(BlockHead.Length + EntryBytes)..]);
        }

        return rows;
    }

    /// <summary>Returns the first part of a block.</summary>
    public static ReadOnlySpan<byte> FirstIn(byte[] front) =>
        front.AsSpan(sizeof(int) + (BinaryPrimitives.ReadInt32LittleEndian(front) * EntryBytes));

    /// <summary>Returns the other parts that overlap some bytes of a block, and where in the block they begin.</summary>
    public static (List<ColdPart> Parts, long Start) PartsIn(ColdRow row, byte[] front, long from = 0, long to = long.MaxValue)
    {
        var (parts, offset, at) = (new List<ColdPart>(), row.Front.End, (long)FirstIn(front).Length);
        for (var i = 0; i < BinaryPrimitives.ReadInt32LittleEndian(front) && at < to; i++)
        {
            var entry = front.AsSpan(sizeof(int) + (i * EntryBytes));
            var length = BinaryPrimitives.ReadInt32LittleEndian(entry);
            if (at + length > from) parts.Add(ReadEntry(entry, offset));
            (at, offset) = (at + length, offset + length + ColdKey.Overhead);
        }

        return (parts, at - parts.Sum(part => part.Length));
    }

    private static void WriteEntry(ReadOnlySpan<byte> part, Span<byte> entry)
    {
        BinaryPrimitives.WriteInt32LittleEndian(entry, part.Length);
        SHA256.HashData(part, entry[sizeof(int)..]);
    }

    private static ColdPart ReadEntry(ReadOnlySpan<byte> entry, long offset) =>
        new(offset, BinaryPrimitives.ReadInt32LittleEndian(entry), Convert.ToHexStringLower(entry[sizeof(int)..EntryBytes]));
}
