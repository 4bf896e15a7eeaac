using System.Buffers;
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
    private const int TcpLevel = 6; // IPPROTO_TCP
    private const int TcpUserTimeout = 18; // TCP_USER_TIMEOUT of Linux.
    private const int SilentMilliseconds = 120_000; // Otherwise the system needs a quarter of an hour to notice that a machine is gone.

    private static readonly TimeSpan OpeningMax = TimeSpan.FromSeconds(10);

    private int _isOpen;

    public static string Version { get; } = typeof(EdgeConnection).Assembly.GetName().Version!.ToString(3);

    public required Func<long> Backlog { get; init; }

    /// <inheritdoc cref="AgentHost.PurgedSeconds" />
    public Func<int?> PurgedSeconds { get; init; } = () => null;

    /// <summary>Gets whether a session is open.</summary>
    public bool IsOpen => Volatile.Read(ref _isOpen) == 1;

    /// <summary>Sends until cancelled, and then waits a moment for the last acknowledgements.</summary>
    /// <exception cref="IOException">The edge cannot be reached, or the session has ended.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        try
        {
            while (!cancel.IsCancellationRequested) await RunSessionAsync(cancel);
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

    private async Task RunSessionAsync(CancellationToken cancel)
    {
        await using var stream = await OpenAsync(options, cancel);
        options.Identity?.RequireEdge(stream);
        var session = new EdgeSession(stream, ask, Heartbeat) { Claims = new(TimeProvider.System, options.Identity is not null) };
        try
        {
            await session.OpenAsync(cancel).WaitAsync(OpeningMax, cancel);
            Volatile.Write(ref _isOpen, 1);
            LogOpen(logger, options.SendTo);
            await session.RunAsync(cancel);
            if (session.Renewed > 0) LogRenewed(logger, session.Renewed);
        }
        finally
        {
            Volatile.Write(ref _isOpen, 0);
        }
    }

    /// <summary>Also ends a session with an edge whose key has been replaced since the handshake.</summary>
    private ReadOnlyMemory<byte> Heartbeat(Stream stream)
    {
        if (options.Identity?.IsEdge(stream) == false) stream.Dispose();
        var frames = new ArrayBufferWriter<byte>();
        RelpCommand.WriteStatus(frames, Encoding.ASCII.GetBytes(FormattableString.Invariant($"{Version} {Backlog()}")));
        if (PurgedSeconds() is { } age) RelpCommand.WritePurged(frames, Encoding.ASCII.GetBytes(FormattableString.Invariant($"{age}")));
        RelpCommand.WriteHeartbeat(frames, Encoding.UTF8.GetBytes(options.Name ?? System.Net.Dns.GetHostName()));
        return frames.WrittenMemory;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "connected to the edge {Edge}")]
    private static partial void LogOpen(ILogger logger, HostPort edge);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "the edge has other messages from {Count} sources of this agent, as after a restore or cloning; some may arrive twice")]
    private static partial void LogRenewed(ILogger logger, int count);
}
