using System.Buffers.Text;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Massif.Benchmarks;

/// <summary>
/// Sends lines over one RELP session (specification of librelp, doc/relp.md), with at most <see cref="Window"/> messages that are not
/// acknowledged.
/// </summary>
internal sealed class RelpSender : ILineSender
{
    /// <summary>Most messages without an acknowledgement.</summary>
    public const int Window = 16 * 1024;

    private const int RoomMin = Window / 8; // So that the receiver gets large pieces, even if it acknowledges each message alone.
    private const int BlockBytes = 32 * 1024;
    private const int DigitsMax = 9;

    // All but the number of the transaction.
    private static readonly byte[][] Frames =
        [.. SyslogLines.Current().Select(line => Encoding.UTF8.GetBytes($" syslog {Encoding.UTF8.GetByteCount(line)} {line}\n"))];

    private readonly Socket _socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
    private readonly Thread _writing;
    private readonly Thread _reading;
    private readonly ManualResetEventSlim _hasNews = new(false);
    private long _acknowledged;
    private volatile bool _isOpen;
    private volatile bool _stop;

    /// <summary>Opens a session and starts.</summary>
    public RelpSender(IPEndPoint listener)
    {
        try
        {
            _socket.Connect(listener);
            const string Offers = "relp_version=0\nrelp_software=bench\ncommands=syslog";
            _socket.Send(Encoding.ASCII.GetBytes($"1 open {Offers.Length} {Offers}\n"));
        }
        catch
        {
            _socket.Dispose();
            _hasNews.Dispose();
            throw;
        }

        _writing = new(() => UntilClosed(Write)) { IsBackground = true, Name = "bench sender" };
        _reading = new(() => UntilClosed(Read)) { IsBackground = true, Name = "bench answers" };
        _reading.Start();
        _writing.Start();
    }

    /// <inheritdoc />
    public long? Acknowledged => Interlocked.Read(ref _acknowledged);

    /// <inheritdoc />
    public void Dispose()
    {
        _stop = true;
        _hasNews.Set();
        _socket.Dispose(); // Ends a waiting call.
        _writing.Join();
        _reading.Join();
        _hasNews.Dispose();
    }

    private static void UntilClosed(Action work)
    {
        try
        {
            work();
        }
        catch (Exception end) when (end is SocketException or ObjectDisposedException)
        {
            // The benchmark is over, or the receiver has ended, which the measurement detects.
        }
    }

    private void Write()
    {
        var (block, longest) = (new byte[BlockBytes], Frames.Max(frame => frame.Length) + DigitsMax);
        var transaction = 1; // That of the command "open".
        for (var sent = 0L; !_stop;)
        {
            var room = Window - (sent - Interlocked.Read(ref _acknowledged));
            if (!_isOpen || room < RoomMin)
            {
                _hasNews.Wait();
                _hasNews.Reset();
                continue;
            }

            var length = 0;
            for (; room > 0 && length + longest <= BlockBytes; room--, sent++)
            {
                Utf8Formatter.TryFormat(++transaction, block.AsSpan(length), out var digits);
                var frame = Frames[transaction % Frames.Length];
                frame.CopyTo(block, length + digits);
                length += digits + frame.Length;
            }

            for (var done = 0; done < length && !_stop;) done += _socket.Send(block.AsSpan(done, length - done));
        }
    }

    private void Read()
    {
        var (buffer, kept) = (new byte[BlockBytes], 0);
        for (int count; (count = _socket.Receive(buffer.AsSpan(kept))) > 0;)
        {
            var acknowledged = 0;
            var rest = buffer.AsSpan(0, kept + count);
            for (int end; (end = rest.IndexOf((byte)'\n')) >= 0; rest = rest[(end + 1)..])
                if (rest[..end].EndsWith(" rsp 6 200 OK"u8)) acknowledged++; // The answer to "open" has more text.
            rest.CopyTo(buffer);
            kept = rest.Length;
            Interlocked.Add(ref _acknowledged, acknowledged);
            _isOpen = true;
            _hasNews.Set();
        }
    }
}
