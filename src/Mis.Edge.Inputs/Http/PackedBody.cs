using System.Buffers;
using System.IO.Pipelines;
using Massif.Mis.Edge.Inputs.Sockets;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>Passes a body to the unpacker of gzip or zlib, and finds out whether the packed data and the body end together.</summary>
/// <remarks>
/// The unpackers of .NET say nothing if their data is cut off, or if more follows it. But they ask for bytes only while they need some. So
/// the last byte comes alone: the body is whole if the unpacker asks for this byte, and for none after it. The unpacker of gzip always
/// looks for another member (RFC 1952 section 2.2). Its last byte is therefore an extra one, with which no member begins.
/// </remarks>
/// <param name="body">The body of the request.</param>
/// <param name="isGzip">Whether it is packed with gzip.</param>
internal sealed class PackedBody(PipeReader body, bool isGzip) : AsyncReadStream
{
    private const byte NoMember = 0xff;

    private bool _hasBytes;
    private bool _isRead;
    private int _readsAfterEnd;

    /// <summary>Gets whether the unpacker, which has finished, has used the whole body and missed nothing.</summary>
    public bool IsWhole => _isRead && _readsAfterEnd == (isGzip && _hasBytes ? 1 : 0);

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (buffer.IsEmpty) return 0;
        if (_isRead)
        {
            if (++_readsAfterEnd > 1 || !isGzip) return 0;
            buffer.Span[0] = NoMember;
            return 1;
        }

        var bytes = (await body.ReadAtLeastAsync(2, cancellationToken)).Buffer;
        _isRead = bytes.Length < 2;
        var count = (int)Math.Min(buffer.Length, _isRead ? bytes.Length : bytes.Length - 1);
        bytes.Slice(0, count).CopyTo(buffer.Span);
        body.AdvanceTo(bytes.GetPosition(count));
        _hasBytes |= count > 0;
        return count;
    }
}
