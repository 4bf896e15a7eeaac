namespace Massif.Events.Zstandard;

/// <summary>Decides whether bytes are one valid Zstandard frame (RFC 8878). It never throws, and is not thread-safe.</summary>
/// <remarks>
/// Every zstd decoder must decode a valid frame to the same bytes, but versions differ in which invalid frames they accept. This check
/// also rejects what the compressor never writes and some decoder has mishandled, and frames with a dictionary, with a checksum or
/// without their length. Cores must agree on its result, so any change of it needs a new feature level.
/// </remarks>
internal sealed class FrameCheck
{
    private const long Magic = 0xFD2FB528;
    private const int SingleSegment = 0x20, OtherFlags = 0x1F;
    private const int MaxWindow = 8 << 20, MaxBlock = 128 << 10, BlockHeadBytes = 3;
    private const int Raw = 0, Repeated = 1, Compressed = 2;

    private readonly LiteralsCheck _literals = new();
    private readonly SequencesCheck _sequences = new();

    /// <summary>Returns a little-endian number. Bytes behind the end are 0.</summary>
    public static long Number(ReadOnlySpan<byte> frame, int at, int bytes)
    {
        var value = 0L;
        for (var i = Math.Min(bytes, frame.Length - at) - 1; i >= 0; i--) value = (value << 8) | frame[at + i];
        return value;
    }

    /// <summary>Returns whether the frame is valid, and decodes to exactly this length.</summary>
    public bool IsValid(ReadOnlySpan<byte> frame, int length)
    {
        if (!TryReadHead(frame, length, out var at, out var window)) return false;
        _literals.BeginFrame();
        _sequences.BeginFrame(window);
        var (decoded, maxBlock) = (0, Math.Min(window, MaxBlock));
        while (true)
        {
            var head = (int)Number(frame, at, BlockHeadBytes);
            var (type, size, start) = ((head >> 1) & 3, head >> 3, at + BlockHeadBytes);
            at = start + (type == Repeated ? 1 : size);
            if (at > frame.Length || size == 0 || size > maxBlock) return false;
            if (type is Raw or Repeated) decoded += size;
            else if (type != Compressed || size == MaxBlock || !TryAddBlock(frame[..at], start, maxBlock, ref decoded)) return false;
            if (decoded > length) return false;
            if ((head & 1) == 1) return at == frame.Length && decoded == length;
        }
    }

    private static bool TryReadHead(ReadOnlySpan<byte> frame, int length, out int at, out int window)
    {
        var (flags, descriptor) = ((int)Number(frame, 4, 1), (int)Number(frame, 5, 1));
        var isSingle = (flags & SingleSegment) != 0;
        var (lengthAt, lengthBytes) = (isSingle ? 5 : 6, 1 << (flags >> 6));
        var claimedWindow = isSingle ? length : (8L + (descriptor & 7)) << (7 + (descriptor >> 3));
        at = lengthAt + lengthBytes;
        window = (int)claimedWindow;
        return Number(frame, 0, 4) == Magic && (flags & OtherFlags) == 0 && (isSingle || lengthBytes > 1) && claimedWindow <= MaxWindow
            && Number(frame, lengthAt, lengthBytes) + (lengthBytes == 2 ? 256 : 0) == length;
    }

    private bool TryAddBlock(ReadOnlySpan<byte> frame, int at, int maxBlock, ref int decoded) =>
        _literals.TrySkip(frame, ref at, maxBlock, out var literals)
        && _sequences.TryAdd(frame, at, literals, ref decoded, decoded + maxBlock);
}
