using System.Net;
using System.Net.Sockets;

namespace Massif.Outputs.Tests.Destinations;

/// <summary>A port that refuses connections, and that the system gives to no other test.</summary>
/// <remarks>A stopped listener is not enough: a process that another test is just starting keeps it open for a moment.</remarks>
internal sealed class ClosedPort : IDisposable
{
    private readonly Socket _socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    public ClosedPort() => _socket.Bind(OwnAddress.AnyPort);

    public int Number => ((IPEndPoint)_socket.LocalEndPoint!).Port;

    public void Dispose() => _socket.Dispose();
}
