using Massif.Events;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Sockets;

/// <summary>The memory that the connections of any listener take, before its protocol adds buffers.</summary>
internal static class StreamMemory
{
    private const int ConnectionBytes = 4 * 1024; // Measured for socket, tasks and framing without a buffer, rounded up.
    private const int OpenSslBytes = 128 * 1024; // Measured for its state, with one record of 16 KiB, rounded up.
    private const int TlsBytes = OpenSslBytes + OneWayTlsWire.BufferBytes;

    public static long Of(StreamOptions options) =>
        (long)options.MaxConnections * (ConnectionBytes + (options.Transport == EventTransport.Tls ? TlsBytes : 0));
}
