using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Outputs.Tests.Destinations;

/// <summary>A tenant's output on a gateway of the provider reaches neither its files nor its network.</summary>
public sealed class SharedGatewayTests
{
    private static readonly DomainTenant Acme = new(1, "acme");

    public static TheoryData<string, string> Kinds()
    {
        var kinds = new TheoryData<string, string>();
        foreach (var kind in DestinationKinds.All) kinds.Add(kind.Name, "events");
        foreach (var kind in NotificationKinds.All) kinds.Add(kind.Name, "incidents");
        return kinds;
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task Every_kind_is_refused_or_connects_only_where_it_may(string kind, string send)
    {
        if (!SharedGatewayRules.Kinds.Contains(kind))
        {
            Assert.Contains("needs a gateway that belongs to acme", ErrorIn($"kind: {kind}"), StringComparison.Ordinal);
            return;
        }

        using var scratch = new TemporaryDirectory();
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var port = ((IPEndPoint)listener.LocalEndpoint).Port;
        var url = $"http://localhost:{port}/x";
        await File.WriteAllTextAsync(scratch["secret"], url);
        var settings = kind switch
        {
            "syslog" => $"host: localhost, port: {port}, protocol: tcp",
            "mail" => $"address: soc@example.org, server: 'localhost:{port}'",
            "slack" or "teams" => $"url_file: {scratch["secret"]}",
            "pagerduty" => $"url: '{url}', routing_key_file: {scratch["secret"]}",
            "matrix" => $"url: '{url}', token_file: {scratch["secret"]}, room: '!a:example.org'",
            "jira" or "gitlab" => $"url: '{url}', token_file: {scratch["secret"]}, project: SOC",
            _ => $"url: '{url}', token_file: {scratch["secret"]}",
        };
        var output = Parse($"kind: {kind}, {settings}", send);

        var refusal = await Assert.ThrowsAsync<DestinationException>(
            () => OutputTest.RunAsync(output, TimeProvider.System, new AddressLimit([]), default));
        Assert.False(listener.Pending());
        Assert.Contains("internal address", refusal.Message, StringComparison.Ordinal);

        using var end = new CancellationTokenSource();
        var attempt = OutputTest.RunAsync(output, TimeProvider.System, new AddressLimit([IPNetwork.Parse("127.0.0.0/8")]), end.Token);
        using var accepted = await listener.AcceptSocketAsync();
        await end.CancelAsync();
        await ((Task)attempt).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
    }

    [Theory]
    [InlineData("kind: teams, url_file: /etc/massif/tenants/acme/hook")]
    [InlineData("kind: pagerduty, routing_key_file: /etc/massif/tenants/acme/key")]
    public void Below_their_feature_level_the_paging_kinds_are_refused_as_by_older_cores(string to)
    {
        Assert.Null(ErrorIn(to));
        Assert.EndsWith(" needs a gateway that belongs to acme", ErrorIn(to, FeatureLevels.Level3), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Datagrams_obey_the_limit_too()
    {
        using var receiver = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        var output = Parse($"kind: syslog, host: localhost, port: {((IPEndPoint)receiver.Client.LocalEndPoint!).Port}, protocol: udp");
        await Assert.ThrowsAsync<DestinationException>(() => OutputTest.RunAsync(output, TimeProvider.System, new([]), default));
        Assert.Equal(0, receiver.Available);
    }

    [Theory]
    [InlineData("kind: webhook, url: 'https://localhost:PORT/x'", "events")]
    [InlineData("kind: mail, address: soc@example.org, server: 'localhost:PORT', tls: tls", "incidents")]
    public async Task A_certificate_cannot_make_the_gateway_fetch_its_issuer(string to, string send)
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        using var issuerHost = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        issuerHost.Start();
        using var certificate = WithMissingIssuer($"http://{issuerHost.LocalEndpoint}/ca.crt");
        var output = Parse(to.Replace("PORT", $"{((IPEndPoint)server.LocalEndpoint).Port}", StringComparison.Ordinal), send);
        var attempt = OutputTest.RunAsync(output, TimeProvider.System, new([IPNetwork.Parse("127.0.0.0/8")]), default);

        await using var tls = new SslStream(new NetworkStream(await server.AcceptSocketAsync(), ownsSocket: true));
        var context = SslStreamCertificateContext.Create(certificate, null, offline: true);
        await tls.AuthenticateAsServerAsync(new SslServerAuthenticationOptions { ServerCertificateContext = context })
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

        var refusal = await Assert.ThrowsAsync<DestinationException>(() => attempt);
        Assert.False(issuerHost.Pending());
        Assert.Contains("not signed by a CA", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_networks_of_the_gateway_are_internal_although_their_addresses_are_global()
    {
        var neighbor = IPAddress.Parse("2600:1f00::7");
        IPNetwork[] attached = [new(IPAddress.Parse("2600:1f00::5"), 64)];
        Assert.True(new AddressLimit([]).Allows(neighbor));
        Assert.False(new AddressLimit([]).Allows(neighbor, attached));
        Assert.True(new AddressLimit([new(neighbor, 128)]).Allows(neighbor, attached));
    }

    // These definitions are only checked, and nothing connects.
    [Theory]
    [InlineData("kind: webhook, url: 'http://10.0.0.5/'", "10.0.0.5 is an internal address")]
    [InlineData("kind: webhook, url: 'http://2130706433/'", "127.0.0.1 is an internal address")]
    [InlineData("kind: webhook, url: 'http://LOCALHOST./'", "127.0.0.1 is an internal address")]
    [InlineData("kind: webhook, url: 'http://[::ffff:192.168.0.1]/'", "is an internal address")]
    [InlineData("kind: webhook, url: 'http://[fd00::1]/'", "is an internal address")]
    [InlineData("kind: webhook, url: 'http://[2002:a00:1::]/'", "is an internal address")]
    [InlineData("kind: syslog, host: 172.16.0.1", "is an internal address")]
    [InlineData("kind: mail, address: a@example.org", "127.0.0.1 is an internal address")]
    [InlineData("kind: mail, address: a@example.org, server: '10.0.0.1:25'", "is an internal address")]
    [InlineData("kind: slack, url_file: /etc/massif/key.pem", "url_file must name a file in /etc/massif/tenants/acme/")]
    [InlineData("kind: slack, url_file: /etc/massif/tenants/acme/../beta/hook", "url_file must name a file in")]
    [InlineData("kind: slack, url_file: /etc/massif/tenants/acme-2/hook", "url_file must name a file in")]
    [InlineData("kind: slack, url_file: /etc/massif/tenants/acme/hook", null)]
    [InlineData("kind: webhook, url: 'https://siem.example.org/'", null)]
    [InlineData("kind: webhook, url: 'https://10.7.0.5/'", null)]
    [InlineData("kind: syslog, host: 172.32.0.1", null)]
    public void A_definition_that_shows_a_file_or_an_internal_address_is_refused(string to, string? error)
    {
        var tenant = Acme with { OutputNetworks = [IPNetwork.Parse("10.7.0.0/16")] };
        var actual = SharedGatewayRules.ErrorIn(Parse(to), tenant, FeatureLevels.Newest);
        if (error is null) Assert.Null(actual);
        else Assert.Contains(error, actual, StringComparison.Ordinal);
    }

    private static X509Certificate2 WithMissingIssuer(string issuerUrl)
    {
        using var issuer = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=localhost", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509AuthorityInformationAccessExtension(null, [issuerUrl]));
        var now = TimeProvider.System.GetUtcNow();
        using var signed = request.Create(
            new X500DistinguishedName("CN=Missing"), X509SignatureGenerator.CreateForECDsa(issuer), now.AddDays(-1), now.AddDays(1), [1]);
        return signed.CopyWithPrivateKey(key);
    }

    private static string? ErrorIn(string to, int level = FeatureLevels.Newest) => SharedGatewayRules.ErrorIn(Parse(to), Acme, level);

    private static TenantOutput Parse(string to, string send = "events") =>
        OutputList.Parse("outputs", $"outputs:\n  - {{name: out, gateway: gateway1, send: {send}, to: {{{to}}}}}\n", new())!.Outputs[0]
            .In(DomainTenant.Default);
}
