using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Domain;
using Massif.Reb.Links;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Reb.Tests.Links;

public sealed class LinkRefusalTests
{
    /// <summary>The domain description pins the key, so the rest is for people.</summary>
    [Theory]
    [InlineData(-10, true)] // It expired five days ago.
    [InlineData(1, true)] // It begins tomorrow.
    [InlineData(0, false)] // Another CA signed it.
    public async Task A_node_is_known_by_its_key_whoever_signed_its_certificate_and_whenever_it_ends(int fromDay, bool byOurs)
    {
        await using var world = new LinkWorld();
        using var other = new TestDomain();
        var issuer = byOurs ? world.Domains.Authority : other.Authority;
        var from = DateTimeOffset.UtcNow.AddDays(fromDay);
        var (_, at) = world.Dial(identity: world.Domains.Identity(world.Domains.KeyOf("edge1"), "edge", "edge1", from, days: 5, issuer));
        await at.WaitForEvent("up core1");
    }

    [Fact]
    public async Task A_certificate_for_another_domain_is_refused()
    {
        await using var world = new LinkWorld();
        var authority = world.Domains.Authority;
        using var renamed = CertificateAuthority.FromPem(
            "elsewhere", authority.Certificate.ExportCertificatePem(), authority.ExportKeyPem());
        world.Dial(identity: world.Domains.Identity(world.Domains.KeyOf("edge1"), "edge", "edge1", issuer: renamed));
        await Refused(world, LinkRefusal.AnotherDomain, "certificate of another domain");
    }

    [Fact]
    public async Task A_certificate_for_another_use_is_refused()
    {
        await using var world = new LinkWorld();
        await using var tls = await world.ConnectTls(Certified(world.Domains, "1.3.6.1.5.5.7.3.1", "spiffe://test/edge/edge1"));
        await Refused(world, LinkRefusal.WrongUsage, "certificate not for this use");
    }

    [Theory]
    [InlineData("core", "edge1")]
    [InlineData("operator", "operator")]
    public async Task A_wrong_role_is_refused(string role, string id)
    {
        await using var world = new LinkWorld();
        world.Dial(identity: world.Domains.Identity(world.Domains.KeyOf("edge1"), role, id));
        await Refused(world, LinkRefusal.WrongRole, "wrong role");
    }

    [Fact]
    public async Task A_node_that_the_descriptor_does_not_name_is_refused()
    {
        await using var world = new LinkWorld();
        world.Dial(identity: world.Domains.Identity(world.Domains.KeyOf("edge1"), "edge", "edge9"));
        await Refused(world, LinkRefusal.UnknownNode, "unknown node");
    }

    [Fact]
    public async Task A_key_that_the_descriptor_does_not_name_is_refused()
    {
        await using var world = new LinkWorld();
        using var stolenName = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        world.Dial(identity: world.Domains.Identity(stolenName, "edge", "edge1"));
        await Refused(world, LinkRefusal.WrongKey, "key differs from the domain description");
    }

    [Fact]
    public async Task No_certificate_is_refused()
    {
        await using var world = new LinkWorld();
        await using var tls = await world.ConnectTls(identity: null);
        await Refused(world, LinkRefusal.NoCertificate, "no certificate");
    }

    [Fact]
    public async Task A_certificate_with_a_second_name_is_refused()
    {
        await using var world = new LinkWorld();
        await using var tls = await world.ConnectTls(
            Certified(world.Domains, "1.3.6.1.5.5.7.3.2", "spiffe://test/edge/edge1", "spiffe://test/core/core2"));
        await Refused(world, LinkRefusal.BadIdentity, "certificate without exactly one identity");
    }

    [Fact]
    public async Task A_node_that_does_not_dial_here_is_refused()
    {
        await using var world = new LinkWorld();
        var at = new LinkRecorder();
        await using var last = new LinkManager(
            world.Domains.Describe(),
            TestDomain.Index("core4"),
            world.Domains.IdentityOf("core4"),
            LinkWorld.Options with { Listen = OwnAddress.AnyPort },
            at);
        last.Start();
        await using var tls = await world.ConnectTls(world.Domains.IdentityOf("core2"), listener: last);
        Assert.Equal(TestDomain.Index("core2"), (await WaitForStranger(at)).Peer); // Of two cores the later one dials.
    }

    [Fact]
    public async Task A_listener_that_is_not_the_node_dialled_is_refused()
    {
        await using var world = new LinkWorld();
        var (links, at) = world.Dial(domain: world.Domains.Describe(new() { ["core3"] = [world.CoreAddress] }));
        var refused = await at.WaitForRefusal(LinkRefusal.UnexpectedPeer);
        Assert.False(links.IsUp(TestDomain.Index("core3")));
        Assert.Equal(LinkRefusal.UnexpectedPeer, refused.Reason);
        Assert.Equal(0, world.Core.StatusOf(LinkWorld.Edge1).Connects);
    }

    [Fact]
    public async Task Another_domain_hash_is_refused_on_both_sides()
    {
        await using var world = new LinkWorld();
        var (_, at) = world.Dial(domain: world.Domains.Describe(new() { ["core1"] = [world.CoreAddress] }, window: 512));
        await Refused(world, LinkRefusal.DomainHash, "domain hash differs");
        Assert.Equal(LinkWorld.Core1, (await at.WaitForRefusal(LinkRefusal.DomainHash)).Peer);
    }

    [Fact]
    public async Task Another_epoch_is_refused_on_both_sides()
    {
        await using var world = new LinkWorld();
        var (_, at) = world.Dial(domain: world.Domains.Describe(new() { ["core1"] = [world.CoreAddress] }, epoch: 2));
        await Refused(world, LinkRefusal.Epoch, "epoch differs");
        await at.WaitForRefusal(LinkRefusal.Epoch);
    }

    [Fact]
    public async Task Another_protocol_version_is_refused_whatever_follows_it()
    {
        await using var world = new LinkWorld();
        await using var tls = await world.ConnectTls(world.Domains.IdentityOf("edge1"));
        await tls.WriteAsync(Frames.Make(Frames.Hello, [1, 0, 1, 2, 3]));
        await Refused(world, LinkRefusal.ProtocolVersion, "protocol version differs");
    }

    [Theory]
    [InlineData(new byte[] { 3, 0, 1, 2, 3 })] // Too short for its version.
    [InlineData(new byte[] { 1 })]
    public async Task A_malformed_hello_is_refused(byte[] body)
    {
        await using var world = new LinkWorld();
        await using var tls = await world.ConnectTls(world.Domains.IdentityOf("edge1"));
        await tls.WriteAsync(Frames.Make(Frames.Hello, body));
        await Refused(world, LinkRefusal.HandshakeFailed, "handshake failed");
    }

    [Fact]
    public async Task Random_bytes_are_no_handshake()
    {
        await using var world = new LinkWorld();
        using var socket = await world.ConnectRaw();
        var noise = new byte[4_096];
        new Random(1).NextBytes(noise);
        await socket.SendAsync(noise);
        await Refused(world, LinkRefusal.HandshakeFailed, "handshake failed");
    }

    [Fact]
    public async Task Silence_and_half_a_handshake_are_cut_after_a_time()
    {
        var time = new FakeTimeProvider();
        await using var world = new LinkWorld(LinkWorld.Options with { Time = time, HandshakeTimeout = TimeSpan.FromSeconds(5) });
        using var silent = await world.ConnectRaw();
        using var half = await world.ConnectRaw();
        await half.SendAsync(new byte[] { 22, 3, 1, 1, 0, 1, 0 }); // The start of a ClientHello.
        var stopped = await world.ConnectTls(world.Domains.IdentityOf("edge1")); // And one that says no Hello.
        await Wait.UntilAsync(() =>
        {
            time.Advance(TimeSpan.FromSeconds(1)); // Repeated, because the time limit of each begins when the listener accepts it.
            return world.Core.Refusals[LinkRefusal.HandshakeTimeout] == 3;
        });
        Assert.Equal(0, await silent.ReceiveAsync(new byte[1])); // Completes only when the other side has closed.
        Assert.Equal(0, await ReceiveEnd(half));
        Assert.Equal(0, await ReadEnd(stopped));
        await Wait.UntilAsync(() => world.Core.Unauthenticated == 0);
    }

    public static TheoryData<string, byte[], LinkRefusal> BadFrames => new()
    {
        { "2 GB", [0, 0, 0, 0x80, 1, 9], LinkRefusal.FrameLength },
        { "one more than allowed", [0xfd, 0xff, 0x0f, 0, 1, 9], LinkRefusal.FrameLength },
        { "shorter than its header", [1, 0, 0, 0, 1, 9], LinkRefusal.FrameLength },
        { "another version", [2, 0, 0, 0, 2, 9], LinkRefusal.FrameVersion },
        { "Hello again", [2, 0, 0, 0, 1, 1], LinkRefusal.FrameType },
        { "Ping with a body", [3, 0, 0, 0, 1, 3, 0], LinkRefusal.FrameType },
    };

    [Theory]
    [MemberData(nameof(BadFrames))]
    public async Task An_impossible_frame_closes_the_link_and_is_counted(string what, byte[] bytes, LinkRefusal reason)
    {
        await using var world = new LinkWorld();
        await using var tls = await world.ConnectAuthenticated();
        await world.At.WaitForEvent("up edge1");
        await tls.WriteAsync(bytes);
        Assert.Equal($"down edge1: {reason.Text()}", await world.At.NextEvent());
        var refused = await world.At.WaitForRefusal(reason);
        Assert.True(refused.Peer == LinkWorld.Edge1, what);
        Assert.Equal(1, world.Core.Refusals[reason]);
    }

    [Fact]
    public async Task Half_a_frame_is_never_handed_over()
    {
        // With an unread Ping the client would reset the connection instead of ending it.
        await using var world = new LinkWorld(LinkWorld.Options with { PingInterval = Wait.Hang });
        var tls = await world.ConnectAuthenticated();
        await world.At.WaitForEvent("up edge1");
        await tls.WriteAsync(LinkWorld.Frame(1, 1_000).AsMemory(0, 700));
        await tls.DisposeAsync();
        Assert.Equal("down edge1: the connection closed in the middle of a frame", await world.At.NextEvent());
        Assert.Equal(0, world.Core.StatusOf(LinkWorld.Edge1).FramesIn);
    }

    [Fact]
    public async Task A_thousand_connections_that_say_nothing_do_not_keep_a_peer_out()
    {
        await using var world = new LinkWorld();
        var silent = new List<Socket>();
        try
        {
            for (var i = 0; i < 1_000; i++) silent.Add(await world.ConnectRaw());
            var (edge, atEdge) = world.Dial(); // From the same address as the others.
            await atEdge.WaitForEvent("up core1");
            Assert.True(edge.TrySend(LinkWorld.Core1, LinkWorld.Frame(9)));
            Assert.Equal(9, LinkWorld.NumberOf((await world.At.NextFrame()).Frame));
            Assert.InRange(world.Core.Unauthenticated, 1, LinkWorld.Options.UnauthenticatedPerAddressMax);
            Assert.True(world.Core.Refusals[LinkRefusal.Evicted] > 0);
        }
        finally
        {
            foreach (var socket in silent) socket.Dispose();
        }
    }

    private static async Task Refused(LinkWorld world, LinkRefusal reason, string text)
    {
        var refused = await world.At.NextRefusal(); // The first refusal, so no other reason came before it.
        Assert.Equal(reason, refused.Reason);
        Assert.Equal(text, refused.Reason.Text());
        Assert.True(world.Core.Refusals[reason] >= 1);
        Assert.False(world.Core.IsUp(LinkWorld.Edge1));
        Assert.Equal(0, world.Core.StatusOf(LinkWorld.Edge1).Connects);
    }

    private static Task<LinkRefused> WaitForStranger(LinkRecorder at) => at.WaitForRefusal(LinkRefusal.UnexpectedPeer);

    private static async Task<int> ReceiveEnd(Socket socket)
    {
        try
        {
            return await socket.ReceiveAsync(new byte[1]);
        }
        catch (SocketException e) when (e.SocketErrorCode == SocketError.ConnectionReset)
        {
            return 0; // Closed while some of our bytes were unread.
        }
    }

    private static async Task<int> ReadEnd(Stream stream)
    {
        try
        {
            return await stream.ReadAsync(new byte[1]);
        }
        catch (IOException e) when (e.InnerException is SocketException { SocketErrorCode: SocketError.ConnectionReset })
        {
            return 0; // Closed before the end of our handshake was read.
        }
    }

    private static NodeIdentity Certified(TestDomain domains, string usage, params string[] uris)
    {
        var request = new CertificateRequest("CN=edge1", domains.KeyOf("edge1"), HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new(usage)], false));
        var names = new SubjectAlternativeNameBuilder();
        foreach (var uri in uris) names.AddUri(new Uri(uri));
        request.CertificateExtensions.Add(names.Build());
        using var key = ECDsa.Create();
        key.ImportFromPem(domains.Authority.ExportKeyPem());
        using var certificate = request.Create(
            domains.Authority.Certificate.SubjectName,
            X509SignatureGenerator.CreateForECDsa(key),
            DateTimeOffset.UtcNow.AddMinutes(-5),
            DateTimeOffset.UtcNow.AddDays(1),
            [1, 2, 3, 4]);
        return new(
            certificate.CopyWithPrivateKey(domains.KeyOf("edge1")),
            X509CertificateLoader.LoadCertificate(domains.Authority.Certificate.RawData));
    }
}
