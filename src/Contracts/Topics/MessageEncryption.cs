using System.Security.Cryptography;
using NSec.Cryptography;

namespace Massif.Contracts;

/// <summary>Encrypts a payload to the subscribers of a topic. docs/broker/protection.md specifies the format.</summary>
/// <remarks>
/// Every key encrypts only one plaintext, so the nonce is zero. The header has the hash of the content key, because Poly1305 alone would
/// let a publisher give two subscribers different keys that both decrypt the message.
/// </remarks>
public static class MessageEncryption
{
    /// <summary>The most subscribers of an encrypted topic.</summary>
    public const int RecipientsMax = byte.MaxValue;

    private const int KeyBytes = 32, TagBytes = 16, SlotBytes = KeyBytes + TagBytes;
    private const int EphemeralAt = 4, HashAt = EphemeralAt + KeyBytes, CountAt = HashAt + SHA256.HashSizeInBytes, SlotsAt = CountAt + 1;

    private static readonly byte[] Nonce = new byte[12];

    private static ReadOnlySpan<byte> Magic => "MSE1"u8;

    private static AeadAlgorithm Cipher => AeadAlgorithm.ChaCha20Poly1305;

    /// <summary>Returns whether a payload has the format of <see cref="Encrypt"/>.</summary>
    public static bool IsEncrypted(ReadOnlySpan<byte> payload) =>
        payload.Length > SlotsAt && payload.StartsWith(Magic) && payload[CountAt] > 0 && payload.Length >= BodyAt(payload) + TagBytes;

    /// <summary>Encrypts a payload to 1 to <see cref="RecipientsMax"/> clients.</summary>
    /// <exception cref="CryptographicException">A client has no usable encryption key.</exception>
    public static byte[] Encrypt(IReadOnlyList<TopicClient> recipients, MessageOrigin origin, ReadOnlySpan<byte> plaintext)
    {
        ArgumentOutOfRangeException.ThrowIfZero(recipients.Count);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(recipients.Count, RecipientsMax);
        using var ephemeral = Key.Create(KeyAgreementAlgorithm.X25519);
        var secret = RandomNumberGenerator.GetBytes(KeyBytes);
        List<byte> header = [.. Magic, .. Raw(ephemeral.PublicKey), .. SHA256.HashData(secret), (byte)recipients.Count];
        foreach (var client in recipients)
        {
            using var wrapping = MessageProtection.ReadKey(KeyAgreementAlgorithm.X25519, client.EncryptionKey) is { } key
                ? WrappingKey(ephemeral, key, [.. Raw(ephemeral.PublicKey), .. Raw(key)])
                : null;
            if (wrapping is null) throw new CryptographicException($"client {client.Name} has no usable encryption key");
            header.AddRange(Cipher.Encrypt(wrapping, Nonce, [], secret));
        }

        using var content = Key.Import(Cipher, secret, KeyBlobFormat.RawSymmetricKey);
        CryptographicOperations.ZeroMemory(secret);
        return [.. header, .. Cipher.Encrypt(content, Nonce, [.. origin.ToBytes(), .. header], plaintext)];
    }

    /// <summary>Decrypts a payload with an X25519 key. Returns null if it is damaged, or is for other keys or another origin.</summary>
    public static byte[]? Decrypt(Key key, MessageOrigin origin, ReadOnlySpan<byte> payload)
    {
        if (!IsEncrypted(payload)) return null;
        var ephemeral = PublicKey.Import(KeyAgreementAlgorithm.X25519, payload[EphemeralAt..HashAt], KeyBlobFormat.RawPublicKey);
        using var wrapping = WrappingKey(key, ephemeral, [.. Raw(ephemeral), .. Raw(key.PublicKey)]);
        if (wrapping is null) return null;
        var header = payload[..BodyAt(payload)];
        for (var at = SlotsAt; at < header.Length; at += SlotBytes)
        {
            if (Cipher.Decrypt(wrapping, Nonce, [], header.Slice(at, SlotBytes)) is not { } secret) continue;
            if (!header[HashAt..CountAt].SequenceEqual(SHA256.HashData(secret))) return null;
            using var content = Key.Import(Cipher, secret, KeyBlobFormat.RawSymmetricKey);
            CryptographicOperations.ZeroMemory(secret);
            return Cipher.Decrypt(content, Nonce, [.. origin.ToBytes(), .. header], payload[header.Length..]);
        }

        return null;
    }

    private static int BodyAt(ReadOnlySpan<byte> payload) => SlotsAt + (payload[CountAt] * SlotBytes);

    private static byte[] Raw(PublicKey key) => key.Export(KeyBlobFormat.RawPublicKey);

    private static Key? WrappingKey(Key own, PublicKey other, ReadOnlySpan<byte> salt)
    {
        using var shared = KeyAgreementAlgorithm.X25519.Agree(own, other);
        return shared is null ? null : KeyDerivationAlgorithm.HkdfSha256.DeriveKey(shared, salt, "massif-message-key-v1"u8, Cipher);
    }
}
