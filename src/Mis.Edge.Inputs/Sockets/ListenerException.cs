using System.Net;
using System.Net.Sockets;

namespace Massif.Mis.Edge.Inputs.Sockets;

/// <summary>A listener cannot be opened. The message names protocol, address and port and says what to do.</summary>
public sealed class ListenerException : IOException
{
    /// <summary>Makes the exception with a text and a cause.</summary>
    public ListenerException(string message, Exception innerException)
        : base(message, innerException)
    {
    }

    internal static ListenerException Of(string protocol, IPEndPoint endPoint, SocketException cause)
    {
        var advice = cause.SocketErrorCode switch
        {
            SocketError.AddressAlreadyInUse =>
                "Another program is using this port: stop it, or choose another port for this listener.",
            SocketError.AccessDenied when endPoint.Port is > 0 and < 1024 =>
                "Ports below 1024 require CAP_NET_BIND_SERVICE: grant it to the service, or choose a higher port.",
            SocketError.AddressNotAvailable => "This machine does not have that address.",
            _ => "Check the listener's address and port.",
        };
        return new($"Cannot listen on {protocol} {endPoint}: {cause.Message}. {advice}", cause);
    }
}
