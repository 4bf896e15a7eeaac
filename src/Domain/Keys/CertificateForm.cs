using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Massif.Domain;

/// <summary>The form of all certificates of nodes and operators, whoever signs them.</summary>
internal static class CertificateForm
{
    public const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";
    public const string ClientAuthentication = "1.3.6.1.5.5.7.3.2";

    /// <summary>The longest validity that public authorities allowed in the 2020s.</summary>
    public const int DefaultDays = 397;

    // So that a new certificate is already valid on a machine whose clock is slightly behind.
    public static readonly TimeSpan ClockSlack = TimeSpan.FromMinutes(5);

    /// <summary>Returns the request for a certificate with the one name <c>spiffe://domain/role/id</c>, for both ends of TLS.</summary>
    public static CertificateRequest Request(ReadOnlySpan<byte> publicKey, string domain, string role, string id)
    {
        var key = PublicKey.CreateFromSubjectPublicKeyInfo(publicKey, out _);
        var request = new CertificateRequest(new X500DistinguishedName($"CN={id},O=Massif"), key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(false, false, 0, true));
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature | X509KeyUsageFlags.KeyAgreement, true));
        request.CertificateExtensions.Add(
            new X509EnhancedKeyUsageExtension([new(ServerAuthentication), new(ClientAuthentication)], false));
        var name = new SubjectAlternativeNameBuilder();
        name.AddUri(new Uri($"spiffe://{domain}/{role}/{id}"));
        request.CertificateExtensions.Add(name.Build());
        return request;
    }

    /// <summary>Returns a certificate for a key that the description pins. It does not include the private key.</summary>
    public static X509Certificate2 SelfSigned(
        ECDsa key, string domain, string role, string id, DateTimeOffset now, X509Extension? extension = null)
    {
        var request = Request(key.ExportSubjectPublicKeyInfo(), domain, role, id);
        if (extension is not null) request.CertificateExtensions.Add(extension);
        var signer = X509SignatureGenerator.CreateForECDsa(key);
        return request.Create(request.SubjectName, signer, now - ClockSlack, now.AddDays(DefaultDays), NewSerial());
    }

    public static byte[] NewSerial()
    {
        var serial = RandomNumberGenerator.GetBytes(16);
        serial[0] = (byte)((serial[0] & 0x7f) | 0x40); // Positive, and always of full length.
        return serial;
    }
}
