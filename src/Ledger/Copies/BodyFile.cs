using System.Buffers;
using System.Buffers.Binary;
using Massif.Reb.Protocol;

namespace Massif.Ledger;

/// <summary>The format of a file with the bodies of one bundle.</summary>
/// <remarks>
/// It is a sequence of frames: the stored length (4 bytes, little-endian), the first 8 bytes of the stored bytes' SHA-256, and one zstd
/// frame with bodies as <see cref="Body.Write"/> writes them.
/// </remarks>
internal static class BodyFile
{
    private const int HeadLength = sizeof(int) + sizeof(ulong);
    private const int FrameBytes = 1024 * 1024; // Exceeded by at most one body.
    private const int FrameBytesMax = 8 * FrameBytes;

    [ThreadStatic]
    private static ZstdSharp.Compressor? _compressor;

    [ThreadStatic]
    private static ArrayBufferWriter<byte>? _frame; // A new one for each bundle would keep the large object heap busy.

    /// <summary>Appends bodies.</summary>
    public static void Write(Stream file, IEnumerable<Body> bodies)
    {
        var frame = _frame ??= new();
        frame.ResetWrittenCount();
        foreach (var body in bodies)
        {
            body.Write(frame);
            if (frame.WrittenCount >= FrameBytes) WriteFrame(file, frame);
        }

        if (frame.WrittenCount > 0) WriteFrame(file, frame);
    }

    /// <summary>Reads the bodies of all intact frames of a stream.</summary>
    public static IEnumerable<Body> Read(Func<Stream?> open, Action? onCorrupt = null)
    {
        using var file = open();
        if (file is null) yield break;
        using var decompressor = new ZstdSharp.Decompressor();
        var head = new byte[HeadLength];
        while (file.ReadAtLeast(head, HeadLength, throwOnEndOfStream: false) is > 0 and var read)
        {
            var length = BinaryPrimitives.ReadInt32LittleEndian(head);
            if (read < HeadLength || length is <= 0 or > FrameBytesMax || length > file.Length - file.Position)
            {
                onCorrupt?.Invoke();
                yield break;
            }

            var stored = new byte[length];
            file.ReadExactly(stored);
            var isIntact = Digest.Of(stored).A == BinaryPrimitives.ReadUInt64BigEndian(head.AsSpan(sizeof(int)));
            var bodies = isIntact ? TryDecompress(decompressor, stored) : null;
            if (bodies is null) onCorrupt?.Invoke();
            foreach (var body in bodies ?? []) yield return body;
        }
    }

    private static IReadOnlyList<Body>? TryDecompress(ZstdSharp.Decompressor decompressor, byte[] stored)
    {
        try
        {
            var length = ZstdSharp.Decompressor.GetDecompressedSize(stored);
            if (length > FrameBytesMax) return null;
            var bytes = new byte[length];
            return Body.ReadAll(bytes.AsMemory(0, decompressor.Unwrap(stored, bytes.AsSpan())));
        }
        catch (ZstdSharp.ZstdException)
        {
            return null;
        }
    }

    private static void WriteFrame(Stream file, ArrayBufferWriter<byte> frame)
    {
        var buffer = ArrayPool<byte>.Shared.Rent(ZstdSharp.Compressor.GetCompressBound(frame.WrittenCount));
        var stored = buffer.AsSpan(0, (_compressor ??= new(level: 1)).Wrap(frame.WrittenSpan, buffer.AsSpan()));
        Span<byte> head = stackalloc byte[HeadLength];
        BinaryPrimitives.WriteInt32LittleEndian(head, stored.Length);
        BinaryPrimitives.WriteUInt64BigEndian(head[sizeof(int)..], Digest.Of(stored).A);
        file.Write(head);
        file.Write(stored);
        ArrayPool<byte>.Shared.Return(buffer);
        frame.ResetWrittenCount();
    }
}
