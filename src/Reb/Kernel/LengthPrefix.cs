using System.Buffers;

namespace Massif.Reb.Kernel;

/// <summary>Writes sections of a state whose length is not known in advance.</summary>
public static class LengthPrefix
{
    /// <summary>Writes a section, preceded by its length as a little-endian 32-bit integer. Sections can be nested.</summary>
    /// <remarks>In snapshots and checkpoints, the length is filled in afterward and the section is not copied.</remarks>
    public static void Write(IBufferWriter<byte> destination, Action<IBufferWriter<byte>> write)
    {
        if (destination is PartWriter parts)
        {
            parts.WritePrefixed(write);
            return;
        }

        var copying = new PartWriter(part => destination.Write(part.Span));
        copying.WritePrefixed(write);
        copying.End();
    }
}
