using System.Security.Cryptography;
using Massif.Domain;

namespace Massif.Backup;

/// <summary>Encrypts the parts of a tenant with its key: a random nonce, the AES-256-GCM ciphertext and the tag.</summary>
internal static class PartCipher
{
    private const int KeyBytes = 32, NonceBytes = 12, TagBytes = 16;

    public static byte[] Encrypt(TenantKey key, ReadOnlySpan<byte> plain)
    {
        using var aes = Open(key);
        var stored = new byte[NonceBytes + plain.Length + TagBytes];
        RandomNumberGenerator.Fill(stored.AsSpan(..NonceBytes));
        aes.Encrypt(stored.AsSpan(..NonceBytes), plain, stored.AsSpan(NonceBytes..^TagBytes), stored.AsSpan(^TagBytes));
        return stored;
    }

    /// <summary>Returns the plaintext; null if the bytes were not encrypted with this key.</summary>
    public static byte[]? Decrypt(TenantKey key, ReadOnlySpan<byte> stored)
    {
        if (stored.Length < NonceBytes + TagBytes) return null;
        using var aes = Open(key);
        var plain = new byte[stored.Length - NonceBytes - TagBytes];
        try
        {
            aes.Decrypt(stored[..NonceBytes], stored[NonceBytes..^TagBytes], stored[^TagBytes..], plain);
            return plain;
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }

    private static AesGcm Open(TenantKey key) =>
        new(HKDF.DeriveKey(HashAlgorithmName.SHA256, key.ToBytes(), KeyBytes, info: "massif backup 1 part"u8.ToArray()), TagBytes);
}
