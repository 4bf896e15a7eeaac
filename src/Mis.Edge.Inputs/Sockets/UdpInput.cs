using System.Net;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Sockets;

/// <summary>A running listener for datagrams: syslog over UDP, and the base of other protocols.</summary>
/// <param name="address">The address to listen on.</param>
/// <param name="allowed">The senders whose datagrams are accepted.</param>
/// <param name="context">The input.</param>
internal sealed class UdpInput(IPEndPoint address, AllowedSenders allowed, InputContext context) : IInput
{
    private const string Drops = "massif_listener_datagrams_dropped_total";

    private UdpCollector? _socket;

    public IReadOnlyList<RefusedSenders> Refused { get; } = [new()];

    public long Lost => _socket?.Counters is { } seen ? seen.DroppedSinkFull + (seen.DroppedKernel ?? 0) : 0;

    public IReadOnlyList<InputCounter> Counters => _socket?.Counters is not { } seen ? [] :
    [
        new(Drops, seen.RefusedSender, "sender_not_allowed"),
        new(Drops, seen.DroppedSinkFull, "edge_full"),
        new(Drops, seen.DroppedKernel ?? 0, "kernel_buffer_full"),
    ];

    public void Open()
    {
        if (_socket is not null)
        {
            _socket.Reopen();
            return;
        }

        var socket = new UdpListenerOptions
        {
            ListenerId = context.Number,
            EndPoint = address,
            AllowedSenders = allowed,
            Refused = sender => Refused[0].Add(sender),
        };
        _socket = UdpCollector.Bind(socket, context.Sink);
    }

    public Task RunAsync(CancellationToken cancel) => _socket!.RunAsync(cancel);

    public void Dispose() => _socket?.Dispose();
}
