using static Massif.Vault.Sharing.Ristretto;

namespace Massif.Vault.Sharing;

/// <summary>Threshold ElGamal key encapsulation: anyone wraps a key to the domain's public key, and f + 1 shares unwrap it.</summary>
public static class KeyWrap
{
    /// <summary>Derives a 32-byte key and its wrap from a seed, which must be secret and unguessable.</summary>
    public static (byte[] Key, byte[] Wrap) Wrap(ReadOnlySpan<byte> publicKey, ReadOnlySpan<byte> seed)
    {
        var recipient = publicKey.ToArray();
        if (!IsPoint(recipient)) throw new ArgumentException("It is not a ristretto255 public key.", nameof(publicKey));
        var ephemeral = HashToScalar("wrap secret", recipient, seed.ToArray());
        var wrap = Proofs.Know(ephemeral, Hash("wrap", recipient));
        return (KeyOf(wrap, Times(ephemeral, recipient)), wrap);
    }

    /// <summary>Returns whether a wrap was made for this key. Neither a coin nor a disguised copy of another wrap passes.</summary>
    public static bool IsFor(byte[] publicKey, byte[] wrap) => Proofs.IsKnown(wrap, Hash("wrap", publicKey));

    /// <summary>Returns the decryption share, with its proof, for a wrap that passes <see cref="IsFor"/>.</summary>
    public static byte[] Share(byte[] secret, byte[] wrap) => Proofs.Multiply(secret, Proofs.PointOf(wrap), Hash("unwrap"));

    /// <summary>Returns whether a decryption share is the correct one of the custodian with this index.</summary>
    public static bool Verify(IReadOnlyList<byte[]> commitments, int index, byte[] wrap, byte[] share) =>
        Proofs.IsProduct(share, Polynomial.PublicShare(commitments, index), Proofs.PointOf(wrap), Hash("unwrap"));

    /// <summary>Returns the key, given verified decryption shares of at least f + 1 different custodians.</summary>
    public static byte[] Combine(byte[] wrap, IEnumerable<(int Index, byte[] Share)> shares) =>
        KeyOf(wrap, Polynomial.InterpolatePoints(shares.Select(one => (one.Index, Proofs.PointOf(one.Share)))));

    private static byte[] KeyOf(byte[] wrap, byte[] shared) => Hash("wrapped key", wrap, shared)[..32];
}
