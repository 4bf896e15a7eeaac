using System.Buffers;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Threading.Channels;
using Massif.Hosting;
using Massif.Reb.Links;

namespace Massif.Broker.Network;

/// <summary>The connection of one client. Reading and writing are independent, so a failed write loses no input.</summary>
internal sealed class ClientLink(
    Socket socket, Stream stream, IPEndPoint peer, UnauthenticatedConnections.Visit visit,
    Func<Action<IClientEvents>, ValueTask<bool>> post) : IClientLink, IDisposable
{
    private const int TlsRecordBytes = 16 * 1024;
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(5), StopTimeout = TimeSpan.FromMilliseconds(500);

    // The host has at most one request in each channel. Closing completes both.
    private readonly Channel<bool> _reads = Channel.CreateBounded<bool>(1);
    private readonly Channel<ReadOnlyMemory<byte>> _writes = Channel.CreateBounded<ReadOnlyMemory<byte>>(1);
    private readonly CancellationTokenSource _abort = CancellationTokenSource.CreateLinkedTokenSource(visit.Evicted);
    private readonly Lock _lock = new();
    private volatile byte[]? _last; // Null until it closes.

    public IPEndPoint Peer => peer;

    public bool IsTls => stream is SslStream;

    public string? CertificateKeySha256 { get; } = stream is SslStream { RemoteCertificate: X509Certificate2 certificate }
        ? Convert.ToHexStringLower(SHA256.HashData(certificate.PublicKey.ExportSubjectPublicKeyInfo()))
        : null;

    public void Authenticated() => visit.Leave();

    public void Receive() => _reads.Writer.TryWrite(true);

    public void Send(ReadOnlyMemory<byte> bytes) => _writes.Writer.TryWrite(bytes);

    public void Close(ReadOnlyMemory<byte> last)
    {
        lock (_lock)
        {
            if (_last is not null) return;
            _last = last.ToArray();
            _abort.CancelAfter(CloseTimeout);
            _reads.Writer.Complete();
            _writes.Writer.Complete();
        }
    }

    /// <summary>Serves the host's requests until the connection has ended.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        if (!await post(events => events.OnOpened(this))) return;
        await using var evicted = visit.Evicted.Register(() => Close(default));
        await using var stopped = cancel.Register(() =>
        {
            Close(default);
            _abort.CancelAfter(StopTimeout);
        });
        await Task.WhenAll(WriteAsync(), ReadAsync());
    }

    public void Dispose()
    {
        Close(default);
        _abort.Dispose();
    }

    private async Task ReadAsync()
    {
        try
        {
            do
            {
                if (await _reads.Reader.WaitToReadAsync()) _reads.Reader.TryRead(out _);
                if (_last is not null) break;
                _ = await stream.ReadAsync(Memory<byte>.Empty, _abort.Token); // Waits without a buffer.
            }
            while (await ReadChunkAsync());
        }
        catch (Exception failure) when (TcpAcceptor.IsConnectionError(failure))
        {
            // The host treats a broken connection like a closed one.
        }
        finally
        {
            if (_last is not null) await DiscardInputAsync();
            if (!await post(ReportClosed)) Close(default);
        }
    }

    // Unread bytes would cause a reset, which can overtake the last bytes. They bypass TLS, where a read can fail beside the shutdown.
    private async Task DiscardInputAsync()
    {
        var buffer = new byte[TlsRecordBytes];
        try
        {
            for (var count = 1; count > 0;) count = await socket.ReceiveAsync(buffer, _abort.Token);
        }
        catch (Exception failure) when (TcpAcceptor.IsConnectionError(failure))
        {
            // The connection has ended either way.
        }
    }

    private void ReportClosed(IClientEvents events)
    {
        events.OnClosed(this);
        Close(default);
    }

    private async ValueTask<bool> ReadChunkAsync()
    {
        var size = Math.Clamp(socket.Available + (IsTls ? TlsRecordBytes : 0), 256, IClientLink.ChunkBytesMax);
        var buffer = ArrayPool<byte>.Shared.Rent(size);
        var count = await stream.ReadAsync(buffer.AsMemory(0, size), _abort.Token);
        if (count == 0 || _last is not null)
        {
            ArrayPool<byte>.Shared.Return(buffer);
            return count > 0;
        }

        return await post(events =>
        {
            events.OnReceived(this, buffer.AsSpan(0, count));
            ArrayPool<byte>.Shared.Return(buffer);
        });
    }

    private async Task WriteAsync()
    {
        Action<IClientEvents> sent = events => events.OnSent(this);
        var isIntact = true;
        while (await _writes.Reader.WaitToReadAsync() && _writes.Reader.TryRead(out var bytes))
        {
            isIntact = isIntact && await TryWriteAsync(bytes);
            await post(sent);
        }

        if (!isIntact || !await TryWriteAsync(_last)) return;
        if (stream is SslStream tls) await tls.ShutdownAsync().WaitAsync(_abort.Token);
        socket.Shutdown(SocketShutdown.Send);
    }

    private async ValueTask<bool> TryWriteAsync(ReadOnlyMemory<byte> bytes)
    {
        try
        {
            if (!bytes.IsEmpty) await stream.WriteAsync(bytes, _abort.Token);
            return true;
        }
        catch (Exception failure) when (TcpAcceptor.IsConnectionError(failure))
        {
            return false;
        }
    }
}
