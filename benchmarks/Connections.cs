using System.Net;
using System.Net.Sockets;

namespace Massif.Benchmarks;

/// <summary>Open TCP connections, each from a loopback address of its own.</summary>
internal sealed class Connections : IDisposable
{
    private readonly List<Socket> _sockets = [];

    /// <summary>Opens one connection to each listener. A listener may occur many times.</summary>
    /// <exception cref="SocketException">A connection failed.</exception>
    public Connections(IEnumerable<IPEndPoint> listeners)
    {
        try
        {
            foreach (var (index, listener) in listeners.Index())
            {
                _sockets.Add(new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp));
                _sockets[^1].Bind(new IPEndPoint(new IPAddress([127, 1, (byte)(index / 250), (byte)((index % 250) + 1)]), 0));
                _sockets[^1].Connect(listener);
            }
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <summary>Gets the sockets.</summary>
    public IReadOnlyList<Socket> Sockets => _sockets;

    /// <summary>Returns whether all listeners accept connections.</summary>
    public static bool CanOpen(IEnumerable<IPEndPoint> listeners)
    {
        try
        {
            new Connections(listeners).Dispose();
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    /// <inheritdoc />
    public void Dispose() => _sockets.ForEach(socket => socket.Dispose());
}
