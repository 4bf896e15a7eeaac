using System.Net;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Sockets;

/// <summary>The settings of one UDP listener.</summary>
public sealed record UdpListenerOptions
{
    /// <summary>Gets the number of the listener in the sink.</summary>
    public required int ListenerId { get; init; }

    /// <summary>Gets the address to listen on. Port 0 chooses a free port. The address :: also accepts IPv4.</summary>
    public required IPEndPoint EndPoint { get; init; }

    /// <summary>Gets the senders whose datagrams are accepted. Default: everyone.</summary>
    public AllowedSenders AllowedSenders { get; init; } = AllowedSenders.Everyone;

    /// <summary>Gets the callback for the address of each refused sender; it must return at once.</summary>
    public Action<IPAddress>? Refused { get; init; }

    /// <summary>
    /// Gets the requested size of the kernel's receive buffer in bytes. Default 16 MiB: 50 ms at 340,000 small datagrams per second,
    /// because the kernel charges about 1 KiB for each. Without CAP_NET_ADMIN the kernel gives at most net.core.rmem_max. <see
    /// cref="UdpListenerCounters.ReceiveBufferBytes"/> has the actual size.
    /// </summary>
    public int ReceiveBufferBytes { get; init; } = 16 * 1024 * 1024;

    /// <summary>Gets how the thread waits for more datagrams after it has emptied a large buffer. Tests replace it.</summary>
    internal Action Pause { get; init; } = static () => Thread.Sleep(1);
}

/// <summary>The counters of a UDP listener.</summary>
/// <param name="Datagrams">Datagrams that the sink accepted.</param>
/// <param name="Bytes">Their bytes.</param>
/// <param name="RefusedSender">Datagrams from addresses that are not allowed.</param>
/// <param name="DroppedSinkFull">Datagrams that the sink did not accept.</param>
/// <param name="DroppedKernel">Datagrams dropped because the kernel's buffer was full; null if the system does not report it.</param>
/// <param name="ReceiveBufferBytes">Size of the kernel's buffer, as the kernel accounts for it.</param>
public readonly record struct UdpListenerCounters(
    long Datagrams, long Bytes, long RefusedSender, long DroppedSinkFull, long? DroppedKernel, int ReceiveBufferBytes);
