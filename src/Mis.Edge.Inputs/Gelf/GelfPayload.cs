using System.IO.Compression;

namespace Massif.Mis.Edge.Inputs.Gelf;

/// <summary>Unpacks what a sender of GELF packed with gzip or zlib.</summary>
internal static class GelfPayload
{
    /// <summary>Most bytes of an unpacked message: 1 MiB. The rest is cut off.</summary>
    public const int BytesMax = 1024 * 1024;

    /// <summary>Returns the unpacked message; the bytes as they are if they are not packed, or broken.</summary>
    public static ReadOnlyMemory<byte> Unpack(ReadOnlyMemory<byte> payload)
    {
        var start = payload.Span;
        var isGzip = start is [0x1F, 0x8B, ..]; // RFC 1952 section 2.3.1
        // RFC 1950 section 2.2
        var isZlib = start is [var method, var check, ..] && (method & 15) == 8 && ((method * 256) + check) % 31 == 0;
        if (!isGzip && !isZlib) return payload;
        using var packed = new MemoryStream(payload.ToArray(), writable: false);
        using Stream unpacker = isGzip
            ? new GZipStream(packed, CompressionMode.Decompress)
            : new ZLibStream(packed, CompressionMode.Decompress);
        var (bytes, length) = (new byte[Math.Min(BytesMax, Math.Max(512, payload.Length * 8))], 0);
        try
        {
            while (unpacker.Read(bytes, length, bytes.Length - length) is > 0 and var count)
            {
                length += count;
                if (length < bytes.Length) continue;
                if (length == BytesMax) break;
                Array.Resize(ref bytes, Math.Min(BytesMax, length * 2));
            }
        }
        catch (Exception broken) when (broken is InvalidDataException or IOException) // The second if zlib wants a dictionary.
        {
            return payload;
        }

        return length > 0 ? bytes.AsMemory(0, length) : payload;
    }
}
