using System.Net;
using System.Net.Sockets;

namespace Massif.Hosting;

/// <summary>Explains to the operator why a listener cannot be opened.</summary>
public static class ListenFailure
{
    /// <summary>Returns whether the start of a web server failed because of its address.</summary>
    public static bool Is(Exception failure) => failure is IOException or SocketException;

    /// <summary>Returns the error that names the key in <c>node.yaml</c>, the address and the reason.</summary>
    /// <param name="key">The key whose value cannot be used, such as <c>http.listen</c>.</param>
    /// <param name="address">The address.</param>
    /// <param name="failure">The exception of the attempt.</param>
    public static IOException Of(string key, IPEndPoint address, Exception failure)
    {
        var socket = failure as SocketException ?? failure.GetBaseException() as SocketException;
        var reason = socket?.SocketErrorCode switch
        {
            SocketError.AddressAlreadyInUse => "address already in use by another program",
            SocketError.AddressNotAvailable => "the address is not on this machine",
            SocketError.AccessDenied => "this user is not allowed to listen on the port",
            _ => failure.Message,
        };
        return new($"{key} {address}: {reason}", failure);
    }
}
