using System.Buffers;
using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;
using Massif.Configuration;
using Massif.Get.Framing.Relp;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Agent;

/// <summary>Sends the queue to the edge over RELP. Its supervisor starts it again after each failure.</summary>
/// <param name="options">The settings of the agent.</param>
/// <param name="ask">Lets the host do something in one of its turns.</param>
/// <param name="logger">The log of the agent.</param>
internal sealed partial class EdgeConnection(AgentOptions options, Func<Action<AgentHost>, ValueTask> ask, ILogger logger)
{
    /// <summary>Most messages that were sent and not acknowledged. As many can arrive twice after a failure.</summary>
    public const int WindowMessages = 1024;

    private const int BufferBytes = 64 * 1024;
    private const int TcpLevel = 6; // IPPROTO_TCP
    private const int TcpUserTimeout = 18; // TCP_USER_TIMEOUT of Linux.
    private const int SilentMilliseconds = 120_000; // Otherwise the system needs a quarter of an hour to notice that a machine is gone.

    private static readonly TimeSpan OpeningMax = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan EndingMax = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(10);

    private int _isOpen;

    public static string Version { get; } = typeof(EdgeConnection).Assembly.GetName().Version!.ToString(3);

    public required Func<long> Backlog { get; init; }

    /// <summary>Gets whether a session is open.</summary>
    public bool IsOpen => Volatile.Read(ref _isOpen) == 1;

    /// <summary>Sends until cancelled, and then waits a moment for the last acknowledgements.</summary>
    /// <exception cref="IOException">The edge cannot be reached, or the session has ended.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        try
        {
            await using var stream = await OpenAsync(options, cancel);
            options.Identity?.RequireEdge(stream);
            var session = new Session(stream, ask, Heartbeat);
            try
            {
                await session.OpenAsync(cancel).WaitAsync(OpeningMax, cancel);
                Volatile.Write(ref _isOpen, 1);
                LogOpen(logger, options.SendTo);
                await session.RunAsync(cancel);
            }
            finally
            {
                Volatile.Write(ref _isOpen, 0);
            }
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested
            && failure is IOException or SocketException or AuthenticationException or TimeoutException)
        {
            var reason = failure is TimeoutException ? "timed out. The edge's spool may be full" : failure.Message.TrimEnd('.');
            throw new IOException($"{options.SendTo}: {reason}", failure);
        }
        catch (Exception) when (cancel.IsCancellationRequested)
        {
            // What was not acknowledged is sent after the next start.
        }
    }

    /// <summary>Connects to the edge, with TLS if it is configured.</summary>
    public static async Task<Stream> OpenAsync(AgentOptions options, CancellationToken cancel)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
            if (OperatingSystem.IsLinux()) socket.SetRawSocketOption(TcpLevel, TcpUserTimeout, BitConverter.GetBytes(SilentMilliseconds));
            await socket.ConnectAsync(options.SendTo.Host, options.SendTo.Port, cancel).AsTask().WaitAsync(OpeningMax, cancel);
            var stream = new NetworkStream(socket, ownsSocket: true);
            if ((options.Identity?.ToOptions() ?? options.Tls?.ToOptions()) is not { } settings) return stream;
            var tls = new SslStream(stream);
            await tls.AuthenticateAsClientAsync(settings, cancel).WaitAsync(OpeningMax, cancel);
            return tls;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>Also ends a session with an edge whose key has been replaced since the handshake.</summary>
    private ReadOnlyMemory<byte> Heartbeat(Stream stream)
    {
        if (options.Identity?.IsEdge(stream) == false) stream.Dispose();
        var frames = new ArrayBufferWriter<byte>();
        RelpCommand.WriteStatus(frames, Encoding.ASCII.GetBytes(FormattableString.Invariant($"{Version} {Backlog()}")));
        RelpCommand.WriteHeartbeat(frames, Encoding.UTF8.GetBytes(options.Name ?? System.Net.Dns.GetHostName()));
        return frames.WrittenMemory;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "connected to the edge {Edge}")]
    private static partial void LogOpen(ILogger logger, HostPort edge);

    /// <summary>One session: messages go out, acknowledgements come in.</summary>
    [SuppressMessage("Design", "CA1001:Types that own disposable fields should be disposable", Justification = "See the field.")]
    private sealed class Session(Stream stream, Func<Action<AgentHost>, ValueTask> ask, Func<Stream, ReadOnlyMemory<byte>> heartbeat)
    {
        private readonly ArrayBufferWriter<byte> _out = new(BufferBytes);
        private readonly SemaphoreSlim _window = new(WindowMessages); // Not disposed, because it has no wait handle.
        private readonly SemaphoreSlim _writing = new(1); // Keeps a heartbeat out of the middle of other frames.
        private readonly ConcurrentQueue<long> _sent = []; // The numbers of the messages that were not acknowledged yet.
        private readonly RelpResponses _responses = new();
        private readonly byte[] _in = new byte[BufferBytes];
        private int _transaction = RelpCommand.OpenTransaction;
        private int _answered = RelpCommand.OpenTransaction;
        private bool _sendsHeartbeats;

        public async Task OpenAsync(CancellationToken cancel)
        {
            RelpCommand.WriteOpen(_out);
            await FlushAsync();
            RelpResponse? response = null;
            while (response is null)
            {
                var length = await ReadAsync(cancel);
                response = First(_in.AsSpan(0, length));
            }

            if (response is not { IsGood: true, IsClosing: false }) throw new IOException($"session rejected: {response.Value.Text}");
            _sendsHeartbeats = response.Value.IsFromMassif;
        }

        public async Task RunAsync(CancellationToken cancel)
        {
            using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
            var beating = _sendsHeartbeats ? SendHeartbeatsAsync(end.Token) : Task.CompletedTask; // If a write fails, so does reading.
            var (sending, receiving) = (SendAsync(end.Token), ReceiveAsync());
            var ended = await Task.WhenAny(sending, receiving);
            if (cancel.IsCancellationRequested)
            {
                await sending.WaitAsync(EndingMax, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (sending.IsCompleted) await CloseAsync(receiving);
            }
            else
            {
                // A write to an edge that has stopped can fail before its last acknowledgements are read.
                await receiving.WaitAsync(EndingMax, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }

            await end.CancelAsync();
            await stream.DisposeAsync(); // Ends the reads and writes that still wait.
            await Task.WhenAll(sending, receiving, beating).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!cancel.IsCancellationRequested) await ended;
        }

        /// <summary>The answer to the end of the session comes after those to all messages.</summary>
        private async Task CloseAsync(Task receiving)
        {
            RelpCommand.WriteClose(_out, NextTransaction());
            await FlushAsync();
            await receiving.WaitAsync(EndingMax, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        private async Task SendAsync(CancellationToken end)
        {
            await ask(host => host.ReadAgain());
            while (true)
            {
                var next = new TaskCompletionSource<QueuedMessages>(TaskCreationOptions.RunContinuationsAsynchronously);
                await ask(host => host.Read(next));
                var (number, messages) = await next.Task.WaitAsync(end);
                foreach (var message in messages)
                {
                    if (_out.WrittenCount >= BufferBytes || _window.CurrentCount == 0) await FlushAsync();
                    await _window.WaitAsync(end);
                    _sent.Enqueue(number++);
                    RelpCommand.WriteSyslog(_out, NextTransaction(), message.Span);
                }

                await FlushAsync();
            }
        }

        /// <summary>Lets the edge tell an idle agent from one that has stopped.</summary>
        private async Task SendHeartbeatsAsync(CancellationToken end)
        {
            using var timer = new PeriodicTimer(HeartbeatInterval);
            do await WriteAsync(heartbeat(stream));
            while (await timer.WaitForNextTickAsync(end));
        }

        private async Task ReceiveAsync()
        {
            while (true)
            {
                var length = await ReadAsync(CancellationToken.None);
                var before = Take(_in.AsSpan(0, length), out var answers, out var isClosing);
                if (answers > 0) await ask(host => host.Acknowledge(before)); // The last ones can arrive together with the end.
                if (isClosing) throw new IOException("the edge closed the session");
                if (answers > 0) _window.Release(answers);
            }
        }

        /// <summary>Takes acknowledgements. Returns the number before which all messages are acknowledged.</summary>
        private long Take(ReadOnlySpan<byte> bytes, out int answers, out bool isClosing)
        {
            (var before, answers, isClosing) = (0L, 0, false);
            while (_responses.TryRead(ref bytes, out var response))
            {
                isClosing = response.IsClosing;
                if (isClosing) return before;
                if (!response.IsGood && _sent.IsEmpty) continue; // The answer to the end of the session.
                if (!response.IsGood) throw new IOException($"the edge rejected a message: {response.Text}");
                _answered = After(_answered);
                if (response.Transaction != _answered || !_sent.TryDequeue(out var number))
                    throw new IOException($"received a response to message {response.Transaction}, expected {_answered}");
                (before, answers) = (number + 1, answers + 1);
            }

            return _responses.IsBroken ? throw new IOException("invalid RELP response") : before;
        }

        private RelpResponse? First(ReadOnlySpan<byte> bytes)
        {
            if (_responses.TryRead(ref bytes, out var response)) return response;
            return _responses.IsBroken ? throw new IOException("invalid RELP response") : null;
        }

        private async Task<int> ReadAsync(CancellationToken cancel)
        {
            var length = await stream.ReadAsync(_in, cancel);
            return length > 0 ? length : throw new IOException("the edge closed the connection");
        }

        private async Task FlushAsync()
        {
            if (_out.WrittenCount == 0) return;
            await WriteAsync(_out.WrittenMemory);
            _out.ResetWrittenCount();
        }

        // Not cancelled, because half a message would end the session with an error.
        private async Task WriteAsync(ReadOnlyMemory<byte> frames)
        {
            await _writing.WaitAsync(CancellationToken.None);
            try
            {
                await stream.WriteAsync(frames, CancellationToken.None);
                await stream.FlushAsync(CancellationToken.None);
            }
            finally
            {
                _writing.Release();
            }
        }

        private int NextTransaction() => _transaction = After(_transaction);

        private static int After(int transaction) => transaction == RelpCommand.LastTransaction ? 1 : transaction + 1;
    }
}
