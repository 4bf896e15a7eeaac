using System.Buffers;
using System.Buffers.Binary;

namespace Massif.Ledger;

/// <summary>Encodes several full tiles for one request.</summary>
public static class TileList
{
    private const int HeadLength = 4 + 8 + 4, MaxLevel = 7;

    /// <summary>Appends a tile.</summary>
    public static void Write(IBufferWriter<byte> destination, Tile tile, ReadOnlySpan<byte> bytes)
    {
        var head = destination.GetSpan(HeadLength);
        BinaryPrimitives.WriteInt32LittleEndian(head, tile.Level);
        BinaryPrimitives.WriteInt64LittleEndian(head[4..], tile.Index);
        BinaryPrimitives.WriteInt32LittleEndian(head[12..], bytes.Length);
        destination.Advance(HeadLength);
        destination.Write(bytes);
    }

    /// <summary>Reads the tiles, which are not verified.</summary>
    /// <exception cref="InvalidDataException">The list is malformed.</exception>
    public static IEnumerable<(Tile Tile, byte[] Bytes)> Read(ReadOnlyMemory<byte> list)
    {
        while (!list.IsEmpty)
        {
            if (list.Length < HeadLength) throw new InvalidDataException("the list of tiles is truncated");
            var tile = new Tile(BinaryPrimitives.ReadInt32LittleEndian(list.Span), BinaryPrimitives.ReadInt64LittleEndian(list.Span[4..]));
            var length = BinaryPrimitives.ReadInt32LittleEndian(list.Span[12..]);
            if (tile is { Level: < Tile.Entries or 0 or > MaxLevel } || length < 0 || length > list.Length - HeadLength)
                throw new InvalidDataException("the list of tiles is malformed");
            yield return (tile, list.Slice(HeadLength, length).ToArray());
            list = list[(HeadLength + length)..];
        }
    }
}
