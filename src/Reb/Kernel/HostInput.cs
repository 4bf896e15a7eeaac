using Massif.Domain;

namespace Massif.Reb.Kernel;

/// <summary>The kinds of input of a host.</summary>
public enum HostInputKind : byte
{
    /// <summary>A neighbour sent a frame over its authenticated link.</summary>
    Frame,

    /// <summary>The link to a neighbour was established. Frames in flight on an earlier link may be lost.</summary>
    LinkUp,

    /// <summary>The link to a neighbour went down.</summary>
    LinkDown,

    /// <summary>The disk made everything up to a ticket durable.</summary>
    DiskSynced,

    /// <summary>A query from another part of this process; it is answered in the same turn.</summary>
    Request,
}

/// <summary>One input of a host. It is a value, so that queueing allocates nothing.</summary>
/// <param name="Kind">What happened.</param>
/// <param name="Node">The neighbour concerned.</param>
/// <param name="Frame">The whole frame, whose bytes the host owns from now on.</param>
/// <param name="Ticket">The ticket that became durable.</param>
/// <param name="Request">The query to answer inside the turn.</param>
public readonly record struct HostInput(
    HostInputKind Kind,
    NodeIndex Node = default,
    ReadOnlyMemory<byte> Frame = default,
    long Ticket = 0,
    IHostRequest? Request = null)
{
    /// <summary>Gets the start nonce in the handshake of a link that was established.</summary>
    public ulong StartNonce { get; private init; }

    /// <summary>Returns the input for a frame of a neighbour.</summary>
    public static HostInput OfFrame(NodeIndex from, ReadOnlyMemory<byte> frame) => new(HostInputKind.Frame, from, frame);

    /// <summary>Returns the input for a link that was established.</summary>
    public static HostInput OfLinkUp(NodeIndex node, ulong startNonce = 0) => new(HostInputKind.LinkUp, node) { StartNonce = startNonce };

    /// <summary>Returns the input for a link that went down.</summary>
    public static HostInput OfLinkDown(NodeIndex node) => new(HostInputKind.LinkDown, node);

    /// <summary>Returns the input for a finished sync.</summary>
    public static HostInput OfSynced(long ticket) => new(HostInputKind.DiskSynced, Ticket: ticket);

    /// <summary>Returns the input for a query from inside the process.</summary>
    public static HostInput OfRequest(IHostRequest request) => new(HostInputKind.Request, Request: request);
}

/// <summary>A query to a host from another thread of its process, such as the API. It runs inside a turn.</summary>
public interface IHostRequest
{
    /// <summary>Queries the host and completes the task of the caller.</summary>
    void Answer(object host);
}
