using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;

namespace Massif.Domain;

/// <summary>A CA that the description names. Once it names one, the <c>ca.pem</c> of a node does not count.</summary>
/// <param name="Text">Its certificate: DER in base64.</param>
public sealed record DomainAuthority(string Text)
{
    /// <summary>The key of the list in the description.</summary>
    public const string Key = "authorities";

    /// <summary>The most CAs that are trusted at a time.</summary>
    public const int MaxCount = 4;

    /// <summary>Returns the entry for a certificate.</summary>
    public static DomainAuthority Of(X509Certificate2 certificate) => new(Convert.ToBase64String(certificate.RawData));

    /// <summary>Returns the certificate, which the caller disposes of.</summary>
    public X509Certificate2 Load() => X509CertificateLoader.LoadCertificate(Convert.FromBase64String(Text));

    internal static List<DomainAuthority> Read(YamlMap map)
    {
        var found = new List<DomainAuthority>();
        foreach (var item in map.List(Key, 0, MaxCount))
        {
            if (item is YamlScalar { Text: var text } && Parse(text) is { } authority) found.Add(authority);
            else map.Error(item, "is not the certificate of a CA", "DER in base64");
        }

        return found;
    }

    private static DomainAuthority? Parse(string text)
    {
        try
        {
            using var certificate = new DomainAuthority(text).Load();
            return certificate.Extensions.OfType<X509BasicConstraintsExtension>().Any(one => one.CertificateAuthority)
                ? Of(certificate)
                : null;
        }
        catch (Exception e) when (e is FormatException or CryptographicException)
        {
            return null;
        }
    }
}
