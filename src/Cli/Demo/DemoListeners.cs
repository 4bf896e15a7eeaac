using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Admin;
using Massif.Provisioning;

namespace Massif.Cli;

/// <summary>A listener that a demonstration opens on request.</summary>
/// <param name="Protocol">tls or relp.</param>
/// <param name="Address">ADDRESS:PORT.</param>
internal sealed record DemoListener(string Protocol, string Address);

/// <summary>The listeners for syslog over TLS and for RELP at the first edge of a demonstration.</summary>
/// <param name="All">The listeners.</param>
/// <param name="CertificateFile">The certificate of the TLS listener, which senders have to trust; null without this listener.</param>
internal sealed record DemoListeners(IReadOnlyList<DemoListener> All, string? CertificateFile)
{
    private const int Days = 30;

    /// <summary>Gets none.</summary>
    public static DemoListeners None { get; } = new([], null);

    /// <summary>Adds the wanted listeners to the <c>node.yaml</c> of an edge.</summary>
    /// <param name="nodeFile">The file, which ends with the list <c>syslog</c>.</param>
    /// <param name="request">What is wanted.</param>
    /// <param name="ports">Free ports.</param>
    public static DemoListeners Add(string nodeFile, DemoRequest request, FreePorts ports)
    {
        var listeners = new List<DemoListener>();
        var certificate = default(string);
        using var file = new StreamWriter(nodeFile, append: true);
        if (request.ListenTls)
        {
            certificate = Path.Combine(Path.GetDirectoryName(nodeFile)!, "listener.pem");
            MakeCertificate(certificate, Path.ChangeExtension(certificate, ".key"));
            listeners.Add(new("tls", Next()));
            file.Write($"""
                    - name: syslog-tls
                      protocol: tls
                      address: "{listeners[^1].Address}"
                      certificate: listener.pem
                      key: listener.key

                """);
        }

        if (request.ListenRelp)
        {
            listeners.Add(new("relp", Next()));
            file.Write($"""
                  relp:
                    - name: relp
                      address: "{listeners[^1].Address}"

                """);
        }

        return new(listeners, certificate);

        string Next() => new IPEndPoint(IPAddress.Loopback, ports.Next()).ToString();
    }

    /// <summary>Makes a self-signed certificate for this machine. Senders trust it by its file.</summary>
    private static void MakeCertificate(string certificateFile, string keyFile)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=localhost", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName("localhost");
        names.AddIpAddress(IPAddress.Loopback);
        names.AddIpAddress(IPAddress.IPv6Loopback);
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new("1.3.6.1.5.5.7.3.1")], false)); // Server authentication.
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, false));
        var now = DateTimeOffset.UtcNow;
        using var certificate = request.CreateSelfSigned(now.AddDays(-1), now.AddDays(Days));
        File.WriteAllText(certificateFile, certificate.ExportCertificatePem());
        using var writer = new StreamWriter(OwnerOnly.CreateFile(keyFile));
        writer.Write(key.ExportPkcs8PrivateKeyPem());
    }
}
