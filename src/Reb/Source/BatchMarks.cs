using System.Buffers.Binary;
using Massif.Storage.Marks;

namespace Massif.Reb.Source;

/// <summary>The source marks that precede an INITIAL in the spool, and on its way to the other machine of a pair.</summary>
/// <remarks>Their length in four bytes, little-endian, and then their <see cref="MarkList"/>.</remarks>
public static class BatchMarks
{
    /// <summary>Returns the bytes that precede the INITIAL.</summary>
    public static byte[] Write(ReadOnlySpan<SourceMark> marks)
    {
        var list = MarkList.Encode(marks);
        var bytes = new byte[sizeof(int) + list.Length];
        BinaryPrimitives.WriteInt32LittleEndian(bytes, list.Length);
        list.CopyTo(bytes.AsSpan(sizeof(int)));
        return bytes;
    }

    /// <summary>Reads the marks at the start of the bytes; false if there are none.</summary>
    /// <param name="bytes">The marks and the INITIAL.</param>
    /// <param name="marks">The marks.</param>
    /// <param name="initialAt">Where the INITIAL begins.</param>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out SourceMark[] marks, out int initialAt)
    {
        (marks, initialAt) = ([], 0);
        if (!BinaryPrimitives.TryReadInt32LittleEndian(bytes, out var length) || length <= 0 || length > bytes.Length - sizeof(int))
            return false;
        initialAt = sizeof(int) + length;
        return MarkList.TryDecode(bytes[sizeof(int)..initialAt], out marks);
    }
}
