using System.Security.Cryptography;
using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Backup;

/// <summary>The age key that encrypts the evidence key and the cold keys in a backup without recipients.</summary>
/// <remarks>It is derived from an administrator's key, which a restore needs anyway, and with which the cores give out both.</remarks>
internal sealed class SecretsKey : IDisposable
{
    /// <summary>Derives the key. Ed25519 signatures are deterministic.</summary>
    public SecretsKey(Key admin, string domain)
    {
        var seed = SHA256.HashData(Convert.FromBase64String(BackupSignatures.Secrets.Sign(admin, domain, "")));
        Identity = Key.Import(KeyAgreementAlgorithm.X25519, seed, KeyBlobFormat.RawPrivateKey);
        CryptographicOperations.ZeroMemory(seed);
        Reader = ReaderOf(admin.PublicKey);
    }

    public Key Identity { get; }

    /// <summary>Gets the <see cref="Part.Reader"/> of the parts that it encrypts.</summary>
    public string Reader { get; }

    /// <summary>Returns how a part names an administrator.</summary>
    public static string ReaderOf(PublicKey admin) => Convert.ToBase64String(admin.Export(KeyBlobFormat.RawPublicKey));

    public void Dispose() => Identity.Dispose();
}
