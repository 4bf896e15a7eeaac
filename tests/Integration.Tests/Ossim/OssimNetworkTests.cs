using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Massif.Domain;

namespace Massif.Integration.Tests.Ossim;

/// <summary>The network vulnerabilities that MASSIF D5.1.1, appendix A, found in OSSIM. The edge has one path, through a proxy.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class OssimNetworkTests
{
    [Fact]
    public async Task SVu02_Bytes_that_are_spliced_into_a_connection_close_it_and_add_no_event()
    {
        await using var domain = SingleCore();
        await using var bus = Intercept(domain, "nodes/edge1", BusOf(domain));
        await domain.StartHereAsync(["core1", "edge1"]);
        var lines = Senders.Numbered("genuine", 3).ToList();
        for (var sent = 1; sent <= lines.Count; sent++)
        {
            await Senders.SendAsync(domain.Listener("syslog-tcp"), [lines[sent - 1]]);
            Assert.Equal(lines[..sent], (await domain.DeliveredAsync("genuine", sent, "core1"))[0]);
            var connects = (await domain.MetricsAsync("core1")).Sum("massif_link_connects_total");
            bus.Splice(sent == 1 ? bus.Requests.Last() : Encoding.UTF8.GetBytes(lines[0] + "\n"));
            await domain.MetricAsync("core1", metrics => metrics.Sum("massif_link_connects_total") > connects, "the link stays open");
        }
    }

    [Fact]
    public async Task SVu03_Secrets_in_events_and_queries_never_appear_on_the_network()
    {
        var secret = RandomNumberGenerator.GetHexString(24, lowercase: true);
        await using var domain = SingleCore();
        await using var syslog = new RecordingProxy(domain.Listener("syslog-tcp"));
        await using var bus = Intercept(domain, "nodes/edge1", BusOf(domain));
        await using var api = Intercept(domain, "clients/operator", IPEndPoint.Parse($"{domain.Description.Replicas[0].ApiAddress}"));
        await domain.StartHereAsync(["core1", "edge1"]);
        await Senders.SendAsync(syslog.Address, [$"<13>db-1 app: password {secret}"]);
        string[] search = ["search", secret, "--domain", Path.Combine(domain.Home, "clients/operator"), .. InProcess.Patient];
        (int, string Output, string) last = default;
        await Wait.UntilAsync(
            async () => (last = await InProcess.RunAsync(search)).Output.Contains($"password {secret}", StringComparison.Ordinal),
            () => $"{last}");

        Assert.True(syslog.Saw(secret)); // Plain syslog in front of the edge is readable.
        foreach (var proxy in new[] { bus, api })
        {
            Assert.NotEmpty(proxy.Requests);
            Assert.False(proxy.Saw(secret) || proxy.Saw("spiffe://"));
        }
    }

    [Fact]
    public async Task SVu04_A_sender_without_a_certificate_or_with_a_foreign_CA_a_wrong_role_or_a_false_id_is_rejected()
    {
        await using var domain = SingleCore();
        await domain.StartHereAsync("core1");
        using var foreign = CertificateAuthority.Create(domain.Description.Name, DateTimeOffset.UtcNow);
        using var own = CertificateAuthority.FromPem(domain.Description.Name, Read("ca.pem"), Read("ca.key"));
        using var stranger = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var edge = ECDsa.Create();
        var pem = Read("nodes/edge1/key.pem");
        edge.ImportFromPem(pem.AsSpan(PemEncoding.Find(pem).Location));
        (CertificateAuthority?, ECDsa, string, string, LinkRefusal)[] senders =
        [
            (null, stranger, "", "", LinkRefusal.NoCertificate),
            (foreign, stranger, "edge", "edge1", LinkRefusal.WrongKey),
            (own, edge, "core", "edge1", LinkRefusal.WrongRole),
            (own, edge, "edge", "edge2", LinkRefusal.WrongKey),
            (own, edge, "edge", "edge3", LinkRefusal.UnknownNode),
        ];
        foreach (var (authority, key, role, id, reason) in senders)
        {
            var label = ("reason", reason.ToString());
            var before = (await domain.MetricsAsync("core1")).Sum("massif_connections_refused_total", label);
            using var issued = authority?.Issue(key.ExportSubjectPublicKeyInfo(), role, id, DateTimeOffset.UtcNow);
            using var certificate = issued?.CopyWithPrivateKey(key);
            await ConnectAsync(domain, certificate);
            await domain.MetricAsync("core1", metrics => metrics.Sum("massif_connections_refused_total", label) > before, $"{reason}");
        }

        Assert.Equal(0, (await domain.MetricsAsync("core1")).Sum("massif_link_connects_total"));

        string Read(string file) => File.ReadAllText(Path.Combine(domain.Home, file));
    }

    private static LiveDomain SingleCore() => new(options => options with { Replicas = 1, Relays = 0, Edges = 2 });

    private static IPEndPoint BusOf(LiveDomain domain) => IPEndPoint.Parse($"{domain.Description.Replicas[0].Addresses[0]}");

    private static RecordingProxy Intercept(LiveDomain domain, string directory, IPEndPoint server)
    {
        var (proxy, file) = (new RecordingProxy(server), Path.Combine(domain.Home, directory, "domain.yaml"));
        File.WriteAllText(file, File.ReadAllText(file).Replace($"\"{server}\"", $"\"{proxy.Address}\"", StringComparison.Ordinal));
        return proxy;
    }

    private static async Task ConnectAsync(LiveDomain domain, X509Certificate2? certificate)
    {
        using var client = new TcpClient();
        await client.ConnectAsync(BusOf(domain));
        await using var tls = new SslStream(client.GetStream());
        try
        {
            await tls.AuthenticateAsClientAsync(new SslClientAuthenticationOptions
            {
                ClientCertificateContext = certificate is null ? null : SslStreamCertificateContext.Create(certificate, [], offline: true),
                RemoteCertificateValidationCallback = (_, shown, _, _) => DomainTrust.CheckCore(
                    shown as X509Certificate2, domain.Description.Name, "core1", domain.Description.Replicas[0].PublicKey.Span) is null,
            });
            Assert.Equal(0, await tls.ReadAsync(new byte[1]));
        }
        catch (Exception closed) when (closed is IOException or AuthenticationException)
        {
            // The core's counter tells why.
        }
    }
}
