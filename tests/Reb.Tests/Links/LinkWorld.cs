using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;
using Massif.Domain;
using Massif.Reb.Links;

namespace Massif.Reb.Tests.Links;

/// <summary>core1 listens. Other nodes and clients of a test connect to it over real TLS on loopback.</summary>
internal sealed class LinkWorld : IAsyncDisposable
{
    private readonly List<IAsyncDisposable> _nodes = [];

    public LinkWorld(LinkOptions? options = null, LinkRecorder? observer = null, int featureLevel = FeatureLevels.Newest)
    {
        At = observer ?? new();
        Core = new(
            Domains.Describe(featureLevel: featureLevel),
            TestDomain.Index("core1"),
            Domains.IdentityOf("core1"),
            (options ?? Options) with { Listen = OwnAddress.AnyPort },
            At);
        Core.Start();
    }

    /// <summary>Gets options with short pauses and with time limits that only a hanging test can reach.</summary>
    public static LinkOptions Options { get; } = new()
    {
        HandshakeTimeout = Wait.Hang,
        EpochChangeTimeout = Wait.Hang,
        SilenceMax = Wait.Hang,
        WriteTimeMax = Wait.Hang,
        RedialMin = TimeSpan.FromMilliseconds(5),
        RedialMax = TimeSpan.FromMilliseconds(50),
    };

    public TestDomain Domains { get; } = new();

    public LinkManager Core { get; }

    public LinkRecorder At { get; }

    public HostPort CoreAddress => AddressOf(Core);

    public static NodeIndex Edge1 => TestDomain.Index("edge1");

    public static NodeIndex Core1 => TestDomain.Index("core1");

    public static HostPort AddressOf(LinkManager listener) => new(OwnAddress.Value.ToString(), listener.ListenAddress!.Port);

    public static byte[] Frame(int number, int length = 64)
    {
        var frame = new byte[length];
        Frames.WriteHeader(frame, length, Frames.FirstOpaque);
        BitConverter.TryWriteBytes(frame.AsSpan(Frames.HeaderLength), number);
        return frame;
    }

    public static int NumberOf(byte[] frame) => BitConverter.ToInt32(frame, Frames.HeaderLength);

    /// <summary>Starts a node that connects to core1; by default edge1.</summary>
    public (LinkManager Links, LinkRecorder At) Dial(
        string id = "edge1", NodeIdentity? identity = null, DomainDescription? domain = null, LinkOptions? options = null)
    {
        var at = new LinkRecorder();
        domain ??= Domains.Describe(new() { ["core1"] = [CoreAddress] });
        var links = new LinkManager(domain, TestDomain.Index(id), identity ?? Domains.IdentityOf(id), options ?? Options, at);
        _nodes.Add(links);
        links.Start();
        return (links, at);
    }

    public async Task<Socket> ConnectRaw(LinkManager? listener = null)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync((listener ?? Core).ListenAddress!);
        return socket;
    }

    /// <summary>A TLS client of the test, which can send data that no node sends. It offers the levels up to the supported one.</summary>
    public async Task<SslStream> ConnectTls(NodeIdentity? identity, int supportedLevel = FeatureLevels.Newest, LinkManager? listener = null)
    {
        var tls = new SslStream(new NetworkStream(await ConnectRaw(listener), ownsSocket: true));
        await tls.AuthenticateAsClientAsync(new SslClientAuthenticationOptions
        {
            TargetHost = "core1",
            ApplicationProtocols = [.. Enumerable.Range(2, supportedLevel - 1).Select(one => new SslApplicationProtocol($"massif/{one}"))],
            EnabledSslProtocols = SslProtocols.Tls13,
            ClientCertificates = identity is null ? [] : [identity.Certificate],
            CertificateRevocationCheckMode = X509RevocationMode.NoCheck,
            RemoteCertificateValidationCallback = (_, certificate, _, _) => certificate is not null, // core1 is tested here.
        });
        return tls;
    }

    /// <summary>A TLS client with the certificate of edge1 that has already sent Hello.</summary>
    public async Task<SslStream> ConnectAuthenticated()
    {
        var tls = await ConnectTls(Domains.IdentityOf("edge1"));
        await tls.WriteAsync(HelloFrame(Domains.Describe()));
        var ack = new byte[Frames.HeaderLength + 47];
        await tls.ReadExactlyAsync(ack);
        Assert.Equal(Frames.HelloAck, Frames.TypeOf(ack));
        return tls;
    }

    /// <summary>A Hello encoded by hand: {u16 protocol version, u32 epoch, u64 start nonce, domain hash, u8 machine}.</summary>
    public static byte[] HelloFrame(DomainDescription domain, ushort version = 3)
    {
        var body = new byte[47];
        BitConverter.TryWriteBytes(body.AsSpan(0), version);
        BitConverter.TryWriteBytes(body.AsSpan(2), domain.Epoch);
        BitConverter.TryWriteBytes(body.AsSpan(6), 77UL);
        domain.Hash.Write(body.AsSpan(14));
        return Frames.Make(Frames.Hello, body);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in _nodes) await node.DisposeAsync();
        await Core.DisposeAsync();
        Domains.Dispose();
    }
}
