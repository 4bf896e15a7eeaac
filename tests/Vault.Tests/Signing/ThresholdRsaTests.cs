using System.Numerics;
using System.Security.Cryptography;
using Massif.Contracts;
using Massif.Vault.Signing;

namespace Massif.Vault.Tests.Signing;

public sealed class ThresholdRsaTests
{
    private static readonly (BigInteger P, BigInteger Q) Primes = SafePrimes.Pair(64, RandomNumberGenerator.GetBytes, default);
    private static readonly byte[] Hash = SHA256.HashData("manifest"u8);

    [Fact]
    public void The_primes_are_safe_and_far_apart()
    {
        var (p, q) = Primes;
        Assert.All([p, q, p >> 1, q >> 1], prime => Assert.True(BigInteger.ModPow(7, prime - 1, prime).IsOne));
        Assert.Equal(1024, (p * q).GetBitLength());
        Assert.InRange(BigInteger.Abs(p - q).GetBitLength(), 412, 512);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(3, 4)]
    [InlineData(3, 6)]
    [InlineData(5, 7)]
    public void Every_quorum_gives_the_same_standard_signature_and_fewer_holders_give_none(int threshold, int holders)
    {
        var (key, secrets) = ThresholdRsa.Deal(Primes, threshold, holders, RandomNumberGenerator.GetBytes);
        var shares = secrets.Select((secret, holder) => key.Sign(holder, secret, Hash)).Index().ToDictionary();
        Assert.All(shares, share => Assert.True(key.Verify(share.Key, Hash, share.Value)));
        var signature = key.Combine(Hash, shares)!;
        using var rsa = RSA.Create();
        rsa.ImportFromPem(new SigningDealing(0, threshold, key.N.Write(key.N.Value), [], []).ToPem());
        Assert.True(rsa.VerifyHash(Hash, signature, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1));
        for (var set = 0; set < 1 << holders; set++)
        {
            var subset = shares.Where(share => (set & (1 << share.Key)) != 0).ToDictionary();
            Assert.Equal(subset.Count >= threshold ? signature : null, key.Combine(Hash, subset));
        }
    }

    [Fact]
    public void A_false_share_fails_its_proof()
    {
        var (key, secrets) = ThresholdRsa.Deal(Primes, 3, 4, RandomNumberGenerator.GetBytes);
        var share = key.Sign(0, secrets[0], Hash);
        List<byte[]> forged =
        [
            [], share[1..], [.. share, 0], new byte[share.Length], [.. key.N.Write(Primes.P), .. share[key.N.Size..]],
            key.Sign(0, secrets[1], Hash), key.Sign(1, secrets[1], Hash), key.Sign(0, secrets[0], new byte[32]),
        ];
        for (var at = 0; at < share.Length; at += 16) forged.Add([.. share[..at], (byte)(share[at] ^ 1), .. share[(at + 1)..]]);
        Assert.All(forged, one => Assert.False(key.Verify(0, Hash, one)));
        Assert.False(key.Verify(-1, Hash, share));
    }

    [Fact]
    public void Proofs_for_different_manifests_use_different_nonces()
    {
        var (key, secrets) = ThresholdRsa.Deal(Primes, 3, 4, RandomNumberGenerator.GetBytes);
        Assert.NotEqual(key.Sign(0, secrets[0], Hash)[160..176], key.Sign(0, secrets[0], new byte[32])[160..176]); // The top of z.
    }
}
