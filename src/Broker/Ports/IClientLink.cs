using System.Net;

namespace Massif.Broker;

/// <summary>The connection of one MQTT client, as the host uses it. No call blocks or calls back into the host.</summary>
public interface IClientLink
{
    /// <summary>The most bytes of one <see cref="IClientEvents.OnReceived"/>.</summary>
    const int ChunkBytesMax = 64 * 1024;

    /// <summary>Gets the address of the client. An IPv4 address is never in IPv6-mapped form.</summary>
    IPEndPoint Peer { get; }

    /// <summary>Gets whether the connection uses TLS.</summary>
    bool IsTls { get; }

    /// <summary>Gets the SHA-256 of the client certificate's SubjectPublicKeyInfo in lowercase hex; null if it showed none.</summary>
    string? CertificateKeySha256 { get; }

    /// <summary>Notes that the client has authenticated, so that the connection is not closed to make room for others.</summary>
    void Authenticated();

    /// <summary>Requests the next chunk, which arrives as <see cref="IClientEvents.OnReceived"/>. One request is open at most.</summary>
    void Receive();

    /// <summary>Writes bytes, which stay unchanged until <see cref="IClientEvents.OnSent"/>. One write is open at most.</summary>
    void Send(ReadOnlyMemory<byte> bytes);

    /// <summary>Finishes the open write, writes the last bytes and closes, within a time limit. The host ignores later events.</summary>
    void Close(ReadOnlyMemory<byte> last);
}

/// <summary>What happens on the connections of MQTT clients. The methods are called in turns of the host.</summary>
public interface IClientEvents
{
    /// <summary>A client has connected, and has completed the TLS handshake if there is one.</summary>
    void OnOpened(IClientLink link);

    /// <summary>Bytes have arrived. They are valid only during the call.</summary>
    void OnReceived(IClientLink link, ReadOnlySpan<byte> bytes);

    /// <summary>The open write has completed, or has failed and so is discarded.</summary>
    void OnSent(IClientLink link);

    /// <summary>The connection has ended, and everything that could be read from it has been passed on.</summary>
    void OnClosed(IClientLink link);
}
