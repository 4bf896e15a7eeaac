using System.IO.Pipelines;
using K4os.Compression.LZ4.Streams;
using Massif.Mis.Edge.Inputs.Sockets;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>Decompresses a request body that consists of LZ4 frames.</summary>
/// <param name="body">The body of the request.</param>
internal sealed class Lz4Body(PipeReader body) : AsyncReadStream
{
    private readonly LZ4DecoderStream _frames = LZ4Stream.Decode(body.AsStream(leaveOpen: true));

    /// <exception cref="InvalidDataException">A frame is invalid.</exception>
    /// <exception cref="EndOfStreamException">A frame is truncated.</exception>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        try
        {
            while (true)
            {
                var count = await _frames.ReadAsync(buffer, cancellationToken);
                if (count > 0 || buffer.IsEmpty) return count;

                // The decoder also returns 0 at the end of a frame, and another one may follow.
                var rest = (await body.ReadAsync(cancellationToken)).Buffer;
                var isEnd = rest.IsEmpty;
                body.AdvanceTo(rest.Start);
                if (isEnd) return 0;
            }
        }
        catch (Exception failure) when (failure is not (IOException or InvalidDataException or OperationCanceledException))
        {
            // The library reports corrupt blocks and dictionaries with various general exception types.
            throw new InvalidDataException("The LZ4 frame is invalid or uses a dictionary.", failure);
        }
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing) _frames.Dispose();
        base.Dispose(disposing);
    }
}
