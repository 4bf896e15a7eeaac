using System.Security.Cryptography;
using Massif.Contracts;
using Massif.Domain;
using Massif.Vault.Sharing;
using NSec.Cryptography;

namespace Massif.Vault.Signing;

/// <summary>Deals a threshold RSA key to the custodians of a domain, and makes and combines their signature shares.</summary>
public static class SigningShares
{
    /// <summary>Generates a key, which takes seconds, and returns only its public part and the encrypted shares.</summary>
    /// <param name="domain">The domain, whose custodians get the shares.</param>
    /// <param name="replaces">The revision of the current key.</param>
    /// <param name="random">Returns a number of secret random bytes, on any thread.</param>
    /// <param name="cancel">Cancels the search for primes.</param>
    public static SigningDealing Deal(DomainDescription domain, long replaces, Func<int, byte[]> random, CancellationToken cancel)
    {
        var (threshold, primes) = (SigningDealing.ThresholdOf(domain), SafePrimes.Pair(SigningDealing.Bits / 16, random, cancel));
        var (key, secrets) = ThresholdRsa.Deal(primes, threshold, domain.Replicas.Count, random);
        var (modulus, holders) = (key.N.Write(key.N.Value), new List<SigningHolder>());
        foreach (var (core, verifier, secret) in domain.Replicas.Zip(key.Verifiers.Select(key.N.Write), secrets))
        {
            var recipient = SigningHolder.RecipientOf(core);
            holders.Add(new(core.Id, recipient, verifier, SealedBox.Seal(recipient, secret, Context(modulus), random(32))));
            CryptographicOperations.ZeroMemory(secret);
        }

        return new(replaces, threshold, modulus, key.N.Write(key.Generator), holders);
    }

    /// <summary>Returns a custodian's signature share with its proof (865 bytes); null if it holds no share of the key.</summary>
    /// <param name="dealing">The agreed key, from <see cref="SigningApi.Get"/>; null if there is none.</param>
    /// <param name="agreement">The custodian's X25519 key.</param>
    /// <param name="manifestHash">The SHA-256 of the manifest.</param>
    public static byte[]? Sign(SigningDealing? dealing, Key agreement, ReadOnlySpan<byte> manifestHash)
    {
        var own = agreement.PublicKey.Export(KeyBlobFormat.RawPublicKey);
        if (dealing?.Holders.ToList().FindIndex(holder => holder.Recipient.SequenceEqual(own)) is not (>= 0 and var index)) return null;
        if (SealedBox.Open(agreement, dealing.Holders[index].Share, Context(dealing.Modulus)) is not { } secret) return null;
        var share = secret.Length == dealing.Modulus.Length ? new ThresholdRsa(dealing).Sign(index, secret, manifestHash) : null;
        CryptographicOperations.ZeroMemory(secret);
        return share;
    }

    /// <summary>Combines shares, given by core ID. Returns the signature if enough are valid, and the cores with false ones.</summary>
    public static (byte[]? Signature, IReadOnlyList<string> False) Combine(
        SigningDealing dealing, ReadOnlySpan<byte> manifestHash, IEnumerable<KeyValuePair<string, byte[]>> shares)
    {
        var (key, valid, invalid) = (new ThresholdRsa(dealing), new Dictionary<int, byte[]>(), new List<string>());
        foreach (var (core, share) in shares)
        {
            var index = dealing.Holders.ToList().FindIndex(holder => holder.Core == core);
            if (key.Verify(index, manifestHash, share)) valid[index] = share;
            else invalid.Add(core);
        }

        return (valid.Count >= dealing.Threshold ? key.Combine(manifestHash, valid) : null, invalid);
    }

    /// <summary>Binds a share to its modulus. Otherwise a later dealer could have it used with a weak one, and learn it.</summary>
    private static byte[] Context(byte[] modulus) => [.. "massif rsa key share 1"u8, .. SHA256.HashData(modulus)];
}
