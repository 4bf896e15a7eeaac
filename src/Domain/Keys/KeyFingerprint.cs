using System.Security.Cryptography;
using NSec.Cryptography;

namespace Massif.Domain;

/// <summary>Short hashes of public keys, which people compare over the phone.</summary>
public static class KeyFingerprint
{
    /// <summary>Returns the fingerprint of a node's three keys.</summary>
    public static string Of(DomainNode node) =>
        Of([.. node.PublicKey.Span, .. Bytes(node.EndToEndKeys.Agreement), .. Bytes(node.EndToEndKeys.Signature)]);

    /// <summary>Returns the fingerprint of an operator's signing key.</summary>
    public static string Of(DomainOperator owner) => Of(Bytes(owner.Key));

    /// <summary>Returns the fingerprint of a warden's three keys.</summary>
    public static string Of(WardenKeys warden) =>
        Of([.. warden.PublicKey.Span, .. Bytes(warden.EndToEndKeys.Agreement), .. Bytes(warden.EndToEndKeys.Signature)]);

    /// <summary>Returns every key of a description as <c>OWNER: FINGERPRINT</c>: nodes, wardens, operators and release signers.</summary>
    public static IEnumerable<string> All(DomainDescription domain)
    {
        return
        [
            .. domain.Members.Select(node => $"{node.Id}: {Of(node)}"),
            .. domain.Members.Where(node => node.Attester is not null).Select(node => $"the warden of {node.Id}: {Of(node.Attester!)}"),
            .. domain.AllOperators().Select(one => $"{one.Id}: {Of(one)}"),
            .. (domain.Releases?.Keys ?? []).Select(key => $"a release signer: {Of(Bytes(key))}"),
        ];
    }

    /// <summary>Returns the fingerprint of a CA's certificate.</summary>
    public static string Of(DomainAuthority authority) => Of(Convert.FromBase64String(authority.Text));

    private static byte[] Bytes(PublicKey key) => key.Export(KeyBlobFormat.PkixPublicKey);

    private static string Of(byte[] keys) => string.Join('-', SHA256.HashData(keys)[..16].Chunk(2).Select(Convert.ToHexStringLower));
}
