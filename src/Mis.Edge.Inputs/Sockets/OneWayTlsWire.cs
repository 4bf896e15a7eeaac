using System.Buffers;
using Massif.Storage;

namespace Massif.Mis.Edge.Inputs.Sockets;

/// <summary>The bytes below TLS for a sender that gets no answers. Such a sender does not repeat what the edge has not read.</summary>
/// <remarks>
/// <para>
/// Session tickets are not sent. OpenSSL ends a handshake of TLS 1.3 with them even if sessions cannot be resumed, and .NET has no setting
/// for this. rsyslog never reads them. It peeks at its socket before it writes, and the tickets would hide the end of the connection.
/// The sender could not decrypt a later record, because records are numbered; the edge writes none.
/// </para>
/// <para>
/// A read returns at most one record. TLS decrypts all records that it has in one read, and discards them all if the last is corrupt.
/// </para>
/// </remarks>
/// <param name="network">The connection, which stays open.</param>
internal sealed class OneWayTlsWire(Stream network) : SequentialStream
{
    /// <summary>Bytes of the buffer, which it has only while it reads.</summary>
    public const int BufferBytes = 32 * 1024;

    // RFC 8446 section 5.1. A header ends with the length. All encrypted records of TLS 1.3 have the type of application data.
    private const int HeaderBytes = 5;
    private const byte ApplicationData = 23;

    private byte[]? _buffer;
    private ReadOnlyMemory<byte> _unread;
    private int _headerLeft = HeaderBytes;
    private int _bodyLeft;
    private byte[] _withheld = [];

    public override bool CanWrite => true;

    /// <summary>Sends what was withheld. Call it if the handshake has failed, because an alert tells the sender why.</summary>
    public async Task SendWithheldAsync(CancellationToken cancel)
    {
        try
        {
            if (_withheld.Length > 0) await network.WriteAsync(_withheld, cancel);
        }
        catch (IOException)
        {
            // The sender has gone.
        }
    }

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (!_unread.IsEmpty) return new(Take(buffer.Span));
        return buffer.IsEmpty ? network.ReadAsync(buffer, cancellationToken) : ReceiveAsync(buffer, cancellationToken);
    }

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        Withholds(buffer.Span) ? default : network.WriteAsync(buffer, cancellationToken);

    public override void Write(byte[] buffer, int offset, int count)
    {
        if (!Withholds(buffer.AsSpan(offset, count))) network.Write(buffer, offset, count);
    }

    public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    // Each write that a sender needs for its handshake begins with a record that is not encrypted, such as ServerHello.
    private bool Withholds(ReadOnlySpan<byte> records)
    {
        if (records is not [ApplicationData, ..]) return false;
        _withheld = [.. _withheld, .. records];
        return true;
    }

    private async ValueTask<int> ReceiveAsync(Memory<byte> to, CancellationToken cancel)
    {
        _buffer ??= ArrayPool<byte>.Shared.Rent(BufferBytes);
        _unread = _buffer.AsMemory(0, await network.ReadAsync(_buffer, cancel));
        return Take(to.Span);
    }

    private int Take(Span<byte> to)
    {
        var count = AdvanceInRecord(_unread.Span[..Math.Min(_unread.Length, to.Length)]);
        _unread.Span[..count].CopyTo(to);
        _unread = _unread[count..];
        if (!_unread.IsEmpty) return count;
        ArrayPool<byte>.Shared.Return(_buffer!);
        (_buffer, _unread) = (null, default);
        return count;
    }

    /// <summary>Returns how many of the next bytes belong to the present record.</summary>
    private int AdvanceInRecord(ReadOnlySpan<byte> bytes)
    {
        var header = Math.Min(_headerLeft, bytes.Length);
        foreach (var one in bytes[..header]) _bodyLeft = (ushort)((_bodyLeft << 8) | one);
        _headerLeft -= header;
        if (_headerLeft > 0) return header;
        var body = Math.Min(_bodyLeft, bytes.Length - header);
        _bodyLeft -= body;
        if (_bodyLeft == 0) _headerLeft = HeaderBytes;
        return header + body;
    }
}
