using System.Net;
using System.Net.Sockets;

namespace Massif.Provisioning;

/// <summary>
/// Loopback ports that were free a moment ago, for TCP and UDP. A process gets each one once, as long as there are others.
/// </summary>
public sealed class FreePorts : IDisposable
{
    // Below the ports that systems use for outgoing connections (from 32,768 on Linux). Otherwise a node that connects to a stopped
    // neighbour could get the neighbour's port for itself, connect to itself, and block the neighbour.
    private const int First = 10_000;
    private const int End = 32_000;

    // Not a new random number each time: a port that was returned before may not be in use yet.
    private static int _last = Random.Shared.Next(End - First);
    private readonly List<Socket> _held = [];

    /// <summary>Returns a port that was not returned before.</summary>
    public int Next()
    {
        while (true)
        {
            var port = First + (int)((uint)Interlocked.Increment(ref _last) % (End - First));
            if (TryHold(port, SocketType.Stream, ProtocolType.Tcp) && TryHold(port, SocketType.Dgram, ProtocolType.Udp)) return port;
        }
    }

    /// <inheritdoc />
    public void Dispose()
    {
        foreach (var socket in _held) socket.Dispose();
    }

    private bool TryHold(int port, SocketType type, ProtocolType protocol)
    {
        var socket = new Socket(AddressFamily.InterNetwork, type, protocol);
        _held.Add(socket);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return true;
        }
        catch (SocketException e) when (e.SocketErrorCode == SocketError.AddressAlreadyInUse)
        {
            return false;
        }
    }
}
