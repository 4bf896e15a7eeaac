using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using NSec.Cryptography;

namespace Massif.Domain;

/// <summary>The certificate that a console or holder issues to itself, because nobody attends it who could bring the CA's key.</summary>
/// <remarks>
/// An extension has a signature on the certificate's name and key, made with the Ed25519 key that the description pins. As with a node,
/// the pinned key alone decides, and the dates do not.
/// </remarks>
public static class ServiceCertificate
{
    private const string Extension = "2.25.205870212913349474532816402846175463257"; // From a UUID (ITU-T X.667).
    private const byte OctetString = 4, SignatureBytes = 64; // The value of an extension is DER (RFC 5280, 4.1).

    /// <summary>Returns whether operators of a role run unattended.</summary>
    public static bool IsFor(OperatorRole role) => role is OperatorRole.Console or OperatorRole.Holder;

    /// <summary>Returns a new certificate with the same private key; null if the owner must use the one that it has.</summary>
    /// <param name="domain">The description that the owner knows.</param>
    /// <param name="issued">The certificate from the CA, with its private key.</param>
    /// <param name="key">The owner's key for signatures.</param>
    /// <param name="now">The time.</param>
    public static X509Certificate2? Renew(DomainDescription domain, X509Certificate2 issued, Key key, DateTimeOffset now)
    {
        // Below the level, some cores may not know such certificates. But an expired one is of no use either.
        var keepsIssued = !domain.Has(Feature.OwnCertificates) && issued.NotAfter.ToUniversalTime() > now.UtcDateTime;
        return keepsIssued ? null : Issue(domain, issued, key, now);
    }

    /// <summary>As <see cref="Renew"/>, at any feature level: the cores may have moved on since the owner's description.</summary>
    public static X509Certificate2? Issue(DomainDescription domain, X509Certificate2 issued, Key key, DateTimeOffset now)
    {
        if (domain.AllOperators().FirstOrDefault(one => one.Key.Equals(key.PublicKey)) is not { } owner || !IsFor(owner.Role)) return null;
        using var tls = issued.GetECDsaPrivateKey()!;
        var message = MessageOf(domain, owner, tls.ExportSubjectPublicKeyInfo());
        byte[] signature = [OctetString, SignatureBytes, .. SignatureAlgorithm.Ed25519.Sign(key, message)];
        using var certificate = CertificateForm.SelfSigned(
            tls, domain.Name, DomainTrust.RoleOf(owner.Role), owner.Id, now, new X509Extension(Extension, signature, critical: false));
        return certificate.CopyWithPrivateKey(tls);
    }

    /// <summary>Returns whether a certificate claims to be one of these.</summary>
    public static bool Is(X509Certificate2 certificate) => certificate.Extensions[Extension] is not null;

    /// <summary>Returns whether an operator may issue its own certificate, and has issued this one.</summary>
    internal static bool Verify(DomainDescription domain, DomainOperator owner, X509Certificate2 certificate) =>
        IsFor(owner.Role) && certificate.Extensions[Extension] is { RawData: [OctetString, SignatureBytes, .. var signature] }
        && SignatureAlgorithm.Ed25519.Verify(
            owner.Key, MessageOf(domain, owner, certificate.PublicKey.ExportSubjectPublicKeyInfo()), signature);

    private static byte[] MessageOf(DomainDescription domain, DomainOperator owner, byte[] tlsKey) =>
        CryptoContext.InEpoch("massif service certificate 1", domain.Name, 0, [owner.Id], SHA256.HashData(tlsKey));
}
