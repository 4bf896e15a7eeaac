using System.Numerics;
using System.Security.Cryptography;
using Massif.Contracts;

namespace Massif.Vault.Signing;

/// <summary>
/// The public side of a key in protocol 1 of Shoup's "Practical Threshold Signatures", in the paper's notation. Signatures are
/// RSASSA-PKCS1-v1_5 with SHA-256. Holders are numbered from 0; holder i has the polynomial's value at i + 1.
/// </summary>
public sealed class ThresholdRsa
{
    private const int Exponent = SigningDealing.Exponent;
    private const int HashSize = SHA256.HashSizeInBytes;

    private readonly int _threshold;
    private readonly BigInteger _delta;

    /// <summary>Creates the key of a dealing.</summary>
    public ThresholdRsa(SigningDealing dealing)
        : this(
            new(Modulus.Read(dealing.Modulus)), dealing.Threshold, Modulus.Read(dealing.Generator),
            [.. dealing.Holders.Select(holder => Modulus.Read(holder.Verifier))])
    {
    }

    private ThresholdRsa(Modulus n, int threshold, BigInteger generator, BigInteger[] verifiers)
    {
        (N, _threshold, Generator, Verifiers) = (n, threshold, generator, verifiers);
        _delta = Enumerable.Range(1, verifiers.Length).Aggregate(BigInteger.One, (product, i) => product * i);
    }

    /// <summary>Gets whether the numbers are in range. Only the dealer knows whether the primes are safe.</summary>
    public bool IsWellFormed => !N.Value.IsEven && Verifiers.Append(Generator).All(N.IsUnit);

    internal Modulus N { get; }

    internal BigInteger Generator { get; }

    internal BigInteger[] Verifiers { get; }

    private static ReadOnlySpan<byte> DigestInfo =>
        [0x30, 0x31, 0x30, 0x0D, 0x06, 0x09, 0x60, 0x86, 0x48, 0x01, 0x65, 0x03, 0x04, 0x02, 0x01, 0x05, 0x00, 0x04, 0x20];

    private int NonceSize => N.Size + (2 * HashSize);

    /// <summary>Returns whether a signature share of a SHA-256 hash comes with a valid proof for this holder.</summary>
    public bool Verify(int holder, ReadOnlySpan<byte> hash, ReadOnlySpan<byte> share)
    {
        if ((uint)holder >= Verifiers.Length || share.Length != N.Size + HashSize + NonceSize + 1) return false;
        var xi = Modulus.Read(share[..N.Size]);
        var (c, z) = (Modulus.Read(share.Slice(N.Size, HashSize)), Modulus.Read(share[(N.Size + HashSize)..]));
        if (!N.IsUnit(xi)) return false;
        var xt = N.Pow(Encode(hash), 4 * _delta);
        return c == Challenge(holder, xt, xi, N.Pow(Generator, z) * N.Pow(Verifiers[holder], -c), N.Pow(xt, z) * N.Pow(xi, -2 * c));
    }

    /// <summary>Combines shares that passed <see cref="Verify"/>, by holder. Returns null unless they give a valid signature.</summary>
    public byte[]? Combine(ReadOnlySpan<byte> hash, IReadOnlyDictionary<int, byte[]> shares)
    {
        var (x, w, holders) = (Encode(hash), BigInteger.One, shares.Keys.Take(_threshold).ToList());
        if (!N.IsUnit(x)) return null;
        foreach (var j in holders)
        {
            var (above, below) = (_delta, BigInteger.One);
            foreach (var other in holders.Where(other => other != j)) (above, below) = (above * (other + 1), below * (other - j));
            w = w * N.Pow(Modulus.Read(shares[j].AsSpan(0, N.Size)), 2 * above / below) % N.Value;
        }

        var (a, b) = Bezout(4 * _delta * _delta);
        var y = N.Pow(w, a) * N.Pow(x, b) % N.Value;
        return N.Pow(y, Exponent) == x ? N.Write(y) : null;
    }

    /// <summary>Shares the key of two safe primes.</summary>
    internal static (ThresholdRsa Key, byte[][] Secrets) Deal(
        (BigInteger P, BigInteger Q) primes, int threshold, int holders, Func<int, byte[]> random)
    {
        var (n, m) = (new Modulus(primes.P * primes.Q), (primes.P >> 1) * (primes.Q >> 1));
        BigInteger[] coefficients = [.. Enumerable.Range(1, threshold - 1).Select(_ => Below(m)), Bezout(m).B + m];
        var secrets = Enumerable.Range(1, holders).Select(i => coefficients.Aggregate((sum, next) => ((sum * i) + next) % m)).ToList();
        var v = n.Pow(Below(n.Value), 2);
        return (new(n, threshold, v, [.. secrets.Select(secret => n.Pow(v, secret))]), [.. secrets.Select(secret => n.Write(secret))]);

        BigInteger Below(BigInteger limit) => Modulus.Read(random(n.Size + HashSize)) % limit;
    }

    /// <summary>Returns a signature share and its proof: x_i, c and z.</summary>
    internal byte[] Sign(int holder, ReadOnlySpan<byte> secret, ReadOnlySpan<byte> hash)
    {
        var root = N.Pow(Encode(hash), 2 * _delta);
        var (s, xt) = (Modulus.Read(secret), root * root % N.Value);
        var xi = N.Pow(root, s);

        // As in Ed25519, the nonce is derived from the secret and the whole statement, so it never repeats with another challenge.
        var nonce = new byte[NonceSize];
        HKDF.DeriveKey(HashAlgorithmName.SHA512, secret, nonce, N.Write(Challenge(holder, xt, xi, 0, 0)), "massif rsa nonce 1"u8);
        var r = Modulus.Read(nonce);
        CryptographicOperations.ZeroMemory(nonce);
        var c = Challenge(holder, xt, xi, N.Pow(Generator, r), N.Pow(xt, r));
        return [.. N.Write(xi), .. Modulus.Write(c, HashSize), .. Modulus.Write((s * c) + r, NonceSize + 1)];
    }

    /// <summary>Solves a * number + b * e = 1, using that e is prime.</summary>
    private static (BigInteger A, BigInteger B) Bezout(BigInteger number)
    {
        var a = BigInteger.ModPow(number, Exponent - 2, Exponent);
        return (a, (1 - (a * number)) / Exponent);
    }

    /// <summary>EMSA-PKCS1-v1_5 (RFC 8017, section 9.2).</summary>
    private BigInteger Encode(ReadOnlySpan<byte> hash)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(hash.Length, HashSize);
        return Modulus.Read([0, 1, .. Enumerable.Repeat((byte)0xFF, N.Size - DigestInfo.Length - HashSize - 3), 0, .. DigestInfo, .. hash]);
    }

    private BigInteger Challenge(int holder, BigInteger xt, BigInteger xi, BigInteger vr, BigInteger xr)
    {
        // All numbers have the size of the modulus, so the concatenation is unambiguous.
        BigInteger[] numbers = [Generator, xt, Verifiers[holder], xi * xi, vr, xr, holder];
        byte[] input = [.. "massif rsa share 1"u8, .. N.Write(N.Value), .. numbers.SelectMany(number => N.Write(number % N.Value))];
        return Modulus.Read(SHA256.HashData(input));
    }
}
