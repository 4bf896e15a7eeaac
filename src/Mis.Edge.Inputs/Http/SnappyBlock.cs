namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>Unpacks the block format of Snappy, which Fluent Bit and Vector send.</summary>
/// <remarks>Source: Google, "Snappy compressed format description".</remarks>
internal static class SnappyBlock
{
    private const int LengthBytesMax = 5;
    private const int ShortLiteralMax = 60;

    /// <summary>Takes the number at the start of a block: its length when unpacked.</summary>
    /// <exception cref="InvalidDataException">There is none.</exception>
    public static long TakeLength(ref ReadOnlySpan<byte> block)
    {
        var length = 0L;
        for (var i = 0; i < LengthBytesMax; i++)
        {
            var part = TakeNumber(ref block, 1);
            length |= (part & 0x7f) << (7 * i);
            if (part < 0x80) return length;
        }

        throw Broken();
    }

    /// <summary>Unpacks what follows the length. It must fill the target exactly.</summary>
    /// <exception cref="InvalidDataException">The data is broken, cut off, or more follows it.</exception>
    public static void Unpack(ReadOnlySpan<byte> rest, Span<byte> target)
    {
        var at = 0;
        while (!rest.IsEmpty)
        {
            var tag = (int)TakeNumber(ref rest, 1);
            at += (tag & 3) == 0 ? TakeLiteral(tag, ref rest, target[at..]) : TakeCopy(tag, ref rest, target, at);
        }

        if (at < target.Length) throw Broken();
    }

    private static int TakeLiteral(int tag, ref ReadOnlySpan<byte> rest, Span<byte> target)
    {
        long length = (tag >> 2) + 1;
        if (length > ShortLiteralMax) length = TakeNumber(ref rest, (int)length - ShortLiteralMax) + 1;
        if (length > rest.Length || length > target.Length) throw Broken();
        rest[..(int)length].CopyTo(target);
        rest = rest[(int)length..];
        return (int)length;
    }

    private static int TakeCopy(int tag, ref ReadOnlySpan<byte> rest, Span<byte> target, int at)
    {
        var (length, distance) = (tag & 3) switch
        {
            1 => (((tag >> 2) & 7) + 4, ((tag >> 5) << 8) + TakeNumber(ref rest, 1)),
            2 => ((tag >> 2) + 1, TakeNumber(ref rest, 2)),
            _ => ((tag >> 2) + 1, TakeNumber(ref rest, 4)),
        };
        if (distance == 0 || distance > at || length > target.Length - at) throw Broken();
        // A copy that repeats what it has just written goes byte by byte.
        if (distance >= length) target.Slice(at - (int)distance, length).CopyTo(target[at..]);
        else for (var i = at; i < at + length; i++) target[i] = target[i - (int)distance];
        return length;
    }

    private static long TakeNumber(ref ReadOnlySpan<byte> rest, int bytes)
    {
        if (rest.Length < bytes) throw Broken();
        var number = 0L;
        for (var i = 0; i < bytes; i++) number |= (long)rest[i] << (8 * i);
        rest = rest[bytes..];
        return number;
    }

    private static InvalidDataException Broken() => new("The Snappy block is truncated or invalid.");
}
