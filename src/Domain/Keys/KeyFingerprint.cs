using System.Security.Cryptography;
using NSec.Cryptography;

namespace Massif.Domain;

/// <summary>Short hashes of public keys, which people compare over the phone.</summary>
public static class KeyFingerprint
{
    /// <summary>Returns the fingerprint of a node's three keys.</summary>
    public static string Of(DomainNode node)
    {
        ArgumentNullException.ThrowIfNull(node);
        return Of([.. node.PublicKey.Span, .. Bytes(node.EndToEndKeys.Agreement), .. Bytes(node.EndToEndKeys.Signature)]);
    }

    /// <summary>Returns the fingerprint of an operator's signing key.</summary>
    public static string Of(DomainOperator owner)
    {
        ArgumentNullException.ThrowIfNull(owner);
        return Of(Bytes(owner.Key));
    }

    private static byte[] Bytes(PublicKey key) => key.Export(KeyBlobFormat.PkixPublicKey);

    private static string Of(byte[] keys) => string.Join('-', SHA256.HashData(keys)[..16].Chunk(2).Select(Convert.ToHexStringLower));
}
