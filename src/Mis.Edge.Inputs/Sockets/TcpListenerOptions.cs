using System.Net;
using System.Net.Security;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Sockets;

/// <summary>The settings of one TCP listener.</summary>
/// <remarks>
/// A connection may be silent as long as it likes. Some senders connect before they have data, and what plain syslog sends to a connection
/// that was just closed is lost. TCP keep-alive finds senders that are gone.
/// </remarks>
public sealed record TcpListenerOptions
{
    /// <summary>Gets the number of the listener in the sink, from 0 to 4,194,303.</summary>
    public required int ListenerId { get; init; }

    /// <summary>Gets the address to listen on. Port 0 chooses a free port. The address :: also accepts IPv4.</summary>
    public required IPEndPoint EndPoint { get; init; }

    /// <summary>Gets the senders whose connections are accepted. Default: everyone.</summary>
    public AllowedSenders AllowedSenders { get; init; } = AllowedSenders.Everyone;

    /// <summary>Gets the proxies whose header of the PROXY protocol is believed; null if senders connect directly.</summary>
    public AllowedSenders? AllowedProxies { get; init; }

    /// <summary>Gets the source of each handshake's options, given a callback for the reason of a rejection; null for no TLS.</summary>
    public Func<Action<string>, SslServerAuthenticationOptions>? Tls { get; init; }

    /// <summary>Gets the check of a sender after its handshake, which throws <see cref="RefusedConnectionException"/>.</summary>
    internal Func<SslStream, CancellationToken, Task<StartedConnection>>? Admit { get; init; }

    /// <summary>
    /// Gets the callback for each refused connection, with the reason, the sender, and more about the reason if it is known. It must
    /// return at once.
    /// </summary>
    public Action<CloseReason, IPAddress, string?>? Refused { get; init; }

    /// <summary>
    /// Gets what makes the answers for a connection of the given number and stream; null if the protocol has none. The token is
    /// cancelled when the connection is closed from this side.
    /// </summary>
    internal Func<long, Stream, CancellationToken, IReplies>? Replies { get; init; }

    /// <summary>
    /// Gets the largest number of open connections. Default 4,096; a waiting connection needs some KiB and no thread. At the limit,
    /// the oldest connection that has not sent a byte is closed. If all have sent data, the most idle one from the address with the
    /// most connections is closed, and a new connection from that address is refused.
    /// </summary>
    public int ConnectionsMax { get; init; } = 4096;
}

/// <summary>The counters of a TCP listener.</summary>
/// <param name="Open">Connections open now.</param>
/// <param name="Accepted">Connections accepted and reported to the sink.</param>
/// <param name="RefusedSender">Connections from addresses that are not allowed.</param>
/// <param name="RefusedLimit">Connections over <see cref="TcpListenerOptions.ConnectionsMax"/>.</param>
/// <param name="AcceptFailures">Failed attempts to accept, for example because no file descriptor is left.</param>
/// <param name="Bytes">Bytes passed to the sink.</param>
/// <param name="ClosedBroken">Connections ended by a reset or by keep-alive.</param>
/// <param name="ClosedToMakeRoom">Connections closed for new ones: silent ones, and those from an address with many.</param>
/// <param name="ClosedByOwner">Connections closed by the owner, because an incomplete frame used memory for too long.</param>
public readonly record struct TcpListenerCounters(
    int Open,
    long Accepted,
    long RefusedSender,
    long RefusedLimit,
    long AcceptFailures,
    long Bytes,
    long ClosedBroken,
    long ClosedToMakeRoom,
    long ClosedByOwner);
