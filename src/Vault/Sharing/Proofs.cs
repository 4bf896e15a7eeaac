using static Massif.Vault.Sharing.Ristretto;

namespace Massif.Vault.Sharing;

/// <summary>Non-interactive Chaum-Pedersen proofs. Nonces are derived from the secret and the statement.</summary>
internal static class Proofs
{
    public const int ProvenBytes = 3 * Bytes;

    /// <summary>Returns secret * point, followed by a proof that the same secret gives the prover's public key.</summary>
    public static byte[] Multiply(byte[] secret, byte[] point, byte[] context)
    {
        var (product, nonce) = (Times(secret, point), HashToScalar("nonce", secret, point, context));
        var challenge = HashToScalar("challenge", context, Base(secret), point, product, Base(nonce), Times(nonce, point));
        return [.. product, .. challenge, .. Difference(nonce, Product(challenge, secret))];
    }

    /// <summary>Verifies a result of <see cref="Multiply"/>. The key and the point must be valid elements.</summary>
    public static bool IsProduct(byte[] proven, byte[] publicKey, byte[] point, byte[] context)
    {
        if (proven.Length != ProvenBytes) return false;
        var (product, challenge, response) = (PointOf(proven), proven[Bytes..^Bytes], proven[^Bytes..]);
        if (!IsPoint(product) || !IsScalar(challenge) || !IsScalar(response)) return false;
        var (first, second) = (Add(Base(response), Times(challenge, publicKey)), Add(Times(response, point), Times(challenge, product)));
        return Same(challenge, HashToScalar("challenge", context, publicKey, point, product, first, second));
    }

    /// <summary>Returns the public key of a secret, followed by a proof of knowledge of the secret.</summary>
    public static byte[] Know(byte[] secret, byte[] context) => Multiply(secret, Generator, context);

    public static bool IsKnown(byte[] proven, byte[] context) =>
        proven.Length == ProvenBytes && IsProduct(proven, PointOf(proven), Generator, context);

    public static byte[] PointOf(byte[] proven) => proven[..Bytes];
}
