using System.Security.Cryptography;
using NSec.Cryptography;

namespace Massif.Vault.Sharing;

/// <summary>Encrypts to an X25519 key with an ephemeral key, HKDF-SHA-256 and ChaCha20-Poly1305. The sender is not authenticated.</summary>
public static class SealedBox
{
    /// <summary>How much longer a box is than its content.</summary>
    public const int Overhead = KeyBytes + 16;

    private const int KeyBytes = 32;
    private static readonly byte[] Nonce = new byte[12];

    /// <summary>Returns whether raw bytes are an X25519 public key that is not of low order.</summary>
    public static bool IsRecipient(ReadOnlySpan<byte> recipient)
    {
        using var probe = Key.Import(KeyAgreementAlgorithm.X25519, new byte[KeyBytes], KeyBlobFormat.RawPrivateKey);
        using var key = Derive(probe, recipient, []);
        return key is not null;
    }

    /// <summary>Returns a box that only the recipient can open.</summary>
    /// <param name="recipient">A raw X25519 public key that passes <see cref="IsRecipient"/>.</param>
    /// <param name="content">The plaintext.</param>
    /// <param name="context">The purpose of the box, which <see cref="Open"/> must repeat.</param>
    /// <param name="seed">32 secret random bytes. Several boxes can use the same.</param>
    public static byte[] Seal(ReadOnlySpan<byte> recipient, ReadOnlySpan<byte> content, ReadOnlySpan<byte> context, ReadOnlySpan<byte> seed)
    {
        var secret = Ristretto.Hash("box", seed.ToArray(), recipient.ToArray(), context.ToArray(), SHA256.HashData(content));
        using var ephemeral = Key.Import(KeyAgreementAlgorithm.X25519, secret.AsSpan(0, KeyBytes), KeyBlobFormat.RawPrivateKey);
        var sender = ephemeral.PublicKey.Export(KeyBlobFormat.RawPublicKey);
        using var key = Derive(ephemeral, recipient, [.. sender, .. recipient])
            ?? throw new ArgumentException("It is not a usable X25519 public key.", nameof(recipient));
        return [.. sender, .. AeadAlgorithm.ChaCha20Poly1305.Encrypt(key, Nonce, context, content)];
    }

    /// <summary>Returns the content; null if the box is damaged, or is for another key or context.</summary>
    public static byte[]? Open(Key recipient, ReadOnlySpan<byte> box, ReadOnlySpan<byte> context)
    {
        if (box.Length < Overhead) return null;
        using var key = Derive(recipient, box[..KeyBytes], [.. box[..KeyBytes], .. recipient.PublicKey.Export(KeyBlobFormat.RawPublicKey)]);
        return key is null ? null : AeadAlgorithm.ChaCha20Poly1305.Decrypt(key, Nonce, context, box[KeyBytes..]);
    }

    private static Key? Derive(Key own, ReadOnlySpan<byte> other, ReadOnlySpan<byte> salt)
    {
        if (!PublicKey.TryImport(KeyAgreementAlgorithm.X25519, other, KeyBlobFormat.RawPublicKey, out var peer)) return null;
        using var shared = KeyAgreementAlgorithm.X25519.Agree(own, peer!);
        if (shared is null) return null;
        return KeyDerivationAlgorithm.HkdfSha256.DeriveKey(shared, salt, "massif box 1"u8, AeadAlgorithm.ChaCha20Poly1305);
    }
}
