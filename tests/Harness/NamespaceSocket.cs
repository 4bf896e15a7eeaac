using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Massif.Tests.Support;

/// <summary>Sockets in the network namespaces that tests create.</summary>
public static class NamespaceSocket
{
    private const int NetworkNamespace = 0x40000000;

    /// <summary>Returns a bound socket. A TCP socket with a port listens.</summary>
    public static Socket Bind(string machine, string address, int port = 0, ProtocolType protocol = ProtocolType.Tcp)
    {
        var (socket, failure) = (default(Socket), default(Exception));
        var thread = new Thread(() =>
        {
            try
            {
                using var place = File.OpenHandle($"/run/netns/{machine}", share: FileShare.ReadWrite);
                Assert.Equal(0, SetNamespace((int)place.DangerousGetHandle(), NetworkNamespace));
                var end = new IPEndPoint(IPAddress.Parse(address), port);
                socket = new(end.AddressFamily, protocol == ProtocolType.Tcp ? SocketType.Stream : SocketType.Dgram, protocol);
                socket.Bind(end);
                if (protocol == ProtocolType.Tcp && port != 0) socket.Listen();
            }
            catch (Exception caught)
            {
                failure = caught;
            }
        });
        thread.Start();
        thread.Join();
        return failure is null ? socket! : throw new InvalidOperationException($"no socket at {machine}", failure);
    }

    [DllImport("libc", EntryPoint = "setns")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int SetNamespace(int descriptor, int kind);
}
