namespace Massif.Domain;

/// <summary>The reasons why a connection did not become a link, or was closed. Each has its own counter.</summary>
public enum LinkRefusal : byte
{
    /// <summary>The peer sent no certificate.</summary>
    NoCertificate,

    /// <summary>The certificate names another domain, or that of an operator does not come from this domain's CA.</summary>
    AnotherDomain,

    /// <summary>The certificate of an operator is expired or not yet valid.</summary>
    Expired,

    /// <summary>The certificate does not name exactly one identity, <c>spiffe://domain/role/id</c>.</summary>
    BadIdentity,

    /// <summary>The role in the certificate differs from the domain description, or nodes of this role have no links.</summary>
    WrongRole,

    /// <summary>The domain description has no such node.</summary>
    UnknownNode,

    /// <summary>The key differs from the domain description.</summary>
    WrongKey,

    /// <summary>The certificate is not for this end of a TLS connection.</summary>
    WrongUsage,

    /// <summary>A valid node, but not the expected one, or one that must not connect to this node.</summary>
    UnexpectedPeer,

    /// <summary>The peer uses another protocol version.</summary>
    ProtocolVersion,

    /// <summary>The peer has another domain description.</summary>
    DomainHash,

    /// <summary>The peer is in another epoch.</summary>
    Epoch,

    /// <summary>The handshake took too long: the peer is silent, or stopped in the middle.</summary>
    HandshakeTimeout,

    /// <summary>The bytes are not TLS or Hello, or the connection ended during the handshake.</summary>
    HandshakeFailed,

    /// <summary>There were too many unauthenticated connections, and this was the oldest.</summary>
    Evicted,

    /// <summary>A frame had an invalid length.</summary>
    FrameLength,

    /// <summary>A frame had an unknown version.</summary>
    FrameVersion,

    /// <summary>A frame of the handshake arrived after the handshake.</summary>
    FrameType,

    /// <summary>The peer does not answer at any of its addresses.</summary>
    Unreachable,

    /// <summary>The peer violated the protocol for several uplinks, or used it at feature level 1.</summary>
    BadUplink,
}

/// <summary>Texts of the reasons for log lines, also used in the log of the other node.</summary>
public static class LinkRefusals
{
    /// <summary>Gets the number of reasons.</summary>
    public static int Count { get; } = Enum.GetValues<LinkRefusal>().Length;

    /// <summary>Returns the reason as text.</summary>
    public static string Text(this LinkRefusal reason) => reason switch
    {
        LinkRefusal.NoCertificate => "no certificate",
        LinkRefusal.AnotherDomain => "certificate of another domain",
        LinkRefusal.Expired => "certificate expired or not yet valid",
        LinkRefusal.BadIdentity => "certificate without exactly one identity",
        LinkRefusal.WrongRole => "wrong role",
        LinkRefusal.UnknownNode => "unknown node",
        LinkRefusal.WrongKey => "key differs from the domain description",
        LinkRefusal.WrongUsage => "certificate not for this use",
        LinkRefusal.UnexpectedPeer => "not the node expected here",
        LinkRefusal.ProtocolVersion => "protocol version differs",
        LinkRefusal.DomainHash => "domain hash differs",
        LinkRefusal.Epoch => "epoch differs",
        LinkRefusal.HandshakeTimeout => "handshake timed out",
        LinkRefusal.HandshakeFailed => "handshake failed",
        LinkRefusal.Evicted => "too many unauthenticated connections",
        LinkRefusal.FrameLength => "impossible frame length",
        LinkRefusal.FrameVersion => "unknown frame version",
        LinkRefusal.FrameType => "handshake frame after the handshake",
        LinkRefusal.Unreachable => "unreachable",
        LinkRefusal.BadUplink => "invalid uplink message",
        _ => "unknown reason",
    };

    /// <summary>Returns what happened, for the log of the node that refused; "it" is the other end of the connection.</summary>
    public static string WhatHappened(this LinkRefusal reason) => reason switch
    {
        LinkRefusal.NoCertificate => "it presented no certificate",
        LinkRefusal.AnotherDomain => "it presented a certificate from another domain",
        LinkRefusal.Expired => "it presented a certificate that is expired or not yet valid",
        LinkRefusal.BadIdentity => "it presented a certificate that does not name exactly one identity",
        LinkRefusal.WrongRole => "the role in its certificate does not match domain.yaml or is not allowed to open links",
        LinkRefusal.UnknownNode => "it presented the certificate of a node that is not in domain.yaml",
        LinkRefusal.WrongKey => "its key does not match the one in domain.yaml",
        LinkRefusal.WrongUsage => "it presented a certificate whose key usage does not allow this side of a TLS connection",
        LinkRefusal.UnexpectedPeer => "it is a node of this domain, but not the expected peer for this connection",
        LinkRefusal.ProtocolVersion => "it uses a different protocol version",
        LinkRefusal.DomainHash => "its domain.yaml differs from the local one",
        LinkRefusal.Epoch => "its domain.yaml has a different epoch",
        LinkRefusal.HandshakeTimeout => "it did not finish the handshake in time",
        LinkRefusal.HandshakeFailed => "the handshake failed",
        LinkRefusal.Evicted => "it had not authenticated yet, and too many unauthenticated connections were open",
        LinkRefusal.FrameLength => "it sent a frame with an invalid length",
        LinkRefusal.FrameVersion => "it sent a frame with an unknown version",
        LinkRefusal.FrameType => "it sent a handshake frame after the handshake",
        LinkRefusal.Unreachable => "it is unreachable",
        LinkRefusal.BadUplink => "it sent an invalid message about its uplinks",
        _ => "the reason is unknown",
    };
}
