using System.Net.Sockets;

namespace Massif.Outputs.Destinations.Syslog;

/// <summary>Sends one record a datagram (RFC 5426). Datagrams can be lost, doubled or change their order, and nobody notices.</summary>
internal sealed class SyslogUdpDestination(SyslogDestinationOptions options, DestinationContext context) : IDestination
{
    private readonly MessageLimit _limit = new(options, context);
    private Socket? _socket;

    /// <inheritdoc />
    public async Task OpenAsync(ReadOnlyMemory<byte> mark, CancellationToken cancel)
    {
        _socket?.Dispose();
        _socket = null;
        var socket = new Socket(SocketType.Dgram, ProtocolType.Udp);
        try
        {
            await socket.ConnectAsync(options.Host, options.Port, context.Limit, cancel);
            _socket = socket;
        }
        catch (SocketException failure)
        {
            throw Failed(failure);
        }
        finally
        {
            if (_socket is null) socket.Dispose();
        }
    }

    /// <inheritdoc />
    public async Task<WriteResult> WriteAsync(IReadOnlyList<OutputRecord> records, CancellationToken cancel)
    {
        if (_socket is null) await OpenAsync(default, cancel);
        try
        {
            var (fitting, result) = _limit.Apply(records);
            foreach (var record in fitting) await _socket!.SendAsync(record.Bytes, cancel);

            // If no program listens there, the receiver's system says so after a datagram, and the next call of the socket fails.
            var error = (int)_socket!.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error)!;
            if (error != 0) throw new SocketException(error);
            return result;
        }
        catch (SocketException failure)
        {
            throw Failed(failure);
        }
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync()
    {
        _socket?.Dispose();
        return default;
    }

    private DestinationException Failed(SocketException failure) => new($"{options.Target}: {failure.Message}", failure);
}
