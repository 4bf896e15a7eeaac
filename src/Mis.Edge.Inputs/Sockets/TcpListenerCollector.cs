using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Net.Sockets;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Sockets;

/// <summary>Accepts TCP connections and passes their bytes to the sink, each connection as fast as the sink accepts them.</summary>
/// <remarks>
/// It does not know frames. The owner, which does, can close a connection with <see cref="Close"/>, for example because of an old
/// incomplete frame.
/// </remarks>
public sealed class TcpListenerCollector : IDisposable
{
    private const int Backlog = 512;
    private static readonly TimeSpan EndInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan PauseAfterFailedAccept = TimeSpan.FromMilliseconds(100);

    private readonly TcpListenerOptions _options;
    private readonly IInputSink _sink;
    private readonly TimeProvider _time;
    private Socket _listener;
    private TaskCompletionSource _sinkFailed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly Lock _gate = new();
    private readonly Dictionary<long, (TcpConnection Connection, Task Served)> _open = [];

    // Connections that had sent nothing when they were added, oldest first. Some may have sent data since.
    private readonly LinkedList<TcpConnection> _silent = new();
    private int _leaving;

    private long _accepted;
    private long _refusedLimit;
    private long _acceptFailures;
    private long _bytes;
    private readonly long[] _closed = new long[Enum.GetValues<CloseReason>().Length];

    private TcpListenerCollector(TcpListenerOptions options, IInputSink sink, TimeProvider time, Socket listener)
    {
        (_options, _sink, _time, _listener) = (options, sink, time, listener);
        LocalEndPoint = (IPEndPoint)listener.LocalEndPoint!;
    }

    /// <summary>
    /// Gets how long a connection may send nothing before a stop closes it. Longer than data needs from one side of the world to the
    /// other.
    /// </summary>
    public static TimeSpan QuietBeforeEnd { get; } = TimeSpan.FromMilliseconds(500);

    /// <summary>Gets the time limit for reading what senders have written before a stop.</summary>
    public static TimeSpan LongestEnd { get; } = TimeSpan.FromSeconds(5);

    /// <summary>Gets the address on which it listens, with the actual port.</summary>
    public IPEndPoint LocalEndPoint { get; }

    /// <summary>Gets the counters.</summary>
    public TcpListenerCounters Counters
    {
        get
        {
            int open;
            lock (_gate) open = _open.Count - _leaving;
            return new(
                open, Interlocked.Read(ref _accepted), Closed(CloseReason.NotAllowed), Interlocked.Read(ref _refusedLimit),
                Interlocked.Read(ref _acceptFailures), Interlocked.Read(ref _bytes), Closed(CloseReason.Broken),
                Closed(CloseReason.MadeRoom), Closed(CloseReason.ByOwner));
        }
    }

    /// <summary>Opens the listening socket. Connections are accepted by <see cref="RunAsync"/>.</summary>
    /// <exception cref="ListenerException">The address or the port is not available.</exception>
    public static TcpListenerCollector Bind(TcpListenerOptions options, IInputSink sink, TimeProvider time)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(options.ListenerId);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(options.ListenerId, ConnectionNumber.InputsMax);
        return new(options, sink, time, Listen(options.EndPoint));
    }

    /// <summary>
    /// Opens the listening socket again after <see cref="RunAsync"/> has ended. Connection numbers and counters continue.
    /// </summary>
    /// <exception cref="ListenerException">The address or the port is not available.</exception>
    public void Reopen()
    {
        _listener = Listen(LocalEndPoint);
        _sinkFailed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    /// <summary>Returns how many connections were refused or closed for a reason.</summary>
    public long Closed(CloseReason reason) => Interlocked.Read(ref _closed[(int)reason]);

    /// <summary>
    /// Serves until cancelled. Then it accepts no more, reads the connections to their end within a time limit, and returns after the
    /// sink was told. Call it once per opening.
    /// </summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var accepting = AcceptAsync(stop.Token);
        await Task.WhenAny(accepting, _sinkFailed.Task);
        await stop.CancelAsync();
        await accepting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        AdmitWaiting();
        _listener.Dispose();
        await EndAllAsync();
        await accepting;
        if (_sinkFailed.Task.IsFaulted) await _sinkFailed.Task;
    }

    /// <summary>Closes one connection (reason <see cref="CloseReason.ByOwner"/>). Does nothing if it is already closed.</summary>
    public void Close(long connectionId)
    {
        TcpConnection? connection;
        lock (_gate) connection = _open.TryGetValue(connectionId, out var entry) ? entry.Connection : null;
        connection?.Close(CloseReason.ByOwner);
    }

    /// <inheritdoc />
    public void Dispose() => _listener.Dispose();

    internal void CloseWhere(Func<string, bool> hasKey, CloseReason reason)
    {
        TcpConnection[] all;
        lock (_gate) all = [.. _open.Values.Select(entry => entry.Connection)];
        foreach (var connection in all.Where(one => one.Key is { } key && hasKey(key))) connection.Close(reason);
    }

    /// <summary>Opens a listening socket.</summary>
    /// <exception cref="ListenerException">The address or the port is not available.</exception>
    internal static Socket Listen(IPEndPoint endPoint)
    {
        var socket = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            if (endPoint.Address.Equals(IPAddress.IPv6Any)) socket.DualMode = true;
            socket.Bind(endPoint);
            socket.Listen(Backlog);
            return socket;
        }
        catch (SocketException cause)
        {
            socket.Dispose();
            throw ListenerException.Of("TCP", endPoint, cause);
        }
    }

    private async Task AcceptAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            Socket socket;
            try
            {
                socket = await _listener.AcceptAsync(stop);
            }
            catch (OperationCanceledException)
            {
                return;
            }
            catch (SocketException)
            {
                // The sender closed the connection first, or no file descriptor is left. The listener itself still works.
                Interlocked.Increment(ref _acceptFailures);
                await Task.Delay(PauseAfterFailedAccept, _time, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                continue;
            }

            Admit(socket, isStopping: false);
        }
    }

    /// <summary>
    /// The kernel has opened these connections already, so their senders may have written. All end soon, so none has to make room.
    /// </summary>
    private void AdmitWaiting()
    {
        try
        {
            _listener.Blocking = false;
            for (var i = 0; i <= Backlog && _listener.Poll(0, SelectMode.SelectRead); i++)
            {
                var socket = _listener.Accept();
                socket.Blocking = true; // It has the mode of the listener, which a stream refuses.
                Admit(socket, isStopping: true);
            }
        }
        catch (Exception end) when (end is SocketException or ObjectDisposedException)
        {
            Interlocked.Increment(ref _acceptFailures);
        }
    }

    private void Admit(Socket socket, bool isStopping)
    {
        if (!TryPrepare(socket, out var peer))
        {
            socket.Dispose();
            return;
        }

        if (!(_options.AllowedProxies ?? _options.AllowedSenders).Contains(peer.Address))
        {
            Count(_options.AllowedProxies is null ? CloseReason.NotAllowed : CloseReason.ProxyNotAllowed, peer, null);
            socket.Dispose();
            return;
        }

        lock (_gate)
        {
            if (!isStopping && !HasRoom(peer.Address))
            {
                Interlocked.Increment(ref _refusedLimit);
                socket.Dispose();
                return;
            }

            var id = ConnectionNumber.Of(_options.ListenerId, Interlocked.Increment(ref _accepted));
            var connection = new TcpConnection(socket, id, peer, _time);
            _silent.AddLast(connection.Silent);
            _open.Add(id, (connection, Task.Run(() => ServeAsync(connection))));
        }
    }

    private bool TryPrepare(Socket socket, out IPEndPoint peer)
    {
        try
        {
            // Probes detect after two minutes that a sender lost power. Without them its connection would stay open for ever.
            socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
            socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 60);
            socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, 10);
            socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount, 6);
            var remote = (IPEndPoint)socket.RemoteEndPoint!;
            peer = new(AllowedSenders.Unmapped(remote.Address), remote.Port);
            return true;
        }
        catch (SocketException)
        {
            Interlocked.Increment(ref _acceptFailures); // The sender reset it before it was processed.
            peer = new(IPAddress.None, 0);
            return false;
        }
    }

    /// <summary>
    /// Returns whether one more connection fits. At the limit, it closes the oldest one that has sent nothing. If there is none, it
    /// closes the most idle one from the address with the most connections, so that one sender cannot block the others.
    /// </summary>
    private bool HasRoom(IPAddress newcomer)
    {
        if (_open.Count - _leaving < _options.ConnectionsMax) return true;
        while (_silent.First is { Value.HasSent: true }) _silent.RemoveFirst();
        var victim = _silent.First?.Value;
        if (victim is not null) _silent.RemoveFirst();
        else if (!TryFindCrowd(newcomer, out victim)) return false;
        victim.IsLeaving = true;
        _leaving++;
        victim.Close(CloseReason.MadeRoom);
        return true;
    }

    /// <summary>
    /// Finds the most idle connection from the address with the most connections. This address must have at least two more than the
    /// address of the new connection.
    /// </summary>
    private bool TryFindCrowd(IPAddress newcomer, [NotNullWhen(true)] out TcpConnection? quietest)
    {
        quietest = null;
        var byAddress = _open.Values.Select(entry => entry.Connection).Where(connection => !connection.IsLeaving)
            .GroupBy(connection => connection.Peer.Address).ToList();
        if (byAddress.MaxBy(group => group.Count()) is not { } largest) return false;
        var own = byAddress.Find(group => group.Key.Equals(newcomer))?.Count() ?? 0;
        if (largest.Count() < own + 2) return false;
        quietest = largest.MaxBy(connection => connection.QuietFor)!;
        return true;
    }

    private async Task ServeAsync(TcpConnection connection)
    {
        try
        {
            await connection.StartAsync(_options);
            await _sink.Opened(_options.ListenerId, connection.Id, connection.Peer, connection.Subject);
            var reason = await connection.ReadToEndAsync(_sink, count => Interlocked.Add(ref _bytes, count));
            connection.Close(reason);
            await connection.ReleaseAsync();
            Count(reason, connection.Peer, connection.Detail);
            await _sink.Closed(connection.Id, reason);
        }
        catch (RefusedConnectionException refusal)
        {
            connection.Close(refusal.Reason);
            Count(refusal.Reason, connection.Peer, refusal.Message.Length > 0 ? refusal.Message : null);
        }
        catch (Exception failure)
        {
            connection.Close(CloseReason.Stopping);
            _sinkFailed.TrySetException(failure);
        }

        lock (_gate)
        {
            _open.Remove(connection.Id);
            if (connection.Silent.List is not null) _silent.Remove(connection.Silent);
            if (connection.IsLeaving) _leaving--;
        }
    }

    /// <summary>
    /// Reads what senders have written until now. A connection ends when its sender closes it, is quiet, or the time is over.
    /// </summary>
    private async Task EndAllAsync()
    {
        (TcpConnection Connection, Task Served)[] all;
        lock (_gate) all = [.. _open.Values];
        var began = _time.GetTimestamp();
        foreach (var (connection, _) in all) connection.EndSoon();
        var served = Task.WhenAll(all.Select(entry => entry.Served));
        HashSet<TcpConnection> quiet = [];
        while (_sink.ReadsToTheEnd && !served.IsCompleted && !_sinkFailed.Task.IsFaulted && _time.GetElapsedTime(began) < LongestEnd)
        {
            await served.WaitAsync(EndInterval, _time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            foreach (var (connection, _) in all)
            {
                // Twice in a row, because the first time another thread may just have taken bytes from the socket.
                if (!connection.IsQuietFor(QuietBeforeEnd)) quiet.Remove(connection);
                else if (!quiet.Add(connection)) connection.Close(CloseReason.Stopping);
            }
        }

        foreach (var (connection, _) in all) connection.Close(CloseReason.Stopping);
        await served.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private void Count(CloseReason reason, IPEndPoint peer, string? detail)
    {
        Interlocked.Increment(ref _closed[(int)reason]);
        _options.Refused?.Invoke(reason, peer.Address, detail);
    }
}
