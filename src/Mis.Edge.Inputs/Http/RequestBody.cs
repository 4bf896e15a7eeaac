using System.Buffers;
using System.IO.Compression;
using System.IO.Pipelines;
using Massif.Mis.Edge.Inputs.Sockets;
using Microsoft.AspNetCore.Http;
using ZstdSharp;
using ZstdSharp.Unsafe;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>Reads and unpacks the body of a request, within the memory that it gets.</summary>
internal static class RequestBody
{
    private const int FirstBytes = 16 * 1024;
    private const int ZstdWindowBits = 23; // RFC 9659 section 3: senders use at most 8 MiB.
    private const int SnappyRatioMax = 22; // At best, three bytes of a block copy 64.
    private const int Lz4Bytes = 8 * 1024 * 1024; // The largest block, compressed and decompressed.
    private const int BufferedBytesMax = 1024 * 1024; // More would not fit beside the largest request and its decompressor.

    /// <summary>Returns the unpacked body. It is a new array, because the host keeps parts of it.</summary>
    /// <exception cref="RefusedRequestException">It is too large, broken, or packed in an unknown way.</exception>
    public static async Task<ReadOnlyMemory<byte>> ReadAsync(HttpRequest request, BodyMemory.Share memory, TimeProvider time)
    {
        var aborted = request.HttpContext.RequestAborted;
        using var rate = new RateWatch(time, aborted);
        memory.AllowEviction(rate.Cancel);
        try
        {
            var body = await ReadAsync(request.BodyReader, request.Headers.ContentEncoding.ToString(), memory, whole: null, rate);
            return memory.TryKeep() ? body : throw new RefusedRequestException(Refusal.TooMany);
        }
        catch (OperationCanceledException) when (rate.Token.IsCancellationRequested && !aborted.IsCancellationRequested)
        {
            throw new RefusedRequestException(memory.TryKeep() ? Refusal.Slow : Refusal.TooMany);
        }
    }

    /// <summary>Unpacks a part of a request, with the same limits and errors.</summary>
    public static Task<ReadOnlyMemory<byte>> UnpackAsync(ReadOnlyMemory<byte> packed, string encoding, BodyMemory.Share memory)
    {
        var bytes = packed.IsEmpty ? ReadOnlySequence<byte>.Empty : new(packed); // The reader cannot advance in any other empty sequence.
        return ReadAsync(PipeReader.Create(bytes), encoding, memory, packed, rate: null);
    }

    public static bool IsSnappy(string encoding) => encoding.ToUpperInvariant() is "SNAPPY" or "X-SNAPPY-FRAMED";

    private static async Task<ReadOnlyMemory<byte>> ReadAsync(
        PipeReader source, string encoding, BodyMemory.Share memory, ReadOnlyMemory<byte>? whole, RateWatch? rate)
    {
        PipeReader? resumed = null;
        try
        {
            if (IsSnappy(encoding))
                return UnpackSnappy(whole ?? await ReadAsync(source.AsStream(leaveOpen: true), memory, rate), memory);
            // These decompressors need 8 MiB, which a sender gets only after it has sent its whole body or much of it.
            if (rate is not null && encoding.ToUpperInvariant() is "LZ4" or "ZSTD")
            {
                var arriving = source.AsStream(leaveOpen: true);
                var start = await ReadAsync(arriving, memory, rate, stopAt: BufferedBytesMax);
                if (start.Length < BufferedBytesMax) return await UnpackAsync(start, encoding, memory);
                source = resumed = PipeReader.Create(new ResumedStream(start, arriving, rate.Add));
            }

            await using var stream = Unpack(source, encoding, memory, out var packed);
            var body = await ReadAsync(stream, memory, rate);
            return packed is { IsWhole: false } ? throw new InvalidDataException("The data is truncated or has trailing bytes.") : body;
        }
        catch (Exception failure) when (failure is InvalidDataException or ZstdException or EndOfStreamException)
        {
            throw new RefusedRequestException(Refusal.Malformed($"Cannot decompress the body: {failure.Message}"));
        }
        catch (BadHttpRequestException failure)
        {
            throw new RefusedRequestException(failure.StatusCode switch
            {
                StatusCodes.Status413PayloadTooLarge => Refusal.TooLarge(memory.RequestBytesMax),
                StatusCodes.Status408RequestTimeout => Refusal.Slow,
                _ => Refusal.Malformed(failure.Message),
            });
        }
        finally
        {
            if (resumed is not null) await resumed.CompleteAsync(); // Returns its buffers to the pool.
        }
    }

    private static async Task<ReadOnlyMemory<byte>> ReadAsync(Stream stream, BodyMemory.Share memory, RateWatch? rate, int? stopAt = null)
    {
        memory.Take(FirstBytes);
        var (bytes, length) = (new byte[FirstBytes], 0);
        while (true)
        {
            var count = await stream.ReadAsync(bytes.AsMemory(length), rate?.Token ?? default);
            if (count == 0) return bytes.AsMemory(0, length);
            rate?.Add(count);
            length += count;
            if (length < bytes.Length) continue;
            if (length >= stopAt) return bytes;
            var limit = memory.RequestBytesMax;
            if (length > limit) throw new RefusedRequestException(Refusal.TooLarge(limit));
            var next = length * 2 < limit ? length * 2 : limit + 1; // The extra byte shows that it is longer.
            memory.Take(next);
            Array.Resize(ref bytes, next);
            memory.Give(length);
        }
    }

    private static ReadOnlyMemory<byte> UnpackSnappy(ReadOnlyMemory<byte> block, BodyMemory.Share memory)
    {
        // Senders use "snappy" for both formats. No valid block starts with the stream identifier.
        var isFramed = block.Span.StartsWith(SnappyFrames.Identifier);
        var length = isFramed ? SnappyFrames.LengthOf(block) : SnappyBlock.LengthOf(block.Span);
        if (length > memory.RequestBytesMax) throw new RefusedRequestException(Refusal.TooLarge(memory.RequestBytesMax));
        if (length > (long)SnappyRatioMax * block.Length) throw new InvalidDataException("The Snappy block is truncated or invalid.");
        memory.Take((int)length);
        var body = new ArrayBufferWriter<byte>(Math.Max(1, (int)length));
        if (isFramed) SnappyFrames.Decompress(block, body);
        else SnappyBlock.Unpack(block, body);
        return body.WrittenMemory;
    }

    private static Stream Unpack(PipeReader source, string encoding, BodyMemory.Share memory, out PackedBody? packed)
    {
        packed = null;
        switch (encoding.ToLowerInvariant())
        {
            case "" or "identity": return source.AsStream(leaveOpen: true);
            case "gzip" or "x-gzip": return new GZipStream(packed = new(source, isGzip: true), CompressionMode.Decompress);
            case "deflate" or "zlib": return new ZLibStream(packed = new(source, isGzip: false), CompressionMode.Decompress);
            case "lz4":
                memory.Take(Lz4Bytes);
                return new Lz4Body(source);
            case "zstd":
                memory.Take(1 << ZstdWindowBits);
                var zstd = new DecompressionStream(source.AsStream(leaveOpen: true));
                zstd.SetParameter(ZSTD_dParameter.ZSTD_d_windowLogMax, ZstdWindowBits);
                return zstd;
            default:
                throw new RefusedRequestException(
                    Refusal.NotSupported($"Unsupported Content-Encoding {encoding}: use gzip, deflate, zlib, zstd, lz4 or snappy"));
        }
    }
}
