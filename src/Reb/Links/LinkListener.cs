using System.Net;
using System.Net.Sockets;
using Massif.Domain;

namespace Massif.Reb.Links;

/// <summary>Accepts connections and authenticates them, with limits for time and number, and passes on the authenticated ones.</summary>
internal sealed class LinkListener : IDisposable
{
    private const int Backlog = 512;
    private static readonly TimeSpan PauseWithoutHandles = TimeSpan.FromMilliseconds(100);

    private readonly Socket _socket;
    private readonly Func<CancellationToken, Task<LinkEpoch>> _epoch;
    private readonly LinkOptions _options;
    private readonly RefusalLog _refusals;
    private readonly Func<AuthenticatedConnection, CancellationToken, Task> _serve;
    private readonly UnauthenticatedConnections _admission;
    private readonly TaskSet _connections = new();

    /// <summary>Opens the port.</summary>
    /// <exception cref="IOException">The port is in use, or the address is not on this machine.</exception>
    public LinkListener(
        IPEndPoint address,
        Func<CancellationToken, Task<LinkEpoch>> epoch,
        LinkOptions options,
        RefusalLog refusals,
        Func<AuthenticatedConnection, CancellationToken, Task> serve)
    {
        (_epoch, _options, _refusals, _serve) = (epoch, options, refusals, serve);
        _admission = new(options.UnauthenticatedMax, options.UnauthenticatedPerAddressMax);
        _socket = new(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            if (address.AddressFamily == AddressFamily.InterNetworkV6) _socket.DualMode = address.Address.Equals(IPAddress.IPv6Any);
            _socket.Bind(address);
            _socket.Listen(Backlog);
            Address = (IPEndPoint)_socket.LocalEndPoint!;
        }
        catch (SocketException e)
        {
            _socket.Dispose();
            throw new IOException($"bus.listen {address}: {Explain(e)}", e);
        }
    }

    /// <summary>Gets the address on which it listens.</summary>
    public IPEndPoint Address { get; }

    /// <summary>Gets how many connections are not authenticated yet.</summary>
    public int Unauthenticated => _admission.Count;

    /// <summary>Accepts until cancelled, then closes the port and waits for the connections to end. Call it only once.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        try
        {
            await AcceptAsync(stop.Token);
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            // The node stops.
        }
        finally
        {
            _socket.Dispose();
            await stop.CancelAsync();
            await _connections.WhenEmptyAsync();
        }
    }

    /// <inheritdoc />
    public void Dispose() => _socket.Dispose();

    private static string Explain(SocketException e) => e.SocketErrorCode switch
    {
        SocketError.AddressAlreadyInUse => "the port is in use by another program",
        SocketError.AddressNotAvailable => "the address is not on this machine",
        SocketError.AccessDenied => "this user is not allowed to listen on the port",
        _ => e.Message,
    };

    private async Task AcceptAsync(CancellationToken stop)
    {
        while (true)
        {
            try
            {
                var socket = await _socket.AcceptAsync(stop);
                _connections.Add(ServeAsync(socket, stop));
            }
            catch (SocketException)
            {
                // No file handle is left, or a connection ended before it was accepted. The next attempt may succeed.
                await Task.Delay(PauseWithoutHandles, stop);
            }
        }
    }

    private async Task ServeAsync(Socket socket, CancellationToken cancel)
    {
        await Task.Yield(); // So that the accept loop does not run the handshake.
        var connection = await AuthenticateAsync(socket, cancel);
        if (connection is not null) await _serve(connection, cancel);
    }

    private async Task<AuthenticatedConnection?> AuthenticateAsync(Socket socket, CancellationToken cancel)
    {
        IPEndPoint remote;
        try
        {
            remote = (IPEndPoint)socket.RemoteEndPoint!;
            socket.NoDelay = true;
        }
        catch (SocketException)
        {
            socket.Dispose(); // Closed for another connection before it was served.
            return null;
        }

        var visit = _admission.Enter(remote.Address);
        using var late = new CancellationTokenSource(_options.HandshakeTimeout, _options.Time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel, visit.Evicted, late.Token);
        try
        {
            await socket.ReceiveAsync(Memory<byte>.Empty, limit.Token); // Completes when the first byte has arrived.
            visit.HasSpoken = true;
            var connection = await (await _epoch(limit.Token)).Handshake.AcceptAsync(socket, remote.ToString(), limit.Token);
            if (visit.Leave()) return connection;
            await connection.Tls.DisposeAsync(); // Closed for another connection at the end of the handshake.
            Refuse(LinkRefusal.Evicted, remote, connection.Peer.Index);
            return null;
        }
        catch (LinkRefusedException e)
        {
            Refuse(e.Reason, remote, e.Peer?.Index, e.Detail);
        }
        catch (Exception e) when (e is SocketException or IOException or OperationCanceledException or ObjectDisposedException)
        {
            if (cancel.IsCancellationRequested) socket.Dispose(); // This node stops; the peer made no error.
            else if (visit.IsEvicted) Refuse(LinkRefusal.Evicted, remote);
            else if (limit.IsCancellationRequested) Refuse(LinkRefusal.HandshakeTimeout, remote);
            else Refuse(LinkRefusal.HandshakeFailed, remote, null, e.Message);
        }
        finally
        {
            visit.Leave();
        }

        socket.Dispose();
        return null;
    }

    private void Refuse(LinkRefusal reason, IPEndPoint remote, NodeIndex? peer = null, string detail = "") =>
        _refusals.Add(reason, remote.ToString(), peer, detail);
}
