using System.Text;
using NSec.Cryptography;

namespace Massif.Domain;

/// <summary>Signs and verifies one kind of text of a backup. Each kind has its own label, so none can stand for another.</summary>
public sealed class BackupSignatures
{
    private readonly string _use;

    private BackupSignatures(string use) => _use = use;

    /// <summary>Gets the signatures of cores on a state.</summary>
    public static BackupSignatures State { get; } = new("massif backup state 1");

    /// <summary>Gets the signatures of administrators on the manifest of a backup.</summary>
    public static BackupSignatures Manifest { get; } = new("massif backup manifest 1");

    /// <summary>Gets the signatures of administrators on requests for key shares.</summary>
    public static BackupSignatures Share { get; } = new("massif backup share 1");

    /// <summary>Gets the signatures from which an administrator derives the key for the secrets in a backup. They stay secret.</summary>
    public static BackupSignatures Secrets { get; } = new("massif backup secrets 1");

    /// <summary>Gets the signatures of cores on the objects in a cold store.</summary>
    public static BackupSignatures ColdObject { get; } = new("massif cold object 1");

    /// <summary>Gets the signatures of cores on the records of erasures in a cold store.</summary>
    public static BackupSignatures Erasure { get; } = new("massif cold erasure 1");

    /// <summary>Returns a signature in base64.</summary>
    public string Sign(Key key, string domain, string text) =>
        Convert.ToBase64String(SignatureAlgorithm.Ed25519.Sign(key, MessageOf(domain, text)));

    /// <summary>Returns whether a signature in base64 is valid.</summary>
    public bool Verify(PublicKey key, string domain, string text, string signature)
    {
        var bytes = new byte[SignatureAlgorithm.Ed25519.SignatureSize];
        return Convert.TryFromBase64String(signature, bytes, out var length) && length == bytes.Length
            && SignatureAlgorithm.Ed25519.Verify(key, MessageOf(domain, text), bytes);
    }

    /// <summary>Returns the administrator of a domain who made a signature; null if none did.</summary>
    public DomainOperator? FindAdmin(DomainDescription domain, string text, string signature) =>
        domain.Operators.FirstOrDefault(one => one.Role == OperatorRole.Admin && Verify(one.Key, domain.Name, text, signature));

    private byte[] MessageOf(string domain, string text) => CryptoContext.InEpoch(_use, domain, 0, [], Encoding.UTF8.GetBytes(text));
}
