using System.Buffers.Binary;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Massif.Domain;

namespace Massif.Hosting;

/// <summary>The protocol with which a gateway passes published messages to an edge, over TLS 1.3 with pinned keys.</summary>
/// <remarks>
/// The gateway sends bundles, each after a u32 with its length, whose top bit marks a resent bundle. The edge sends an i64 with the number
/// of this connection's bundles that are durable: at once, when it grows, and as a heartbeat. Numbers are little-endian.
/// </remarks>
public static class PublishWire
{
    /// <summary>The bytes before a bundle.</summary>
    public const int HeaderBytes = sizeof(int);

    /// <summary>The longest time between two acknowledgments.</summary>
    public static readonly TimeSpan Heartbeat = TimeSpan.FromSeconds(1);

    /// <summary>The time limit for a handshake, and for the next acknowledgment.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private static readonly SslApplicationProtocol Protocol = new("massif-publish/1");

    /// <summary>Writes the header of a bundle.</summary>
    public static void WriteHeader(Span<byte> header, int length, bool isResent) =>
        BinaryPrimitives.WriteInt32LittleEndian(header, length | (isResent ? int.MinValue : 0));

    /// <summary>Reads the header of a bundle.</summary>
    public static (int Length, bool IsResent) ReadHeader(ReadOnlySpan<byte> header)
    {
        var value = BinaryPrimitives.ReadInt32LittleEndian(header);
        return (value & int.MaxValue, value < 0);
    }

    /// <summary>Performs the handshake, as the server if this node is an edge, and returns the peer.</summary>
    /// <exception cref="AuthenticationException">The peer is not a current node with the opposite role.</exception>
    public static async Task<DomainNode> AuthenticateAsync(SslStream tls, NodeConfig config, CancellationToken cancel)
    {
        var isEdge = config.Self.Role == NodeRole.Edge;
        var (peer, refusal) = (default(DomainNode), default(string));
        try
        {
            if (isEdge) await tls.AuthenticateAsServerAsync(ServerOptions(config.Identity, Validate), cancel);
            else await tls.AuthenticateAsClientAsync(ClientOptions(config.Identity, Validate), cancel);
        }
        catch (AuthenticationException failure)
        {
            throw new AuthenticationException(refusal ?? failure.GetBaseException().Message, failure);
        }

        return tls.NegotiatedApplicationProtocol == Protocol ? peer! : throw new AuthenticationException("the peer uses another protocol");

        bool Validate(object sender, X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
        {
            var trust = new DomainTrust(config.Domain, config.Identity.Authority);
            refusal = trust.CheckNode(certificate as X509Certificate2, isServer: !isEdge, out peer)?.Text();
            if (refusal is null && peer!.Role != (isEdge ? NodeRole.Gateway : NodeRole.Edge))
                refusal = $"{peer.Id} is not {(isEdge ? "a gateway" : "an edge")}";
            else if (refusal is null && peer!.Tenant != DomainTenant.DefaultName)
                refusal = $"{peer.Id} belongs to a tenant, and the MQTT broker is the provider's";
            return refusal is null;
        }
    }

    private static SslServerAuthenticationOptions ServerOptions(NodeIdentity own, RemoteCertificateValidationCallback validate) => new()
    {
        EnabledSslProtocols = SslProtocols.Tls13,
        ApplicationProtocols = [Protocol],
        ServerCertificateContext = own.ForTls,
        ClientCertificateRequired = true,
        CertificateChainPolicy = DomainTrust.ChainPolicy(),
        AllowTlsResume = false,
        RemoteCertificateValidationCallback = validate,
    };

    private static SslClientAuthenticationOptions ClientOptions(NodeIdentity own, RemoteCertificateValidationCallback validate) => new()
    {
        EnabledSslProtocols = SslProtocols.Tls13,
        ApplicationProtocols = [Protocol],
        ClientCertificateContext = own.ForTls,
        TargetHost = "edge",
        CertificateChainPolicy = DomainTrust.ChainPolicy(),
        AllowTlsResume = false,
        RemoteCertificateValidationCallback = validate,
    };
}
