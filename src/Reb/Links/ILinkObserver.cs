using Massif.Domain;

namespace Massif.Reb.Links;

/// <summary>
/// Receives the events of all links. For one peer the calls are made one after another, in this order: up, its frames, down. Calls
/// for different peers, and for the two machines of a paired edge, can run at the same time.
/// </summary>
public interface ILinkObserver
{
    /// <summary>
    /// Receives one whole frame, including its header, as the peer passed it to <see cref="ILinks.TrySend"/>. The receiver owns the
    /// bytes. Nothing more is read from this peer until the task completes, so the peer must wait.
    /// </summary>
    /// <param name="from">The authenticated peer.</param>
    /// <param name="frame">The frame in a separate array.</param>
    /// <param name="closed">Cancelled when the link is closed; a waiting receiver may then stop.</param>
    ValueTask OnFrameAsync(NodeIndex from, ReadOnlyMemory<byte> frame, CancellationToken closed);

    /// <summary>A link is established; frames can be sent.</summary>
    /// <param name="peer">The authenticated peer.</param>
    /// <param name="startNonce">
    /// The peer's <see cref="LinkOptions.StartNonce"/>. A different value than before means that the peer restarted.
    /// </param>
    ValueTask OnUpAsync(NodeIndex peer, ulong startNonce);

    /// <summary>A link that was up is down. One of the two nodes will connect again.</summary>
    ValueTask OnDownAsync(NodeIndex peer, string reason);

    /// <summary>
    /// A peer of a later epoch shows the signed descriptions that follow the present one here. The connection did not become a link.
    /// </summary>
    void OnDescriptions(ChainPage page)
    {
    }

    /// <summary>The traffic of a link has moved to another uplink. The link stays up. For logs; it must not wait.</summary>
    void OnSwitched(UplinkSwitch change)
    {
    }

    /// <summary>
    /// A connection did not become a link. For logs: the same reason is reported at most once a second, but counters include all.
    /// </summary>
    void OnRefused(LinkRefused refused);
}

/// <summary>A connection that did not become a link.</summary>
/// <param name="Reason">The reason.</param>
/// <param name="Remote">Address of the other end.</param>
/// <param name="Peer">The node that was called or that the certificate proved; null if unknown.</param>
/// <param name="Detail">Details for the log; may be empty. It never contains text from the peer.</param>
/// <param name="Total">How often this reason occurred so far.</param>
public sealed record LinkRefused(LinkRefusal Reason, string Remote, NodeIndex? Peer, string Detail, long Total);

/// <summary>A move of a link's traffic from one uplink to another.</summary>
/// <param name="Peer">The peer.</param>
/// <param name="From">The previous uplink: its name, or its position if it belongs to the peer.</param>
/// <param name="To">The new uplink.</param>
/// <param name="Cost">The cost of the new uplink.</param>
/// <param name="Reason">The reason.</param>
public sealed record UplinkSwitch(NodeIndex Peer, string From, string To, int Cost, string Reason);

/// <summary>State and counters of the connection to one peer over one uplink of this node.</summary>
/// <param name="Peer">The peer.</param>
/// <param name="Uplink">The name of the uplink.</param>
/// <param name="Up">Whether the connection is established.</param>
/// <param name="Active">Whether it carries the traffic.</param>
/// <param name="BytesIn">Bytes of all frames received, including those of the link itself.</param>
/// <param name="BytesOut">Bytes of all frames sent.</param>
public sealed record UplinkStatus(NodeIndex Peer, string Uplink, bool Up, bool Active, long BytesIn, long BytesOut);

/// <summary>Counters of one peer.</summary>
/// <param name="Peer">The peer.</param>
/// <param name="Up">Whether the link is established.</param>
/// <param name="Remote">Address of the other end; empty while down.</param>
/// <param name="FramesIn">Frames received.</param>
/// <param name="BytesIn">Bytes of these frames.</param>
/// <param name="FramesOut">Frames sent.</param>
/// <param name="BytesOut">Bytes of these frames.</param>
/// <param name="QueuedBytes">Bytes that wait to be sent.</param>
/// <param name="Dropped">Frames that <see cref="ILinks.TrySend"/> refused because the link was down or the queue full.</param>
/// <param name="Connects">How often the link came up.</param>
/// <param name="PingsIn">Pings received, which show that an idle peer is alive.</param>
/// <param name="LastError">Why the link last went down or could not be established; null if that never happened.</param>
public sealed record LinkStatus(
    NodeIndex Peer,
    bool Up,
    string Remote,
    long FramesIn,
    long BytesIn,
    long FramesOut,
    long BytesOut,
    long QueuedBytes,
    long Dropped,
    long Connects,
    long PingsIn,
    string? LastError)
{
    /// <summary>Gets how often the traffic moved to another uplink.</summary>
    public long Switches { get; init; }

    /// <summary>Returns the counters of two machines of one peer.</summary>
    internal LinkStatus With(LinkStatus other) => new(
        Peer,
        Up || other.Up,
        Up ? Remote : other.Remote,
        FramesIn + other.FramesIn,
        BytesIn + other.BytesIn,
        FramesOut + other.FramesOut,
        BytesOut + other.BytesOut,
        QueuedBytes + other.QueuedBytes,
        Dropped + other.Dropped,
        Connects + other.Connects,
        PingsIn + other.PingsIn,
        Up ? LastError : other.LastError)
    {
        Switches = Switches + other.Switches,
    };
}
