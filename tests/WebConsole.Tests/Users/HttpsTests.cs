using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Domain;
using Massif.WebConsole.Access;
using Massif.WebConsole.SignIn;

namespace Massif.WebConsole.Tests;

/// <summary>A console that other machines can reach.</summary>
public sealed class HttpsTests : IDisposable
{
    private readonly DirectoryInfo _files = Directory.CreateTempSubdirectory("massif-https-");

    public void Dispose() => _files.Delete(recursive: true);

    [Theory]
    [InlineData("console.example.org", HttpStatusCode.OK)]
    [InlineData("127.0.0.1", HttpStatusCode.OK)]
    [InlineData("rebound.example.org", HttpStatusCode.MisdirectedRequest)]
    [InlineData("127.0.0.2", HttpStatusCode.MisdirectedRequest)]
    public async Task It_answers_to_the_names_in_its_certificate(string host, HttpStatusCode status)
    {
        await using var team = await TestTeam.StartAsync(isEncrypted: true);
        using var browser = team.NewBrowser();
        browser.DefaultRequestHeaders.Host = $"{host}:{team.Console.Address.Port}";
        using var answer = await browser.GetAsync("/sign-in");
        Assert.Equal(status, answer.StatusCode);
    }

    [Fact]
    public async Task A_cookie_of_an_encrypted_console_cannot_be_set_or_read_without_encryption()
    {
        await using var team = await TestTeam.StartAsync(isEncrypted: true);
        using var browser = team.NewBrowser();
        var key = TestTeam.KeyOf(await team.AddAsync("bob", PersonRole.Viewer));
        using var answer = await System.Net.Http.Json.HttpClientJsonExtensions.PostAsJsonAsync(
            browser, "/join/password", new { key, password = TestTeam.Password });
        var cookie = Assert.Single(answer.Headers.GetValues("Set-Cookie"));
        Assert.StartsWith("__Host-massif-console-", cookie, StringComparison.Ordinal);
        Assert.EndsWith("; path=/; secure; samesite=strict; httponly", cookie, StringComparison.Ordinal);
    }

    [Fact]
    public void A_renewed_certificate_is_used_without_a_restart()
    {
        var first = Write("first.example.org");
        var used = ServerCertificate.FromFiles(In("cert.pem"), In("key.pem"));
        Assert.Equal(first, used.Current().TargetCertificate.Thumbprint);
        var second = Write("second.example.org");
        File.SetLastWriteTimeUtc(In("cert.pem"), DateTime.UtcNow.AddMinutes(1)); // A fast machine may write both at one time.
        Assert.Equal(second, used.Current().TargetCertificate.Thumbprint);
        Assert.Equal((true, false), (used.IsFor("second.example.org"), used.IsFor("first.example.org")));
    }

    [Fact]
    public void Settings_without_a_certificate_get_their_own_once_and_errors_have_lines()
    {
        File.WriteAllText(In("console.yaml"), "id: console1\nlisten: \"0.0.0.0:7700\"\nhost_name: soc.example.org\n");
        var (settings, errors) = TeamSettings.Load(In("console.yaml"));
        Assert.Empty(errors);
        var (first, second) = (settings!.ToOptions(), settings.ToOptions());
        Assert.Equal("soc.example.org", first.HostName);
        Assert.True(first.Certificate!.IsOwn && first.Certificate.IsFor("soc.example.org"));
        Assert.Equal(first.Certificate.Fingerprint, second.Certificate!.Fingerprint);

        File.WriteAllLines(
            In("console.yaml"),
            [
                "id: console1", "listen: here", "certificate: missing.pem", "key: key.pem", "openid:", "  issuer: http://id.example.org",
                "  client: massif", "host: x",
            ]);
        Assert.Equal(
            [("listen", 2), ("certificate", 3), ("openid.issuer", 6), ("host", 8)],
            TeamSettings.Load(In("console.yaml")).Errors.Select(error => (error.Key, error.Line)));
    }

    private string In(string file) => Path.Combine(_files.FullName, file);

    private string Write(string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=test", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName(name);
        request.CertificateExtensions.Add(names.Build());
        using var certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        File.WriteAllText(In("key.pem"), key.ExportPkcs8PrivateKeyPem());
        File.WriteAllText(In("cert.pem"), certificate.ExportCertificatePem());
        return certificate.Thumbprint;
    }
}
