using System.Security.Cryptography;
using System.Text;

namespace Massif.Archive;

/// <summary>Encrypts the parts of objects with AES-256-GCM. Thread-safe.</summary>
/// <remarks>A nonce is a keyed hash of the plaintext, so all cores get the same bytes, and only equal parts share a nonce.</remarks>
internal sealed class ColdKey(byte[] secret)
{
    public const int Overhead = NonceBytes + TagBytes, IdDigits = 16;

    private const int NonceBytes = 12, TagBytes = 16;

    private readonly byte[] _cipher = Derive(secret, "cipher"), _nonces = Derive(secret, "nonces"), _names = Derive(secret, "names");

    public string Id { get; } = Convert.ToHexStringLower(Derive(secret, "id"))[..IdDigits];

    public string DigestOf(string hash) => Convert.ToHexStringLower(HMACSHA256.HashData(_names, Convert.FromHexString(hash)), 0, 16);

    /// <summary>Writes the nonce, the ciphertext and the tag, and returns their length.</summary>
    public int Encrypt(ReadOnlySpan<byte> plain, Span<byte> stored)
    {
        using var aes = new AesGcm(_cipher, TagBytes);
        HMACSHA256.HashData(_nonces, plain).AsSpan(0, NonceBytes).CopyTo(stored);
        aes.Encrypt(stored[..NonceBytes], plain, stored.Slice(NonceBytes, plain.Length), stored.Slice(NonceBytes + plain.Length, TagBytes));
        return plain.Length + Overhead;
    }

    /// <summary>Returns the plaintext if it has a SHA-256. The tag alone proves nothing, because a faulty core has the key.</summary>
    /// <remarks>Without a hash, the caller must verify the plaintext.</remarks>
    public byte[]? Decrypt(ReadOnlySpan<byte> stored, string? hash)
    {
        using var aes = new AesGcm(_cipher, TagBytes);
        var plain = GC.AllocateUninitializedArray<byte>(stored.Length - Overhead);
        try
        {
            aes.Decrypt(stored[..NonceBytes], stored[NonceBytes..^TagBytes], stored[^TagBytes..], plain);
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }

        return hash is null || Convert.ToHexStringLower(SHA256.HashData(plain)) == hash ? plain : null;
    }

    private static byte[] Derive(byte[] secret, string purpose) =>
        HKDF.DeriveKey(HashAlgorithmName.SHA256, secret, 32, info: Encoding.ASCII.GetBytes($"massif cold 1 {purpose}"));
}
