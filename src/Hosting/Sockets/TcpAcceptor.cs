using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using Massif.Domain;
using Massif.Reb.Links;

namespace Massif.Hosting;

/// <summary>A listening socket that serves each connection in a task of its own.</summary>
public sealed class TcpAcceptor : IDisposable
{
    private const int Backlog = 4096;
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(100);

    private readonly Socket _socket;

    /// <summary>Opens the port.</summary>
    /// <exception cref="IOException">The address cannot be used.</exception>
    public TcpAcceptor(ListenAddress listen)
    {
        try
        {
            _socket = new(listen.Address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            if (listen.Address.Address.Equals(IPAddress.IPv6Any)) _socket.DualMode = true;
            _socket.Bind(listen.Address);
            _socket.Listen(Backlog);
        }
        catch (SocketException failure)
        {
            _socket?.Dispose();
            throw ListenFailure.Of(listen.Name, listen.Address, failure);
        }
    }

    /// <summary>Returns whether an exception concerns only one connection.</summary>
    public static bool IsConnectionError(Exception failure) =>
        failure is IOException or SocketException or OperationCanceledException or AuthenticationException or CryptographicException;

    /// <summary>Accepts until cancelled, then closes the port and waits for the connections to end.</summary>
    /// <param name="serve">Serves a connection, which is closed afterward. It is called in the order of arrival and must not block.</param>
    /// <param name="failed">Called when a connection cannot be accepted, for example at the limit of open files.</param>
    /// <param name="cancel">Stops the listener.</param>
    public async Task RunAsync(Func<NetworkStream, IPEndPoint, Task> serve, Action<SocketException> failed, CancellationToken cancel)
    {
        var connections = new TaskSet();
        while (!cancel.IsCancellationRequested)
        {
            try
            {
                connections.Add(ServeAsync(await _socket.AcceptAsync(cancel), serve));
            }
            catch (SocketException failure)
            {
                failed(failure);
                await Task.Delay(RetryPause, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            catch (OperationCanceledException)
            {
                break;
            }
        }

        Dispose();
        await connections.WhenEmptyAsync();
    }

    /// <inheritdoc />
    public void Dispose() => _socket.Dispose();

    private static async Task ServeAsync(Socket socket, Func<NetworkStream, IPEndPoint, Task> serve)
    {
        try
        {
            socket.NoDelay = true;
            socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
            var peer = (IPEndPoint)socket.RemoteEndPoint!;
            await using var stream = new NetworkStream(socket);
            await serve(stream, peer.Address.IsIPv4MappedToIPv6 ? new(peer.Address.MapToIPv4(), peer.Port) : peer);
        }
        catch (Exception failure) when (IsConnectionError(failure))
        {
            // The peer has gone, or the listener stops.
        }
        finally
        {
            socket.Dispose();
        }
    }
}
