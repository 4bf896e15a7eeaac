using System.Buffers.Binary;

namespace Massif.Storage.Marks;

/// <summary>The stored form of a list of marks, which keeps their order.</summary>
/// <remarks>
/// A mark is an unsigned LEB128 of twice its number, plus 1 if it has the group of the mark before it. Then comes its origin in 16 bytes,
/// big-endian, without the 4 bytes of such a repeated group. The empty list has no bytes.
/// </remarks>
public static class MarkList
{
    /// <summary>The most bytes of one mark.</summary>
    public const int MarkBytesMax = NumberBytesMax + OriginBytes;

    private const int NumberBytesMax = 10, OriginBytes = 16, GroupBytes = 4;

    /// <summary>Returns the bytes of a list. Every mark must be set.</summary>
    public static byte[] Encode(ReadOnlySpan<SourceMark> marks)
    {
        if (marks.IsEmpty) return [];
        var bytes = new byte[marks.Length * MarkBytesMax];
        Span<byte> origin = stackalloc byte[OriginBytes];
        var length = 0;
        uint? lastGroup = null;
        foreach (var mark in marks)
        {
            ArgumentOutOfRangeException.ThrowIfNegativeOrZero(mark.Number, nameof(marks));
            var repeatsGroup = lastGroup == SourceMark.GroupOf(mark.Origin);
            lastGroup = SourceMark.GroupOf(mark.Origin);
            var head = ((ulong)mark.Number << 1) | (repeatsGroup ? 1UL : 0);
            for (; head >= 0x80; head >>= 7) bytes[length++] = (byte)(head | 0x80);
            bytes[length++] = (byte)head;
            BinaryPrimitives.WriteUInt128BigEndian(origin, mark.Origin);
            var written = origin[(repeatsGroup ? GroupBytes : 0)..];
            written.CopyTo(bytes.AsSpan(length));
            length += written.Length;
        }

        return bytes[..length];
    }

    /// <summary>Reads a list that fills the bytes. False, with no marks, if they are no such list.</summary>
    public static bool TryDecode(ReadOnlySpan<byte> bytes, out SourceMark[] marks)
    {
        marks = [];
        var list = new List<SourceMark>();
        Span<byte> origin = stackalloc byte[OriginBytes];
        while (!bytes.IsEmpty)
        {
            if (!TryReadHead(ref bytes, out var head) || head < 2) return false;
            var repeatsGroup = (head & 1) == 1;
            var unread = origin[(repeatsGroup ? GroupBytes : 0)..];
            if (bytes.Length < unread.Length || (repeatsGroup && list.Count == 0)) return false;
            bytes[..unread.Length].CopyTo(unread);
            bytes = bytes[unread.Length..];
            list.Add(new(BinaryPrimitives.ReadUInt128BigEndian(origin), (long)(head >> 1)));
        }

        marks = [.. list];
        return true;
    }

    private static bool TryReadHead(ref ReadOnlySpan<byte> bytes, out ulong head)
    {
        head = 0;
        for (var i = 0; i < Math.Min(bytes.Length, NumberBytesMax); i++)
        {
            if (i == NumberBytesMax - 1 && bytes[i] > 1) return false; // More than 64 bits.
            head |= (ulong)(bytes[i] & 0x7F) << (7 * i);
            if (bytes[i] >= 0x80) continue;
            bytes = bytes[(i + 1)..];
            return true;
        }

        return false;
    }
}
