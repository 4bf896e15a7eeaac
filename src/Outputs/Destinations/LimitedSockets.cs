using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Massif.Contracts;

namespace Massif.Outputs;

/// <summary>Connects sockets within an <see cref="AddressLimit"/>. It uses the very addresses that it has checked.</summary>
internal static class LimitedSockets
{
    /// <summary>Connects a socket to a host.</summary>
    /// <exception cref="SocketException">It failed, or the host has no address that the limit allows.</exception>
    public static async Task ConnectAsync(this Socket socket, string host, int port, AddressLimit? limit, CancellationToken cancel)
    {
        if (limit is null)
        {
            await socket.ConnectAsync(host, port, cancel);
            return;
        }

        var addresses = IPAddress.TryParse(host, out var literal) ? [literal] : await Dns.GetHostAddressesAsync(host, cancel);
        var attached = ListAttachedNetworks();
        if (Array.FindAll(addresses, address => limit.Allows(address, attached)) is not [_, ..] allowed)
            throw new SocketException((int)SocketError.AccessDenied, "it is an internal address, which the provider has not allowed");
        await socket.ConnectAsync(allowed, port, cancel);
    }

    /// <summary>Opens a TCP connection to a host. It fails like <see cref="ConnectAsync"/>.</summary>
    public static async ValueTask<Stream> OpenAsync(string host, int port, AddressLimit? limit, CancellationToken cancel)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(host, port, limit, cancel);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    // The constructor clears the bits of the host.
    private static List<IPNetwork> ListAttachedNetworks() =>
    [
        .. NetworkInterface.GetAllNetworkInterfaces()
            .SelectMany(link => link.GetIPProperties().UnicastAddresses)
            .Select(own => new IPNetwork(own.Address, own.PrefixLength)),
    ];
}
