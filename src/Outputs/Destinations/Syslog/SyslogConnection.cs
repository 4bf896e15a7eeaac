using System.Buffers.Binary;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using Massif.Contracts;

namespace Massif.Outputs.Destinations.Syslog;

/// <summary>A connection to a syslog receiver over TCP or TLS.</summary>
internal sealed class SyslogConnection : IAsyncDisposable
{
    // Connecting takes some round trips. A receiver that is busy may stop reading for a while, but not for a minute.
    private static readonly TimeSpan OpenMax = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan GoodbyeMax = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(1);

    private readonly string _target;
    private readonly TimeProvider _time;
    private readonly Socket _socket;
    private readonly Stream _stream;
    private readonly Task<Exception?> _end;

    private SyslogConnection(string target, TimeProvider time, Socket socket, Stream stream)
    {
        (_target, _time, _socket, _stream) = (target, time, socket, stream);
        _end = ReadToEndAsync(stream);
    }

    /// <summary>Gets whether the receiver has not closed it, as far as this system knows.</summary>
    public bool IsOpen => !_end.IsCompleted && State().IsEstablished;

    /// <summary>Connects, and for TLS checks the receiver's certificate.</summary>
    /// <exception cref="DestinationException">It did not work; the message has the reason.</exception>
    public static async Task<SyslogConnection> OpenAsync(
        SyslogDestinationOptions options, TimeProvider time, AddressLimit? addresses, CancellationToken cancel)
    {
        using var limit = new CancellationTokenSource(OpenMax, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancel, limit.Token);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        var opened = false;
        try
        {
            socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true); // Finds a dead receiver between blocks.
            await socket.ConnectAsync(options.Host, options.Port, addresses, either.Token);
            Stream stream = new NetworkStream(socket, ownsSocket: true);
            if (options.Protocol == SyslogProtocol.Tls) stream = await SyslogTls.OpenAsync(stream, options, either.Token);
            opened = true;
            return new(options.Target, time, socket, stream);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new DestinationException($"{options.Target}: no response within {OpenMax.TotalSeconds} s");
        }
        catch (Exception failure) when (failure is SocketException or IOException or AuthenticationException)
        {
            throw new DestinationException($"{options.Target}: {failure.Message}", failure);
        }
        finally
        {
            if (!opened) socket.Dispose();
        }
    }

    /// <summary>Hands bytes to this system, which sends them. Waits while the receiver does not read.</summary>
    /// <exception cref="DestinationException">The connection is broken, or the receiver has not read for a minute.</exception>
    public async Task SendAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancel)
    {
        using var limit = new CancellationTokenSource(SilenceMax, _time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancel, limit.Token);
        try
        {
            await _stream.WriteAsync(bytes, either.Token);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw Silent();
        }
        catch (IOException failure)
        {
            throw Broken(failure);
        }
    }

    /// <summary>
    /// Waits until the receiver's system has confirmed every byte, and checks that the connection is still open. Linux only; elsewhere it
    /// only checks.
    /// </summary>
    /// <exception cref="DestinationException">The connection is broken, or nothing was confirmed for a minute.</exception>
    public async Task ConfirmedAsync(CancellationToken cancel)
    {
        var (least, since) = (long.MaxValue, _time.GetTimestamp());
        while (!_end.IsCompleted)
        {
            var (isEstablished, unconfirmed) = State();
            if (!isEstablished) break; // Nothing is unconfirmed any more after a reset either, so this comes first.
            if (unconfirmed == 0) return;
            if (unconfirmed < least) (least, since) = (unconfirmed, _time.GetTimestamp());
            if (_time.GetElapsedTime(since) > SilenceMax) throw Silent();
            await Task.Delay(Pause, _time, cancel);
        }

        throw Broken(await _end.WaitAsync(cancel));
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        if (_stream is SslStream tls && IsOpen) await SayGoodbyeAsync(tls);
        await _stream.DisposeAsync();
        await _end;
    }

    // Receivers of syslog send nothing, but TLS does. The end of the stream is the only way in which a receiver says that it closes.
    private static async Task<Exception?> ReadToEndAsync(Stream stream)
    {
        var buffer = new byte[256];
        try
        {
            while (await stream.ReadAsync(buffer) > 0)
            {
            }

            return null;
        }
        catch (Exception failure) when (failure is IOException or InvalidOperationException or AuthenticationException)
        {
            return failure;
        }
    }

    // RFC 5425 section 4.4: close_notify shows that nothing was cut off.
    private async Task SayGoodbyeAsync(SslStream tls)
    {
        try
        {
            await tls.ShutdownAsync().WaitAsync(GoodbyeMax, _time);
        }
        catch (Exception failure) when (failure is IOException or TimeoutException or InvalidOperationException)
        {
            // It is closed without, for example because the receiver does not read.
        }
    }

    // struct tcp_info in linux/tcp.h: tcpi_state at 0, tcpi_unacked (packets) at 24, tcpi_notsent_bytes at 144.
    private (bool IsEstablished, long Unconfirmed) State()
    {
        const int Tcp = 6, TcpInfo = 11, Established = 1, UnackedAt = 24, NotSentAt = 144;
        if (!OperatingSystem.IsLinux()) return (true, 0);
        Span<byte> info = stackalloc byte[NotSentAt + sizeof(uint)];
        try
        {
            if (_socket.GetRawSocketOption(Tcp, TcpInfo, info) < info.Length) return (true, 0); // Before Linux 4.6.
        }
        catch (SocketException)
        {
            return (false, 0);
        }

        var unconfirmed = BinaryPrimitives.ReadUInt32LittleEndian(info[UnackedAt..]);
        var notSent = BinaryPrimitives.ReadUInt32LittleEndian(info[NotSentAt..]);
        return (info[0] == Established, (long)unconfirmed + notSent);
    }

    // With TLS 1.3 a receiver checks the gateway's certificate after the handshake, and closes the connection if it refuses it.
    private DestinationException Broken(Exception? failure)
    {
        var hint = _stream is SslStream ? "; if this persists, it may be rejecting the gateway's certificate" : "";
        var detail = failure is null ? "" : $" ({failure.Message})";
        return new($"{_target}: the receiver closed the connection{hint}{detail}", failure);
    }

    private DestinationException Silent() => new($"{_target}: the receiver has not read any data for {SilenceMax.TotalSeconds} s");
}
