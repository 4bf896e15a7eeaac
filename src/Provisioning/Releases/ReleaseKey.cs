using System.Security.Cryptography;
using System.Text;
using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Provisioning;

/// <summary>Ed25519 keys that sign releases, in the PEM formats of OpenSSL.</summary>
public static class ReleaseKey
{
    /// <summary>The name of the private key in a domain's directory.</summary>
    public const string FileName = "release.key";

    /// <summary>Writes a new private key that only its owner can read. The file must not exist.</summary>
    public static Key Create(string file)
    {
        var key = Key.Create(SignatureAlgorithm.Ed25519, new() { ExportPolicy = KeyExportPolicies.AllowPlaintextArchiving });
        DomainFiles.WriteSecret(file, PemEncoding.WriteString("PRIVATE KEY", key.Export(KeyBlobFormat.PkixPrivateKey)) + "\n");
        return key;
    }

    /// <summary>Reads a private key.</summary>
    /// <exception cref="IOException">The file has none.</exception>
    public static Key Load(string file) =>
        Key.TryImport(SignatureAlgorithm.Ed25519, ReadPem(file), KeyBlobFormat.PkixPrivateKey, out var key)
            ? key!
            : throw new IOException($"{file} is not an unencrypted Ed25519 private key in PEM format");

    /// <summary>Reads a public key that is given as in <c>domain.yaml</c>, or as the path of a PEM file with either half.</summary>
    /// <exception cref="IOException">It is neither.</exception>
    public static PublicKey LoadPublic(string keyOrFile)
    {
        if (DomainReader.SignatureKey(keyOrFile) is { } given) return given;
        var der = ReadPem(keyOrFile);
        if (PublicKey.TryImport(SignatureAlgorithm.Ed25519, der, KeyBlobFormat.PkixPublicKey, out var found)) return found!;
        if (!Key.TryImport(SignatureAlgorithm.Ed25519, der, KeyBlobFormat.PkixPrivateKey, out var key))
            throw new IOException($"{keyOrFile} is not an Ed25519 key in PEM format");
        using (key) return key!.PublicKey;
    }

    /// <summary>Returns a public key as in <c>domain.yaml</c>.</summary>
    public static string TextOf(PublicKey key) => DomainText.Base64(key);

    /// <summary>Returns a public key in PEM format.</summary>
    public static string PemOf(PublicKey key) => PemEncoding.WriteString("PUBLIC KEY", key.Export(KeyBlobFormat.PkixPublicKey)) + "\n";

    private static byte[] ReadPem(string file)
    {
        var text = Encoding.UTF8.GetString(FileDigests.ReadSmall(file) ?? throw new IOException($"{file} does not exist")).Trim('\uFEFF');
        return PemEncoding.TryFind(text, out var pem) ? Convert.FromBase64String(text[pem.Base64Data]) : [];
    }
}
