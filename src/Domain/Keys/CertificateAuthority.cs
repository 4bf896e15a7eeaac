using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Massif.Domain;

/// <summary>The certificate authority of a domain: creates and renews the certificates of nodes and operators.</summary>
/// <remarks>
/// All keys are ECDSA P-256. A certificate has one name, the URI <c>spiffe://domain/role/id</c>, and is valid for both ends of a TLS
/// connection. The CA key can be used to create operators but not to replace a node, because the domain description pins the key of
/// every node.
/// </remarks>
public sealed class CertificateAuthority : IDisposable
{
    /// <summary>Default validity in days.</summary>
    public const int DefaultDays = CertificateForm.DefaultDays;

    private const int AuthorityYears = 10;

    private readonly ECDsa _key;

    private CertificateAuthority(string domain, X509Certificate2 certificate, ECDsa key) =>
        (Domain, Certificate, _key) = (domain, certificate, key);

    /// <summary>Gets the name of the domain.</summary>
    public string Domain { get; }

    /// <summary>Gets the CA's certificate, without its key.</summary>
    public X509Certificate2 Certificate { get; }

    /// <summary>Creates an authority with a new key. It is valid for 10 years and may sign only end certificates.</summary>
    public static CertificateAuthority Create(string domain, DateTimeOffset now)
    {
        var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={domain} CA,O=Massif", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, true, 0, true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign, true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, false));
        using var withKey = request.CreateSelfSigned(now - CertificateForm.ClockSlack, now.AddYears(AuthorityYears));
        return new(domain, X509CertificateLoader.LoadCertificate(withKey.RawData), key);
    }

    /// <summary>Reads an authority from PEM.</summary>
    /// <exception cref="CryptographicException">The texts are not a certificate and its key.</exception>
    public static CertificateAuthority FromPem(string domain, string certificatePem, string keyPem)
    {
        var certificate = X509Certificate2.CreateFromPem(certificatePem);
        var key = ECDsa.Create();
        try
        {
            key.ImportFromPem(keyPem);
            if (!key.ExportSubjectPublicKeyInfo().AsSpan().SequenceEqual(certificate.PublicKey.ExportSubjectPublicKeyInfo()))
                throw new CryptographicException("The CA's key does not match the CA's certificate.");
            return new(domain, certificate, key);
        }
        catch (Exception e) when (e is ArgumentException or CryptographicException)
        {
            key.Dispose();
            certificate.Dispose();
            throw new CryptographicException("The CA's certificate and key do not match.", e);
        }
    }

    /// <summary>Creates a certificate for a public key. For an existing key this renews the certificate.</summary>
    /// <param name="publicKey">SubjectPublicKeyInfo (DER) of a P-256 key.</param>
    /// <param name="role"><c>edge</c>, <c>relay</c>, <c>core</c> or <c>operator</c>.</param>
    /// <param name="id">Id of the node or operator.</param>
    /// <param name="now">Start of its validity.</param>
    /// <param name="days">Length of its validity.</param>
    public X509Certificate2 Issue(ReadOnlySpan<byte> publicKey, string role, string id, DateTimeOffset now, int days = DefaultDays)
    {
        var request = CertificateForm.Request(publicKey, Domain, role, id);
        request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromCertificate(Certificate, true, false));
        var signer = X509SignatureGenerator.CreateForECDsa(_key);
        var end = Earlier(now.AddDays(days), new DateTimeOffset(Certificate.NotAfter));
        return request.Create(Certificate.SubjectName, signer, now - CertificateForm.ClockSlack, end, CertificateForm.NewSerial());
    }

    /// <summary>Returns the CA's private key as PEM.</summary>
    public string ExportKeyPem() => _key.ExportPkcs8PrivateKeyPem();

    /// <inheritdoc />
    public void Dispose()
    {
        _key.Dispose();
        Certificate.Dispose();
    }

    private static DateTimeOffset Earlier(DateTimeOffset a, DateTimeOffset b) => a < b ? a : b;
}
