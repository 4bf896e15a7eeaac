using System.Net;
using System.Net.Security;
using System.Net.Sockets;

namespace Massif.Benchmarks;

/// <summary>Sends lines over one TCP or TLS connection, as fast as they are accepted or up to an allowed number.</summary>
internal sealed class SyslogSender : ILineSender
{
    private readonly Socket _socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
    private readonly SslStream? _tls;
    private readonly Func<LineBlock> _next;
    private readonly Thread _thread;
    private readonly Lock _gate = new();
    private readonly ManualResetEventSlim _mayGo = new(true);
    private long _sent;
    private long _allowed;
    private volatile bool _stop;

    /// <summary>Connects and starts.</summary>
    /// <param name="listener">The destination.</param>
    /// <param name="allowed">How many events it may send at first; see <see cref="Allow"/>.</param>
    /// <param name="hasTls">Whether the destination uses TLS.</param>
    /// <param name="next">Returns the next lines; null for <see cref="SyslogLines"/>.</param>
    public SyslogSender(IPEndPoint listener, long allowed = long.MaxValue, bool hasTls = false, Func<LineBlock>? next = null)
    {
        _next = next ?? SyslogLines.Live();
        _allowed = allowed;
        try
        {
            _socket.Connect(listener);
            if (hasTls)
            {
                _tls = new(new NetworkStream(_socket));
                _tls.AuthenticateAsClient(BenchCertificate.Client());
            }
        }
        catch
        {
            _tls?.Dispose();
            _socket.Dispose();
            _mayGo.Dispose();
            throw;
        }

        _thread = new(Run) { IsBackground = true, Name = "bench sender" };
        _thread.Start();
    }

    /// <inheritdoc />
    public long? Acknowledged => null;

    /// <summary>Gets how many events it has sent.</summary>
    public long Sent
    {
        get
        {
            lock (_gate) return _sent;
        }
    }

    /// <summary>Allows a total number of events since its start.</summary>
    public void Allow(long events)
    {
        lock (_gate)
        {
            _allowed = events;
            if (_sent < _allowed) _mayGo.Set();
        }
    }

    /// <inheritdoc />
    public void Dispose()
    {
        _stop = true;
        _mayGo.Set();
        _socket.Dispose(); // Ends a waiting send.
        _thread.Join();
        _tls?.Dispose();
        _mayGo.Dispose();
    }

    private void Send(ReadOnlySpan<byte> block)
    {
        if (_tls is not null) _tls.Write(block);
        else while (!block.IsEmpty && !_stop) block = block[_socket.Send(block)..];
    }

    private void Run()
    {
        try
        {
            while (!_stop)
            {
                _mayGo.Wait();
                var block = _next();
                Send(block.Bytes.Span);
                lock (_gate)
                {
                    _sent += block.Lines;
                    if (_sent >= _allowed && !_stop) _mayGo.Reset();
                }
            }
        }
        catch (Exception end) when (end is SocketException or IOException or ObjectDisposedException)
        {
            // The benchmark is over, or the edge has ended, which the measurement detects.
        }
    }
}
