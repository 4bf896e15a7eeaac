using System.Buffers.Binary;

namespace Massif.Mis.Core.Feeds;

/// <summary>What a replica remembers of each output's gateway, so that a gateway without its state can go on where it was (F5).</summary>
internal sealed class GatewayMemory
{
    private const int EntryBytes = 4 + 8 + 8;

    private readonly SortedDictionary<uint, (ulong Life, ulong Position)> _outputs = [];

    /// <summary>Returns the last life and position of an output; null if there was none.</summary>
    public (ulong Life, ulong Position)? this[uint output] => _outputs.TryGetValue(output, out var known) ? known : null;

    /// <summary>Notes where a gateway stands.</summary>
    public void Set(uint output, ulong life, ulong position) => _outputs[output] = (life, position);

    /// <summary>Returns everything as bytes.</summary>
    public ReadOnlyMemory<byte> ToBytes()
    {
        var bytes = new byte[_outputs.Count * EntryBytes];
        var rest = bytes.AsSpan();
        foreach (var (output, (life, position)) in _outputs)
        {
            BinaryPrimitives.WriteUInt32LittleEndian(rest, output);
            BinaryPrimitives.WriteUInt64LittleEndian(rest[4..], life);
            BinaryPrimitives.WriteUInt64LittleEndian(rest[12..], position);
            rest = rest[EntryBytes..];
        }

        return bytes;
    }

    /// <summary>Restores what <see cref="ToBytes"/> returned.</summary>
    public void Restore(ReadOnlySpan<byte> bytes)
    {
        for (; bytes.Length >= EntryBytes; bytes = bytes[EntryBytes..])
        {
            Set(
                BinaryPrimitives.ReadUInt32LittleEndian(bytes),
                BinaryPrimitives.ReadUInt64LittleEndian(bytes[4..]),
                BinaryPrimitives.ReadUInt64LittleEndian(bytes[12..]));
        }
    }
}
