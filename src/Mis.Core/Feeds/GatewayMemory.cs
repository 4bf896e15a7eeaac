using System.Buffers.Binary;
using Massif.Reb.Protocol;

namespace Massif.Mis.Core.Feeds;

/// <summary>What a replica remembers of each output's gateway, so that a gateway without its state can go on where it was (F5).</summary>
internal sealed class GatewayMemory
{
    private const int EntryBytes = 4 + 8 + 8;
    private const uint HasCursor = 0x8000_0000; // In the number of an output. Only brokers have such numbers, and they are not remembered.

    private readonly SortedDictionary<uint, (ulong Life, ulong Position, SortCursor? Sorted)> _outputs = [];

    /// <summary>Returns the last life, position and cursor of an output; null if there was none.</summary>
    public (ulong Life, ulong Position, SortCursor? Sorted)? this[uint output] =>
        _outputs.TryGetValue(output, out var known) ? known : null;

    /// <summary>Notes where a gateway stands.</summary>
    public void Set(uint output, ulong life, ulong position, SortCursor? sorted = null) => _outputs[output] = (life, position, sorted);

    /// <summary>Returns everything as bytes.</summary>
    public ReadOnlyMemory<byte> ToBytes()
    {
        var bytes = new byte[_outputs.Values.Sum(known => LengthOf(known.Sorted))];
        var rest = bytes.AsSpan();
        foreach (var (output, (life, position, sorted)) in _outputs)
        {
            BinaryPrimitives.WriteUInt32LittleEndian(rest, sorted is null ? output : output | HasCursor);
            BinaryPrimitives.WriteUInt64LittleEndian(rest[4..], life);
            BinaryPrimitives.WriteUInt64LittleEndian(rest[12..], position);
            sorted?.ToBytes().CopyTo(rest[EntryBytes..]);
            rest = rest[LengthOf(sorted)..];
        }

        return bytes;
    }

    /// <summary>Restores what <see cref="ToBytes"/> returned.</summary>
    public void Restore(ReadOnlySpan<byte> bytes)
    {
        while (bytes.Length >= EntryBytes)
        {
            var output = BinaryPrimitives.ReadUInt32LittleEndian(bytes);
            SortCursor? sorted = (output & HasCursor) == 0 ? null : SortCursor.Read(bytes[EntryBytes..]);
            Set(
                output & ~HasCursor,
                BinaryPrimitives.ReadUInt64LittleEndian(bytes[4..]),
                BinaryPrimitives.ReadUInt64LittleEndian(bytes[12..]),
                sorted);
            bytes = bytes[LengthOf(sorted)..];
        }
    }

    private static int LengthOf(SortCursor? sorted) => EntryBytes + (sorted is null ? 0 : SortCursor.Length);
}
